#include "cluster/node/command_waves.hpp"

#include <catch2/catch.hpp>
#include <numeric>
#include <vector>

using namespace resalehub;

TEST_CASE("commands start in waves and in their order, and queries never wait", "[waves]") {
  constexpr auto size = command_waves::wave_size;
  command_waves waves;
  std::vector<std::uint64_t> started;
  std::uint64_t arrived = 0;
  const auto arrive = [&] {
    request_envelope command{.mode = request_mode::keyed};
    command.ticket = arrived++;
    if (waves.start_or_hold(command)) started.push_back(command.ticket);
  };
  const auto next_wave = [&] {
    waves.start_next_wave([&](const request_envelope& one) { started.push_back(one.ticket); });
  };
  while (arrived < 2 * size + 1) arrive();
  CHECK(started.size() == size);
  request_envelope query{.mode = request_mode::query};
  CHECK(waves.start_or_hold(query));

  next_wave();
  arrive();
  CHECK(started.size() == 2 * size);
  next_wave();
  CHECK_FALSE(waves.has_waiting_commands());
  arrive();  // the last wave has room

  std::vector<std::uint64_t> all(arrived);
  std::iota(all.begin(), all.end(), 0);
  CHECK(started == all);
}
