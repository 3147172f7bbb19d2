#include "actors/runtime/privacy/personal_export.hpp"

#include <algorithm>

#include "actors/ports/erasure.hpp"
#include "actors/runtime/privacy/holder_reader.hpp"
#include "base/encoding/json.hpp"
#include "base/encoding/message_pack_json.hpp"

namespace resalehub {
namespace {

struct export_position {
  entity_id holder;
  std::string from;  ///< in the holder's history; empty if the holder is finished
};
RESALEHUB_DESCRIBE(export_position, holder, from)

/// A name has several values if the field is in a list.
using exported_fields = std::map<std::string, std::vector<raw_json>>;

struct exported_state {
  std::optional<raw_json> view;
  exported_fields personal_data;
};
struct exported_event {
  std::string event;
  instant at;
  exported_fields personal_data;
};
struct exported_row {
  raw_json item;
};
RESALEHUB_DESCRIBE(exported_state, view, personal_data)
RESALEHUB_DESCRIBE(exported_event, event, at, personal_data)
RESALEHUB_DESCRIBE(exported_row, item)

/// Collects the person's fields and empties those of other people.
personal_field_visitor field_collector(const stored_holder& holder, exported_fields& fields) {
  return [&](const user_id& owner, std::string_view name, std::string_view value) {
    if (!holder.is_person(owner)) return true;
    const auto& hidden = holder.kind->hidden;
    if (std::ranges::count(hidden, name) == 0)
      fields[std::string{name}].push_back({message_pack_as_json(value, hidden).value_or("null")});
    return false;
  };
}

void export_state(const stored_holder& holder, std::vector<erasure::finding>& found) {
  exported_state state;
  holder.data->visit_state(field_collector(holder, state.personal_data));
  if (holder.kind->personal_data == personal_data_use::exported_view && holder.is_owned_by_person())
    if (auto view = holder.entity->view_json(holder.person); !view.empty())
      state.view = raw_json{std::move(view)};
  if (state.view || !state.personal_data.empty()) found.push_back({holder.id, to_json(state)});
}

void export_commit(const stored_holder& holder, const stored_commit& commit,
                   std::vector<erasure::finding>& found) {
  for (const auto& event : commit.events) {
    exported_event shown{.event = {}, .at = commit.at, .personal_data = {}};
    holder.data->visit_event(event, field_collector(holder, shown.personal_data));
    if (const auto parts = split_packed_variant(event)) shown.event = parts->first;
    if (!shown.personal_data.empty()) found.push_back({holder.id, to_json(shown)});
  }
}

void export_history_base(const stored_holder& holder, const stored_history_base& base,
                         std::vector<erasure::finding>& found) {
  const auto earlier = holder.kind->make_entity();
  earlier->restore(base.state);
  exported_event shown{.event = "earlier_state", .at = base.changed_at, .personal_data = {}};
  earlier->personal_data()->visit_state(field_collector(holder, shown.personal_data));
  if (!shown.personal_data.empty()) found.push_back({holder.id, to_json(shown)});
}

/// Leaves out a row that is not packed, such as a part of a picture.
void export_row(const stored_holder& holder, const personal_rows& index, std::string_view value,
                std::vector<erasure::finding>& found) {
  auto json = index.as_json != nullptr ? index.as_json(value).text
                                       : message_pack_as_json(value, holder.kind->hidden);
  if (json) found.push_back({holder.id, to_json(exported_row{{*std::move(json)}})});
}

std::vector<erasure::finding> read_export(holder_reader& reader, export_position& at) {
  std::vector<erasure::finding> found;
  do {
    const auto from = std::exchange(at.from, {});
    const auto holder = from.empty() ? reader.find_next(at.holder) : reader.load(at.holder);
    if (!holder) break;
    if (from.empty()) export_state(*holder, found);
    at.from = reader.visit_history(
        *holder, from,
        [&](const personal_rows* index, std::string_view key, std::string_view value) {
          if (index != nullptr) export_row(*holder, *index, value, found);
          else if (keys::version_of_event(key) == history_base_version)
            export_history_base(*holder, decode_history_base(value), found);
          else
            for (const auto& commit : decode_commits(key, value))
              export_commit(*holder, commit, found);
        });
  } while (at.from.empty());
  return found;
}

std::vector<erasure::finding> read_open_money(holder_reader& reader, export_position& at) {
  std::vector<erasure::finding> found;
  while (const auto holder = reader.find_next(at.holder))
    if (holder->has_open_money_of_person()) found.push_back({.holder = holder->id});
  return found;
}

}  // namespace

bool is_personal_data_index(std::string_view index) {
  return index.starts_with(erasure::export_prefix) || index.starts_with(erasure::open_money_prefix);
}

result<std::vector<listed_row>> read_personal_data(const state_store& store,
                                                   keys::partition_number partition,
                                                   slot_range slots, const scan& request,
                                                   const decltype(host_ports::kinds)& kinds) {
  const auto person = id_from_text<user_id>(request.index.substr(request.index.find('/') + 1));
  export_position at;
  if (!person || (!request.from.empty() && !unpack(request.from, at)))
    return problem{code::malformed_request, "the scan of personal data cannot be read"};
  holder_reader reader{store, partition, slots, kinds, *person};
  const auto found = request.index.starts_with(erasure::export_prefix)
                         ? read_export(reader, at)
                         : read_open_money(reader, at);
  return std::vector<listed_row>{{partition, at.holder.is_none() ? "" : packed(at), packed(found)}};
}

}  // namespace resalehub
