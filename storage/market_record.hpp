#pragma once
/// The record of the market in a data directory or a backup. All nodes of a cluster have the
/// same record: a node gets it when it joins. Values, any thread.

#include <string>
#include <string_view>

#include "base/data_format.hpp"
#include "base/described.hpp"

namespace resalehub {

struct payment_mode {
  std::string provider;  ///< the option payments.provider
  std::string mode;      ///< "sandbox", "test", "live", or "none" without a provider

  /// Returns false for data that a version before format 7 has stored.
  bool is_recorded() const { return !provider.empty(); }
  bool is_sandbox() const { return mode == "sandbox"; }
  bool is_live() const { return mode == "live"; }
  bool is_none() const { return mode == "none"; }
  bool is_trial() const { return is_sandbox() || mode == "test"; }
  /// A market without payments has real customers, so it can only begin to take real ones.
  bool may_change_to(const payment_mode& next) const {
    return is_none() ? next.is_live()
                     : is_trial() && (next.provider != provider || next.mode != mode);
  }
  std::string text() const {
    if (is_none()) return "no provider";
    return is_sandbox() ? "the sandbox" : provider + " in " + mode + " mode";
  }
};
RESALEHUB_DESCRIBE(payment_mode, provider, mode)

struct market_record {
  /// The data format with which the market was created, if that is 7 or newer, or if
  /// `resalehub migrate` has converted the market from it.
  std::uint32_t first_format = oldest_data_format;
  payment_mode payments = {};
  /// The controller splits and merges partitions, unless an operator has decided otherwise since.
  bool automatic_partitions = false;
  /// Orders the clusters that have served the market: each restore, recovery and end of a trial
  /// sets a greater number. It is the time of that step, so that two restores of one backup differ.
  std::uint64_t generation = 0;
  /// The owner has ended a trial in the browser, so nodes follow `payments` without an option.
  bool is_mode_from_browser = false;
  static constexpr std::string_view packed_only_if_set[] = {"is_mode_from_browser"};

  /// An older market keeps the defaults with which it has always run.
  bool has_safe_defaults() const { return first_format >= 7; }
};
RESALEHUB_DESCRIBE(market_record, first_format, payments, automatic_partitions, generation,
                   is_mode_from_browser)

/// Returns the id of the market: 32 hex digits. It is a hash of the cluster's secret, which joining
/// nodes and restores inherit, so markets and backups of every format have one.
std::string market_id_of(std::string_view cluster_secret);

}  // namespace resalehub
