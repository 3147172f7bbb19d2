#pragma once
/// Tests the rules of one entity, without any runtime. A test gives the events of the past, sends a
/// command, and checks the resulting events or the error:
///
///   given(rules, self, {history}).when(caller, command).then(events...);
///   given(rules, self, {history}).when(caller, command).refused(code);
///
/// Use this for every rule that concerns a single entity. every_entity.hpp has three further checks
/// for all of its commands and events. docs/internals/testing.md compares all test environments.

#include <catch2/catch.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "actors/entity/typed_entity.hpp"
#include "actors/market/active_settings.hpp"

/// Declares the rules of the entity in whose namespace this stands. They are defined in the
/// entity's source, and its protocol declares only some of them.
#define DECLARE_RULES()                                                \
  senders senders_of(const state&, const command&);                    \
  result<reply_value> ask(const state&, const query&, const context&); \
  void add_index_rows(const state&, std::vector<index_row>&);

namespace resalehub::given_words {

inline constexpr instant noon{1'767'268'800'000};  // 2026-01-01T12:00:00Z

/// The nth id of a kind: always the same, and in the same partition as all others.
template <class Id>
Id nth(std::uint8_t n) {
  ulid unique{};
  unique[0] = 1;
  unique[15] = n;
  return {slot_number{7}, unique};
}

inline request_id nth_request(std::uint8_t n) {
  request_id request;
  request.bytes[0] = 1;
  request.bytes[15] = n;
  return request;
}

template <class... Ts>
std::string_view name_of_alternative(const std::variant<Ts...>& value) {
  return std::visit([]<class T>(const T&) { return type_name<T>(); }, value);
}

/// The outcome of a command, with the checks of a test.
template <class State, class Event>
class command_outcome {
 public:
  command_outcome(State before, result<decision<Event>> outcome)
      : state_(std::move(before)), outcome_(std::move(outcome)) {
    if (!outcome_) return;
    for (const auto& e : outcome_->events) call_apply(state_, e);
  }

  /// Checks that the command caused exactly these events.
  template <class... Es>
  const command_outcome& then(Es... expected) const {
    require_accepted();
    const std::vector<Event> events{Event{std::move(expected)}...};
    INFO("events: " << event_names());
    CHECK((outcome_->events == events));
    return *this;
  }
  /// Checks that the command caused exactly one event of each of these types, in this order.
  template <class... Es>
  const command_outcome& then_a() const {
    require_accepted();
    INFO("events: " << event_names());
    std::size_t at = 0;
    CHECK(outcome_->events.size() == sizeof...(Es));
    CHECK((... &&
           (at < outcome_->events.size() && std::holds_alternative<Es>(outcome_->events[at++]))));
    return *this;
  }
  const command_outcome& refused(code expected) const {
    INFO("accepted with: " << event_names());
    REQUIRE(!outcome_.ok());
    INFO(outcome_.problem().detail);
    CHECK(code_row_of(outcome_.problem().code).name == code_row_of(expected).name);
    return *this;
  }
  /// Checks that the caller gets its reply later.
  const command_outcome& is_deferred() const {
    require_accepted();
    CHECK(std::holds_alternative<reply_deferred>(outcome_->reply.content));
    return *this;
  }
  /// Checks that the decision has one deferred reply to this request: this problem, or success if
  /// there is none.
  const command_outcome& completes_deferred(const request_id& request,
                                            std::optional<code> expected = {}) const {
    require_accepted();
    std::size_t found = 0;
    for (const auto& one : outcome_->deferred_replies) {
      if (one.request != request) continue;
      ++found;
      const auto* refusal = std::get_if<problem>(&one.content);
      CHECK((refusal ? std::optional{refusal->code} : std::nullopt) == expected);
    }
    CHECK(found == 1);
    return *this;
  }

  const State& state() const { return state_; }  ///< after the events
  const problem& refusal() const { return outcome_.problem(); }
  const decision<Event>& made() const { return *outcome_; }
  template <class Effect>
  std::vector<Effect> effects() const {
    std::vector<Effect> found;
    for (const auto& one : outcome_->effects)
      if (const auto* effect = std::get_if<Effect>(&one)) found.push_back(*effect);
    return found;
  }
  template <class Reply>
  Reply reply_as() const {
    require_accepted();
    if (const auto* own = std::get_if<reply_value>(&outcome_->reply.content))
      return std::any_cast<Reply>(own->value);
    return unpack_trusted<Reply>(std::get<reply_bytes>(outcome_->reply.content).bytes);
  }

 private:
  void require_accepted() const {
    INFO((outcome_.ok() ? std::string{} : outcome_.problem().detail));
    REQUIRE(outcome_.ok());
  }
  std::string event_names() const {
    std::string all;
    if (outcome_.ok())
      for (const auto& e : outcome_->events) (all += name_of_alternative(e)) += ' ';
    return all;
  }

  State state_;
  result<decision<Event>> outcome_;
};

/// An entity whose state is the result of the given events.
template <class State, class Command, class Event, class Query>
class given {
 public:
  given(const entity_id& self, const std::vector<Event>& history = {}) : self_(self) {
    for (const auto& e : history) call_apply(state_, e);
  }

  given& at(instant now) { return now_ = now, *this; }
  given& with_request_id(const request_id& request) { return request_ = request, *this; }
  given& in_format(std::uint32_t format) { return format_ = format, *this; }
  given& in_market(market::market_settings document, std::uint64_t revision = 1) {
    settings_ = std::make_shared<const market::active_settings>(std::move(document), revision);
    return *this;
  }

  command_outcome<State, Event> when(const entity_id& caller, const Command& c) const {
    return {state_, call_decide(state_, c, context_of(caller))};
  }
  /// Continues with the state after this command, which must be accepted.
  given& after(const entity_id& caller, const Command& c) {
    const auto outcome = when(caller, c);
    INFO("a command of the history must be accepted");
    outcome.made();
    state_ = outcome.state();
    return *this;
  }
  /// Continues with the state after an event that today's rules would not cause.
  given& after_event(const Event& e) { return call_apply(state_, e), *this; }
  result<answer> ask(const entity_id& caller, const Query& q) const {
    return call_ask(state_, q, context_of(caller));
  }
  std::string view_for(const entity_id& viewer) const { return call_view_json(state_, viewer); }
  std::vector<index_row> rows() const { return collect_index_rows(state_); }
  const State& state() const { return state_; }
  context context_of(const entity_id& caller) const {
    return {.self = self_,
            .caller = caller,
            .now = now_,
            .request = request_,
            .version = state_.version,
            .random_bits = 42,
            .format = format_,
            .settings = settings_};
  }

 private:
  entity_id self_;
  State state_{};
  instant now_ = noon;
  request_id request_ = nth_request(1);
  settings_pointer settings_;
  std::uint32_t format_ = data_format;
};

}  // namespace resalehub::given_words
