#include "cluster/placement/controller.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>

#include "actors/entity/typed_entity.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::controller {

namespace {

using decision_result = result<decision<event>>;

// -- validation -----------------------------------------------------------------------------------

/// Returns a problem unless the value is printable ASCII without spaces and of the right length.
std::optional<problem> check_field(std::string_view field, std::string_view value,
                                   std::size_t bytes_min, std::size_t bytes_max) {
  const bool fits =
      value.size() >= bytes_min && value.size() <= bytes_max &&
      std::all_of(value.begin(), value.end(), [](char c) { return c > ' ' && c < 127; });
  if (fits) return std::nullopt;
  return invalid_field("/" + std::string{field}, code::validation_failed,
                       "printable ASCII without spaces, " + std::to_string(bytes_min) + " to " +
                           std::to_string(bytes_max) + " characters");
}

template <class Command>
std::optional<problem> check_fields(const Command& c) {
  auto refused = check_field("key", c.key, 1, key_bytes_max);
  if (!refused) refused = check_field("region", c.region, 0, region_bytes_max);
  if (!refused) refused = check_field("address", c.address, 1, address_bytes_max);
  if (!refused) refused = check_field("http", c.http, 0, address_bytes_max);
  if (!refused) refused = check_field("admin", c.admin, 0, address_bytes_max);
  if (c.profile.labels.size() > labels_max)
    return invalid_field("/labels", code::out_of_range, "too many labels");
  for (const auto& label : c.profile.labels)
    if (!refused) refused = check_field("labels", label, 1, label_bytes_max);
  if constexpr (requires { c.name; })
    if (!refused) refused = check_field("name", c.name, 1, name_bytes_max);
  return refused;
}

problem node_removed_problem() {
  return {code::gone,
          "this node was removed; with an empty data directory it can join as a new node"};
}
problem unknown_node_problem() { return {code::not_found, "there is no node with this number"}; }

decision<event> decision_with_empty_reply(std::vector<event> events) {
  return {std::move(events), {reply_bytes{}}, {}, {}};
}

// -- questions about the state --------------------------------------------------------------------

template <class Matches>
const node* find_node_if(const state& s, Matches matches) {
  const auto found = std::find_if(s.nodes.begin(), s.nodes.end(), matches);
  return found != s.nodes.end() ? &*found : nullptr;
}
const node* find_node_by_number(const state& s, node_number number) {
  return find_node_if(s, [&](const node& one) { return one.number == number; });
}

bool is_removed(const node& one) { return one.standing == node_standing::removed; }

template <class Command>
bool is_unchanged(const node& known, const Command& c) {
  return known.region == c.region && known.address == c.address && known.http == c.http &&
         known.admin == c.admin && known.profile == c.profile;
}

bool holds_voter(const state& s, node_number number) {
  const auto there = [&](const std::vector<member_number>& members) {
    return std::any_of(members.begin(), members.end(),
                       [&](member_number one) { return node_of(one) == number; });
  };
  return std::any_of(s.partitions.begin(), s.partitions.end(), [&](const partition_members& p) {
    return there(p.members.voters) || there(p.members.outgoing);
  });
}

/// Returns true if each partition with a voter on this node has two others, and none on a removed
/// node. So two damaged nodes are rebuilt one after the other.
bool can_do_without(const state& s, node_number number) {
  const auto is_lost = [&](member_number voter) {
    const auto* host = find_node_by_number(s, node_of(voter));
    return host == nullptr || is_removed(*host);
  };
  return s.partitions.size() >= map_of(s).group_count() &&
         std::ranges::all_of(s.partitions, [&](const partition_members& p) {
           const auto& voters = p.members.voters;
           return !p.members.is_joint_consensus() &&
                  (std::ranges::count(voters, number, node_of) == 0 ||
                   (voters.size() >= 3 && std::ranges::none_of(voters, is_lost)));
         });
}

bool accepts_replicas(const node& one) {
  return one.standing == node_standing::active && one.profile.role != node_role::gateway;
}

bool can_another_node_take_over(const state& s, node_number number) {
  return std::ranges::any_of(
      s.nodes, [&](const node& one) { return one.number != number && accepts_replicas(one); });
}

std::optional<problem> check_profile(const state& s, const std::string& key,
                                     const node_profile& profile) {
  const auto could_hold_data = [&](const node& one) {
    return one.key != key && accepts_replicas(one);
  };
  if (profile.role == node_role::gateway && std::ranges::none_of(s.nodes, could_hold_data))
    return problem{code::invalid_transition, "a gateway node needs another node that holds data"};
  return std::nullopt;
}

std::string join_outcome_of(const state& s, node_number number) {
  join_outcome made{number, 0, s.partitions_count, {}};
  made.format = s.format;
  made.restore = s.restore;
  for (const auto& one : s.nodes)
    if (one.number != number && !is_removed(one))
      made.peers.push_back({one.number, one.name, one.address});
  return packed(made);
}

// -- decide: nodes --------------------------------------------------------------------------------

/// Makes a decision with these events. The reply is the `join_outcome` after them.
decision<event> decision_with_join_outcome(state s, node_number number, std::vector<event> events) {
  for (const auto& one : events) apply(s, one);
  return {std::move(events), {reply_bytes{join_outcome_of(s, number)}}, {}, {}};
}

/// Decides a request to join the cluster. node_actors::on_join_request sends this command and
/// returns the reply to the joiner (`join_cluster` in cluster/node/joining.cpp).
decision_result on(const state& s, const join& c) {
  TRY_VOID(check_fields(c));
  TRY_VOID(check_profile(s, c.key, c.profile));
  if (c.format < s.format)
    return problem{code::invalid_transition,
                   "the cluster has data format " + std::to_string(s.format) +
                       ", which only a newer version of resalehub can read: upgrade this node"};
  if (const auto* known = find_node_if(s, [&](const node& one) { return one.key == c.key; })) {
    if (is_removed(*known)) return node_removed_problem();
    if (known->name != c.name)
      return problem{code::already_exists, "this data directory joined under another name"};
    if (is_unchanged(*known, c)) return decision_with_join_outcome(s, known->number, {});
    return decision_with_join_outcome(
        s, known->number,
        {addresses_changed{known->number, c.region, c.address, c.http, c.admin, c.profile}});
  }
  if (s.nodes.size() == nodes_max)
    return problem{code::limit_exceeded,
                   "this cluster has reached the limit on nodes, which counts removed ones"};
  std::vector<event> events;
  if (s.partitions_count == 0) {
    if (c.partitions == 0)
      return problem{code::shard_unavailable,
                     "the node that created this cluster has not started yet"};
    if (c.partitions > partitions_max)
      return invalid_field("/partitions", code::out_of_range, "1 to 32768 partitions");
    events.push_back(founded{c.partitions, c.format});
    if (c.restore) events.push_back(restore_recorded{*c.restore});
    if (!c.outages.empty()) events.push_back(outages_recorded{c.outages});
  }
  const auto* lost =
      find_node_if(s, [&](const node& one) { return one.name == c.name && !is_removed(one); });
  if (c.is_rebuild && (lost == nullptr || lost->standing != node_standing::active))
    return problem{code::invalid_transition, "this node is leaving the cluster"};
  if (c.is_rebuild && !can_do_without(s, lost->number))
    return problem{code::shard_unavailable, "a partition of this node lacks two other replicas"};
  if (lost != nullptr && lost->number != c.replaces)
    return decision<event>{{}, {reply_bytes{packed(join_outcome{0, lost->number, 0, {}})}}, {}, {}};
  if (lost != nullptr) events.push_back(removed{lost->number});
  events.push_back(
      joined{s.next_number, c.key, c.name, c.region, c.address, c.http, c.admin, c.profile});
  return decision_with_join_outcome(s, s.next_number, std::move(events));
}

decision_result on(const state& s, const announce& c) {
  TRY_VOID(check_fields(c));
  TRY_VOID(check_profile(s, c.key, c.profile));
  const auto* known = find_node_by_number(s, c.number);
  if (known == nullptr) return unknown_node_problem();
  if (known->key != c.key)
    return problem{code::forbidden, "this number belongs to another data directory"};
  if (is_removed(*known)) return node_removed_problem();
  if (is_unchanged(*known, c)) return decision_with_empty_reply({});
  return decision_with_empty_reply(
      {addresses_changed{c.number, c.region, c.address, c.http, c.admin, c.profile}});
}

decision_result on(const state& s, const drain& c) {
  const auto* known = find_node_by_number(s, c.node);
  if (known == nullptr) return unknown_node_problem();
  if (is_removed(*known)) return node_removed_problem();
  if (known->standing == node_standing::draining) return decision_with_empty_reply({});
  if (!can_another_node_take_over(s, c.node))
    return problem{code::invalid_transition, "no other node could take over"};
  return decision_with_empty_reply({drain_begun{c.node}});
}

decision_result on(const state& s, const cancel_drain& c) {
  const auto* known = find_node_by_number(s, c.node);
  if (known == nullptr) return unknown_node_problem();
  if (is_removed(*known)) return node_removed_problem();
  if (known->standing == node_standing::active) return decision_with_empty_reply({});
  return decision_with_empty_reply({drain_cancelled{c.node}});
}

decision_result on(const state& s, const set_maintenance& c) {
  const auto* known = find_node_by_number(s, c.node);
  if (known == nullptr) return unknown_node_problem();
  if (is_removed(*known)) return node_removed_problem();
  const auto is_resting = [&](node_number one) {
    return std::ranges::count(s.in_maintenance, one) > 0;
  };
  if (is_resting(c.node) == c.is_on) return decision_with_empty_reply({});
  const auto could_lead = [&](const node& one) {
    return one.number != c.node && accepts_replicas(one) && !is_resting(one.number) &&
           has_replica_on(s.partitions, one.number);
  };
  if (c.is_on && std::ranges::none_of(s.nodes, could_lead))
    return problem{code::invalid_transition, "no other node could lead the partitions"};
  return decision_with_empty_reply({maintenance_set{c.node, c.is_on}});
}

decision_result on(const state& s, const remove& c) {
  const auto* known = find_node_by_number(s, c.node);
  if (known == nullptr) return unknown_node_problem();
  if (is_removed(*known)) return decision_with_empty_reply({});
  if (known->standing != node_standing::draining)
    return problem{code::invalid_transition, "a node must be drained before it can be removed"};
  if (holds_voter(s, c.node))
    return problem{code::invalid_transition, "this node still has replicas"};
  return decision_with_empty_reply({removed{c.node}});
}

decision_result on(const state& s, const remove_dead& c) {
  const auto* known = find_node_by_number(s, c.node);
  if (known == nullptr) return unknown_node_problem();
  if (is_removed(*known)) return decision_with_empty_reply({});
  if (!can_another_node_take_over(s, c.node))
    return problem{code::invalid_transition, "no other node could take over"};
  return decision_with_empty_reply({removed{c.node}});
}

decision_result on(const state& s, const open_format& c) {
  if (c.format <= s.format || c.last_node + 1 != s.next_number)
    return decision_with_empty_reply({});
  return decision_with_empty_reply({format_opened{c.format}});
}

decision_result on(const state& s, const confirm_restore& c) {
  if (!s.restore) return problem{code::invalid_transition, "this market was not restored"};
  if (s.restore->is_confirmed) return decision_with_empty_reply({});
  auto confirmed = *s.restore;
  confirmed.is_confirmed = true;
  if (!c.providers) return decision_with_empty_reply({restore_recorded{confirmed}});
  confirmed.is_reconciling = true;
  const reconciliation::start start{.moment = confirmed.moment,
                                    .restored_at = confirmed.restored_at,
                                    .providers = *c.providers};
  return decision<event>{.events = {restore_recorded{confirmed}},
                         .reply = empty_reply(),
                         .effects = {send{.to = reconciliation::derive_id(start.restored_at),
                                          .command = pack_command(start)}}};
}

decision_result on(const state& s, const reconciliation::release_money& c) {
  if (!s.restore || !s.restore->is_reconciling || s.restore->restored_at != c.restored_at)
    return decision_with_empty_reply({});
  auto released = *s.restore;
  released.is_reconciling.reset();
  return decision_with_empty_reply({restore_recorded{released}});
}

decision_result on(const state& s, const record_outages& c) {
  if (c.version != s.version) return decision_with_empty_reply({});
  return decision_with_empty_reply({outages_recorded{c.outages}});
}

// -- decide: partitions ---------------------------------------------------------------------------

bool is_valid_member_list(const state& s, const std::vector<member_number>& members) {
  return members.size() <= members_max &&
         std::adjacent_find(members.begin(), members.end(), std::greater_equal<>{}) ==
             members.end() &&
         std::all_of(members.begin(), members.end(), [&](member_number one) {
           return node_of(one) != 0 && node_of(one) < s.next_number;
         });
}

const partition_members* recorded_members_of(const state& s,
                                             placement::partition_number partition) {
  const auto found = std::lower_bound(
      s.partitions.begin(), s.partitions.end(), partition,
      [](const partition_members& one, auto wanted) { return one.partition < wanted; });
  return found != s.partitions.end() && found->partition == partition ? &*found : nullptr;
}

decision_result on(const state& s, const record_members& c) {
  if (c.changed.size() > recorded_partitions_max)
    return problem{code::limit_exceeded, "too many partitions at once"};
  for (const auto& one : c.changed) {
    if (one.partition >= s.partitions_count + s.map.added.size())
      return invalid_field("/changed", code::out_of_range, "there is no such partition");
    if (one.members.voters.empty() || !is_valid_member_list(s, one.members.voters) ||
        !is_valid_member_list(s, one.members.learners) ||
        !is_valid_member_list(s, one.members.outgoing))
      return invalid_field("/changed", code::validation_failed,
                           "members are sorted, on nodes that have joined, and one of them votes");
  }
  auto changed = c.changed;
  std::stable_sort(changed.begin(), changed.end(), [](const auto& a, const auto& b) {
    return std::pair{a.partition, b.index} < std::pair{b.partition, a.index};
  });
  members_recorded made;
  for (auto& one : changed) {
    const auto* known = recorded_members_of(s, one.partition);
    if (known != nullptr && known->index >= one.index) continue;
    if (!made.changed.empty() && made.changed.back().partition == one.partition) continue;
    made.changed.push_back(std::move(one));
  }
  if (made.changed.empty()) return decision_with_empty_reply({});
  return decision_with_empty_reply({std::move(made)});
}

// -- decide: splits and merges --------------------------------------------------------------------

std::optional<problem> check_move_from(const state& s, placement::partition_number source) {
  if (source >= map_of(s).ranges.size())
    return problem{code::not_found, "there is no partition with this number"};
  if (s.map.move) return problem{code::invalid_transition, "another split or merge is running"};
  return std::nullopt;
}

decision<event> start_move(partition_map map, placement::partition_number source,
                           std::ptrdiff_t target, slot_range slots) {
  ++map.version;
  const slot_move move{.version = map.version + 1,
                       .source = source,
                       .target = static_cast<placement::partition_number>(target),
                       .slots = slots};
  map.move = move;
  return {{map_changed{std::move(map)}}, {reply_bytes{packed(move)}}, {}, {}};
}

/// Moves the slots from `first` on to an emptied or a new partition.
decision_result start_split(const state& s, placement::partition_number partition,
                            slot_number first) {
  auto map = map_of(s);
  const slot_range upper{.first = first, .end = map.ranges[partition].end};
  if (upper.empty() || first <= map.ranges[partition].first)
    return problem{code::invalid_transition, "a split must leave slots on both sides"};
  const auto target = std::ranges::find_if(map.ranges, &slot_range::empty) - map.ranges.begin();
  if (target < std::ssize(map.ranges)) return start_move(std::move(map), partition, target, upper);

  if (map.added.size() == added_partitions_max)
    return problem{code::limit_exceeded, "splits have added too many partitions"};
  added_group group{.partition = static_cast<placement::partition_number>(target), .founders = {}};
  partition_members founding{.partition = group.partition, .members = {}, .index = 1};
  if (const auto* source = recorded_members_of(s, partition))
    for (const auto& one : s.nodes) {
      if (is_removed(one) || std::ranges::count(source->members.voters, one.number, node_of) == 0)
        continue;
      group.founders.push_back(one.number);
      founding.members.voters.push_back(make_member_number(one.number, 1));
    }
  if (group.founders.empty())
    return problem{code::shard_unavailable, "the replicas of this partition are not known yet"};
  map.added.push_back(std::move(group));
  auto made = start_move(std::move(map), partition, target, upper);
  made.events.emplace_back(members_recorded{{founding}});
  return made;
}

decision_result start_merge(const state& s, placement::partition_number partition,
                            market_parts parts) {
  const auto map = map_of(s);
  const auto slots = map.ranges[partition];
  if (slots.empty()) return problem{code::invalid_transition, "this partition has no slots"};
  if (slots.first == parts.trade_slots())
    return problem{code::invalid_transition, "a partition of chat cannot merge into one of trade"};
  const auto below = std::ranges::find_if(
      map.ranges, [&](slot_range other) { return !other.empty() && other.end == slots.first; });
  if (below == map.ranges.end())
    return problem{code::invalid_transition, "partition 0 stays: merge its neighbour instead"};
  return start_move(map, partition, below - map.ranges.begin(), slots);
}

decision_result with_move_reason(const state& s, decision_result move, placement::move_reason why,
                                 instant now) {
  if (!move) return move;
  auto resizing = s.resizing;
  resizing.phase = placement::resizing_phase::moving;
  resizing.last_move = placement::started_move{.reason = why, .at = now};
  move->events.emplace_back(resizing_changed{resizing});
  return move;
}

decision_result on(const state& s, const split& c, const context& ctx) {
  TRY_VOID(check_move_from(s, c.partition));
  const auto slots = map_of(s).ranges[c.partition];
  if (c.slots != 0 && c.slots != slots.size())
    return problem{code::invalid_transition, "this partition has another number of slots"};
  if (slots.size() < 2)
    return problem{code::invalid_transition, "a partition needs two slots to be split"};
  const auto middle = static_cast<slot_number>((slots.first + slots.end) / 2);
  return with_move_reason(s, start_split(s, c.partition, middle), placement::move_reason::manual,
                          ctx.now);
}

decision_result on(const state& s, const merge& c, const context& ctx) {
  TRY_VOID(check_move_from(s, c.partition));
  return with_move_reason(s, start_merge(s, c.partition, ctx.parts), placement::move_reason::manual,
                          ctx.now);
}

decision_result on(const state& s, const resize& c, const context& ctx) {
  const auto& [reason, partition, split_at] = c.step;
  TRY_VOID(check_move_from(s, partition));
  if (c.version != s.version)
    return problem{code::invalid_transition, "the cluster has changed since this was planned"};
  return with_move_reason(
      s, split_at ? start_split(s, partition, *split_at) : start_merge(s, partition, ctx.parts),
      reason, ctx.now);
}

decision_result change_resizing(const state& s, const placement::resizing_record& wanted) {
  if (wanted == s.resizing) return decision_with_empty_reply({});
  return decision_with_empty_reply({resizing_changed{wanted}});
}

decision_result on(const state& s, const set_resizing& c) {
  auto wanted = s.resizing;
  wanted.automatic = c.automatic;
  wanted.phase = placement::resizing_phase::measuring;
  if (c.automatic) wanted.last_move.reset();
  return change_resizing(s, wanted);
}

decision_result on(const state& s, const record_resizing& c) {
  auto wanted = s.resizing;
  wanted.phase = c.phase;
  wanted.workers = c.workers;
  return change_resizing(s, wanted);
}

decision_result on(const state& s, const record_map& c) {
  if (c.map.version <= s.map.version) return decision_with_empty_reply({});
  return decision_with_empty_reply({map_changed{c.map}});
}

}  // namespace

