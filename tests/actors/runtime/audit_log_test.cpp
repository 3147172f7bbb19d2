#include "actors/runtime/audit_log.hpp"

#include <catch2/catch.hpp>

#include "tests/support/marketplace_fixture.hpp"

namespace resalehub::audit_log {
namespace {

std::vector<listed_row> chain_of_sign_ins(const std::string& name) {
  testing::marketplace_fixture market;
  const auto person = market.sign_up(name);
  for (int n = 0; n < 3; ++n) market.send<user::command>(person, {}, user::open_session{});
  return market.node.rows_of(index_of(topic::access), person.slot);
}

verification check_chain(const std::vector<listed_row>& rows, const std::vector<link>& heads = {}) {
  chain_verifier verifier{topic::access, rows.at(0).partition, heads};
  for (const auto& row : rows) verifier.add_row(row);
  verification found;
  verifier.finish(found);
  return found;
}

}  // namespace

TEST_CASE("any changed byte or missing block of the audit log is found", "[audit_log]") {
  const auto rows = chain_of_sign_ins("ann");
  REQUIRE(rows.size() == 4);
  const auto sound = check_chain(rows);
  REQUIRE(sound.violations.empty());
  for (std::size_t n = 0; n < rows.size(); ++n) {
    auto changed = rows;
    for (auto* bytes : {&changed[n].key, &changed[n].value})
      for (auto& byte : *bytes) {
        byte ^= 1;
        REQUIRE(check_chain(changed).violations.size() == 1);
        byte ^= 1;
      }
    changed.erase(changed.begin() + static_cast<std::ptrdiff_t>(n));
    CHECK(check_chain(changed, sound.heads).violations.size() == 1);
    CHECK(check_chain(changed).violations.empty() == (n + 1 == rows.size()));
  }
}

TEST_CASE("a checkpoint accepts a grown audit log, but not a recomputed one", "[audit_log]") {
  const auto rows = chain_of_sign_ins("ann");
  auto heads = check_chain({rows[0], rows[1]}).heads;
  CHECK(check_chain(rows, heads).violations.empty());
  const auto forged = chain_of_sign_ins("eve");
  heads.at(0).partition = forged[0].partition;
  CHECK_THAT(check_chain(forged, heads).violations.at(0),
             Catch::EndsWith("block 2 differs from the checkpoint"));
}

}  // namespace resalehub::audit_log
