#pragma once
/// Implements `loaded_entity` by calling the rules of an entity. Only the source file of an entity
/// includes this header, to define the kind of the entity with RESALEHUB_ENTITY_KIND.

#include <algorithm>
#include <memory>
#include <utility>

#include "actors/entity/entity_kind.hpp"
#include "actors/entity/personal_fields.hpp"
#include "actors/entity/refusals.hpp"
#include "base/described_parts.hpp"
#include "base/encoding/message_pack.hpp"

namespace resalehub {

// -- the parts that need no types -----------------------------------------------------------------

namespace typed_entity_detail {

/// Returns true if the refusal is not_found or forbidden. The caller then gets this refusal and not
/// a version_conflict, which would reveal that the entity exists.
bool hides_existence(const problem& refusal);
/// Compares the index rows before and after a decision, and sets `rows_put` and `rows_erased` of
/// `out`.
void find_changed_rows(std::vector<index_row> before, std::vector<index_row> after,
                       packed_decision& out);
/// Returns `after` less `before`; nothing if they are equal.
figure_list find_figure_changes(const figure_list& before, figure_list after);
/// Adds the entity to the `holders_index` of each new owner of another slot, and of each person in
/// `before` or `of_events` who is no owner after the decision.
struct owner_change {
  std::vector<user_id> before;
  std::vector<user_id> of_events = {};
  std::vector<user_id> after = {};

  void add_holder_rows(const entity_id& entity, packed_decision& out) const;
};
template <class Event>
concept event_with_first_version = requires(const Event& event) {
  event.first_version;
};
/// Before the first event, raises the state's version so that it is `first_version` after it.
template <class State, class... Events>
void skip_to_first_version(State& state, const std::variant<Events...>& event) {
  const auto skip = [&]<class E>(const E* held) {
    if constexpr (event_with_first_version<E>)
      if (held != nullptr && state.version == 0 && held->first_version > 1)
        state.version = held->first_version - 1;
  };
  if constexpr ((event_with_first_version<Events> || ...)) (skip(std::get_if<Events>(&event)), ...);
}
/// Returns a problem if the reply is not of the declared type. Empties it if none is declared.
std::optional<problem> check_reply(const reply_codec& declared, const std::type_info& view,
                                   reply& given);
/// Replaces the content of each reply in `out` by `reply_bytes`, unless it is deferred or a
/// problem.
void encode_replies(const loaded_entity& entity, std::span<const reply_codec> codecs,
                    const context& ctx, packed_decision& out);

template <class... Messages>
bool has_alternative(const std::variant<Messages...>*, const std::type_info& type) {
  for (const auto* one : {&typeid(Messages)...})
    if (*one == type) return true;
  return false;
}
inline bool has_alternative(const void*, const std::type_info&) { return false; }

struct view_inspector {
  std::span<const std::string> looked_up;
  std::vector<entity_id> ids = {};

  void visit(const entity_id& id) {
    if (!id.is_none()) ids.push_back(id);
  }
  template <class Part, bool = Part::is_looked_up>
  void visit(Part& part) {
    visit(part.id);
    for (const auto& bytes : looked_up)
      if (Part whole; unpack(bytes, whole) && whole.id == part.id) part = std::move(whole);
  }
};

}  // namespace typed_entity_detail

// -- the rules, found by argument-dependent lookup in the namespace of the state ------------------

template <class... Commands>
struct sent {
  senders by;

