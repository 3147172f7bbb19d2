#pragma once
/// How the runtime, which knows no kind of entity, passes the settings of the market on to the
/// rules (actors/market/active_settings.hpp). Any thread may use it.

#include <memory>

namespace resalehub {

namespace market {
class active_settings;
}
using settings_pointer = std::shared_ptr<const market::active_settings>;

class settings_source {
 public:
  virtual ~settings_source() = default;
  /// Returns the newest revision that this node knows.
  virtual settings_pointer current() const = 0;
  /// Returns false from the start of a node until it has read the settings once.
  virtual bool is_loaded() const = 0;
};

}  // namespace resalehub
