// The workload "imports": several runs import the same market at once, and each starts again when
// it gets no answer. Meanwhile one seller pauses an imported listing. In the end every record must
// exist once, the listing must still be paused, nobody else may have a public event, the ledger
// must not know the orders, and `verify` must be content.

#include "actors/accounts/user/user.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/community/review.hpp"
#include "actors/community/room.hpp"
#include "actors/market/redirect.hpp"
#include "actors/money/earning.hpp"
#include "actors/trade/cart.hpp"
#include "actors/trade/order/order.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

class import_workload final : public client_workload {
 public:
  explicit import_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "imports", .pause_ms = 150, .actions_max = 120}) {
    for (std::size_t n = 0; n < people_count; ++n) plan_person(n);
    for (std::size_t n = 0; n < people_count; ++n) plan_trade(n);
    created_.resize(records_.size());
  }

  void check() override {
    for (std::size_t n = 0; n < records_.size(); ++n)
      check_eventually("imports", delivery_limit_ns, [&] {
        const auto response = response_of(1, attempt_of(n));
        return note_outcome(n, response) ? "" : "record " + std::to_string(n) + " is not adopted";
      });
    check_eventually("imports", 2 * delivery_limit_ns, [this] { return audit(); });
  }

 private:
  static constexpr std::size_t people_count = 4;
  static constexpr std::uint64_t messages_count = 3;
  static constexpr std::uint64_t old_version = 9;
  static constexpr instant old_date{86'400'000};

  // -- the old market: each person sells to the next one ------------------------------------------

  static user_id person_at(std::size_t n) {
    const auto name = std::to_string(n % people_count);
    return {derive_slot("imports", name), derive_ulid("imports", name)};
  }
  template <class Id>
  static Id owned_by(std::size_t n) {
    return Id{person_at(n).slot, derive_ulid("imported", to_text(person_at(n)))};
  }
  template <class What>
  void plan(const entity_id& to, What what) {
    auto request = command_of<std::variant<What>>(to, operator_caller, std::move(what), "");
    request.mode = request_mode::command;
    records_.push_back(std::move(request));
  }

  void plan_person(std::size_t n) {
    const user::profile profile{.email = "moved" + std::to_string(n) + "@example.org",
                                .display_name = "Moved"};
    plan(person_at(n),
         user::adopt{.account = {.profile = profile, .created_at = old_date, .is_seller = true}});
  }

  void plan_trade(std::size_t n) {
    const auto seller = person_at(n), buyer = person_at(n + 1);
    const auto item = owned_by<listing_id>(n);
    cluster_.expect_first_version(item, old_version);
    const money price{4'500, euro};
    const sale_line line{.number = 1, .item = {item, seller, "A lamp", 1, price}};
    plan(item, listing::adopt{
                   .listing = {.seller = seller,
                               .details = {"A lamp", "", "shop", listing::condition::good, price},
                               .quantity = 3,
                               .sold = 1,
                               .created_at = old_date,
                               .updated_at = old_date,
                               .first_version = old_version},
                   .is_migrated = true});
    plan(owned_by<cart_id>(n + 1), cart::adopt{{.id = owned_by<cart_id>(n + 1),
                                                .owner = buyer,
                                                .lines = {line},
                                                .last_line_number = 1,
                                                .main_currency = euro}});
    const auto bought = owned_by<order_id>(n + 1);
    plan(bought, order::adopt{.past = {.checkout = {},
                                       .details = {.group = {},
                                                   .payment = {},
                                                   .buyer = buyer,
                                                   .seller = seller,
                                                   .lines = {line},
                                                   .total = price,
                                                   .placed_at = old_date}}});
    plan(owned_by<review_id>(n), review::adopt{.details = {.id = owned_by<review_id>(n),
                                                           .order_id = bought,
                                                           .author = {.id = buyer},
                                                           .subject = {.id = seller},
                                                           .title = "A lamp",
                                                           .rating = 4,
                                                           .text = {}},
                                               .listings = {item},
                                               .created_at = old_date});
    const auto chat = owned_by<room_id>(n + 1);
    plan(chat, room::adopt{.subject = {.listing = item, .buyer = buyer, .seller = seller},
                           .opened_at = old_date});
    for (std::uint64_t number = 1; number <= messages_count; ++number)
      plan(chat, room::adopt_message{.number = number,
                                     .id = {chat.slot, derive_ulid(fresh_key())},
                                     .sender = buyer,
                                     .client_msg_id = "",
                                     .text = "Hello",
                                     .created_at = old_date,
                                     .has_next = number < messages_count});
    plan(redirect::derive_id("/l/" + std::to_string(n), {}), redirect::adopt{{seller, item}});
  }

  // -- clients ------------------------------------------------------------------------------------

  resalehub::request_envelope attempt_of(std::size_t record) {
    auto request = records_[record];
    request.id = derive_request_id("imports", to_text(request.to), fresh_key());
    return request;
  }

  /// Returns true if the record is adopted.
  bool note_outcome(std::size_t record, const client_response& response) {
    if (!response || refused_with(response, code::overloaded)) return false;
    if (!*response) {
      report_violation("imports",
                       to_text(records_[record].to) + " was " + describe_outcome(response));
      return false;
    }
    const auto& reply = **response;
    if ((reply.created || reply.bytes == packed(true)) && ++created_[record] > 1)
      report_violation("imports", to_text(records_[record].to) + " was created twice");
    return true;
  }

  void act(std::uint32_t client) override {
    if (random_.below(20) == 0) return pause_listing(client);
    const auto record = next_record_[client];
    send(attempt_of(record), [=, this](const client_response& response) {
      next_record_[client] = note_outcome(record, response) ? (record + 1) % records_.size() : 0;
      schedule_next(client);
    });
  }

  void pause_listing(std::uint32_t client) {
    auto request = command_of<listing::command>(owned_by<listing_id>(0), person_at(0),
                                                listing::pause{}, fresh_key());
    request.expected_version = old_version;
    send(std::move(request), [=, this](const client_response& response) {
      is_paused_ |= response && *response;
      schedule_next(client);
    });
  }

  // -- audit --------------------------------------------------------------------------------------

  template <class State>
  static State stored_state(const verify::market_facts& facts, const entity_id& id) {
    const auto found = facts.entities.find(id);
    return found == facts.entities.end() ? State{}
                                         : unpack_trusted<State>(found->second.audit.state);
  }

  std::string find_wrong_record(const verify::market_facts& facts, std::size_t n) {
    const auto person = person_at(n);
    const auto account = stored_state<user::state>(facts, person);
    if (account.reviews.as_seller != review_counts::by_stars{{4, 1}}) return "the rating";
    if (account.cart != owned_by<cart_id>(n)) return "the cart";
    const auto item = stored_state<listing::state>(facts, owned_by<listing_id>(n));
    if (item.sold != 1 || item.version < old_version) return "the listing";
    if (n == 0 && is_paused_ && item.phase != listing::phase::paused) return "the pause";
    for (const auto& index : {order::buyer_orders_index(person), earning::sales_index(person)})
      if (rows_of(1, {.index = index, .limit = all_rows, .slot = person.slot}).size() != 1)
        return "a list of orders";
    const auto chat = facts.messages.find(owned_by<room_id>(n));
    if (chat == facts.messages.end() || chat->second.count != messages_count) return "the chat";
    if (n != 0 && std::ranges::count(facts.feeds, person, &verify::feed_facts::account) > 0)
      return "the feed";
    if (std::ranges::count(facts.transactions, owned_by<order_id>(n),
                           &ledger::transaction::source) > 0)
      return "the ledger";
    return {};
  }

  /// Returns what is not right yet, or an empty text.
  std::string audit() {
    const auto map = cluster_.newest_map();
    const auto reader = read_market_facts();
    if (cluster_.first_violation()) return {};
    if (map.move || map.version != cluster_.newest_map().version) return "a move does not end";
    const auto found = verify::check_invariants(reader->facts());
    if (!found.violations.empty()) return to_json(found.violations.front());
    for (std::size_t n = 0; n < people_count; ++n)
      if (const auto wrong = find_wrong_record(reader->facts(), n); !wrong.empty())
        return wrong + " of " + to_text(person_at(n)) + " is wrong";
    cluster_.counts()["imports: records"] += records_.size();
    cluster_.counts()["imports: paused"] += is_paused_;
    return {};
  }

  std::vector<resalehub::request_envelope> records_;  ///< in the order of an import
  std::vector<int> created_;                          ///< replies that said so, by record
  std::map<std::uint32_t, std::size_t> next_record_;  ///< by client
  bool is_paused_ = false;
};

}  // namespace

std::unique_ptr<workload> make_import_workload(simulated_cluster& cluster) {
  return std::make_unique<import_workload>(cluster);
}

}  // namespace resalehub::simulation