  bool names(const auto& command) const { return is_one_of<Commands...>(command); }
};
/// Returns the senders of all rows that list the command, or `sent_by::nobody` if there is none.
senders find_senders(const auto& command, const auto&... rows) {
  return (... | (rows.names(command) ? rows.by : sent_by::nobody));
}

template <class State>
concept has_view = !std::is_void_v<typename protocol_of<State>::view_type>;

template <class State>
std::span<const reply_codec> command_reply_codecs() {
  if constexpr (has_protocol<State>)
    return reply_codecs(typename protocol_of<State>::commands::types{});
  else return {};
}

template <class State, class Command>
auto call_decide(const State& state, const Command& command, const context& ctx)
    -> decltype(decide(state, command, ctx)) {
  if constexpr (requires { senders_of(state, command); })
    if (!ctx.is_from(senders_of(state, command))) return caller_not_named_problem();
  auto made = decide(state, command, ctx);
  if constexpr (has_protocol<State>) {
    if (!made) return made;
    TRY_VOID(typed_entity_detail::check_reply(command_reply_codecs<State>()[command.index()],
                                              typeid(typename protocol_of<State>::view_type),
                                              made->reply));
  }
  return made;
}
template <class State, class Event>
void call_apply(State& state, const Event& event) {
  typed_entity_detail::skip_to_first_version(state, event);
  apply(state, event);
}
template <class State, class Query>
result<answer> call_ask(const State& state, const Query& query, const context& ctx) {
  if constexpr (!has_protocol<State>) {
    return ask(state, query, ctx);
  } else if constexpr (protocol_of<State>::template is_query<no_query>) {
    return entity_not_found();
  } else {
    TRY(found, ask(state, query, ctx));
    const auto& declared =
        reply_codecs(typename protocol_of<State>::queries::types{})[query.index()];
    if (found.value.type() != *declared.type) return wrong_reply_problem();
    answer out{.bytes = {}, .version = state.version};
    if (ctx.keeps_reply_value) out.value = std::move(found.value);
    else out.bytes = declared.encode(found.value);
    return out;
  }
}
template <class State>
std::string call_view_json(const State& state, const entity_id& viewer) {
  if constexpr (has_view<State>) return to_json(view_of(state, viewer));
  else if constexpr (requires { view_json(state, viewer); }) return view_json(state, viewer);
  else return {};
}
template <class State>
std::string call_push_body_json(const State& state, [[maybe_unused]] const context& ctx) {
  if constexpr (requires { push_body_json(state, ctx); }) return push_body_json(state, ctx);
  else if constexpr (requires { push_body_json(state); }) return push_body_json(state);
  else return {};
}
template <class State>
std::vector<index_row> collect_index_rows(const State& state) {
  std::vector<index_row> rows;
  if constexpr (requires { add_index_rows(state, rows); }) add_index_rows(state, rows);
  return rows;
}

template <class State>
concept state_with_figures = requires(const State& state, figure_list& figures) {
  add_figures(state, figures);
};
template <class State>
figure_list collect_figures([[maybe_unused]] const State& state) {
  figure_list figures;
  if constexpr (state_with_figures<State>) add_figures(state, figures);
  return figures;
}

// -- the entity -----------------------------------------------------------------------------------

template <class State, class Command, class Event, class Query>
class typed_entity;

template <class State, class Command, class... Events, class Query>
class typed_entity<State, Command, std::variant<Events...>, Query> final : public loaded_entity {
  using Event = std::variant<Events...>;

 public:
  result<packed_decision> decide(std::string_view bytes, const context& ctx) override {
    Command command{};
    if (!unpack(bytes, command))
      return problem{code::malformed_request, "the command cannot be read"};
    auto decided = call_decide(std::as_const(state_), command, ctx);
    auto seen = ctx;
    // A state with `version_for_clients` leaves some events out of what If-Match is compared with.
    if constexpr (requires { state_.version_for_clients; })
      seen.version = state_.version_for_clients;
    else seen.version = shown_version(ctx.version);
    if (seen.has_version_conflict() && !(decided && is_retry_of_deferred_request(*decided))) {
      if (!decided && typed_entity_detail::hides_existence(decided.problem()))
        return std::move(decided).problem();
      return version_conflict(seen.version);
    }
    if (!decided) return std::move(decided).problem();
    packed_decision out{.reply = std::move(decided->reply),
                        .effects = std::move(decided->effects),
                        .deferred_replies = std::move(decided->deferred_replies)};
    if constexpr (has_data_owners<State>) apply_events_and_index_owners(decided->events, ctx, out);
    else apply_events(decided->events, ctx, out);
    typed_entity_detail::encode_replies(*this, command_reply_codecs<State>(), ctx, out);
    for (auto& one : out.effects)
      if (auto* pushed = std::get_if<push>(&one); pushed != nullptr && pushed->body.empty())
        pushed->body = call_push_body_json(state_, ctx);
    return out;
  }

