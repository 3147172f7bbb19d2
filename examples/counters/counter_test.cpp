#include "examples/counters/counter.hpp"

#include <catch2/catch.hpp>

#include "tests/simulation/kit/test_cluster.hpp"

namespace resalehub::counting {

using namespace simulation;

TEST_CASE("the total counts once, whatever happens to the message that it gets") {
  const auto to_total = message<increment>({.to_entity = derive_id("total")});
  for (const auto& fault :
       {drop(to_total), duplicate_late(to_total, std::chrono::seconds{5}),
        throw_in_handler(to_total, moment::after_decision), crash_sender(to_total)}) {
    test_cluster nodes{{.has_chains = true}};
    nodes.register_kind(kind());
    nodes.inject(fault);
    REQUIRE(nodes.execute(derive_id("apples"), command{increment{}}));
    nodes.run_for(std::chrono::seconds{20});
    INFO(draw_text(nodes.messages()));
    CHECK(nodes.all_faults_happened());
    CHECK(unpack_trusted<view>(nodes.query(derive_id("total"), query{read{}})->bytes).count == 1);
  }
}

}  // namespace resalehub::counting
