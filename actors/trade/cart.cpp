#include "actors/trade/cart.hpp"

#include <algorithm>
#include <charconv>

#include "actors/entity/channels.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/typed_entity.hpp"
#include "base/json.hpp"

namespace resalehub::cart {

std::optional<std::uint32_t> parse_line_number(std::string_view written) {
  std::uint32_t number = 0;
  const auto* end = written.data() + written.size();
  const auto read = std::from_chars(written.data(), end, number);
  if (read.ec != std::errc{} || read.ptr != end || written.front() == '0') return std::nullopt;
  return number;
}

std::optional<problem> check_field_combination(const item_body& body) {
  if (body.quantity.has_value() != body.unit_price.has_value()) return std::nullopt;
  return invalid_field("", code::validation_failed, "either quantity or unit_price");
}

void apply(state& s, const event& e);

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<open>, role::owner, phase::open},
    {phase::open, action<add_item>, role::owner, phase::open},
    {phase::open, action<set_quantity>, role::owner, phase::open},
    {phase::open, action<accept_price>, role::owner, phase::open},
    {phase::open, action<remove_item>, role::owner, phase::open},
    {phase::open, action<claim>, role::saga, phase::open},
    {phase::open, action<complete>, role::saga, phase::open},
    {phase::open, action<completed>, role::system, phase::completed},
});

using decision_result = result<decision<event>>;

const sale_line* find_line(const state& s, std::uint32_t number) {
  const auto found = std::lower_bound(
      s.lines.begin(), s.lines.end(), number,
      [](const sale_line& line, std::uint32_t wanted) { return line.number < wanted; });
  return found != s.lines.end() && found->number == number ? &*found : nullptr;
}

const sale_line* find_line_of_listing(const state& s, const listing_id& listing) {
  const auto found = std::find_if(s.lines.begin(), s.lines.end(), [&](const sale_line& line) {
    return line.item.listing_id == listing;
  });
  return found != s.lines.end() ? &*found : nullptr;
}

/// Returns the currency of all lines except `ignored`, or nothing if there are no other lines.
std::optional<currency> currency_of_other_lines(const state& s, const sale_line* ignored) {
  for (const auto& line : s.lines)
    if (&line != ignored) return line.item.unit_price.currency;
  return std::nullopt;
}

bool is_valid_quantity(std::int64_t quantity) {
  return quantity >= 1 && quantity <= line_quantity_max;
}

problem line_quantity_limit_problem() {
  return problem{code::limit_exceeded, "the quantity of a line is limited"}.with("max",
                                                                                 line_quantity_max);
}

contents contents_of(state s) {
  return {.id = s.id,
          .owner = s.owner,
          .phase = s.phase,
          .lines = std::move(s.lines),
          .version = s.version};
}

void reprice_line(sale_line& line, const listing::quote* now, std::vector<line_problem>& problems);
std::string to_view_json(const contents& cart, std::vector<line_problem> problems);

/// Returns the decision for `add_item`: the event, and as reply the cart at the prices quoted in
/// the command. A line that was added since the gateway read the quotes is shown as it is.
decision_result make_add_item_decision(const state& s, const add_item& c, event added) {
  state after = s;
  cart::apply(after, added);
  std::vector<line_problem> problems;
  for (auto& line : after.lines) {
    const auto& id = line.item.listing_id;
    const auto other = std::find_if(c.others.begin(), c.others.end(),
                                    [&](const line_quote& one) { return one.listing_id == id; });
    if (id == c.listing.listing_id) reprice_line(line, &c.listing, problems);
    else if (other != c.others.end())
      reprice_line(line, other->quote ? &*other->quote : nullptr, problems);
  }
  auto json = to_view_json(contents_of(std::move(after)), std::move(problems));
  return decision<event>{.events = {std::move(added)},
                         .reply = {.content = reply_bytes{std::move(json)}}};
}

decision_result handle(const state& s, const open& c, const context& ctx) {
  if (s.phase != phase::absent) return decision<event>{};
  if (!user_id::has_same_kind(ctx.caller)) return entity_not_found();
  if (auto to = table.next(s.phase, c, role::owner); !to) return to.problem();
  return decision<event>{.events = {opened{.id = cart_id{ctx.self}, .owner = user_id{ctx.caller}}},
                         .reply = {.created = true}};
}

