#include "config/options.hpp"

namespace resalehub {

// The constructor and destructor are not inline, because the code that constructs all options is
// large.
options::options() = default;
options::~options() = default;

}  // namespace resalehub
