#pragma once
/// The invariant `totals_counted`: the totals of all partitions equal a recount of the orders,
/// listings, people and fees of the provider, and the money of each order equals its transactions.
/// The recount shares no code with actors/office/totals.cpp. It keeps one number for each figure
/// and day in memory. One thread at a time.

#include <map>

#include "actors/market/figure_names.hpp"
#include "actors/verify/comparisons.hpp"

namespace resalehub::verify {

class totals_checks {
 public:
  explicit totals_checks(comparisons& sums) : sums_(sums) {}

  void add_entity(const audited_entity& entity, pass when);
  void add_transaction(const ledger::transaction& posted);
  void add_totals(const totals_facts& row);
  void add_unfilled_slots(std::uint32_t slots) { unfilled_ = unfilled_.value_or(0) + slots; }

  /// Reports the mismatches, and returns the number of compared sums. It compares none while the
  /// totals are being filled in.
  std::uint64_t compare();

 private:
  struct compared_sum {
    std::int64_t stored = 0;
    std::int64_t recounted = 0;
  };
  /// The entities of one kind that count on one day.
  struct entity_group {
    std::uint64_t change = 0;  ///< 0 if both passes have seen the same versions
    entity_id example;
  };

  void note_version(const audited_entity& entity, day_number day, pass when);
  void recount(instant at, const figure_name& name, std::int64_t amount);
  void add_order(const audited_entity& entity, pass when);
  void add_listing(const audited_entity& entity, pass when);
  void add_case(const audited_entity& entity, pass when);
  void add_user(const audited_entity& entity, pass when);
  void report(std::string_view period, std::string_view key, const compared_sum& found);

  comparisons& sums_;
  std::optional<std::uint64_t> unfilled_;
  /// By `totals_key` and `figure_name::key`.
  std::map<std::string, std::map<std::string, compared_sum>> periods_;
  std::map<kind_prefix, std::map<day_number, entity_group>> groups_;
};

}  // namespace resalehub::verify
