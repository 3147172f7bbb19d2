#include "tests/support/in_memory_entities.hpp"

#include <algorithm>

#include "actors/entity_kinds.hpp"
#include "actors/runtime/feed/event_scan.hpp"
#include "actors/runtime/ports/index_rows_port.hpp"
#include "actors/runtime/row_slots.hpp"
#include "actors/runtime/totals/filled_ranges.hpp"
#include "actors/sandbox/sandbox_carrier.hpp"
#include "actors/sandbox/sandbox_outbox.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "base/check.hpp"
#include "search/client.hpp"
#include "search/listing_index.hpp"

namespace resalehub::testing {
namespace {

template <class Row>
listed_row row_of_slot(slot_number slot, const Row& row) {
  if (slot_of_index_row(find_index_rule, row.index, row.key) != slot)
    fail("an entity_kind has a rule for the slots of the index " + row.index);
  return {slot, row.key, row.value};
}

}  // namespace

in_memory_entities::hosted* in_memory_entities::find(const entity_id& id) {
  auto& one = entities_[id];
  if (!one.entity) {
    const auto* kind = find_entity_kind(id.kind);
    if (kind == nullptr) return nullptr;
    one.entity = kind->make_entity();
  }
  return &one;
}

void in_memory_entities::deliver_answer(const resalehub::request_envelope& request,
                                        result<answer> outcome) {
  if (!request.sink) return;
  std::vector<response_envelope> batch;
  batch.push_back({request.ticket, std::move(outcome)});
  request.sink->deliver(std::move(batch));
}

void in_memory_entities::send(resalehub::request_envelope request) {
  ++asked;
  if (request.mode != request_mode::keyed)
    request.id = derive_request_id("fresh", std::to_string(++counter_));
  bool deferred = false;
  auto outcome = outcome_of(request, deferred);
  if (!deferred) deliver_answer(request, std::move(outcome));
  deliver_all();
}

result<answer> in_memory_entities::outcome_of(const resalehub::request_envelope& request,
                                              bool& deferred) {
  if (unavailable.contains(request.to.kind)) {
    unavailable_deadline = request.deadline;
    return problem{unavailable_code, "not now"};
  }
  auto* there = find(request.to);
  if (there == nullptr) return problem{code::not_found, "no such kind"};
  context ctx{.self = request.to,
              .caller = request.by,
              .now = clock_.now(),
              .request = request.id,
              .version = there->version,
              .random_bits = ++counter_,
              .expected_version = request.expected_version,
              .format = format,
              .settings = settings ? settings->current() : nullptr};
  if (request.mode == request_mode::query) {
    auto answered = there->entity->ask(request.body, ctx);
    if (answered) answered->version = there->version;
    return answered;
  }
  if (const auto known = records_.find(request.id); known != records_.end()) {
    if (known->second.fingerprint != request.fingerprint)
      return problem{code::idempotency_key_reused, "another body"};
    auto again = known->second.given;
    again.replayed = true;
    return again;
  }
  ++decided;
  auto made = there->entity->decide(request.body, ctx);
  if (!made) return std::move(made).problem();
  there->version += made->events.size();
  for (auto& row : made->rows_erased) rows_.erase({row.index, row.key});
  for (auto& row : made->rows_put) rows_[{row.index, row.key}] = row_of_slot(request.to.slot, row);
  append_to_feed(std::move(made->feed_events));
  carry_out(request.to, made->effects, request.id);
  if (std::holds_alternative<resalehub::reply_deferred>(made->reply.content)) {
    deferred = true;
    deferred_[request.id].push_back(request);
    complete_deferred(made->deferred_replies, there->version);
    return answer{};
  }
  answer out{.bytes = std::get<reply_bytes>(made->reply.content).bytes,
             .created = made->reply.created,
             .version = there->version};
  if (request.mode == request_mode::keyed) records_[request.id] = {request.fingerprint, out};
  complete_deferred(made->deferred_replies, there->version);
  return out;
}

void in_memory_entities::carry_out(const entity_id& self, std::vector<effect>& effects,
                                   const request_id& cause) {
  std::vector<push> pushed;
  std::uint64_t number = 0;
  for (auto& one : effects) {
    const auto request = derive_request_id(
        "effect", {reinterpret_cast<const char*>(cause.bytes.data()), cause.bytes.size()},
        to_text(self), std::to_string(++number));
    if (auto* what = std::get_if<resalehub::send>(&one)) {
      outbox_.push_back({self, std::move(*what), request});
    } else if (auto* read = std::get_if<call_port>(&one); read && read->port == events_port) {
      read_events(self, *read);
    } else if (auto* query = std::get_if<call_port>(&one);
               query && query->port == search::port_name) {
      search::search_port{*this}.perform(query->key, query->request, {},
                                         [&](result<std::string> found) {
                                           send_reply(self, query->tag, answer{.bytes = *found});
                                         });
    } else if (read && read->port == index_rows_port_name) {
      index_rows_port{*this}.perform({}, read->request, {}, [&](result<std::string> rows) {
        send_reply(self, read->tag, answer{.bytes = *rows});
      });
    } else if (auto* pay = std::get_if<call_port>(&one); pay && pay->port == payout_port::name) {
      const auto bank = sandbox_bank::command_for_call(pay->key, pay->request);
      outbox_.push_back({self, {bank.to, bank.command, pay->tag}, request, true});
    } else if (auto* ship = std::get_if<call_port>(&one);
               ship && ship->port == carrier_port::name) {
      const auto parcel = sandbox_carrier::command_for_call(ship->key, ship->request);
      outbox_.push_back({self, {parcel.to, parcel.command, ship->tag}, request, true});
    } else if (auto* mail = std::get_if<call_port>(&one);
               mail && enum_from_name<messaging::channel>(mail->port)) {
      outbox_.push_back(
          {self, {sandbox_outbox::derive_id(mail->key), mail->request, mail->tag}, request, true});
    } else if (auto* call = std::get_if<call_port>(&one)) {
      outbox_.push_back(
          {self, {sandbox_charge::derive_id(call->key), call->request, call->tag}, request, true});
    } else if (auto* timer = std::get_if<set_timer>(&one)) {
      timers_[{self, timer->timer}] = *timer;
    } else if (auto* cancelled = std::get_if<cancel_timer>(&one)) {
      timers_.erase({self, cancelled->timer});
    } else if (auto* row = std::get_if<store_row>(&one)) {
      rows_[{row->index, row->key}] = row_of_slot(self.slot, *row);
    } else if (auto* erased = std::get_if<erase_row>(&one)) {
      rows_.erase({erased->index, erased->key});
    } else {
      pushed.push_back(std::get<push>(std::move(one)));
    }
  }
  if (pushes != nullptr && !pushed.empty()) pushes->publish(std::move(pushed));
}

/// All entities share the feed of partition 0.
void in_memory_entities::append_to_feed(std::vector<feed_event> events) {
  for (auto& event : events) event.position = event.seq = ++feed_position_;
  for (const auto& row : make_event_rows(feed_index, events))
    rows_[{row.index, row.key}] = {0, row.key, row.value};
  for (auto& event : events)
    for (const auto& account : std::exchange(event.accounts, {}))
      outbox_.push_back(
          {runtime_caller,
           send_to<std::variant<append_events>>(event_log_of(account), append_events{0, {event}}),
           derive_request_id("feed", std::to_string(++counter_))});
}

void in_memory_entities::read_events(const entity_id& sender, const call_port& call) {
  account_events_port{*this}.perform(call.key, call.request, {}, [&](result<std::string> events) {
    send_reply(sender, call.tag, answer{.bytes = *events});
  });
}

void in_memory_entities::complete_deferred(std::vector<deferred_reply>& deferred_replies,
                                           std::uint64_t version) {
  for (auto& one : deferred_replies) {
    result<answer> outcome = answer{};
    if (auto* why = std::get_if<problem>(&one.content)) {
      outcome = *why;
    } else {
      outcome = answer{.bytes = std::get<reply_bytes>(one.content).bytes,
                       .created = one.created,
                       .version = version};
    }
    if (const auto sender = deferred_senders_.extract(one.request); !sender.empty())
      send_reply(sender.mapped().first, sender.mapped().second, outcome);
    const auto node = deferred_.extract(one.request);
    if (node.empty()) continue;
    for (const auto& request : node.mapped()) {
      if (request.mode == request_mode::keyed && outcome)
        records_[request.id] = {request.fingerprint, *outcome};
      deliver_answer(request, outcome);
    }
  }
}

void in_memory_entities::send_reply(const entity_id& sender, const std::string& tag,
                                    result<answer> outcome) {
  if (tag.empty()) return;
  receive_answer reply{.tag = tag};
  if (outcome) reply.value = outcome->bytes;
  else reply.refused = outcome.problem();
  // The commands of every sender contain this alternative, and variants are packed by name.
  using only_answered = std::variant<receive_answer>;
  outbox_.push_back(
      {sender,
       {sender, packed(only_answered{reply}), {}},
       derive_request_id("answered", to_text(sender), tag, std::to_string(++counter_))});
}

void in_memory_entities::deliver(delivery next) {
  resalehub::request_envelope request;
  request.to = next.what.to;
  request.by = next.is_port_call ? runtime_caller : next.from;
  request.mode = request_mode::command;
  request.id = next.request;
  request.body = next.what.command;
  bool deferred = false;
  deferred_senders_[next.request] = {next.from, next.what.tag};
  auto outcome = outcome_of(request, deferred);
  if (deferred) return;
  deferred_senders_.erase(next.request);
  send_reply(next.from, next.what.tag, std::move(outcome));
}

void in_memory_entities::deliver_all() {
  while (!outbox_.empty()) {
    auto next = std::move(outbox_.front());
    outbox_.pop_front();
    deliver(std::move(next));
  }
}

void in_memory_entities::fire_timers() {
  for (auto it = timers_.begin(); it != timers_.end();) {
    if (it->second.at > clock_.now()) {
      ++it;
      continue;
    }
    const auto self = it->first.first;
    outbox_.push_back({self,
                       {self, it->second.command, {}},
                       derive_request_id("timer", to_text(self), std::to_string(++counter_))});
    it = timers_.erase(it);
  }
  deliver_all();
}

listed_row in_memory_entities::search_listings(const std::string& packed_request) const {
  search::listing_index index;
  std::map<listing_id, search::document> listings;
  for (const auto& [place, row] : rows_)
    if (search::document one{}; place.first == search::documents_index && unpack(row.value, one))
      index.put(0, listings[one.card.id] = one);
  for (const auto& [place, row] : rows_)
    if (auction::bid one{}; place.first == auction::bids_index && unpack(row.value, one))
      index.put_bid(0, one);
  if (settings != nullptr) index.use_settings(settings->current());
  search::request wanted;
  check(unpack(packed_request, wanted), "a search can be read");
  const auto read = [&](auto, const listing_id& id) { return listings.at(id); };
  return {.value = packed(index.search(wanted, {0}, read))};
}

void in_memory_entities::list(scan request) {
  if (auto first = std::exchange(before_rows, nullptr)) first();
  std::vector<listed_row> found;
  if (!request.search.empty()) found.push_back(search_listings(request.search));
  if (request.index == verification_index)
    found.push_back({.value = packed(search::index_check{})});
  if (request.index == filled_ranges_index && is_filled_in) {
    const filled_ranges all{.ranges = {positions_of_slots({.first = 0, .end = slots_max}, format)}};
    found.push_back({.value = packed(all)});
  }
  for (const auto& [place, row] : rows_)
    if (place.first == request.index && place.second >= request.from &&
        (request.to.empty() || place.second < request.to) &&
        (!request.slot || row.partition == *request.slot))
      found.push_back(row);
  if (request.descending) std::reverse(found.begin(), found.end());
  if (found.size() > request.limit) found.resize(request.limit);
  ++scans;
  rows_listed += found.size();
  request.sink->deliver_scan({request.ticket, std::move(found)});
}

}  // namespace resalehub::testing