bool has_replica_on(const std::vector<partition_members>& partitions, node_number number) {
  const auto is_there = [&](const std::vector<member_number>& members) {
    return std::ranges::count(members, number, node_of) > 0;
  };
  return std::ranges::any_of(partitions, [&](const partition_members& one) {
    return is_there(one.members.voters) || is_there(one.members.learners) ||
           is_there(one.members.outgoing);
  });
}

senders senders_of(const state&, const command& c) {
  if (is_one_of<join, announce, record_members, record_map, record_resizing, resize,
                record_outages>(c))
    return sent_by::runtime;
  if (is_one_of<drain, cancel_drain, remove, remove_dead, open_format, split, merge,
                confirm_restore, set_resizing, set_maintenance>(c))
    return sent_by::runtime | sent_by::operator_;
  if (is_one_of<reconciliation::release_money>(c))
    return sent_by::operator_ | sent_by::entity<reconciliation_id>;
  return sent_by::nobody;
}

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  return visit_one(
      [&](const auto& one) {
        if constexpr (requires { on(s, one, ctx); }) return on(s, one, ctx);
        else return on(s, one);
      },
      c);
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void set_standing(state& s, node_number number, node_standing standing) {
  for (auto& one : s.nodes)
    if (one.number == number) one.standing = standing;
}

