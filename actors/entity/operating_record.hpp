#pragma once
/// The facts about the operation of the market on which rules and timers depend. The node publishes
/// the record as a whole; any thread may read a published one.

#include <memory>
#include <optional>
#include <vector>

#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub {

struct operating_record {
  bool is_copy = false;  ///< the market was restored, and nobody has confirmed that yet
};

using operating_pointer = std::shared_ptr<const operating_record>;

}  // namespace resalehub
