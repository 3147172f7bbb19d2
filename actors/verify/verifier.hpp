#pragma once
/// Collects the facts for `check_invariants` from a cluster that keeps working. There is no
/// snapshot across partitions, so it reads all entities, then the rows, then all entities again: an
/// entity with the same version in both passes had that state while the rows were read. The
/// verifier says which scan it needs next, and its caller makes it. One thread.

#include <deque>

#include "actors/verify/invariants.hpp"

namespace resalehub::verify {

struct row_range {
  std::uint16_t partition;
  std::string index;
  std::string from = {};  ///< the range goes to the end of the index
  std::uint32_t limit;
};

class verifier {
 public:
  /// The facts are valid only if the partition map keeps its version until all are collected.
  verifier(std::uint32_t partitions, instant now);

  /// Returns null when all facts are collected.
  const row_range* next_scan() const { return ranges_.empty() ? nullptr : &ranges_.front(); }

  /// Takes the result of `next_scan`: rows with the members `key` and `value`.
  template <class Row>
  void add_page(const std::vector<Row>& rows) {
    for (const auto& row : rows) add_row(row.key, row.value);
    end_page(rows.size());
  }

  /// Returns the size of the rows whose contents the facts keep.
  std::size_t collected_bytes() const { return collected_bytes_; }
  const market_facts& facts() const { return facts_; }

 private:
  void add_ranges(std::string_view index, std::uint32_t limit);
  void add_row(const std::string& key, const std::string& value);
  void add_entity(audited_entity audit);
  void add_feed_row(const std::string& value);
  void end_page(std::size_t rows);

  std::uint32_t partitions_;
  instant now_;
  std::deque<row_range> ranges_;
  bool is_second_pass_ = false;
  std::map<std::string, entity_id> room_of_index_;
  std::size_t collected_bytes_ = 0;
  market_facts facts_;
};

}  // namespace resalehub::verify