decision_result handle(const state& s, const add_item& c, const context&) {
  if (auto to = table.next(s.phase, c, role::owner); !to) return to.problem();
  const auto& quote = c.listing;
  if (quote.seller_id == s.owner)
    return problem{code::forbidden, "sellers cannot buy their own listings"};
  if (quote.sale_status == listing::sale_status::off_sale) return entity_not_found();
  if (quote.sale_status == listing::sale_status::sold_out) return not_enough_stock(0);
  if (!is_valid_quantity(c.quantity)) return line_quantity_limit_problem();
  const auto* present = find_line_of_listing(s, quote.listing_id);
  const auto currency = currency_of_other_lines(s, present);
  if (currency && *currency != quote.unit_price.currency)
    return problem{code::currency_mismatch, "a cart has one currency"};
  const sale_line line{.number = present ? present->number : s.last_line_number + 1,
                       .item = {.listing_id = quote.listing_id,
                                .seller_id = quote.seller_id,
                                .title = quote.title,
                                .quantity = c.quantity + (present ? present->item.quantity : 0),
                                .unit_price = quote.unit_price}};
  if (!is_valid_quantity(line.item.quantity)) return line_quantity_limit_problem();
  if (present) return make_add_item_decision(s, c, item_repriced{line});
  if (s.lines.size() >= sale_lines_max)
    return problem{code::limit_exceeded, "the cart has the maximum number of lines"}.with(
        "max", std::int64_t{sale_lines_max});
  return make_add_item_decision(s, c, item_added{line});
}

decision_result handle(const state& s, const set_quantity& c, const context&) {
  if (auto to = table.next(s.phase, c, role::owner); !to) return to.problem();
  const auto* line = find_line(s, c.line);
  if (!line) return entity_not_found();
  if (!is_valid_quantity(c.quantity)) return line_quantity_limit_problem();
  if (line->item.quantity == c.quantity) return decision<event>{};
  return decision<event>{.events = {quantity_set{.line = c.line, .quantity = c.quantity}}};
}

decision_result handle(const state& s, const accept_price& c, const context&) {
  if (auto to = table.next(s.phase, c, role::owner); !to) return to.problem();
  const auto* line = find_line(s, c.line);
  if (!line || line->item.listing_id != c.listing.listing_id) return entity_not_found();
  const auto& now = c.listing.unit_price;
  if (c.unit_price != now) return price_changed_problem(c.unit_price, now);
  const auto currency = currency_of_other_lines(s, line);
  if (currency && *currency != now.currency)
    return problem{code::currency_mismatch, "a cart has one currency"};
  if (line->item.unit_price == now) return decision<event>{};
  auto repriced = *line;
  repriced.item.unit_price = now;
  repriced.item.title = c.listing.title;
  return decision<event>{.events = {item_repriced{std::move(repriced)}}};
}

decision_result handle(const state& s, const remove_item& c, const context&) {
  if (auto to = table.next(s.phase, c, role::owner); !to) return to.problem();
  if (!find_line(s, c.line)) return entity_not_found();
  return decision<event>{.events = {item_removed{c.line}}};
}

decision_result handle(const state& s, const complete& c, const context& ctx) {
  const auto reply = [](bool emptied) {
    return resalehub::reply{.content = reply_bytes{packed(complete_response{emptied})}};
  };
  if (s.phase == phase::completed) return decision<event>{.reply = reply(true)};
  if (auto to = table.next(s.phase, c, role::saga); !to) return to.problem();
  const checkout_id by{ctx.caller};
  const event bought = lines_bought{.checkout = by, .lines = c.bought};
  state after = s;
  apply(after, bought);
  const bool emptied = after.lines.empty();
  decision<event> d{.events = {bought}, .reply = reply(emptied)};
  if (emptied) d.events.push_back(completed{by});
  return d;
}

