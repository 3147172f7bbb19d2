#pragma once
/// Reads all table files of the node slowly, after the start and then once in each
/// `storage.check_interval_ms`, so that damage is found while other copies exist. One thread that
/// may wait for the disk calls `step`: the same that purges, because a purge reopens the log store.

#include "cluster/node/node_context.hpp"

namespace resalehub {

class file_check {
 public:
  explicit file_check(node_context& node) : node_(node) {}

  /// Checks one file if that is due.
  void step();

 private:
  node_context& node_;
  std::vector<table_file> unchecked_;
  steady_instant next_pass_at_ = node_.started_at;
};

}  // namespace resalehub
