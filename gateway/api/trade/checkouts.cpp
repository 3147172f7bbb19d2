#include "actors/market/active_settings.hpp"
#include "actors/trade/cart.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/offer/offer.hpp"
#include "actors/trade/sale_terms.hpp"
#include "gateway/api/accounts/sign_in.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/api/money/declines.hpp"
#include "gateway/api/shared/parcel_checks.hpp"
#include "gateway/api/shared/strangers.hpp"
#include "gateway/api/shared/terms_in_force.hpp"
#include "gateway/api/trade/coupons.hpp"
#include "gateway/api/trade/sale_facts.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/market_gate.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// Returns a line without its quote. Until it gets one it is off sale, so the checkout refuses it.
checkout::wanted_line make_wanted_line(listing_id id, std::int64_t quantity) {
  checkout::wanted_line out{.listing = {}, .quantity = quantity};
  out.listing.listing_id = id;
  return out;
}

/// A command, and the facts that it still lacks. Each listing in `wanted` is that of a line.
struct start_draft {
  checkout::start command;
  wanted_sale_facts wanted;
  /// Set if the only line has a quote that this leader has answered without a proof.
  std::optional<std::uint64_t> quoted_by = {};
};

task<result<start_draft>> draft_from_cart(const request_context& context, cart_id id,
                                          early_reads& reads) {
  std::vector<request_envelope> query(1, context.request_to(id, cart::read_contents{}));
  auto response = co_await reads.read(std::move(query));
  CO_TRY(contents, take_reply<reply_type_of<cart::read_contents>>(response.front()));
  if (contents.phase != cart::phase::open)
    co_return problem{code::invalid_transition, "This cart is completed. Open a new one."};
  start_draft out{.command = {.cart = id, .coupons = contents.coupons},
                  .wanted = facts_wanted_for(contents.lines)};
  for (const auto& line : contents.lines)
    out.command.lines.push_back(make_wanted_line(line.item.listing_id, line.item.quantity));
  co_return out;
}

task<result<start_draft>> draft_from_listing(const request_context& context, listing_id id,
                                             const checkout::start_body& body) {
  const auto quantity = body.quantity->value;
  start_draft out;
  out.command.lines.push_back(make_wanted_line(id, quantity));
  if (body.buyer_price) out.command.lines.back().buyer_price = body.buyer_price->value;
  auto query = context.request_to(id, listing::read_quote{});
  query.needs_proof = false;  // the seller of a listing never changes
  auto quote = co_await context.send(std::move(query));
  if (!quote && quote.problem().code != code::not_found) co_return std::move(quote).problem();
  if (quote) out.wanted.pieces[quote->reply.seller_id] = quantity;
  if (quote) {
    out.quoted_by = quote->leadership;
    out.command.lines.back().listing = std::move(quote->reply);
  }
  co_return out;
}

task<result<start_draft>> draft_from_offers(const request_context& context,
                                            const checkout::start_body& body) {
  auto written = body.other_offer_ids.value_or(std::vector<id_text>{});
  written.insert(written.begin(), *body.offer_id);
  start_draft out;
  auto& command = out.command;
  for (const auto& text : written) {
    CO_TRY(id, parse_id<offer_id>(text));
    CO_TRY(agreed, co_await context.call(id, offer::read_items{}));
    if (written.size() > 1 && agreed.items.front().listing.agreed_size)
      co_return problem{code::delivery_unavailable,
                        "This offer has a parcel of its own. Pay it by itself."}
          .with("offer_id", to_text(id));
    if (command.offer && !command.other_offers) command.other_offers.emplace();
    if (command.offer) command.other_offers->emplace(command.lines.size() + 1, id);
    else command.offer = id;
    for (const auto& one : agreed.items) {
      command.lines.push_back(
          {.listing = one.listing, .quantity = one.listing.available, .offer_fees = one.fees});
      out.wanted.pieces[one.listing.seller_id] = 1;  // an agreed price gets no bundle discount
    }
  }
  co_return out;
}

task<result<start_draft>> draft_from_source(const request_context& context,
                                            const checkout::start_body& body, early_reads& reads) {
  if (body.cart_id) {
    CO_TRY(id, parse_id<cart_id>(*body.cart_id));
    co_return co_await draft_from_cart(context, id, reads);
  }
  if (body.offer_id) co_return co_await draft_from_offers(context, body);
  CO_TRY(id, parse_id<listing_id>(*body.listing_id));
  co_return co_await draft_from_listing(context, id, body);
}