bool contains_all_lines(const state& s, const std::vector<bought_line>& wanted) {
  return std::all_of(wanted.begin(), wanted.end(), [&](const bought_line& one) {
    const auto* line = find_line_of_listing(s, one.listing_id);
    return line && line->item.quantity >= one.quantity;
  });
}

decision_result handle(const state& s, const claim& c, const context& ctx) {
  if (s.phase == phase::completed)
    return problem{code::checkout_completed, "this cart was bought already"};
  if (auto to = table.next(s.phase, c, role::saga); !to) return to.problem();
  const payment_claim wanted{.checkout = checkout_id{ctx.caller}, .attempt = c.attempt};
  if (s.claim && s.claim->checkout != wanted.checkout)
    return problem{code::invalid_transition, "another checkout of this cart is being paid"};
  if (!contains_all_lines(s, c.wanted))
    return problem{code::invalid_transition, "the cart has changed: start another checkout"}.with(
        "next_step", std::string{start_another_checkout});
  return decision<event>{.events = {claimed{wanted}}, .reply = empty_reply()};
}

decision_result handle(const state& s, const unclaim& c, const context& ctx) {
  const payment_claim ended{.checkout = checkout_id{ctx.caller}, .attempt = c.attempt};
  if (s.claim != ended) return decision<event>{.reply = empty_reply()};
  return decision<event>{.events = {unclaimed{}}, .reply = empty_reply()};
}

template <class Command>
inline constexpr bool is_checkout_command =
    std::is_same_v<Command, complete> || std::is_same_v<Command, claim> ||
    std::is_same_v<Command, unclaim>;

template <class Command>
bool may_send_cart_command(const state& s, const entity_id& caller) {
  if (s.phase == phase::absent) return std::is_same_v<Command, open>;
  return is_checkout_command<Command> ? checkout_id::has_same_kind(caller) : caller == s.owner;
}

/// Returns whether the owner sees this event in the cart.
bool is_event_visible_to_owner(const event& e) {
  return !std::holds_alternative<claimed>(e) && !std::holds_alternative<unclaimed>(e);
}

}  // namespace

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  auto made = std::visit(
      [&]<class Command>(const Command& one) -> decision_result {
        if (!may_send_cart_command<Command>(s, ctx.caller)) return entity_not_found();
        return handle(s, one, ctx);
      },
      c);
  // Show the change on the owner's other devices.
  if (made && s.phase != phase::absent &&
      std::any_of(made->events.begin(), made->events.end(), is_event_visible_to_owner))
    made->effects.push_back(push{.channel = user_channel(s.owner),
                                 .type = "cart.updated",
                                 .body = to_json(cart_updated{s.id})});
  return made;
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

sale_line* find_line(state& s, std::uint32_t number) {
  return const_cast<sale_line*>(find_line(std::as_const(s), number));
}

void apply_event(state& s, const opened& e) {
  s.id = e.id;
  s.owner = e.owner;
  s.phase = phase::open;
}
void apply_event(state& s, const item_added& e) {
  s.lines.push_back(e.line);
  s.last_line_number = e.line.number;
}
void apply_event(state& s, const quantity_set& e) {
  if (auto* line = find_line(s, e.line)) line->item.quantity = e.quantity;
}
void apply_event(state& s, const item_repriced& e) {
  if (auto* line = find_line(s, e.line.number)) *line = e.line;
}
void apply_event(state& s, const item_removed& e) {
  std::erase_if(s.lines, [&](const sale_line& line) { return line.number == e.line; });
}
void apply_event(state& s, const completed&) { s.phase = phase::completed; }
void apply_event(state& s, const claimed& e) { s.claim = e.claim; }
void apply_event(state& s, const unclaimed&) { s.claim.reset(); }
void apply_event(state& s, const lines_bought& e) {
  if (s.claim && s.claim->checkout == e.checkout) s.claim.reset();
  for (const auto& one : e.lines)
    std::erase_if(s.lines, [&](sale_line& line) {
      return line.item.listing_id == one.listing_id && (line.item.quantity -= one.quantity) <= 0;
    });
}

}  // namespace

