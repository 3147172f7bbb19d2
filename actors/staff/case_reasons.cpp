#include "actors/staff/case_reasons.hpp"

namespace resalehub::moderation_case {
namespace {

constexpr std::size_t excerpt_bytes_max = 200;

/// Cuts between two characters of UTF-8.
std::string start_of(std::string all) {
  if (all.size() <= excerpt_bytes_max) return all;
  constexpr std::string_view ellipsis = "…";
  auto size = excerpt_bytes_max - ellipsis.size();
  while ((static_cast<unsigned char>(all[size]) & 0xC0U) == 0x80U) --size;
  all.resize(size);
  return all.append(ellipsis);
}

restriction::restricted_content restricted(const moderation::content& what) {
  auto excerpt = start_of(what.text.unmarked());
  excerpt.erase(excerpt.find_last_not_of('\n') + 1);
  return {.kind = what.kind,
          .excerpt = excerpt,
          .case_id = moderation::case_of(what.entity, what.item)};
}

}  // namespace

restriction::statement statement_of_block(const moderation::submission& blocked) {
  restriction::statement out{.measure = restriction::measure::content_removed,
                             .category = restriction::category::other,
                             .automation = restriction::automation::decision,
                             .content = restricted(blocked.content)};
  std::string names;
  for (const auto& one : blocked.rules) names += (names.empty() ? "" : ", ") + one;
  if (!names.empty()) out.reference.emplace().value = start_of(names);
  return out;
}

restriction::statement statement_of_ruling(const state& s, const decide_& ruled) {
  using namespace restriction;
  const auto& body = ruled.body;
  const auto why = enum_from_name<category>(name_of(body.policy_ref.value_or(policy::other)));
  return {.measure = body.decision == outcome::request_changes ? measure::changes_requested
                                                               : measure::content_removed,
          .category = why.value_or(category::other),
          .ground = body.ground.value_or(ground::terms),
          .reference = body.reference,
          .facts = body.note,
          .source = s.waiting.empty() ? source::own_initiative : source::notice,
          .automation = s.rules.empty() ? automation::none : automation::detection,
          .content = restricted(s.content),
          .moderator_id = ruled.by};
}

}  // namespace resalehub::moderation_case