void apply_event(state& s, const founded& e) {
  s.partitions_count = e.partitions;
  s.format = e.format;
}
void apply_event(state& s, const format_opened& e) { s.format = e.format; }
void apply_event(state& s, const map_changed& e) { s.map = e.map; }
void apply_event(state& s, const resizing_changed& e) { s.resizing = e.resizing; }
void apply_event(state& s, const restore_recorded& e) { s.restore = e.restore; }
void apply_event(state& s, const outages_recorded& e) { s.outages = e.outages; }
void apply_event(state& s, const joined& e) {
  s.nodes.push_back({e.number, e.name, e.key, e.region, e.address, e.http, e.admin,
                     node_standing::active, e.profile});
  s.next_number = e.number + 1;
  s.resizing.phase = placement::resizing_phase::measuring;
}
void apply_event(state& s, const addresses_changed& e) {
  for (auto& one : s.nodes) {
    if (one.number != e.number) continue;
    one.region = e.region;
    one.address = e.address;
    one.http = e.http;
    one.admin = e.admin;
    one.profile = e.profile;
  }
}
void apply_event(state& s, const drain_begun& e) {
  set_standing(s, e.node, node_standing::draining);
}
void apply_event(state& s, const drain_cancelled& e) {
  set_standing(s, e.node, node_standing::active);
}
void apply_event(state& s, const removed& e) {
  set_standing(s, e.node, node_standing::removed);
  std::erase(s.in_maintenance, e.node);
}
void apply_event(state& s, const maintenance_set& e) {
  if (e.is_on) s.in_maintenance.push_back(e.node);
  else std::erase(s.in_maintenance, e.node);
}
void apply_event(state& s, const members_recorded& e) {
  for (const auto& one : e.changed) {
    const auto at = std::lower_bound(
        s.partitions.begin(), s.partitions.end(), one.partition,
        [](const partition_members& known, auto wanted) { return known.partition < wanted; });
    if (at != s.partitions.end() && at->partition == one.partition) *at = one;
    else s.partitions.insert(at, one);
  }
}