void apply(state& s, const event& e) {
  std::visit([&](const auto& one) { apply_event(s, one); }, e);
  ++s.version;
}

// -- show -----------------------------------------------------------------------------------------

namespace {

/// Updates the price and title of a line from the current quote, which is null if the listing no
/// longer exists. Appends to `problems` what has changed or prevents the purchase.
void reprice_line(sale_line& line, const listing::quote* now, std::vector<line_problem>& problems) {
  const auto add = [&](code which, std::string detail, problem_meta meta = {}) {
    problems.push_back({.line_id = std::to_string(line.number),
                        .code = which,
                        .detail = std::move(detail),
                        .meta = meta});
  };
  auto& item = line.item;
  if (!now) {
    add(code::gone, "this listing no longer exists");
    return;
  }
  if (now->unit_price != item.unit_price) {
    const bool same_currency = now->unit_price.currency == item.unit_price.currency;
    add(same_currency ? code::price_changed : code::currency_mismatch, "the price has changed",
        {.old = item.unit_price, .new_ = now->unit_price});
    if (same_currency) item.unit_price = now->unit_price;
  }
  item.title = now->title;
  if (now->sale_status == listing::sale_status::off_sale)
    add(code::invalid_transition, "this listing is not for sale now");
  else if (now->available < item.quantity)
    add(code::insufficient_stock, "fewer are available than the line has",
        {.available = now->available});
}

/// Returns whether the line has no problem, or only a new price.
bool is_purchasable(const line_view& line, const std::vector<line_problem>& problems) {
  return std::none_of(problems.begin(), problems.end(), [&](const line_problem& one) {
    return one.code != code::price_changed && one.line_id == line.id;
  });
}

std::string to_view_json(const contents& cart, std::vector<line_problem> problems) {
  // An empty cart has no currency, but clients expect a total with one, so show 0 EUR.
  const auto currency =
      cart.lines.empty() ? *currency::from_text("EUR") : cart.lines[0].item.unit_price.currency;
  auto lines = make_line_views(cart.lines);
  std::optional<money> sum = money{0, currency};
  for (const auto& line : lines) {
    if (is_purchasable(line, problems)) sum = add(*sum, line.line_total);
    check(sum.has_value(), "the lines of a cart are bounded, so their sum does not overflow");
  }
  return to_json(view{.id = cart.id,
                      .status = cart.phase,
                      .lines = std::move(lines),
                      .problems = std::move(problems),
                      .totals = {.items = *sum},
                      .version = cart.version,
                      .allowed_actions = table.allowed_actions(cart.phase, role::owner)});
}

}  // namespace

std::string view_json(const state& s, const entity_id&) { return to_view_json(contents_of(s), {}); }

std::string view_json_at_current_prices(contents cart,
                                        const std::vector<std::optional<listing::quote>>& quotes) {
  check(quotes.size() == cart.lines.size(), "every line has a quote");
  std::vector<line_problem> problems;
  for (std::size_t i = 0; i < quotes.size() && cart.phase == phase::open; ++i)
    reprice_line(cart.lines[i], quotes[i] ? &*quotes[i] : nullptr, problems);
  return to_view_json(cart, std::move(problems));
}

// -- ask ------------------------------------------------------------------------------------------

namespace {

result<answer> answer_query(const state& s, const read&, const context& ctx) {
  return answer{.bytes = view_json(s, ctx.caller), .version = s.version};
}
result<answer> answer_query(const state& s, const read_contents&, const context&) {
  return answer{.bytes = packed(contents_of(s)), .version = s.version};
}

}  // namespace

result<answer> ask(const state& s, const query& q, const context& ctx) {
  if (s.phase == phase::absent || ctx.caller != s.owner) return entity_not_found();
  return std::visit([&](const auto& one) { return answer_query(s, one, ctx); }, q);
}

// -- kind -----------------------------------------------------------------------------------------

const entity_kind& kind() {
  static const entity_kind made{.prefix = cart_id::kind,
                                .name = "cart",
                                .make_entity = make_entity<state, command, event, query>,
                                .transitions = table.describe()};
  return made;
}

}  // namespace resalehub::cart
