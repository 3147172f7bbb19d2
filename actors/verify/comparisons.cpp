#include "actors/verify/comparisons.hpp"

#include <algorithm>
#include <cstring>

#include "actors/entity/ids.hpp"

namespace resalehub::verify {
namespace {

constexpr int records_per_step = 50'000;

// The records of the two sorts. Only the single bytes that say what follows have a meaningful
// order.
//
//   by entity: id, sighting, pass, version, is_busy, [packed names]
//              id, dependant, proof, the record to add by key if the entity was at work
//   by key:    subject, own_activity, has_changed, is_busy
//              subject, involved_at_work
//              subject, keyed, topic, part, term, low, high
//              subject, keyed, topic, part, claim, number, is_claim = false   (spoils the claim)
//              subject, keyed, topic, part, claim, number, is_claim = true, value, [named ids]
enum class entity_record : std::uint8_t { sighting, dependant };
enum class subject_record : std::uint8_t { own_activity, involved_at_work, keyed };
enum class key_record : std::uint8_t { term, claim };

struct record_writer {
  std::string bytes;

  template <class T>
  record_writer& put(const T& value) {
    static_assert(std::has_unique_object_representations_v<T>);
    bytes.append(reinterpret_cast<const char*>(&value), sizeof value);
    return *this;
  }
  record_writer& put(const entity_id& id) { return put(id.kind).put(id.slot).put(id.unique); }
  record_writer& put(const comparison_key& key) {
    check(key.part.size() <= UINT8_MAX, "the part of a key is short");
    put(key.subject).put(subject_record::keyed).put(key.topic);
    put(static_cast<std::uint8_t>(key.part.size())).bytes.append(key.part);
    return *this;
  }
};

struct record_reader {
  std::string_view rest;

