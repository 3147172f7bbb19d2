#include "base/backoff.hpp"

#include <catch2/catch.hpp>

TEST_CASE("a backoff doubles up to its limit, however many pauses there were") {
  using namespace std::chrono_literals;
  constexpr resalehub::backoff pauses{50ms, 1s};
  CHECK(pauses.after(0) == 50ms);
  CHECK(pauses.after(4) == 800ms);
  CHECK(pauses.after(UINT64_MAX) == 1s);
  CHECK(resalehub::backoff{0ms, 1s}.after(UINT64_MAX) == 0ms);
  CHECK(pauses.next(0ms) == 50ms);
  CHECK(pauses.next(50ms) == 100ms);
  CHECK(pauses.next(800ms) == 1s);
}
