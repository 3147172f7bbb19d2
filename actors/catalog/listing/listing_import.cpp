#include "actors/catalog/listing/listing_import.hpp"

#include "actors/catalog/listing/listing_ads.hpp"
#include "actors/entity/decision_draft.hpp"
#include "actors/entity/refusals.hpp"
#include "base/text.hpp"

namespace resalehub::listing {
namespace {

/// A file names a town without the coordinates that the gateway has added to it.
bool is_same_place(const item_location& given, const item_location& known) {
  return !given.coordinates && given.place == known.place &&
         (!given.country || given.country == known.country);
}

/// A line changes only the fields that it names, so that a file needs no column for the others.
edit_body changes_of_line(const state& s, const import_line& line) {
  auto changes = line.fields;
  if (const auto given = sku_of(changes.values), known = sku_of(s.details);
      given && known && is_spoiled_sku(*given, *known))
    changes.values.sku = s.details.sku;
  auto shown = s.details.location;
  round_position(shown);
  round_position(changes.values.location);
  if (const auto& given = changes.values.location;
      given && shown && (*given == *shown || (line.wanted && is_same_place(*given, *shown))))
    changes.values.location = s.details.location;
  if (changes.values.fields && s.details.fields)
    changes.values.fields->insert(s.details.fields->begin(), s.details.fields->end());
  if (changes.values.product_safety && s.details.product_safety)
    members_of<safety_details>.for_each([&](auto member) {
      auto& given = member.of(&*changes.values.product_safety);
      if (given.value.empty()) given = member.of(&*s.details.product_safety);
    });
  if (!changes.values.delivery) return changes;
  auto& terms = *changes.values.delivery;
  const auto old = s.details.delivery.value_or(delivery_terms{});
  if (!terms.size) terms.size = old.size;
  if (!terms.from) terms.from = old.from;
  if (terms.countries.empty()) terms.countries = old.countries;
  if (terms.size && !changes.values.shipping_options && s.details.shipping_options) {
    auto others = *s.details.shipping_options;
    std::erase_if(others, [](const auto& one) { return one.method == shipping_method::standard; });
    changes.set(&details::shipping_options, std::move(others));
  }
  return changes;
}

bool is_on_sale(const state& s) {
  return s.phase == phase::published || s.phase == phase::sold_out;
}

bool publishes_draft(const state& s, const import_line& line) {
  return s.phase == phase::draft && line.wanted &&
         (line.wanted->status == wanted_status::on_sale ||
          line.wanted->status == wanted_status::published_if_draft);
}

bool marks_ad_as_sold(const state& s, const import_line& line, const context& ctx) {
  return line.wanted->status == wanted_status::sold && is_ad(s.details, ctx) &&
         (s.phase == phase::published || s.phase == phase::paused);
}

/// Sold and reserved pieces stay, whatever the line says.
std::int64_t wanted_quantity(const state& s, const import_line& line, const context& ctx) {
  if (s.phase == phase::closed || marks_ad_as_sold(s, line, ctx)) return s.quantity;
  const auto taken = s.sold + s.held;
  if (line.wanted->status == wanted_status::sold) return taken;
  if (!line.quantity) return s.quantity;
  return std::max(taken, *line.quantity + (line.wanted->excludes_sold ? s.sold : 0));
}

/// A reserved piece that the seller no longer has must not go on sale when its buyer gives it up.
bool has_unwanted_reservation(const state& s, const import_line& line) {
  const auto gone = line.wanted->excludes_sold ? 0 : s.sold;
  return s.held > 0 &&
         (line.wanted->status == wanted_status::sold || (line.quantity && *line.quantity <= gone));
}

std::optional<command> status_command(const state& s, const import_line& line, const context& ctx) {
  if (publishes_draft(s, line)) return publish{.screening = line.screening};
  if (marks_ad_as_sold(s, line, ctx)) return mark{{ad_mark::sold}};
  const bool is_sold_ad = s.ad.mark == ad_mark::sold;
  auto status = line.wanted->status;
  if (status != wanted_status::closed && has_unwanted_reservation(s, line))
    status = wanted_status::paused;
  switch (status) {
    case wanted_status::on_sale:
      if (is_sold_ad || s.is_paused_for_vacation || s.phase == phase::pending_review) break;
      return resume{};
    case wanted_status::paused:
      // An export, which has quantities, also says "paused" for the time of a vacation.
      if (is_on_sale(s) || (s.is_paused_for_vacation && !line.quantity)) return pause{};
      break;
    case wanted_status::renewed:
      if (!is_sold_ad) return renew{};
      break;
    case wanted_status::closed:
      if (s.phase != phase::draft) return close{};
      break;
    case wanted_status::removed: return remove{};
    default: break;
  }
  return std::nullopt;
}

std::vector<command> commands_to_wanted_state(const state& s, const import_line& line,
                                              const context& ctx) {
  std::vector<command> steps;
  const auto changes = changes_of_line(s, line);
  auto edited_details = s.details;
  changes.apply_to(edited_details);
  if (edited_details != s.details)
    steps.emplace_back(edit{.body = changes, .screening = line.screening});
  if (const auto delta = wanted_quantity(s, line, ctx) - s.quantity; delta != 0)
    steps.emplace_back(adjust_stock{{.delta = delta}});
  // New stock must not go on sale for a moment, because wishers would be notified.
  if (auto change = status_command(s, line, ctx))
    steps.insert(is_one_of<pause>(*change) ? steps.begin() : steps.end(), *std::move(change));
  return steps;
}

std::vector<command> commands_of_line(const state& s, const import_line& line, const context& ctx) {
  if (line.wanted) return commands_to_wanted_state(s, line, ctx);
  std::vector<command> steps;
  if (line.mode == import_mode::update) {
    steps.emplace_back(edit{.body = changes_of_line(s, line), .screening = line.screening});
    if (const auto delta = line.quantity.value_or(s.quantity) - s.quantity; delta != 0)
      steps.emplace_back(adjust_stock{{.delta = delta}});
    return steps;
  }
  steps.emplace_back(
      create{.body = {.details = line.fields.values, .quantity = line.quantity.value_or(1)},
             .seller = {.user_id = line.seller, .is_seller = true}});
  if (line.mode == import_mode::published) steps.emplace_back(publish{.screening = line.screening});
  return steps;
}

listing_outline outline_for_preview(const state& s) {
  return {.title = s.details.title.value,
          .price = s.details.price.value,
          .available = s.available(),
          .status = s.phase};
}

std::vector<std::string> changed_members(const state& before, const state& after) {
  std::vector<std::string> names;
  members_of<details>.for_each([&](auto member) {
    if (member.of(&before.details) != member.of(&after.details)) names.emplace_back(member.name);
  });
  const auto without_stock = [](const state& s) {
    return std::tuple{is_on_sale(s) ? phase::published : s.phase, s.ad.mark,
                      s.is_paused_for_vacation};
  };
  if (before.quantity != after.quantity) names.emplace_back("quantity");
  if (without_stock(before) != without_stock(after)) names.emplace_back("status");
  else if (before.ad.expires_at != after.ad.expires_at) names.emplace_back("expiry");
  return names;
}

}  // namespace

bool is_spoiled_sku(std::string_view given, std::string_view known) {
  constexpr std::string_view digits = "0123456789";
  if (known.find_first_not_of(digits) != std::string_view::npos) return false;
  const auto first_digit = std::min(known.find_first_not_of('0'), known.size() - 1);
  return (first_digit > 0 && given == known.substr(first_digit)) || is_rounded_number(given);
}

bool is_rounded_number(std::string_view sku) {
  const auto exponent = sku.find("E+");
  return exponent != std::string_view::npos && sku.find_first_not_of("0123456789.,") == exponent &&
         exponent > 0 && parse_number<unsigned>(sku.substr(exponent + 2)).has_value();
}

result<decision<event>> handle(const state& s, const import_line& line, const context& ctx) {
  if (line.wanted && (s.phase == phase::absent || s.seller != line.seller))
    return entity_not_found();
  if (line.wanted && line.wanted->status == wanted_status::on_sale) {
    if (s.phase == phase::closed)
      return problem{code::invalid_transition, "a closed listing cannot go on sale again"};
    if (s.phase == phase::rejected || s.phase == phase::changes_requested)
      return problem{code::invalid_transition, "a moderator has hidden this listing"};
  }
  if (publishes_draft(s, line) && line.wanted->screened_version != s.version_for_clients)
    return problem{code::version_conflict, "the draft has just changed; publish it again"};
  decision_draft<state, event, apply> d{.s = s, .ctx = ctx};
  d.ctx.caller = line.seller;
  d.made.reply.content = reply_value{line.mode != import_mode::update};
  for (const auto& step : commands_of_line(s, line, ctx)) {
    auto made = decide(d.s, step, d.ctx);
    if (!made && made.problem().code == code::already_exists)
      return problem{code::already_exists, "another import has just created this listing"};
    if (!made) return made;
    for (auto& e : made->events) d.add(std::move(e));
    for (auto& one : made->effects) d.add_effect(std::move(one));
    d.ctx.version += made->events.size();
    if (!std::holds_alternative<reply_deferred>(made->reply.content)) continue;
    // The step waits for a permit (listing_extras.hpp), and so does the job.
    auto paid = *d.s.extras;
    paid.waiting->import_reply = line.mode != import_mode::update;
    if (paid != *d.s.extras) d.add(extras_changed{std::move(paid)});
    d.made.reply.content = reply_deferred{};
  }
  // A file without the column for it would turn every price into the main currency.
  auto wanted = s.details;
  line.fields.apply_to(wanted);
  if (const auto unit = s.details.price.value.currency;
      line.mode == import_mode::update && wanted.price.value.currency != unit)
    return invalid_field("/currency", code::currency_mismatch, "must stay " + unit.text());
  return std::move(d.made);
}

result<reply_value> answer_query(const state& s, const try_line& q, const context& ctx) {
  if (ctx.caller != q.line.seller || q.line.mode != import_mode::update) return entity_not_found();
  auto line = q.line;
  if (line.wanted) line.wanted->screened_version = s.version_for_clients;
  TRY(made, handle(s, line, ctx));
  auto after = s;
  for (const auto& e : made.events) listing::apply(after, e);
  // The step that waits for a permit is the one that puts the listing on sale.
  const bool waits = std::holds_alternative<reply_deferred>(made.reply.content);
  if (waits) after.phase = phase::published;
  line_effect out{.changed = changed_members(s, after),
                  .before = outline_for_preview(s),
                  .after = outline_for_preview(after),
                  .sold = s.sold,
                  .version = s.version_for_clients};
  if (waits && out.changed.empty()) out.changed.emplace_back("expiry");
  if (publishes_draft(s, line)) out.to_publish = after.details;
  return reply_value{std::move(out)};
}

}  // namespace resalehub::listing
