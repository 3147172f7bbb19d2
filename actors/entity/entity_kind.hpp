#pragma once
/// The interface through which the runtime uses an entity of any kind. Commands, events and states
/// are passed as MessagePack bytes. Every entity defines one `entity_kind` in its source file, with
/// `make_entity` of typed_entity.hpp.

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/entity/entity.hpp"
#include "actors/entity/feed.hpp"
#include "actors/entity/index_rule.hpp"
#include "actors/entity/state_machine.hpp"
#include "actors/entity/trial_end.hpp"

namespace resalehub {

/// An event goes into the audit log if its type declares `static constexpr std::string_view
/// audit_action`. Its optional `std::string audit_detail() const` must return nothing personal.
struct audited_event {
  std::string_view action;
  std::string detail = {};
};

/// A `decision` whose events and replies are encoded as bytes, with the resulting changes of index
/// rows.
struct packed_decision {
  /// The encoded events, which are already applied to the entity's state.
  std::vector<std::string> events = {};
  /// The content of the reply is always `reply_bytes` or `reply_deferred`.
  resalehub::reply reply = {};
  /// The row that contains the reply's bytes, if they are stored in one.
  std::optional<row_location> reply_row = {};
  std::vector<effect> effects = {};
  /// Replies to earlier requests. Each contains `reply_bytes` or a problem.
  std::vector<deferred_reply> deferred_replies = {};
  std::vector<index_row> rows_put = {};
  std::vector<index_row> rows_erased = {};
  std::vector<feed_event> feed_events = {};  ///< the public events, still without positions
  std::vector<audited_event> audited_events = {};
  figure_list figure_changes = {};    ///< the figures after the events, less those before them
  bool is_reply_for_clients = false;  ///< it is a view, which may show personal data
};

struct command_description {
  std::string_view name;
  senders sent_by;
};

struct inspected_view {
  std::string json;
  std::vector<entity_id> named_ids = {};
};

/// One entity in memory. Used by one actor only, so it needs no lock.
class loaded_entity {
 public:
  virtual ~loaded_entity() = default;
  /// Decides on a command and applies the resulting events to the state. A refused command changes
  /// nothing. Bytes that cannot be decoded are refused with malformed_request, and a caller that
  /// the command does not name with not_found.
  virtual result<packed_decision> decide(std::string_view command, const context& ctx) = 0;
  virtual result<answer> ask(std::string_view query, const context& ctx) const = 0;
  /// Returns the newest `since_format` (base/data_format.hpp) in a command or a query, or 0.
  virtual std::uint32_t needed_format(std::string_view, bool /*is_query*/) const { return 0; }
  virtual void apply_event(std::string_view event) = 0;  ///< aborts if the event cannot be read
  virtual void restore(std::string_view snapshot) = 0;   ///< aborts if the snapshot cannot be read
  virtual std::string snapshot() const = 0;
  /// Returns the version in responses and public events. It is the number of events, unless the
  /// first event has a greater `first_version`: a migrated entity continues its old versions.
  virtual std::uint64_t shown_version(std::uint64_t event_count) const { return event_count; }
  /// Returns the state as JSON, with only what this viewer may see; empty if the entity has no
  /// view.
  virtual std::string view_json(const entity_id&) const { return {}; }
  virtual std::string encode_view(const entity_id& viewer) const { return view_json(viewer); }
  /// Returns the view of a caller without rights. A part whose type declares `is_looked_up` is
  /// replaced by the packed part with the same `id`, if one is given.
  virtual inspected_view inspect_view(std::span<const std::string>) const {
    return {view_json({})};
  }
  virtual std::vector<index_row> index_rows() const { return {}; }  ///< derived from the state
  virtual figure_list figures() const { return {}; }                ///< derived from the state
  /// Returns null if the kind has no `data_owners`. The result must not outlive the entity.
  virtual std::unique_ptr<personal_data_holder> personal_data() { return nullptr; }
  /// Returns nothing if the entity declares no senders, which only those of tests may do.
  virtual std::vector<command_description> commands() const { return {}; }
  /// Returns false if the type is neither a command nor a query of this entity.
  virtual bool takes(const std::type_info&) const { return true; }
  virtual bool has_personal_fields() const { return false; }  ///< in its state or events
};

struct retention_rule;

struct entity_kind {
  kind_prefix prefix;     ///< prefix of the ids of this kind
  std::string_view name;  ///< the kind's name in metrics and documentation, such as "listing"
  std::unique_ptr<loaded_entity> (*make_entity)();  ///< makes an entity that has no events yet
  bool has_figures = false;                         ///< its state has an `add_figures`
  transition_descriptions transitions = {};
  std::vector<event_type> event_types = {};  ///< the public events that this kind owns
  /// Secret members of state and events, which operators do not see.
  std::vector<std::string_view> hidden = {};
  /// Its rules get commands even if the disk is nearly full; see `context::is_disk_full`.
  bool writes_on_full_disk = false;
  personal_data_use personal_data = personal_data_use::undeclared;
  trial_fate at_trial_end = trial_fate::undeclared;
  /// The timers of this kind wait after a jump of the clock (actors/runtime/host/clock_guard.hpp).
  bool timers_move_money = false;
  /// Its commands go to many entities, and nobody waits for them. So the outbox sends few at once.
  bool sends_in_bulk = false;
  const retention_rule* retention = nullptr;  ///< null: nothing of this kind expires
  std::vector<index_rule> indexes = {};       ///< all indexes in which this kind has rows
  /// The rules use `context::settings`, so a node that has just started refuses their commands
  /// until it has read the settings.
  bool reads_settings = false;
  /// Adds the figures of a ledger row that an entity of this kind has stored; null if it has none.
  void (*add_ledger_figures)(std::string_view row, figure_list& figures) = nullptr;
  /// Its timers also fire in a copy of the market, where all others wait.
  bool has_timers_in_copy = false;

  /// Returns `index_rule::since_format` for the whole name of an index.
  std::uint32_t format_of_index(std::string_view index) const {
    for (const auto& rule : indexes)
      if (rule.since_format != 0 && rule.name == index.substr(0, index.find('/')))
        return rule.since_format;
    return 0;
  }
  /// Returns true if the sweep that fills in totals and index rows must read this kind.
  bool needs_filling_in() const {
    return has_figures || add_ledger_figures != nullptr ||
           std::ranges::any_of(indexes, &index_rule::since_format);
  }
  /// Returns null if this kind has no such type of event.
  const event_type* find_event_type(std::string_view type) const {
    const auto found = std::ranges::find(event_types, type, &event_type::name);
    return found != event_types.end() ? &*found : nullptr;
  }
};

}  // namespace resalehub