  result<answer> ask(std::string_view bytes, const context& ctx) const override {
    Query query{};
    if (!unpack(bytes, query)) return problem{code::malformed_request, "the query cannot be read"};
    return call_ask(state_, query, ctx);
  }

  std::uint32_t needed_format(std::string_view bytes, bool is_query) const override {
    return is_query ? format_needed_by<Query>(bytes) : format_needed_by<Command>(bytes);
  }

  void apply_event(std::string_view bytes) override {
    auto event = unpack_trusted<Event>(bytes, "a stored event can be read");
    call_apply(state_, std::as_const(event));
  }

  void restore(std::string_view bytes) override {
    auto state = unpack_trusted<State>(bytes, "a stored snapshot can be read");
    if constexpr (requires { rebuild_lookups(state); }) rebuild_lookups(state);
    state_ = std::move(state);
  }

  std::string snapshot() const override { return packed(state_); }

  std::uint64_t shown_version([[maybe_unused]] std::uint64_t event_count) const override {
    if constexpr ((typed_entity_detail::event_with_first_version<Events> || ...))
      return std::max(state_.version, event_count);
    else return event_count;
  }

  std::string view_json(const entity_id& viewer) const override {
    return call_view_json(state_, viewer);
  }

  std::string encode_view(const entity_id& viewer) const override {
    if constexpr (has_view<State>) return packed(view_of(state_, viewer));
    else return view_json(viewer);
  }

  inspected_view inspect_view(std::span<const std::string> looked_up) const override {
    typed_entity_detail::view_inspector inspector{looked_up};
    if constexpr (has_view<State>) {
      auto shown = view_of(state_, entity_id{});
      visit_parts(shown, inspector);
      return {to_json(shown), std::move(inspector.ids)};
    } else return {view_json({})};
  }

  std::vector<index_row> index_rows() const override { return collect_index_rows(state_); }

  figure_list figures() const override { return collect_figures(state_); }

  std::unique_ptr<personal_data_holder> personal_data() override {
    if constexpr (has_data_owners<State>)
      return std::make_unique<typed_personal_data<State, Command, Event>>(state_);
    else return nullptr;
  }

  std::vector<command_description> commands() const override {
    std::vector<command_description> all;
    if constexpr (requires(const Command& command) { senders_of(state_, command); }) {
      for (const auto& one : layout_of<Command>->of.variant.alternatives) {
        Command command{};
        one.emplace(&command);
        all.push_back({.name = one.name, .sent_by = senders_of(state_, command)});
      }
    }
    return all;
  }

  bool takes(const std::type_info& type) const override {
    return typed_entity_detail::has_alternative(static_cast<const Command*>(nullptr), type) ||
           typed_entity_detail::has_alternative(static_cast<const Query*>(nullptr), type);
  }

  bool has_personal_fields() const override {
    constexpr bool has_any = contains_personal<State>() || contains_personal<Event>();
    return has_any;
  }

 private:
  void apply_events_and_index_owners(const std::vector<Event>& events, const context& ctx,
                                     packed_decision& out) {
    if (events.empty()) return;
    typed_entity_detail::owner_change owners{.before = data_owners(state_)};
    apply_events(events, ctx, out);
    const auto add_owner = [&](const auto& held) {
      if constexpr (requires { data_owner(state_, held); })
        if (const user_id owner = data_owner(state_, held); !owner.is_none())
          owners.of_events.push_back(owner);
    };
    for (const auto& event : events) visit_one(add_owner, event);
    owners.after = data_owners(state_);
    owners.add_holder_rows(ctx.self, out);
  }

