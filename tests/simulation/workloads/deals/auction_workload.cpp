// The workload "auctions": five people bid on one item, mostly around its last second, in which a
// machine crashes and a clock jumps. One of them may be banned. Checks that every acknowledged bid
// counts, that only the highest bidder gets an offer, at the right price, and
// that no reply, push, public event or mail has the maximum of another person.

#include <map>
#include <set>

#include "actors/auctions/bidder.hpp"
#include "actors/community/inbox.hpp"
#include "actors/entity/channels.hpp"
#include "actors/runtime/feed/event_scan.hpp"
#include "actors/sandbox/sandbox_outbox.hpp"
#include "actors/trade/offer/offer.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

class auction_workload final : public client_workload {
 public:
  explicit auction_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "auctions"}) {
    for (const auto* name : {"a", "b", "c", "d", "e"}) people_.push_back({.id = draw_user(name)});
    if (random_.chance(300'000)) reserve_ = starting_price + random_.between(1, 30) * spacing;
  }

  void start() override {
    const listing::create what{
        {{"A coin", "", "shop", listing::condition::good, money{starting_price, euro}}, 1},
        {seller_, true}};
    prepare(command_of<listing::command>(id_, seller_, what, "create"));
    prepare(contact_of(seller_));
    for (const auto& one : people_) {
      prepare(contact_of(one.id));
      prepare(command_of<bidder::command>(bidder::derive_id(one.id), one.id, bidder::admit{id_},
                                          "admit"));
    }
  }

  void check() override {
    check_eventually("auctions", 3 * delivery_limit_ns, [this] {
      auto found = find_problem();
      if (!found.empty()) advance_clocks(std::chrono::minutes{1});
      return found;
    });
  }

 private:
  /// No other number looks like these amounts. Different maxima are many steps apart, so a price
  /// equals a maximum only if two people have bid it.
  static constexpr std::int64_t starting_price = 70'000'000'000, spacing = 1'000'000, step = 10'000;
  static constexpr std::size_t bids_per_person = 4;

  struct bidding_person {
    user_id id;
    std::set<std::int64_t> sent = {};
  };
  struct acknowledged_bid {
    user_id bidder;
    std::int64_t maximum;
  };

  user_id draw_user(std::string_view name) {
    return {static_cast<slot_number>(random_.below(slots_max)), derive_ulid("auctions", name)};
  }
  machine_number any_machine() {
    return static_cast<machine_number>(1 + random_.below(cluster_.machines()));
  }
  void count(const std::string& what) { ++cluster_.counts()["auctions: " + what]; }
  void after_ms(std::int64_t delay, std::function<void()> then) {
    cluster_.time().after(std::max<std::int64_t>(delay, 1) * millisecond_ns, [this, then] {
      if (!stopped()) then();
    });
  }
  std::int64_t left_ms() { return (expected_end_ - cluster_.time().now()) / millisecond_ns; }

  // -- setup --------------------------------------------------------------------------------------

  static request_envelope contact_of(const user_id& who) {
    return command_of<inbox::command>(
        messaging::inbox_of(who), who,
        inbox::update_contact{.email = to_text(who), .locale = {}, .user_version = 1}, "contact");
  }

  void send_accepted(const request_envelope& request, std::function<void(const answer&)> then) {
    const auto on_response = [this, reader = request.by, then](const client_response& response) {
      if (!response || !*response)
        return report_violation("A1", "a request was " + describe_outcome(response));
      // The seller may know the price at which the item can be offered to the next bidder.
      auto shown = decode_any_format<auctions::view>((*response)->bytes);
      const bool has_next_price = reader == seller_ && shown && shown->next_price;
      if (has_next_price) shown->next_price.reset();
      check_secrecy(reader, "a reply", has_next_price ? packed(*shown) : (*response)->bytes);
      then(**response);
    };
    send(request, on_response, setup_retries);
  }

  void prepare(const request_envelope& request) {
    ++unprepared_;
    send_accepted(request, [this](const answer&) {
      if (--unprepared_ > 0) return;
      send_accepted(command_of<listing::command>(id_, seller_, listing::publish{}, "publish"),
                    [this](const answer&) { start_auction(); });
    });
  }

  void start_auction() {
    auctions::plan_auction plan{{.duration_s = random_.between(3, 6)}};
    if (reserve_ > 0) plan.body.reserve = money{reserve_, euro};
    send_accepted(command_of<listing::command>(id_, seller_, plan, "plan"),
                  [this](const answer& got) {
                    take_view(got);
                    watch();
                    for (std::uint32_t n = 0; n < people_.size(); ++n)
                      after_ms(random_.between(0, 3000), [this, n] { act(n); });
                    after_ms(left_ms() - 1500, [this] { disturb_the_end(); });
                    if (random_.chance(300'000))
                      after_ms(left_ms() - random_.between(-500, 2500), [this] { ban(); });
                  });
  }

  // -- clients ------------------------------------------------------------------------------------

  void disturb_the_end() {
    cluster_.schedule_faults(
        {{.at_ms = random_.between(0, 1600),
          .kind = random_.chance(600'000) ? fault_kind::crash : fault_kind::pause,
          .machines = {any_machine()},
          .duration_ms = random_.between(100, 2500)},
         {.at_ms = random_.between(0, 1600),
          .kind = fault_kind::clock_jump,
          .machines = {any_machine()},
          .duration_ms = random_.between(100, 2500),
          .strength = random_.between(-3000, 3000)}});
  }

  void ban() {
    banned_ = random_.one_of(people_).id;
    send_accepted(command_of<std::variant<departure::report_standing>>(
                      departure::departure_id{banned_.slot, banned_.unique}, banned_,
                      departure::report_standing{1, account_standing::banned}, "ban"),
                  [this](const answer&) { count("bans"); });
  }

  auctions::view take_view(const answer& got) {
    auto seen = decode_any_format<auctions::view>(got.bytes).value();
    expected_end_ = cluster_.time().now() + (*seen.ends_at - seen.now).count() * millisecond_ns;
    promised_end_ = std::max(promised_end_, *seen.ends_at);
    if (seen.offer_id) seen_offers_.insert(*seen.offer_id);
    return seen;
  }

  /// The seller reads all there is to read, until the auction has ended.
  void watch() {
    if (cluster_.is_up(1) &&
        std::exchange(generation_, cluster_.at(1).generation) != cluster_.at(1).generation) {
      auto& node = *cluster_.at(1).running;
      node.actors().broadcast().listen(listing_channel(id_), [] {});
      node.watchers.on_push = [this, of_others = node.watchers.on_push](const push& change) {
        of_others(change);
        check_secrecy({}, "a push", change.body);
        count("pushes");
      };
    }
    for (const auto& query :
         {listing::query{listing::read{}}, listing::query{auctions::read_bids{}}})
      send_accepted(query_of<listing::query>(id_, seller_, query), [](const answer&) {});
    send_accepted(query_of<listing::query>(id_, seller_, auctions::read_auction{}),
                  [this](const answer& got) {
                    const auto before = std::exchange(leadership_, got.leadership);
                    if (before != 0 && before != got.leadership) count("failovers");
                    if (take_view(got).status == auctions::stage::running)
                      after_ms(1000, [this] { watch(); });
                  });
  }

  void act(std::uint32_t client) override {
    auto& who = people_[client];
    if (who.id == banned_ || who.sent.size() == bids_per_person) return;
    level_ += random_.between(0, 3);
    auto maximum = starting_price + (level_ + random_.between(0, 5)) * spacing + 777;
    while (!who.sent.insert(maximum).second) maximum += spacing;
    auto request = command_of<listing::command>(
        id_, who.id, auctions::place_bid{{money{maximum, euro}}, true}, fresh_key());
    request.mode = request_mode::command;  // the route takes no idempotency key
    const auto on_response = [=, this, end = promised_end_](const client_response& response) {
      take_bid_response({people_[client].id, maximum}, end, response);
      after_ms(left_ms() - random_.between(-50, 1000), [this, client] { act(client); });
    };
    send(request, on_response, {.timeout_ms = 300'000, .attempt_timeout_ms = 1000});
  }

  void take_bid_response(const acknowledged_bid& bid, instant end,
                         const client_response& response) {
    const bool is_low = refused_with(response, code::price_changed);
    if (is_low || refused_with(response, code::invalid_transition)) {
      count(is_low ? "bids too low" : "bids too late");
      return check_secrecy(bid.bidder, "a refusal", packed(response->problem()));
    }
    if (!response || !*response)
      return report_violation("A1", "a bid was " + describe_outcome(response));
    check_secrecy(bid.bidder, "the reply to a bid", (*response)->bytes);
    const auto seen = take_view(**response);
    if (!seen.my_bid || !has_amount((*response)->bytes, bid.maximum))
      return report_violation("bids", "the reply to a bid lacks that bid");
    if (!acknowledged_.emplace(seen.my_bid->number, bid).second)
      report_violation("bids", "two bids were acknowledged with one number");
    count("bids acknowledged");
    if (seen.now < end && end - seen.now <= std::chrono::seconds{1})
      count("bids acknowledged in the last second");
  }

  // -- checks -------------------------------------------------------------------------------------

  static bool has_amount(std::string_view bytes, std::int64_t amount) {
    return bytes.find(packed(amount)) != bytes.npos ||
           bytes.find(std::to_string(amount)) != bytes.npos;
  }

  void check_secrecy(const entity_id& reader, const std::string& where, std::string_view bytes) {
    for (const auto& owner : people_)
      for (const auto maximum : owner.sent) {
        const auto has_sent = [&](const bidding_person& one) { return one.sent.contains(maximum); };
        if (owner.id != reader && has_amount(bytes, maximum) &&
            std::ranges::count_if(people_, has_sent) == 1)
          report_violation("maxima", where + " has the maximum " + std::to_string(maximum));
      }
  }

  /// Returns the highest acknowledged bid of each person, best first, without the removed ones.
  std::vector<acknowledged_bid> rank_bids(const user_id& removed) const {
    std::vector<acknowledged_bid> ranked;
    for (const auto& entry : acknowledged_) {
      std::erase_if(ranked, [&](const auto& one) { return one.bidder == entry.second.bidder; });
      if (entry.second.bidder != removed) ranked.push_back(entry.second);
    }
    std::ranges::stable_sort(ranked, std::ranges::greater{}, &acknowledged_bid::maximum);
    return ranked;
  }

  /// Replays the acknowledged bids. It needs all bids of the auction, and no ban.
  std::string compare_with_model(const auctions::state& a) const {
    acknowledged_bid leader{{}, 0};
    auto price = starting_price;
    for (const auto& past : a.history) {
      const auto& bid = acknowledged_.at(past.number);
      const bool is_rival = bid.bidder != leader.bidder;
      const auto extension = std::chrono::seconds{is_rival ? a.rules.extension_s.value : 0};
      if (past.at + extension > a.ends_at) return "the end is too soon after a bid";
      if (is_rival && leader.maximum > 0)
        price = std::min(bid.maximum, leader.maximum) + (bid.maximum == leader.maximum ? 0 : step);
      if (bid.maximum > leader.maximum) leader = bid;
      if (leader.maximum >= reserve_) price = std::max(price, reserve_);
      if (past.price.amount != price) return "a bid has led to a wrong price";
    }
    return a.price == price ? "" : "the final price is wrong";
  }

  std::string find_wrong_result(const auctions::state& a, const user_id& winner,
                                std::int64_t agreed) const {
    auto ranked = rank_bids(banned_);
    if (!std::ranges::equal(ranked, a.bids, [](const auto& ours, const auto& stored) {
          return ours.bidder == stored.bidder && ours.maximum == stored.maximum;
        }))
      return "the auction has other bids than the acknowledged ones";
    const auto counted = std::ranges::count_if(
        acknowledged_, [&](const auto& one) { return one.second.bidder != banned_; });
    if (a.shown.bids != counted) return "the listing shows another number of bids";
    if (a.ends_at < promised_end_) return "the auction has ended before the time in a reply";
    // A ban can arrive after the end. It then ends the winner's offer.
    if (!winner.is_none() && winner == banned_) ranked = rank_bids({});
    else if (agreed != a.price) return "the offer has another price than the auction";
    const bool is_sold = !ranked.empty() && ranked[0].maximum >= reserve_;
    if (winner != (is_sold ? ranked[0].bidder : user_id{})) return "the wrong person has won";
    return banned_.is_none() ? compare_with_model(a) : "";
  }

  /// The notices of the win must have the price, which proves that `has_amount` can read them.
  std::string find_wrong_notice(const std::vector<user_id>& winners, std::int64_t price) {
    std::vector<user_id> in_events, mailed;
    for (std::uint16_t partition = 0; partition < cluster_.partition_count(); ++partition) {
      const auto range = feed_range(partition, 0, all_rows);
      for (const auto& one : events_in_rows(range, rows_of(1, make_event_scan(range)))) {
        check_secrecy({}, "the event " + one.type, one.data);
        if (one.type == "auction.won" && has_amount(one.data, price))
          std::ranges::copy(one.accounts, std::back_inserter(in_events));
      }
    }
    auto readers = people_;
    readers.push_back({.id = seller_});
    for (const auto& who : readers) {
      scan all;
      all.index = sandbox_outbox::messages_index(messaging::channel::email);
      all.slot = sandbox_outbox::derive_id(to_text(who.id)).slot;
      all.limit = all_rows;
      for (const auto& row : rows_of(1, all)) {
        messaging::outgoing_message mail;
        if (!unpack(row.value, mail)) return "a mail cannot be read";
        if (mail.to != to_text(who.id)) continue;
        check_secrecy(who.id, "a mail", row.value);
        for (const auto& one : mail.notices)
          if (one.name == "auction.won" && has_amount(row.value, price)) mailed.push_back(who.id);
      }
    }
    if (in_events != winners) return "the public events name other winners";
    return mailed == winners ? "" : "the mails name other winners";
  }

  std::string find_problem() {
    const auto reader = read_market_facts();
    const auto& entities = reader->facts().entities;
    listing::state item;
    if (!entities.contains(id_) || !unpack(entities.at(id_).audit.state, item) || !item.auction)
      return "the auction is gone";
    const auto& a = *item.auction;
    if (a.status == auctions::stage::running) return "the auction does not end";
    std::vector<user_id> winners;
    auto agreed = a.price;
    for (const auto& [id, one] : entities) {
      offer::state made;
      if (!offer_id::has_same_kind(id) || !unpack(one.audit.state, made) ||
          made.subject.listing.listing_id != id_)
        continue;
      winners.push_back(made.subject.buyer);
      seen_offers_.insert(made.subject.id);
      agreed = made.subject.listing.unit_price.amount;
      const bool is_accepted = made.phase == offer::phase::accepted;
      if (is_accepted == (made.subject.buyer == banned_))
        return is_accepted ? "a banned winner keeps the offer" : "the winner's offer has ended";
    }
    if (seen_offers_.size() > 1 || winners.size() != seen_offers_.size())
      return "there is more than one offer, or a reply has named one that does not exist";
    const auto winner = winners.empty() ? user_id{} : winners[0];
    if (auto found = find_wrong_result(a, winner, agreed); !found.empty()) return found;
    if (auto found = find_wrong_notice(winners, agreed); !found.empty()) return found;
    verify::memory_scratch files;
    const auto verified = verify::check_invariants(reader->facts(), std::size_t{1} << 20, files);
    // These people have no accounts, so not all invariants apply.
    for (const auto& one : verified->violations)
      if (one.invariant == verify::invariant::stock_accounted ||
          one.invariant == verify::invariant::projections_current)
        return to_json(one);
    count(std::string{resalehub::name_of(a.status)});
    return {};
  }

  const user_id seller_ = draw_user("seller");
  const listing_id id_{seller_.slot, derive_ulid("auctioned coin")};
  std::vector<bidding_person> people_;
  user_id banned_;
  std::int64_t reserve_ = 0;
  std::int64_t level_ = 0;  ///< the next maximum is at least this many spacings above the start
  int unprepared_ = 0;
  virtual_ns expected_end_ = 0;
  instant promised_end_;                     ///< the latest in any reply
  std::optional<std::uint64_t> generation_;  ///< of the process on machine 1 that has subscribed
  std::uint64_t leadership_ = 0;
  std::map<std::int64_t, acknowledged_bid> acknowledged_;  ///< by their numbers
  std::set<offer_id> seen_offers_;
};

}  // namespace

std::unique_ptr<workload> make_auction_workload(simulated_cluster& cluster) {
  return std::make_unique<auction_workload>(cluster);
}

}  // namespace resalehub::simulation
