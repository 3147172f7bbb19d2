#pragma once
/// `resalehub doctor --bundle`: one text file for somebody who is to help, which the operator can
/// read before sending it. A part that cannot be had is replaced by the reason. Main thread.

#include "base/result.hpp"
#include "config/options.hpp"

namespace resalehub {

/// `diagnosis` is what `doctor` has printed. An existing file must be an earlier bundle.
result<done> write_bundle(const std::string& path, const options& set,
                          const std::string& diagnosis);

}  // namespace resalehub
