// The workload "rooms": clients post messages to chat rooms and read the new ones. Checks that the
// messages are numbered without gaps, that each acknowledged one exists exactly once and in the
// order in which its client posted it, and that the index rows and the events of each replica
// agree. Clients also make offers: each must end up in its room once, and open it for both members.

#include <map>
#include <set>

#include "actors/community/room.hpp"
#include "actors/community/room_list.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/runtime/stored_rows.hpp"
#include "actors/trade/offer/offer.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/stable_hash.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

constexpr std::uint32_t rooms_max = 2;
constexpr std::uint32_t messages_per_page = 20;
constexpr std::size_t posts_per_offer = 10;
constexpr std::size_t offers_per_room_max = 4;

class room_workload final : public client_workload {
 public:
  explicit room_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "rooms", .pause_ms = 120, .actions_max = 120}) {
    for (std::uint32_t n = 0; n < rooms_max; ++n) {
      const auto name = std::to_string(n);
      simulated_room one;
      one.sides[0] = user_id{static_cast<slot_number>(random_.below(slots_max)),
                             derive_ulid("room buyer", name)};
      one.sides[1] = user_id{static_cast<slot_number>(random_.below(slots_max)),
                             derive_ulid("room seller", name)};
      one.about = listing_id{one.sides[1].slot, derive_ulid("room listing", name)};
      one.id = room::derive_id(one.sides[0], one.about, {});
      rooms_.push_back(std::move(one));
    }
  }

  void start() override {
    for (const auto& one : rooms_)
      send(command_of<room::command>(
               one.id, one.sides[0],
               room::open{{.listing = one.about, .buyer = one.sides[0], .seller = one.sides[1]}},
               "open"),
           [this](const client_response& response) {
             if (response && *response) ++opened_;
             if (opened_ == rooms_max) client_workload::start();
           },
           {.timeout_ms = 300'000});
  }

  void check() override {
    if (opened_ < rooms_max) return report_violation("L2", "a room does not open");
    for (auto& one : rooms_) {
      check_messages(one);
      for (machine_number at = 1; at <= cluster_.machines(); ++at)
        if (!cluster_.first_violation()) check_rows(one, at);
    }
    for (const auto& listed : offers_)
      check_eventually("C4", delivery_limit_ns,
                       [&] { return find_fault(listed.first, listed.second); });
  }

 private:
  struct posting {
    std::uint32_t client = 0;
    user_id sender;
    std::string text;
    std::uint64_t seq = 0;  ///< 0: unknown
    message_id id;
  };
  struct simulated_room {
    room_id id;
    listing_id about;
    std::array<user_id, 2> sides;
    std::map<std::string, posting> posted;        ///< by the client's message id
    std::vector<std::vector<std::string>> order;  ///< by client: its acknowledged messages
    std::map<std::uint32_t, std::uint64_t> read;  ///< by client: the last message that it read
    std::uint64_t acknowledged = 0;               ///< the highest sequence number of them
    std::vector<room::message> messages;          ///< at the end of the run
  };

  struct offered_listing {
    std::array<user_id, 2> sides;
    std::set<offer_id> sent;
    std::map<offer_id, instant> acknowledged;  ///< with the time of the proposal
  };

  void act(std::uint32_t client) override {
    auto& one = rooms_[random_.below(rooms_.size())];
    if (random_.chance(300'000)) return read_next_page(client, one);
    const auto name = fresh_key();
    auto& what = one.posted[name];
    what = {client, one.sides[random_.below(2)], "message " + name, 0, {}};
    if (one.posted.size() % posts_per_offer == 0) make_offer(one);
    resalehub::request_envelope request;
    request.to = one.id;
    request.by = what.sender;
    request.mode = request_mode::keyed;
    request.id = derive_request_id("message", to_text(one.id), to_text(what.sender), name);
    request.fingerprint = hash_of(what.text) | 1;
    request.body = packed_as<room::command>(room::post{name, what.text});
    send(std::move(request), [this, client, &one, name](const client_response& response) {
      if (response) record_response(one, name, *response);
      schedule_next(client);
    });
  }

  void record_response(simulated_room& one, const std::string& name,
                       const result<answer>& response) {
    if (!response)
      return report_violation("A1", name + " was refused: " + response.problem().detail);
    auto& what = one.posted[name];
    const auto message = decode_any_format<room::message>(response->bytes);
    if (!message || message->client_msg_id != name || message->text != what.text ||
        message->sender_id != what.sender)
      return report_violation("C1", name + " was answered with " + response->bytes);
    what.seq = message->seq;
    what.id = message->id;
    one.acknowledged = std::max(one.acknowledged, what.seq);
    one.order.resize(cluster_.options().clients);
    one.order[what.client].push_back(name);
  }

  // -- offers -------------------------------------------------------------------------------------

  /// Offers in turn for the room's listing, and for one whose room nobody has opened.
  void make_offer(const simulated_room& one) {
    const bool is_for_other = one.posted.size() / posts_per_offer % 2 == 1;
    const listing_id other{one.about.slot, derive_ulid("other listing", to_text(one.about))};
    const auto about = is_for_other ? other : one.about;
    auto& offered = offers_[about];
    if (offered.sent.size() == offers_per_room_max) return;
    const auto key = fresh_key();
    const offer_id id{about.slot, derive_ulid("room offer", key)};
    offered.sides = one.sides;
    offered.sent.insert(id);
    const listing::quote quote{
        about, one.sides[1], "A thing", {1000, euro}, 1, listing::sale_status::on_sale, 2};
    const offer::make what{{money{800, euro}}, quote, {milliseconds{60'000}, milliseconds{60'000}}};
    send(command_of<offer::command>(id, one.sides[0], what, key),
         [&offered, id](const client_response& response) {
           if (!response || !*response) return;
           if (const auto made = decode_any_format<offer::view>((*response)->bytes))
             offered.acknowledged[id] = made->proposals.at(0).at;
         });
  }

  template <class Reply>
  std::optional<Reply> reply_to(const resalehub::request_envelope& query) {
    const auto response = response_of(1, query);
    Reply reply{};
    if (!response || !*response || !unpack((*response)->bytes, reply)) return std::nullopt;
    return reply;
  }

  std::string find_fault(const listing_id& about, const offered_listing& offered) {
    if (offered.acknowledged.empty()) return {};
    const auto id = room::derive_id(offered.sides[0], about, {});
    const auto linked = reply_to<room::deals_response>(
        query_of<room::query>(id, offered.sides[1], room::read_deals{}));
    if (!linked) return "an offer has not opened its room";
    const auto& kept = linked->deals.offers;
    for (const auto& one : kept)
      if (!offered.sent.contains(one) || std::ranges::count(kept, one) > 1)
        return "a room has " + to_text(one) + " twice, or nobody has made it there";
    for (const auto& [one, at] : offered.acknowledged)
      if (std::ranges::count(kept, one) == 0 || linked->deals.offer_at < at)
        return to_text(one) + " is not in its room";
    for (const auto& member : offered.sides) {
      const auto listed = reply_to<room_list::page>(query_of<room_list::query>(
          room_list::derive_id(member), member, room_list::read_page{"", 1, about}));
      if (!listed || listed->entries.empty() ||
          listed->entries[0].summary.updated_at < linked->deals.offer_at)
        return "the list of " + to_text(member) + " does not show the latest offer";
    }
    cluster_.counts()["offers in rooms"] += kept.size();
    return {};
  }

  // -- reading ------------------------------------------------------------------------------------

  scan rows_after(const simulated_room& one, std::uint64_t seq, std::uint32_t limit) {
    scan out;
    out.index = room::messages_index(one.id);
    out.from = row_key::ascending(seq + 1);
    out.limit = limit;
    out.slot = one.id.slot;
    return out;
  }

  void read_next_page(std::uint32_t client, simulated_room& one) {
    const auto acknowledged = one.acknowledged;
    list(rows_after(one, one.read[client], messages_per_page),
         [this, client, &one, acknowledged](const client_rows& response) {
           if (response && *response) check_page(client, one, **response, acknowledged);
           schedule_next(client);
         });
  }

  void check_page(std::uint32_t client, simulated_room& one, const std::vector<listed_row>& rows,
                  std::uint64_t acknowledged) {
    auto& read = one.read[client];
    for (const auto& row : rows) {
      const auto seq = row_key::leading_number(row.key);
      if (seq != read + 1)
        return report_violation("C3", "a reader got message " + std::to_string(seq.value_or(0)) +
                                          " after " + std::to_string(read));
      read = *seq;
    }
    if (rows.size() < messages_per_page && read < acknowledged)
      report_violation("C3", "a reader got only the messages up to " + std::to_string(read) +
                                 ", but " + std::to_string(acknowledged) + " was acknowledged");
  }

  // -- final checks -------------------------------------------------------------------------------

  void check_messages(simulated_room& one) {
    const auto rows = rows_of(1, rows_after(one, 0, all_rows));
    std::set<std::string> seen;
    for (const auto& row : rows) {
      const auto message = decode_any_format<room::message>(row.value);
      if (!message) return report_violation("C1", "a row cannot be parsed as a message");
      const auto& name = message->client_msg_id;
      const auto seq = one.messages.size() + 1;
      if (row_key::leading_number(row.key) != seq || message->seq != seq)
        return report_violation("C1", "message " + std::to_string(message->seq) +
                                          " is at position " + std::to_string(seq));
      const auto known = one.posted.find(name);
      if (known == one.posted.end() || known->second.text != message->text)
        return report_violation("C1", "no client posted message " + std::to_string(seq));
      if (!seen.insert(name).second) return report_violation("C1", name + " exists twice");
      const auto& what = known->second;
      if (what.seq != 0 && (what.seq != seq || what.id != message->id))
        return report_violation("C1", name + " was acknowledged as " + std::to_string(what.seq) +
                                          " and is " + std::to_string(seq));
      one.messages.push_back(*message);
    }
    for (const auto& [name, what] : one.posted)
      if (what.seq != 0 && !seen.contains(name))
        return report_violation("C1", name + " was acknowledged, but does not exist");
    check_order(one);
  }

  /// Each client posted its next message only after the previous one was acknowledged.
  void check_order(const simulated_room& one) {
    for (const auto& names : one.order) {
      std::uint64_t last = 0;
      for (const auto& name : names) {
        const auto seq = one.posted.at(name).seq;
        if (seq <= last)
          return report_violation(
              "C2", name + " is " + std::to_string(seq) + ", after " + std::to_string(last));
        last = seq;
      }
    }
  }

  static std::string summary_of(const message_id& id, std::uint64_t seq, const user_id& sender) {
    return std::to_string(seq) + " " + to_text(id) + " of " + to_text(sender);
  }

  /// Compares the replica on this machine, if it has one, with the messages that all nodes agree
  /// on.
  void check_rows(const simulated_room& one, machine_number at) {
    const auto partition = cluster_.partition_of(one.id.slot);
    if (!cluster_.is_up(at) || cluster_.at(at).has_flipped_bit) return;
    const auto& store = cluster_.at(at).running->state();
    if (store.members(partition).empty()) return;
    if (store.applied(partition).inconsistent_until > 0) return;  // a snapshot is partly installed
    std::vector<std::string> events;
    const auto from = keys::event_key(partition, one.id, 0);
    const auto to = keys::event_key(partition, one.id, UINT64_MAX);
    store.scan({family::events, from, to}, [&](std::string_view key, std::string_view bytes) {
      for (const auto& commit : decode_commits(key, bytes))
        for (const auto& each : commit.events) {
          room::event e;
          if (!unpack(each, e)) continue;
          if (const auto* p = std::get_if<room::posted>(&e))
            events.push_back(summary_of(p->id, p->seq, p->sender));
        }
      return true;
    });
    std::vector<std::string> rows;
    std::vector<std::string> of_rows;
    const auto index = room::messages_index(one.id);
    const auto first = keys::index_row_key(partition, index, "");
    store.scan({family::rows, first, keys::prefix_end_key(first)},
               [&](std::string_view, std::string_view value) {
                 rows.push_back(json_of_any_format<room::message>(value).text);
                 if (const auto m = decode_any_format<room::message>(value))
                   of_rows.push_back(summary_of(m->id, m->seq, m->sender_id));
                 return true;
               });
    std::vector<std::string> wanted;
    for (const auto& message : one.messages) wanted.push_back(to_json(message));
    const auto where = " of a room at machine " + std::to_string(at);
    if (of_rows != events) return report_violation("C1", "rows and events" + where + " differ");
    // A replica may lag behind and lack the newest messages.
    rows.resize(std::min(rows.size(), wanted.size()));
    wanted.resize(rows.size());
    if (rows != wanted)
      report_violation("C1", "the rows" + where + " differ from the listed messages");
  }

  std::vector<simulated_room> rooms_;
  std::uint32_t opened_ = 0;
  std::map<listing_id, offered_listing> offers_;
};

}  // namespace

std::unique_ptr<workload> make_room_workload(simulated_cluster& cluster) {
  return std::make_unique<room_workload>(cluster);
}

}  // namespace resalehub::simulation
