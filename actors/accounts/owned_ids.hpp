#pragma once
/// The ids of entities of which each account has one, and to which the account reports. Such an id
/// has the slot and the ULID of the account.

#include "base/id.hpp"

namespace resalehub::vacation {
using vacation_id = id<kind_prefix{"vac"}.packed>;
}
namespace resalehub::room_list {
using room_list_id = id<kind_prefix{"rls"}.packed>;
}
