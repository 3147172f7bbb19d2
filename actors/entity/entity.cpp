#include "actors/entity/entity.hpp"

#include <sodium.h>

#include <cstring>

namespace resalehub {

ulid context::make_unique_ulid(std::uint64_t number) const {
  // Random bits alone would be enough in production. The entity and the request are hashed as well,
  // because the random numbers of a test may repeat, and different entities must still make
  // different ids.
  std::uint8_t input[8 + 8 + 16 + 16];
  for (int i = 0; i < 8; ++i) {
    input[i] = static_cast<std::uint8_t>(random_bits >> (8 * i));
    input[8 + i] = static_cast<std::uint8_t>(number >> (8 * i));
  }
  std::memcpy(input + 16, self.unique.data(), 16);
  std::memcpy(input + 32, request.bytes.data(), 16);
  std::uint8_t hash[16];
  crypto_generichash(hash, sizeof hash, input, sizeof input, nullptr, 0);
  std::uint64_t high = 0;
  std::uint64_t low = 0;
  for (int i = 0; i < 8; ++i) {
    high = high << 8 | hash[i];
    low = low << 8 | hash[8 + i];
  }
  return make_ulid(now, high, low);
}

milliseconds context::time_lost_since(instant start) const {
  milliseconds lost{0};
  if (operations)
    for (const auto& [from, until] : operations->outages)
      if (until > start) lost += until - std::max(from, start);
  return lost;
}

}  // namespace resalehub
