#pragma once
/// How long data that nobody needs any more is kept: the options retention.*. A time of 0 keeps
/// that data. Values, any thread.

#include "base/time.hpp"

namespace resalehub {

struct retention_times {
  milliseconds guest_carts{0};
  milliseconds checkouts{0};
  milliseconds sign_ins{0};
  milliseconds notifications{0};
  milliseconds events{0};
  milliseconds visitors{0};
};

}  // namespace resalehub
