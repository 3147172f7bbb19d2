#include "actors/catalog/question_check.hpp"

#include <algorithm>

#include "actors/catalog/question.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/typed_entity.hpp"

namespace resalehub::question_check {

entity_id derive_id(slot_number slot) {
  ulid only{};
  only.back() = 1;
  return {kind_prefix{"qck"}, slot, only};
}

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<check>, role::saga, phase::active},
    {phase::active, action<check>, role::saga, phase::active},
});

char lower_case_letter(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

/// Returns true for ASCII letters, digits and all bytes of non-ASCII characters.
bool is_word_character(char c) {
  return (lower_case_letter(c) >= 'a' && lower_case_letter(c) <= 'z') || (c >= '0' && c <= '9') ||
         static_cast<unsigned char>(c) >= 0x80;
}

/// Returns true if the text contains the whole word. ASCII letters match in either case.
bool contains_word(std::string_view text, std::string_view word) {
  const auto same = [](char a, char b) { return lower_case_letter(a) == lower_case_letter(b); };
  for (auto at = text.begin(); !word.empty(); ++at) {
    at = std::search(at, text.end(), word.begin(), word.end(), same);
    if (at == text.end()) return false;
    const auto after = at + static_cast<std::ptrdiff_t>(word.size());
    if ((at == text.begin() || !is_word_character(at[-1])) &&
        (after == text.end() || !is_word_character(*after)))
      return true;
  }
  return false;
}

}  // namespace

result<decision<event>> decide(const state&, const command& c, const context& ctx) {
  if (!question::question_id::has_same_kind(ctx.caller)) return entity_not_found();
  const auto& [text, blocked_words] = std::get<check>(c);
  const bool accepted =
      std::none_of(blocked_words.begin(), blocked_words.end(),
                   [&text = text](const auto& word) { return contains_word(text, word); });
  return decision<event>{.events = {checked{accepted}},
                         .reply = {.content = reply_bytes{packed(verdict{accepted})}}};
}

void apply(state& s, const event& e) {
  ++(std::get<checked>(e).accepted ? s.accepted : s.rejected);
  ++s.version;
}

result<answer> ask(const state&, const query&, const context&) { return entity_not_found(); }

const entity_kind& kind() {
  static const entity_kind made{.prefix = derive_id(0).kind,
                                .name = "question_check",
                                .make_entity = make_entity<state, command, event, query>,
                                .transitions = table.describe()};
  return made;
}

}  // namespace resalehub::question_check