/// Fails with seller_changed if `seen` is not the kind of the first line's seller. The checkout
/// keeps these facts and charges by them, so they are read with proofs.
task<result<checkout::start>> add_sale_facts(const request_context& context, start_draft& draft,
                                             std::optional<seller_kind> seen) {
  draft.wanted.with_seller_terms = true;
  draft.wanted.with_blocks = true;
  CO_TRY(facts, co_await read_sale_facts(context, draft.wanted));
  auto& lines = draft.command.lines;
  for (std::size_t i = 0; i < facts.quotes.size(); ++i)
    if (facts.quotes[i]) lines[i].listing = *std::move(facts.quotes[i]);
  const wanted_deal blocked{
      .kind = draft.command.offer ? deal_kind::agreed_price : deal_kind::purchase,
      .buyer = context.user(),
      .is_blocked = true};
  for (const auto& line : lines)
    if (facts.blocking_sellers.contains(line.listing.seller_id))
      if (auto refused =
              check_may_trade(context.services().settings().get(), line.listing, blocked))
        co_return std::move(*refused).with("listing_id", to_text(line.listing.listing_id));
  // A listing is stored with its seller's blocks, so their proof covers a quote of the same leader.
  if (draft.quoted_by && draft.quoted_by != facts.leadership) {
    CO_TRY(quote, co_await context.call(lines.front().listing.listing_id, listing::read_quote{}));
    lines.front().listing = std::move(quote);
  }
  for (auto& line : lines) line.seller_terms = facts.seller_terms[line.listing.seller_id];
  draft.command.discounts = std::move(facts.discounts);
  if (seen && !draft.wanted.pieces.empty() &&
      context.services().settings()->duties().seller_kinds.on)
    if (const auto& first = lines.front().seller_terms; !first || first->kind != *seen)
      co_return problem{code::seller_changed, "The seller is not of the kind that you have seen."};
  co_return std::move(draft.command);
}

bool market_sells_labels(const request_context& context) {
  return context.services().options.drivers().carrier != nullptr;
}

milliseconds reservation_duration(const request_context& context) {
  return *context.services().options.set->checkout_reservation_ms;
}

std::optional<checkout::completion> completion_of(const request_context& context,
                                                  const checkout::start_body& body) {
  if (!body.complete) return std::nullopt;
  const auto& method = body.complete->payment_method;
  const auto& total = body.complete->expected_total;
  checkout::completion out{.reservation_ms = reservation_duration(context)};
  if (method) out.payment_method = method->value;
  if (total) out.expected_total = total->value;
  return out;
}

/// Returns no parcels if the command is invalid, because the checkout refuses it itself.
std::vector<buyer_parcel> planned_parcels(const request_context& context,
                                          const checkout::start& start) {
  const auto& shared = context.services();
  const auto plan = checkout::plan_purchase(start, {.self = {},
                                                    .caller = context.caller_id(),
                                                    .now = shared.now(),
                                                    .request = {},
                                                    .settings = shared.settings()});
  if (!plan) return {};
  return labelled_parcels(context, plan->shipments, plan->address, plan->total.currency);
}

/// A purchase without a payment method commits no money, so it needs no total.
std::optional<problem> check_total_is_named(const checkout::start_body& body) {
  if (!body.complete || !body.complete->payment_method || body.complete->expected_total)
    return std::nullopt;
  return invalid_field("/complete/expected_total", code::validation_failed,
                       "is required with payment_method: send the total that the buyer has seen");
}

/// Returns the command without its `completion`.
task<result<checkout::start>> make_start_command(const request_context& context,
                                                 const checkout::start_body& body,
                                                 early_reads& reads) {
  CO_TRY_VOID(check_total_is_named(body));
  if (body.complete && body.complete->payment_method)
    CO_TRY_VOID(co_await check_recent_declines(context));
  CO_TRY(draft, co_await draft_from_source(context, body, reads));
  CO_TRY(start, co_await add_sale_facts(context, draft, body.seller_kind));
  // A gift is paid at once, so the limit of unpaid pieces would let one person take them all.
  for (const auto& line : start.lines)
    if (!start.offer && line.listing.available > 0 && line.listing.unit_price.amount == 0)
      CO_TRY_VOID(co_await count_contact(context, line.listing.listing_id));
  start.terms = order_terms_in_force(context.services());
  start.sells_labels = market_sells_labels(context);
  start.quota = checkout::quota_facts{.network = client_info_of_request(context).device,
                                      .trust = context.rights.trust,
                                      .declines_max = daily_declines_max(context)};
  if (body.address || body.shipments)
    start.delivery = {.address = body.address, .shipments = body.shipments};
  for (std::size_t i = 0; body.coupon_codes && i < body.coupon_codes->size(); ++i) {
    CO_TRY(terms, co_await fetch_coupon(context, (*body.coupon_codes)[i].value));
    start.coupons.push_back(std::move(terms));
  }
  CO_TRY(key, co_await fetch_email_key(context, start.coupons));
  start.email_key = std::move(key);
  if (body.address && body.complete) {
    const auto parcels = planned_parcels(context, start);
    CO_TRY_VOID(co_await check_buyer_parcels(context, parcels));
  }
  co_return std::move(start);
}