  void apply_events(const std::vector<Event>& events, const context& ctx, packed_decision& out) {
    const bool rows_may_change = std::any_of(events.begin(), events.end(), may_change_index_rows);
    std::vector<index_row> before;
    if (rows_may_change) before = collect_index_rows(std::as_const(state_));
    const auto figures_before = figures();
    for (const auto& event : events) {
      call_apply(state_, event);
      out.events.push_back(packed(event));
      (add_if_audited<Events>(event, out), ...);
      if constexpr (requires(feed_writer & feed) { add_feed_events(state_, event, feed); }) {
        feed_writer feed{ctx.self, shown_version(ctx.version + out.events.size()), ctx.now,
                         out.feed_events};
        add_feed_events(std::as_const(state_), event, feed);
      }
    }
    if constexpr (state_with_figures<State>)
      out.figure_changes = typed_entity_detail::find_figure_changes(figures_before, figures());
    if (rows_may_change)
      typed_entity_detail::find_changed_rows(std::move(before),
                                             collect_index_rows(std::as_const(state_)), out);
  }

  template <class E>
  static void add_if_audited(const Event& event, packed_decision& out) {
    if constexpr (requires { E::audit_action; }) {
      const auto* held = std::get_if<E>(&event);
      if (held == nullptr) return;
      out.audited_events.push_back({E::audit_action});
      if constexpr (requires { held->audit_detail(); })
        out.audited_events.back().detail = held->audit_detail();
    }
  }

  /// Returns true if the command was a retry of a request that is still in progress. Its If-Match
  /// header was checked on the first attempt, so the version is not compared again.
  static bool is_retry_of_deferred_request(const decision<Event>& made) {
    return std::holds_alternative<reply_deferred>(made.reply.content) && made.events.empty() &&
           made.effects.empty() && made.deferred_replies.empty();
  }

  /// Returns false if the type of the event declares `static constexpr bool changes_index_rows =
  /// false`: no index row depends on such an event.
  static bool may_change_index_rows(const Event& event) {
    return std::array{changes_index_rows<Events>()...}[event.index()];
  }
  template <class E>
  static constexpr bool changes_index_rows() {
    if constexpr (requires { E::changes_index_rows; }) return E::changes_index_rows;
    else return true;
  }

  State state_{};
};

template <class State, class Command, class Event, class Query>
std::unique_ptr<loaded_entity> make_entity() {
  return std::make_unique<typed_entity<State, Command, Event, Query>>();
}

}  // namespace resalehub

/// Define `decide` and `apply` for an entity that has an overload `handle(state, command, context)`
/// for each command, and `apply_event(state, event)` for each event.
#define RESALEHUB_DECIDE_BY_HANDLE()                                                     \
  result<decision<event>> decide(const state& s, const command& c, const context& ctx) { \
    return visit_one([&](const auto& one) { return handle(s, one, ctx); }, c);           \
  }
#define RESALEHUB_APPLY_BY_EVENT()                               \
  void apply(state& s, const event& e) {                         \
    visit_one([&](const auto& one) { apply_event(s, one); }, e); \
    ++s.version;                                                 \
  }

/// Defines `senders_of` from rows such as `sent<open, close>{sent_by::person}`.
#define RESALEHUB_SENDERS(...) \
  senders senders_of(const state&, const command& c) { return find_senders(c, __VA_ARGS__); }

/// Defines `kind()` for an entity with a protocol. The arguments after its name initialise the
/// other members of `entity_kind`.
#define RESALEHUB_ENTITY_KIND(kind_name, ...)                                               \
  const entity_kind& kind() {                                                               \
    static const entity_kind made{.prefix = protocol::id_type::kind,                        \
                                  .name = (kind_name),                                      \
                                  .make_entity = make_entity<state, command, event, query>, \
                                  .has_figures = state_with_figures<state>,                 \
                                  __VA_ARGS__};                                             \
    return made;                                                                            \
  }
