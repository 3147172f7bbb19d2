#include "gateway/api/operations/entity_trace.hpp"

#include <set>

#include "actors/runtime/inspection/causal_trace.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

constexpr std::size_t traced_entities_max = 64;
/// Pages of events beyond the first one of each entity, for all entities together.
constexpr int further_history_pages_max = 100;

/// Reads the histories around an entity until its trace names no further entity. A decision stores
/// its sender but not its receivers, so these are searched for in the slots of the known entities.
class trace_reader {
 public:
  trace_reader(request_context& context, const entity_id& subject)
      : context_(context), subject_(subject) {}

  handler_result read() {
    add_entity(subject_);
    while (!unread_.empty()) {
      const auto round = std::exchange(unread_, {});
      for (const auto& id : round) {
        const auto failure = co_await read_history(id);
        if (failure && id == subject_) co_return *failure;
        if (failure && failure->code != code::not_found) incomplete_.insert(id);
      }
      trace_.decisions = trace_decisions(subject_, histories_);
      add_senders_and_named_entities();
      if (unread_.empty()) co_await add_receivers();
    }
    trace_.incomplete.assign(incomplete_.begin(), incomplete_.end());
    co_return json_response(200, trace_);
  }

 private:
  void add_entity(const entity_id& id) {
    if (!known_.insert(id).second) return;
    if (known_.size() > traced_entities_max) incomplete_.insert(id);
    else unread_.push_back(id);
  }

  task<result<answer>> inspect_entity(const entity_id& id, const inspection_request& wanted) {
    auto request = context_.make_request(id, request_mode::inspect, packed(wanted));
    return context_.send(std::move(request));
  }

  /// Of the subject it reads one page only, which limits the size of the trace.
  task<std::optional<problem>> read_history(entity_id id) {
    inspection_request wanted{.events_max = inspected_events_max};
    do {
      CO_TRY(response, co_await inspect_entity(id, wanted));
      const auto page = decode_any_format<inspected>(response.bytes);
      if (!page) break;
      if (const auto [known, is_first] = histories_.try_emplace(id, *page); !is_first)
        for (const auto& event : page->events) known->second.events.push_back(event);
      if (!page->more || page->events.empty()) co_return std::nullopt;
      wanted.after = page->events.back().version;
    } while (id != subject_ && ++further_pages_ <= further_history_pages_max);
    incomplete_.insert(id);
    co_return std::nullopt;
  }

  void add_senders_and_named_entities() {
    std::set<entity_id> traced;
    for (const auto& one : trace_.decisions) {
      if (one.by) add_entity(*one.by);
      if (!traced.insert(one.entity).second) continue;
      for (const auto& named : histories_.at(one.entity).named_ids) add_entity(named);
    }
  }

  task<void> add_receivers() {
    if (trace_.decisions.empty() || known_.size() > traced_entities_max) co_return;
    inspection_request wanted;
    for (const auto& one : trace_.decisions) wanted.effects_of.push_back({one.entity, one.version});
    std::set<slot_number> searched;
    for (const auto& history : histories_) {
      const auto& id = history.first;
      if (!searched.insert(id.slot).second) continue;
      const auto response = co_await inspect_entity(id, wanted);
      slot_receivers found;
      if (!response || !unpack(response->bytes, found) || !found.is_complete)
        incomplete_.insert(id);
      for (const auto& receiver : found.entities) add_entity(receiver);
    }
  }

  request_context& context_;
  const entity_id subject_;
  std::set<entity_id> known_;
  std::vector<entity_id> unread_;
  std::set<entity_id> incomplete_;
  int further_pages_ = 0;
  entity_histories histories_;
  causal_trace trace_;
};

}  // namespace

handler_result trace_entity(request_context& context) {
  const auto subject = entity_id_from_text(context.path_parameters.at(0));
  if (!subject) co_return problem{code::not_found, "This is not the id of an entity."};
  trace_reader reader(context, *subject);
  co_return co_await reader.read();
}

}  // namespace resalehub