/// The first attempt may have bought the cart or used up the coupon. So if the command cannot be
/// made, one without lines is sent: a retry gets the outcome of the first attempt, and a first
/// attempt is refused as invalid. Only that refusal proves that nothing is being bought.
handler_result try_to_start_checkout(request_context& context, const checkout::start_body& body,
                                     early_reads& reads) {
  auto made = co_await make_start_command(context, body, reads);
  checkout::start command;
  if (made) command = std::move(*made);
  command.complete = completion_of(context, body);
  const checkout_id id{context.user().slot, context.ulid_from_idempotency_key("checkout")};
  auto sent = reads.send(context.request_to(id, command));
  auto response = co_await await_replied<reply_type_of<checkout::start>>(std::move(sent));
  if (!made && !response && response.problem().code == code::validation_failed)
    co_return std::move(made).problem();
  co_return to_http_response(std::move(response));
}

handler_result start_checkout(request_context& context, const checkout::start_body& body) {
  // An agreed price can be paid even if the market has narrowed who may buy since.
  if (!body.offer_id || context.rights.membership.is_removed)
    CO_TRY_VOID(co_await check_market_gate(context, circle::buyers));
  CO_TRY_VOID(checkout::check_field_combination(body));
  early_reads reads{*context.loop.entities};
  auto response = co_await try_to_start_checkout(context, body, reads);
  if (reads.were_current()) co_return response;
  co_return co_await try_to_start_checkout(context, body, reads);
}

handler_result update_checkout(request_context& context, const checkout::update_body& body) {
  return context.relay_to_path(
      checkout::update{.body = body, .sells_labels = market_sells_labels(context)});
}

handler_result check_checkout_parcel(request_context& context) {
  CO_TRY(id, context.path_id<checkout_id>());
  CO_TRY(seller, context.path_id<user_id>(1));
  CO_TRY(shown, co_await context.call(id, checkout::read{}));
  const auto parcels =
      labelled_parcels(context, shown.shipments, shown.address, shown.totals.total.currency);
  const auto found = std::ranges::find(parcels, seller, &buyer_parcel::seller);
  if (found == parcels.end())
    co_return problem{code::not_found,
                      "This checkout has no address, or no label for this seller."};
  const auto verdict = co_await check_buyer_parcel(context, *found);
  co_return json_response(200, verdict);
}

template <class Command>
handler_result reserve_or_extend(request_context& context) {
  return context.relay_to_path(Command{reservation_duration(context)});
}

handler_result complete_checkout(request_context& context, const checkout::complete_body& body) {
  checkout::complete command{.payment_method = {}, .reservation_ms = reservation_duration(context)};
  if (body.payment_method) {
    CO_TRY_VOID(co_await check_recent_declines(context));
    command.payment_method = body.payment_method->value;
  }
  if (body.expected_total) command.expected_total = body.expected_total->value;
  CO_TRY(id, context.path_id<checkout_id>());
  auto response = co_await complete_if_sendable(context, id, command);
  if (response) response->version = response->reply.version;  // for the ETag
  co_return to_http_response(std::move(response));
}

handler_result list_checkouts(request_context& context) {
  const auto& user = context.user();
  list_query checkouts{.index = checkout::buyer_checkouts_index(user), .slot = user.slot};
  co_return co_await respond_with_entity_list(context, std::move(checkouts), checkout::read{});
}

}  // namespace

