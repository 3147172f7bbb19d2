#include "actors/sandbox/sandbox_outbox.hpp"

#include "tests/support/every_entity.hpp"

namespace resalehub::sandbox_outbox {

DECLARE_RULES()
using namespace given_words;

TEST_CASE("the sandbox outbox stores a message once and keeps only the latest", "[notifications]") {
  const auto numbered = [](std::size_t n) {
    return messaging::outgoing_message{.id = {7, derive_ulid(std::to_string(n))},
                                       .channel = messaging::channel::sms,
                                       .at = noon};
  };
  given<state, command, event, query> box{derive_id(to_text(numbered(0).id))};
  const auto first = box.when(runtime_caller, numbered(0)).effects<store_row>().at(0);
  for (std::size_t n = 0; n < messages_max; ++n) box.after(runtime_caller, numbered(n));
  CHECK(box.when(runtime_caller, numbered(0)).then().made().effects.empty());
  const auto overflow = box.when(runtime_caller, numbered(messages_max));
  CHECK(overflow.state().messages.size() == messages_max);
  CHECK(overflow.effects<erase_row>().at(0).index == first.index);
  CHECK(overflow.effects<erase_row>().at(0).key == first.key);
}

TEST_CASE("the sandbox outbox discards a message to somebody without an account", "[erasure]") {
  const messaging::outgoing_message message{.id = nth<messaging::outgoing_id>(1), .at = noon};
  const given<state, command, event, query> box{derive_id(to_text(message.id))};
  const auto sent = box.when(runtime_caller, message);
  command due;
  REQUIRE(unpack(sent.effects<set_timer>().at(0).command, due));
  CHECK(box.when(derive_id(to_text(message.id)), due).effects<erase_row>().at(0).key ==
        sent.effects<store_row>().at(0).key);
}

TEST_CASE("golden bytes of sandbox outbox events decode", "[notifications]") {
  check_golden<event>(
      "sandbox_outbox",
      {stored{nth<messaging::outgoing_id>(1), messaging::channel::email, noon}, discarded{}});
}

}  // namespace resalehub::sandbox_outbox
