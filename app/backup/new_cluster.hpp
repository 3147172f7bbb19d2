#pragma once
/// Creates the first node of a new cluster from the rows of a market: after a restore, the loss of
/// a majority, or a trial. The cluster gets a new id, so that no node of the old one can connect,
/// and keeps the market's identity. The detail of an error is a sentence for the operator.

#include <filesystem>

#include "config/options.hpp"
#include "gateway/api/operations/backups.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

struct cluster_seed {
  started_backup source;
  std::optional<restore_record> restore;  ///< if set, refunds and payouts are paused
  std::function<result<done>(state_store&)> import_rows;
};

/// Returns `market_record::generation` for a cluster that replaces the one of `replaced`.
inline std::uint64_t next_generation(const started_backup& replaced, instant now) {
  return std::max<std::uint64_t>(replaced.market.generation + 1, now.unix_ms);
}

std::filesystem::path absolute_data_dir(const options& set);

/// Creates the data directory `path`, with the options `set` except for their data_dir.
result<done> fill_data_directory(const std::string& path, const cluster_seed& seed,
                                 const options& set, entropy_port& entropy);

/// Moves a data directory into its parent folder, which may be a mount point. The file `identity`
/// moves last: without it no node starts on a part of the data.
std::optional<problem> move_into_parent(const std::filesystem::path& from);

/// Fills data_dir, which must be empty or missing. Nothing is left after a failure.
result<done> create_cluster(const cluster_seed& seed, const options& set, entropy_port& entropy);

/// Replaces the node in data_dir, whose lock the caller holds; `import_rows` must close its stores.
/// Returns the folder in data_dir that keeps the old files: "before-" and `occasion`.
result<std::string> replace_cluster(const cluster_seed& seed, const std::string& occasion,
                                    const options& set, entropy_port& entropy);

}  // namespace resalehub
