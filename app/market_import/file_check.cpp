#include "app/market_import/file_check.hpp"

#include "base/encoding/message_pack.hpp"
#include "storage/big_endian.hpp"

namespace resalehub::market_import {
namespace {

constexpr std::size_t planned_lines = batch_lines_max / 2;
constexpr std::size_t planned_bytes = 512 << 10;
constexpr std::size_t planned_attachments = 32;
constexpr std::size_t unique_value_sort_bytes = 4 << 20;

/// The value of `known_records`. Its key is the record's type and old id.
struct known_record {
  std::uint64_t line = 0;
  bool is_valid = false;
  entity_id id{};
  std::string facts{};
};
RESALEHUB_DESCRIBE(known_record, line, is_valid, id, facts)

std::string known_record_key(record_type type, const std::string& id) {
  return static_cast<char>(type) + id;
}

class file_check {
 public:
  explicit file_check(const file_check_parts& parts)
      : parts_(parts), unique_values_(unique_value_sort_bytes, parts.create_file) {}

  result<done> run() {
    while (auto record = parts_.file.next()) TRY_VOID(add_record(*record));
    TRY_VOID(submit_batch());
    TRY_VOID(parts_.pipeline.drain());
    report_doubled_values();
    for (const auto* failure :
         {&parts_.file.failure(), &parts_.known_records.failure(), &unique_values_.failure()})
      if (*failure) return **failure;
    return done{};
  }

 private:
  result<done> add_record(sorted_record& record) {
    const auto& outline = record.outline;
    const bool is_new_type = record.type != type_;
    const bool is_same_group = !is_new_type && !group_.empty() && outline.group == group_;
    if (is_same_group && !open_.batch.lines.empty())
      open_.batch.lines.back().links.has_next_in_group = true;
    if (is_new_type || is_batch_full(is_same_group)) TRY_VOID(submit_batch());
    // References need the outcomes of all earlier types.
    if (is_new_type) TRY_VOID(parts_.pipeline.drain());
    type_ = record.type;
    group_ = outline.group;
    number_in_group_ = group_.empty() ? 0 : is_same_group ? number_in_group_ + 1 : 1;

    batch_line line{.json = std::move(record.json), .links = {.number_in_group = number_in_group_}};
    if (line.json.empty() || !resolve_references(record, line.links)) {
      remember(record.type, outline.id, {.line = record.line});
      return done{};
    }
    batch_bytes_ += line.json.size();
    for (const auto& one : line.links.references) batch_bytes_ += one.facts.size();
    batch_attachments_ += outline.attachments.size();
    open_.batch.lines.push_back(std::move(line));
    open_.origins.push_back(
        {.line = record.line, .id = outline.id, .attachments = outline.attachments});
    return done{};
  }

  /// A batch grows beyond its usual size to end with its group, because the next batch would have
  /// to wait for it otherwise.
  bool is_batch_full(bool is_inside_group) const {
    return open_.origins.size() >= (is_inside_group ? batch_lines_max : planned_lines) ||
           batch_bytes_ >= planned_bytes || batch_attachments_ >= planned_attachments;
  }

  /// Returns false if a record is missing or wrong. A wrong one has its own error.
  bool resolve_references(const sorted_record& record, record_links& links) {
    bool is_resolved = true;
    for (const auto& [pointer, type, id, may_be_missing] : record.outline.references) {
      if (const auto found = parts_.known_records.find(known_record_key(type, id))) {
        auto known = unpack_trusted<known_record>(*found);
        is_resolved = is_resolved && known.is_valid;
        links.references.push_back(
            {.type = type, .old_id = id, .id = known.id, .facts = std::move(known.facts)});
      } else if (!may_be_missing) {
        parts_.errors.add(
            record.line, pointer,
            "the file has no " + std::string{name_of(type)} + " with the id " + to_json(id));
        is_resolved = false;
      }
    }
    return is_resolved;
  }

  /// Returns false if another record has the id.
  bool remember(record_type type, const std::string& id, const known_record& record) {
    if (id.empty()) return true;
    const auto other = parts_.known_records.insert(known_record_key(type, id), packed(record));
    if (!other) return true;
    const auto other_line = unpack_trusted<known_record>(*other).line;
    parts_.errors.add(
        std::max(record.line, other_line), "/id",
        "line " + std::to_string(std::min(record.line, other_line)) + " has the same id");
    return false;
  }

