#pragma once
/// The output of `resalehub config explain`: every option with its value and where it was set.

#include <string>

#include "config/options.hpp"

namespace resalehub {

std::string explain(const options& all);       ///< returns the options as a text table
std::string explain_json(const options& all);  ///< a JSON array with one object for each option

}  // namespace resalehub
