#include "actors/sandbox/sandbox_payout.hpp"

#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::sandbox_bank {

using namespace given_words;

DECLARE_RULES()

namespace {

using entity = given<state, command, event, query>;
const auto ann = nth<user_id>(1);
const payout_port::create_transfer transfer{
    "", nth<payout_id>(1), {900, *currency::from_text("EUR")}};

}  // namespace

TEST_CASE("the sandbox bank makes one transfer for each key", "[ledger]") {
  entity bank{derive_id(ann), {chosen{behaviour::times_out}}};
  const auto lost = bank.when(runtime_caller, call{"a", transfer}).then_a<moved>();
  CHECK(std::get<reply_bytes>(lost.made().reply.content).bytes.empty());
  bank.after(runtime_caller, call{"a", transfer}).after(ann, choose{behaviour::refuses});
  const auto answer_to = [&](const char* key) {
    return name_of_alternative(
        bank.when(runtime_caller, call{key, transfer}).reply_as<payout_port::outcome>());
  };
  CHECK(answer_to("a") == "transfer_report");
  bank.after(runtime_caller, call{"b", transfer}).after(ann, choose{behaviour::pays});
  CHECK(answer_to("b") == "refused");
  bank.when(runtime_caller, call{"a", transfer}).then();
  bank.when(runtime_caller, call{"c", transfer}).then_a<moved>();
}

TEST_CASE("the sandbox bank takes every transition of its table", "[ledger]") {
  check_transitions<entity>({entity{derive_id(ann)}}, [](const state&) {
    return std::vector<tried_command<command>>{
        {role::saga, runtime_caller, call{"a", payout_port::create_account{}}},
        {role::seller, ann, choose{}}};
  });
}

TEST_CASE("golden bytes of sandbox bank events decode", "[ledger]") {
  check_golden<event>(
      "sandbox_bank",
      {chosen{behaviour::pays}, moved{{"a", movement_kind::payout, transfer.id, transfer.amount}}});
}

}  // namespace resalehub::sandbox_bank