  result<done> submit_batch() {
    if (parts_.known_records.failure()) return *parts_.known_records.failure();
    if (open_.origins.empty()) return done{};
    open_.batch.market = parts_.file.market();
    open_.batch.type = *type_;
    batch_bytes_ = batch_attachments_ = 0;
    return parts_.pipeline.submit(check_batch_path, std::exchange(open_, {}),
                                  [this](answered_batch& answer) { return take_answer(answer); });
  }

  result<done> take_answer(answered_batch& answer) {
    auto& [batch, origins] = answer.sent;
    for (std::size_t i = 0; i < origins.size(); ++i) {
      const auto line = origins[i].line;
      const auto& [refusal, identity, effect] = answer.outcomes[i];
      if (refusal) parts_.errors.add(line, *refusal);
      for (const auto& one : identity.warnings) parts_.warnings.add(line, one.pointer, one.detail);
      if (!remember(
              batch.type, origins[i].id,
              {.line = line, .is_valid = !refusal, .id = identity.id, .facts = identity.facts}))
        continue;
      add_unique_values(batch.type, line, identity);
      batch.lines[i].links.id = identity.id;
      batch.lines[i].links.facts = identity.facts;
      if (!identity.needs_attachments) origins[i].attachments.clear();
    }
    for (const auto& [line, why] : answer.bad_attachments)
      parts_.errors.add(line, why.pointer, why.detail);
    parts_.progress.advance("checking " + plural_of(batch.type), origins.size(),
                            parts_.file.count(batch.type));
    if (parts_.plan == nullptr || parts_.errors.count() > 0) return done{};
    return parts_.plan->append(packed(answer.sent));
  }

  // A sorted value is a rank, a hash, its line, the pointer, NUL and the noun. The ids of entities
  // have the last rank, because a doubled value explains more than the doubled id that follows.
  static constexpr std::size_t hash_bytes = 1 + sizeof(ulid);
  static constexpr std::size_t value_key_bytes = hash_bytes + sizeof(std::uint64_t);

  void add_unique_values(record_type type, std::uint64_t line, const record_identity& identity) {
    const auto add = [&](char rank, const unique_value& one) {
      const auto hash = derive_ulid(one.noun, one.value);
      auto sorted = rank + std::string(hash.begin(), hash.end());
      append_big_endian(sorted, line);
      unique_values_.add(sorted + one.pointer + '\0' + one.noun);
    };
    for (const auto& one : identity.unique_values) add(0, one);
    if (!identity.id.is_none())
      add(1, {.pointer = "", .value = to_text(identity.id), .noun = std::string{name_of(type)}});
  }

  void report_doubled_values() {
    std::string first;
    while (const auto sorted = unique_values_.next()) {
      if (!first.starts_with(sorted->substr(0, hash_bytes))) {
        first = *sorted;
        continue;
      }
      const auto names = sorted->substr(value_key_bytes);
      const auto pointer = names.substr(0, names.find('\0'));
      const auto line = big_endian_at<std::uint64_t>(*sorted, hash_bytes);
      if (pointer.empty() && parts_.errors.lists(line)) continue;
      parts_.errors.add(line, pointer,
                        "line " + std::to_string(big_endian_at<std::uint64_t>(first, hash_bytes)) +
                            (pointer.empty() ? " becomes the same " : " has the same ") +
                            std::string{names.substr(pointer.size() + 1)});
    }
  }

  const file_check_parts& parts_;
  verify::external_sort unique_values_;
  std::optional<record_type> type_;
  std::string group_;
  std::uint64_t number_in_group_ = 0;
  planned_batch open_;
  std::size_t batch_bytes_ = 0;
  std::size_t batch_attachments_ = 0;
};

}  // namespace

result<done> check_file(const file_check_parts& parts) { return file_check{parts}.run(); }

std::string plural_of(record_type type) {
  return type == record_type::person ? "people" : std::string{name_of(type)} + "s";
}

}  // namespace resalehub::market_import
