#include "app/health/damage.hpp"

#include "app/backup/backup_location.hpp"
#include "app/console.hpp"
#include "cluster/node/health/other_clusters.hpp"
#include "storage/health/directory_marks.hpp"
#include "storage/health/table_files.hpp"
#include "storage/storage_failure.hpp"

namespace resalehub {

std::string describe_cure_of_damage(const options& set, const clock_port& clock) {
  const auto known = read_roster(*set.data_dir);
  const auto nodes = known && *set.cluster_replication > 1 ? peers_of(*known, 0).size() : 1;
  if (nodes >= 3 && *set.cluster_replication >= 3)
    return "Start this node if it has ended, and keep the others running: it rebuilds itself from "
           "them. Check its disk.";
  if (nodes >= 2)
    return "Check its disk. With a third replica, this node rebuilds itself: add a node. If it no "
           "longer runs, use "
           "`resalehub cluster recover` on another node.";
  if (auto store = backup_store::open(set, clock, {}, [](milliseconds) { return std::nullopt; }))
    if (const auto location = backup_location::open(*store);
        location && !location->catalog().empty())
      return "No other node has this data. Stop the node, check its disk, move its data folder "
             "aside, and run `resalehub backup restore`. The newest backup is of " +
             to_rfc3339(location->catalog().back().moment) + ".";
  return "No other node has this data, and no backup was found in backup.location. Keep a copy of "
         "the data folder, check the disk, and restore a backup if there is one elsewhere.";
}

void mark_damage_on_storage_failure(const options& set, const clock_port& clock) {
  set_storage_failure_handler(
      [&set, &clock, usual = set_storage_failure_handler({})](const std::string& sentence) {
        if (!describes_damage(sentence)) return usual(sentence);
        const auto damage = "A file is damaged: " + sentence + ".";
        write_mark(*set.data_dir, damaged_mark, damage);
        print_error(damage + " " + describe_cure_of_damage(set, clock));
      });
}

}  // namespace resalehub