api_resource checkout_routes() {
  using enum http_method;
  using api = entity_routes<checkout::protocol>;
  api_resource checkouts{
      .name = "Checkouts",
      .description =
          "A checkout buys the items of a cart, one listing, or an accepted offer: start it, "
          "reserve the "
          "items, pay.",
      .scope = "purchases",
      .path_parameters = {{"id", "The id of the checkout."},
                          {"seller_id", "The seller of one of its shipments."}},
      .example_values = R"({
        "status": "open",
        "id": "1",
        "title": "City bicycle, 28 inches",
        "display_name": "Mara",
        "is_payment_clearing": false, "decline_code": null, "dropped_payment_id": null,
        "order_ids": [], "coupons": [], "requirements": [], "bundle_discounts": [],
        "seller_terms": [], "seller_kind": null, "check_parcels": null, "other_offer_ids": null,
        "allowed_actions": ["reserve", "complete", "cancel", "update"],
        "cart_id": "crt_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
        "payment_method": "pm_card_visa"
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {post, "/v1/checkouts"},
           .waits_for = side_queue::payment_provider,
           .summary = "Starts a checkout, or makes a whole purchase.",
           .description =
               "Send `cart_id`, `offer_id`, or `listing_id` and `quantity`. `other_offer_ids` pays "
               "several offers together. The checkout keeps the "
               "fees of this moment, or those of the offer. With `listing_id`, send the "
               "`buyer_price` that you have shown: another one is refused with `price_changed`. "
               "So is another `seller_kind`, with `seller_changed`. "
               "`address` and `shipments` set the delivery. Without `complete`, nothing is "
               "reserved yet. With it, the checkout is also reserved and paid. A payment needs "
               "`expected_total`, and another total is refused. While you are paying for one of "
               "the listings in another checkout, `payment_pending` names that checkout. "
               "If a final refusal has `meta.checkout_id`, continue "
               "with that checkout as after a refused completion; if not, nothing was created. "
               "A parcel that the carrier refuses is not "
               "paid.",
           .key = idempotency_key_rule::required,
           .handler = with_body<start_checkout>,
           .responses = {json_response_spec<checkout::view>(201)},
           .problems =
               {code::not_found,          code::forbidden,           code::insufficient_stock,
                code::currency_mismatch,  code::invalid_transition,  code::already_exists,
                code::coupon_unavailable, code::reservation_expired, code::price_changed,
                code::payment_declined,   code::limit_exceeded,      code::payment_action_required,
                code::provider_error,     code::checkout_completed,  code::payment_refused,
                code::payment_pending,    code::amount_too_small,    code::delivery_unavailable,
                code::seller_changed,     code::user_blocked,        code::too_much_reserved,
                code::members_only,       code::credit_exhausted}},
          list_route<checkout::view>({.at = {get, "/v1/checkouts"},
                                      .summary = "Lists your checkouts, newest first.",
                                      .handler = list_checkouts}),
          api::query<checkout::read>({.at = {get, "/v1/checkouts/{id}"},
                                      .urgency = urgency::finishing,
                                      .summary = "Returns a checkout.",
                                      .description = "Only the buyer can see it."}),
          {.at = {patch, "/v1/checkouts/{id}"},
           .urgency = urgency::finishing,
           .summary = "Sets the address and the shipping methods of a checkout.",
           .description =
               "The items of one seller are one shipment, whose options and prices follow the "
               "country of the address. A shipment with a `parcel` can go to a `pickup_point`. A "
               "seller without a shipment arranges the delivery with you. While `requirements` has "
               "`address`, the checkout cannot be paid.",
           .handler = with_body<update_checkout>,
           .responses = {json_response_spec<checkout::view>()},
           .problems = {code::reservation_expired, code::checkout_completed,
                        code::invalid_transition, code::payment_pending,
                        code::delivery_unavailable},
           .example_values = R"({
             "address": {"name": "Mara Example", "line1": "Harbour Street 5", "line2": null,
               "postal_code": "20095", "city": "Hamburg", "country": "DE", "phone": null,
               "region": null, "post_number": null}
           })"},
          {.at = {get, "/v1/checkouts/{id}/parcels/{seller_id}"},
           .urgency = urgency::finishing,
           .summary = "Asks the carrier whether a parcel can be sent.",
           .description =
               "Call it when the address or the pick-up point of a standard shipment with a "
               "`parcel` has changed. After `refused`, the buyer has to add or correct `field`; "
               "without one, no service takes the parcel there. `house_number` is a part of "
               "`line1`, and `email` is that of the account. After `unchecked`, let the buyer pay: "
               "the purchase of the label checks again.",
           .handler = check_checkout_parcel,
           .responses = {json_response_spec<parcel_verdict>()},
           .problems = {code::not_found},
           .example_values = R"({"status": "refused", "field": "phone"})"},
          {.at = {post, "/v1/checkouts/{id}/reserve"},
           .urgency = urgency::finishing,
           .summary = "Reserves the items of a checkout.",
           .description =
               "No other buyer can have the items until `reservation_expires_at`. If one "
               "of them is not available, nothing is reserved, and `meta` in the response "
               "says which. If you have reserved it in another checkout, that one is cancelled and "
               "its reservation taken over. The market limits unpaid reservations: "
               "after `too_much_reserved`, or `rate_limited` with the reason "
               "`abandoned_checkouts`, the checkout stays open.",
           .key = idempotency_key_rule::required,
           .handler = reserve_or_extend<checkout::reserve>,
           .responses = {json_response_spec<checkout::view>()},
           .problems = {code::insufficient_stock, code::price_changed, code::reservation_expired,
                        code::checkout_completed, code::invalid_transition, code::forbidden,
                        code::coupon_unavailable, code::payment_pending, code::too_much_reserved,
                        code::credit_exhausted},
           .example_values = R"({
             "status": "reserved",
             "reservation_expires_at": "2027-03-01T12:15:00.000Z",
             "allowed_actions": ["complete", "cancel", "update", "extend"]
           })"},
          {.at = {post, "/v1/checkouts/{id}/extend"},
           .urgency = urgency::finishing,
           .summary = "Extends the reservation of a checkout.",
           .description = "The reservation time starts again. In total a reservation lasts at most "
                          "twice that time.",
           .handler = reserve_or_extend<checkout::extend>,
           .responses = {json_response_spec<checkout::view>()},
           .problems = {code::reservation_expired, code::checkout_completed,
                        code::invalid_transition, code::payment_pending},
           .example_values = R"({
             "status": "reserved",
             "reservation_expires_at": "2027-03-01T12:25:00.000Z",
             "allowed_actions": ["complete", "cancel", "update", "extend"]
           })"},
          {.at = {post, "/v1/checkouts/{id}/complete"},
           .urgency = urgency::finishing,
           .waits_for = side_queue::payment_provider,
           .summary = "Pays a checkout and places the orders.",
           .description =
               "Reserves the items first, if that has not been done. There is one order for "
               "each seller. Send the total that you have shown as `expected_total`: another one "
               "is refused with `price_changed`. Without it or `If-Match`, so is a total that has "
               "changed since the reservation. "
               "If the payment is declined, the reservation stays until it "
               "expires, so you can send another payment method with a new key. A checkout with "
               "a total of 0 needs no `payment_method`. After `payment_action_required`, confirm "
               "the payment that `meta.payment_id` names. If `payment_pending` has "
               "`meta.checkout_id`, you are paying for one of the listings in that checkout. "
               "Otherwise this checkout "
               "has `is_payment_clearing` until the money arrives or the debit fails. The market "
               "answers `delivery_unavailable` if the carrier refuses a parcel.",
           .key = idempotency_key_rule::required,
           .handler = with_body<complete_checkout>,
           .responses = {json_response_spec<checkout::view>()},
           .problems = {code::payment_declined, code::limit_exceeded, code::payment_action_required,
                        code::provider_error, code::insufficient_stock, code::price_changed,
                        code::reservation_expired, code::checkout_completed,
                        code::invalid_transition, code::forbidden, code::coupon_unavailable,
                        code::payment_refused, code::payment_pending, code::amount_too_small,
                        code::too_much_reserved, code::delivery_unavailable,
                        code::credit_exhausted},
           .example_values = R"({
             "status": "completed",
             "order_group_id": "grp_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
             "order_ids": ["ord_VF413HFM8DKN4HV8VW6KXXS31Z5N3"],
             "allowed_actions": []
           })"},
          api::command<checkout::cancel>(
              {.at = {del, "/v1/checkouts/{id}"},
               .urgency = urgency::finishing,
               .summary = "Cancels a checkout.",
               .description =
                   "Its reserved items are available to others again. A completed checkout "
                   "cannot be cancelled.",
               .problems = {code::checkout_completed, code::reservation_expired,
                            code::invalid_transition, code::payment_pending},
               .example_values = R"({"status": "cancelled", "allowed_actions": []})"}),
      }};
  for (auto& row : checkouts.routes)
    if (row.at.pattern == "/v1/checkouts" ? row.at.method == post : row.at.method == patch)
      row = refusing_links(row);
  return checkouts;
}

}  // namespace resalehub