view view_of(const state& s) {
  view made{s.partitions_count, {}, s.partitions, s.version};
  made.map = map_of(s);
  made.resizing = s.resizing;
  made.outages = s.outages;
  if (!s.in_maintenance.empty()) made.in_maintenance = s.in_maintenance;
  made.format = s.format;
  made.restore = s.restore;
  for (const auto& one : s.nodes)
    made.nodes.push_back({one.number, one.name, one.region, one.address, one.http, one.admin,
                          one.standing, one.profile});
  return made;
}

}  // namespace

void apply(state& s, const event& e) {
  visit_one([&](const auto& one) { apply_event(s, one); }, e);
  ++s.version;
}

// -- ask, show, index -----------------------------------------------------------------------------

constexpr auto readers = sent_by::runtime | sent_by::operator_ | sent_by::gateway;

result<answer> ask(const state& s, const query&, const context& ctx) {
  if (!ctx.is_from(readers))
    return problem{code::not_found, "this id names nothing that you may see"};
  return answer{packed(view_of(s)), false, s.version, false};
}

std::string view_json(const state& s, const entity_id& viewer) {
  return readers.includes(viewer) ? to_json(view_of(s)) : std::string{};
}

}  // namespace resalehub::controller

namespace resalehub {

entity_id controller_id() {
  ulid only{};
  only.back() = 1;
  return {kind_prefix{"ctl"}, 0, only};
}

const entity_kind* controller_kind() {
  using namespace controller;
  static const entity_kind made{
      .prefix = "ctl",
      .name = "controller",
      .make_entity = make_entity<state, command, event, query>,
      .hidden = {"key"},
      .writes_on_full_disk = true,  // otherwise replicas could not be moved off a full node
  };
  return &made;
}

}  // namespace resalehub
