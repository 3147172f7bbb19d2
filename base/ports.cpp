#include "base/ports.hpp"

#include <cstring>

namespace resalehub {

request_id entropy_port::random_request_id() {
  request_id id;
  const std::uint64_t words[] = {next(), next()};  // next() seldom needs a system call
  static_assert(sizeof words == sizeof id.bytes);
  std::memcpy(id.bytes.data(), words, sizeof words);
  return id;
}

ulid entropy_port::random_ulid(instant at) {
  const auto low = next();
  const auto high = next();
  return make_ulid(at, high, low);
}

}  // namespace resalehub
