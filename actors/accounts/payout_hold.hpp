#pragma once
/// The command with which a user entity delays all payouts of its balance. The reply is empty.

#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub::balance {

struct hold {
  instant until;
};
RESALEHUB_DESCRIBE(hold, until)

}  // namespace resalehub::balance
