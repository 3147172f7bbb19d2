#pragma once
/// The output of `resalehub config explain`: every option with its value and where it was set.

#include <string>

#include "config/options.hpp"

namespace resalehub {

std::string options_as_table(const options& all);  ///< returns the options as a text table
std::string options_as_json(const options& all);   ///< a JSON array with one object for each option

}  // namespace resalehub