  std::string_view take_bytes(std::size_t count) {
    check(count <= rest.size(), "a sorted record is complete");
    const auto bytes = rest.substr(0, count);
    rest.remove_prefix(count);
    return bytes;
  }
  template <class T>
  T take() {
    T value{};
    std::memcpy(&value, take_bytes(sizeof value).data(), sizeof value);
    return value;
  }
  entity_id take_id() { return {take<kind_prefix>(), take<slot_number>(), take<ulid>()}; }
};

/// The entries of `audited_entity::stale_projections` and `overdue_timers`.
using finding_names = std::vector<std::vector<std::string>>;

}  // namespace

comparisons::comparisons(std::size_t memory_bytes, const scratch_file_factory& create_file,
                         verification& report)
    : report_(report),
      by_entity_(memory_bytes / 2, create_file),
      by_key_(memory_bytes / 2, create_file) {}

// -- adding ---------------------------------------------------------------------------------------

void comparisons::add_sighting(const audited_entity& entity, pass when) {
  record_writer out;
  out.put(entity.id).put(entity_record::sighting).put(when).put(entity.version).put(entity.is_busy);
  if (!entity.stale_projections.empty() || !entity.overdue_timers.empty())
    pack(out.bytes, finding_names{entity.stale_projections, entity.overdue_timers});
  by_entity_.add(out.bytes);
}

void comparisons::add_claim(const comparison_key& key, std::int64_t value,
                            std::vector<entity_id> named) {
  std::erase(named, entity_id{});
  record_writer out;
  out.put(key).put(key_record::claim).put(++claims_);
  for (const auto& id : named)
    if (id != key.subject)
      add_dependant(id, rule_of(key.topic).proof, record_writer{out}.put(false).bytes);
  out.put(true).put(value);
  for (const auto& id : named) out.put(id);
  by_key_.add(out.bytes);
}

void comparisons::add_term(const comparison_key& key, std::int64_t low, std::int64_t high) {
  if (low != 0 || high != 0)
    by_key_.add(record_writer{}.put(key).put(key_record::term).put(low).put(high).bytes);
}

void comparisons::involve(const entity_id& subject, const entity_id& involved) {
  add_dependant(involved, proof::at_rest,
                record_writer{}.put(subject).put(subject_record::involved_at_work).bytes);
}

void comparisons::add_dependant(const entity_id& entity, proof needed, std::string_view mark) {
  by_entity_.add(
      record_writer{}.put(entity).put(entity_record::dependant).put(needed).bytes.append(mark));
}

void comparisons::report(mismatch found, bool is_violation) {
  auto& list = is_violation ? report_.violations : report_.in_flight;
  const bool is_repeated =
      !list.empty() && list.back().entities == found.entities && list.back().detail == found.detail;
  if (!is_repeated && list.size() < reported_mismatches_max) list.push_back(std::move(found));
}

// -- comparing ------------------------------------------------------------------------------------

bool comparisons::compare_some() {
  for (int count = 0; count < records_per_step; ++count) {
    if (const auto record = by_entity_.next()) {
      read_entity_record(*record);
    } else if (entity_) {
      end_entity();
    } else if (const auto keyed = by_key_.next()) {
      read_key_record(*keyed);
    } else {
      end_key();
      return false;
    }
  }
  return !failure();
}

std::optional<problem> comparisons::failure() const {
  return by_entity_.failure() ? by_entity_.failure() : by_key_.failure();
}

comparisons::activity comparisons::entity_group::found() const {
  // An entity that only one pass has seen was created or deleted in between.
  if (!first || !second) return {.has_changed = first || second};
  // A delivery can start, and a timer can fire, without an event.
  return {.has_changed = first->version != second->version,
          .is_busy = first->is_busy || second->is_busy};
}

void comparisons::read_entity_record(std::string_view record) {
  record_reader in{record};
  const auto id = in.take_id();
  if (entity_ && entity_->id != id) end_entity();
  if (!entity_) entity_ = entity_group{.id = id};
  if (in.take<entity_record>() == entity_record::dependant) {
    if (entity_->found().spoils(in.take<proof>())) by_key_.add(in.rest);
    return;
  }
  auto& seen = in.take<pass>() == pass::first ? entity_->first : entity_->second;
  seen = audited_entity{.id = id, .version = in.take<std::uint64_t>(), .is_busy = in.take<bool>()};
  if (in.rest.empty()) return;
  auto names = unpack_trusted<finding_names>(in.rest, "the findings of an audit can be read");
  seen->stale_projections = std::move(names.at(0));
  seen->overdue_timers = std::move(names.at(1));
}

void comparisons::end_entity() {
  const auto found = entity_->found();
  const auto [id, first, second] = *std::exchange(entity_, std::nullopt);
  if (first || second) ++report_.entities_checked;
  if (found.spoils(proof::at_rest)) {
    record_writer out;
    out.put(id).put(subject_record::own_activity).put(found.has_changed).put(found.is_busy);
    by_key_.add(out.bytes);
  }
  if (!second) return;
  const auto& earliest = first ? *first : *second;
  // An erasure rewrites an entity without changing its version, so both passes must agree.
  if (!second->stale_projections.empty())
    for (const auto& name : earliest.stale_projections)
      report({invariant::projections_current, {id}, name + " does not follow from the events"},
             !found.has_changed);
  for (const auto& name : earliest.overdue_timers)
    if (std::count(second->overdue_timers.begin(), second->overdue_timers.end(), name) > 0)
      report({invariant::timers_punctual, {id}, "the timer " + name + " is overdue"},
             !found.has_changed);
}

void comparisons::read_key_record(std::string_view record) {
  record_reader in{record};
  if (const auto subject = in.take_id(); subject != subject_.id) {
    end_key();
    subject_ = {.id = subject};
  }
  switch (in.take<subject_record>()) {
    case subject_record::own_activity: subject_.own = {in.take<bool>(), in.take<bool>()}; return;
    case subject_record::involved_at_work: subject_.is_involved_at_work = true; return;
    case subject_record::keyed: break;
  }
  const auto which = in.take<topic>();
  const auto part = in.take_bytes(in.take<std::uint8_t>());
  if (group_ && (group_->key.topic != which || group_->key.part != part)) end_key();
  if (!group_) group_ = key_group{.key = {subject_.id, which, std::string{part}}};

  if (in.take<key_record>() == key_record::term) {
    for (auto* sum : {&group_->low, &group_->high}) {
      const auto term = in.take<std::int64_t>();
      *sum = which == topic::feed_position ? std::max(*sum, term) : *sum + term;
    }
    return;
  }
  const auto number = in.take<std::uint64_t>();
  if (!in.take<bool>()) {
    group_->spoiled_claim = number;
    return;
  }
  const auto value = in.take<std::int64_t>();
  std::vector<entity_id> named;
  while (!in.rest.empty()) named.push_back(in.take_id());
  group_->has_claim = true;
  judge(value, std::move(named), group_->spoiled_claim == number);
}

void comparisons::end_key() {
  if (group_ && !group_->has_claim && rule_of(group_->key.topic).has_default_claim)
    judge(0, {}, false);
  group_.reset();
}

void comparisons::judge(std::int64_t claim, std::vector<entity_id> named, bool is_spoiled) {
  const auto& [subject, which, part] = group_->key;
  const bool is_feed = which == topic::feed_position;
  const auto sum = std::max(std::min(claim, group_->high), group_->low);
  if (is_feed ? claim >= group_->high : claim == sum) return;

  const auto rule = rule_of(which);
  if (named.empty()) named = {subject};
  if (std::count(named.begin(), named.end(), subject) > 0)
    is_spoiled |= subject_.own.spoils(rule.proof);
  is_spoiled |= rule.proof == proof::at_rest && subject_.is_involved_at_work;
  if (is_feed) {
    named.push_back(user_id{subject.slot, subject.unique});
    is_spoiled = claim >= group_->low;
  }

  std::string detail{rule.text};
  if (const auto at = detail.find("{}"); at != std::string::npos) detail.replace(at, 2, part);
  if (rule.wording != wording::text_only) {
    const bool is_sum_wrong = rule.wording == wording::sum_is_wrong;
    detail += " is " + std::to_string(is_sum_wrong ? sum : claim) + ", not " +
              std::to_string(is_sum_wrong ? claim : sum);
  }
  report({rule.invariant, std::move(named), std::move(detail)}, !is_spoiled);
}

}  // namespace resalehub::verify
