#include "gateway/api/shared/strangers.hpp"

#include <algorithm>

#include "actors/accounts/quota.hpp"
#include "actors/market/active_settings.hpp"
#include "gateway/api/shared/reserved_names.hpp"
#include "gateway/routing/idempotency.hpp"

namespace resalehub {
namespace {

using moderation::danger_sign;

constexpr std::int64_t sellers_per_text = 2;
constexpr std::size_t greeting_bytes_max = 40;
constexpr std::size_t everyday_question_bytes_max = 160;
/// Besides the question mark: the stems of "available" and "interested", and the forms of a
/// request.
constexpr std::string_view enquiry_marks[] = {
    "?",          "availab", "verfugbar", "zu haben",    "dispo",       "interes",
    "could you",  "can you", "would you", "konntest du", "konnten sie", "kannst du",
    "konnen sie", "podria",  "puedes",    "pourri",      "pouvez",      "peux-tu"};

bool has_sign(const danger_signs& signs, danger_sign wanted) {
  return std::ranges::count(signs, wanted) > 0;
}

/// Returns only its letters, so that another greeting or number does not make a new text.
std::string longest_sentence(std::string_view text) {
  std::string longest;
  std::string sentence;
  for (const char c : moderation::without_disguises(text) + '.') {
    if ((c >= 'a' && c <= 'z') || static_cast<unsigned char>(c) >= 0x80) sentence += c;
    if (std::string_view{".,!?:\n"}.find(c) == std::string_view::npos) continue;
    if (sentence.size() > longest.size()) longest = sentence;
    sentence.clear();
  }
  return longest;
}

bool is_handed_over_in_person(const loop_state& loop, const listing::quote& about) {
  return loop.shared.settings()->way_to_sell_in(about.category) == market::way_to_sell::contact ||
         std::ranges::count(about.shipping_options, shipping_method::pickup,
                            &shipping_option::method) > 0;
}

std::string_view own_host_of(const loop_state& loop) {
  std::string_view host = *loop.shared.options.set->messaging_site_url;
  if (const auto scheme = host.find("://"); scheme != std::string_view::npos)
    host.remove_prefix(scheme + 3);
  return host.substr(0, host.find_first_of(":/"));
}

}  // namespace

content_author author_of(const entity_id& id, const access_rights& rights) {
  auto trust = id.is_none() ? trust_level::newcomer : rights.trust;
  // The market's staff have vouched for a person whom they have invited or approved.
  if (rights.membership.granted != market::admission::everybody)
    trust = std::max(trust, trust_level::member);
  return {.id = id, .trust = trust, .is_staff = !rights.roles.empty()};
}

bool holds_spam(const loop_state& loop) { return loop.shared.settings()->safeguards().spam_holds; }

danger_signs danger_signs_in(const loop_state& loop, std::string_view text) {
  return moderation::find_danger_signs(text, own_host_of(loop));
}

std::vector<std::string> links_in(const loop_state& loop, std::string_view text,
                                  moderation::link_kind from) {
  std::vector<std::string> found;
  for (auto& one : moderation::find_links(text, own_host_of(loop)))
    if (one.kind >= from) found.push_back(std::move(one.words));
  return found;
}

void add_built_in_match(moderation::screening& screened, std::string_view rule, bool holds) {
  using moderation::rule_action;
  if (!holds && screened.action != rule_action::allow) return;  // it has a case already
  screened.action = std::max(screened.action, holds ? rule_action::hold : rule_action::flag);
  if (std::ranges::count(screened.rules, rule) == 0) screened.rules.emplace_back(rule);
}

void screen_links(const loop_state& loop, const content_author& author, std::string_view text,
                  const danger_signs& signs, moderation::screening& screened) {
  using moderation::link_kind;
  if (!author.is_newcomer()) return;
  const bool has_link =
      has_sign(signs, danger_sign::link) && !links_in(loop, text, link_kind::plain_host).empty();
  if (has_link || has_sign(signs, danger_sign::qr_code))
    add_built_in_match(screened, moderation::newcomer_link_rule, holds_spam(loop));
}

std::optional<problem> screen_name(const loop_state& loop, const content_author& author,
                                   std::string_view name, moderation::screening& screened) {
  const auto settings = loop.shared.settings();
  if (author.is_staff || !poses_as_market(name, settings->document().name.value)) return {};
  if (settings->safeguards().reserved_names)
    return problem{code::name_reserved, "This name is reserved for the market and its staff."}.at(
        "/display_name", code::name_reserved, "could be mistaken for the market or its staff");
  add_built_in_match(screened, moderation::reserved_name_rule, false);
  return {};
}

task<std::optional<problem>> take_daily_permit(loop_state& loop, entity_id author, std::string name,
                                               entity_id subject, std::int64_t per_day) {
  const auto& shared = loop.shared;
  // In the author's slot, the quota is available whenever the author's session is.
  const quota::quota_id id{author.slot,
                           derive_ulid("quota", mac_of(shared.keys.code, to_text(author) + name))};
  const quota::take permit{
      .permits = per_day,
      .window_ms = std::chrono::days{1},
      .subject = body_fingerprint_of(shared.keys.code, to_text(author) + to_text(subject))};
  auto request = request_to(id, permit, gateway_caller, shared.deadline());
  request.needs_proof = false;  // a subject that a deposed leader has counted stays counted
  CO_TRY_VOID(co_await loop.entities->call(std::move(request)));
  co_return std::nullopt;
}

task<result<bool>> exceeds_daily_limit(loop_state& loop, entity_id author, std::string name,
                                       entity_id subject, std::int64_t per_day) {
  const auto refusal = co_await take_daily_permit(loop, author, std::move(name), subject, per_day);
  if (refusal && refusal->code != code::rate_limited) co_return *refusal;
  co_return refusal.has_value();
}

task<std::optional<problem>> count_contact(const request_context& context, listing_id about) {
  const auto limit = scale_limit(context.services().settings()->safeguards().contacts_per_day.value,
                                 context.rights.trust);
  std::string name = "contacts";
  auto refusal =
      co_await take_daily_permit(context.loop, context.user(), std::move(name), about, limit);
  if (!refusal || refusal->code != code::rate_limited) co_return refusal;
  refusal->detail =
      "You have reached your daily limit of listings to ask about or to take for free.";
  co_return std::move(*refusal).with("reason", "contacts").with("limit", limit);
}

bool is_everyday_text(std::string_view text, const danger_signs& signs) {
  if (!signs.empty() || text.size() > everyday_question_bytes_max) return false;
  if (text.size() <= greeting_bytes_max) return true;
  const auto plain = moderation::without_disguises(text);
  return std::ranges::any_of(
      enquiry_marks, [&](std::string_view mark) { return plain.find(mark) != std::string::npos; });
}

task<std::optional<problem>> screen_copies(loop_state& loop, content_author author,
                                           std::string_view text, const listing::quote& about,
                                           moderation::screening& screened) {
  if (author.is_staff) co_return std::nullopt;
  auto signs = screened.warnings.value_or(danger_signs{});
  if (is_handed_over_in_person(loop, about)) {
    const bool gives_number = std::erase(signs, danger_sign::contact_data) > 0;
    std::erase(signs, danger_sign::contact_request);
    if (gives_number && signs.empty() && text.size() <= everyday_question_bytes_max)
      co_return std::nullopt;
  }
  if (is_everyday_text(text, signs)) co_return std::nullopt;
  // A newcomer's texts with a warning count as one, however they are worded.
  std::string name = "warnings";
  if (signs.empty() || !author.is_newcomer()) name = "text " + longest_sentence(text);
  const auto limit = signs.empty() ? scale_limit(sellers_per_text, author.trust) : sellers_per_text;
  CO_TRY(is_copy,
         co_await exceeds_daily_limit(loop, author.id, std::move(name), about.seller_id, limit));
  if (is_copy) add_built_in_match(screened, moderation::same_text_rule, holds_spam(loop));
  co_return std::nullopt;
}

}  // namespace resalehub
