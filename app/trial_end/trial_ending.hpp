#pragma once
/// The part of a running node in ending the trial (docs/internals/trial-end.md). The node that the
/// owner has asked is the coordinator. It may build the successor only if no node takes requests
/// any more, even after a crash, and it then leads every partition: so it has every acknowledged
/// write. This class stands between the node and the receiver of its pushes, which carry its
/// messages. The main thread calls `start` and `agree`; any thread may call the inherited
/// functions.

#include <mutex>

#include "app/backup/backup_command.hpp"
#include "app/trial_end/trial_end_folder.hpp"
#include "cluster/node/node.hpp"
#include "cluster/node/ticker.hpp"
#include "gateway/api/market/trial_port.hpp"

namespace resalehub {

/// The coordinator repeats its request, and each other node its promise or refusal.
struct trial_end_message {
  trial_end_attempt attempt;
  payment_mode wanted;
  std::string sender;
  std::string refusal = {};
};
RESALEHUB_DESCRIBE(trial_end_message, attempt, wanted, sender, refusal)

class trial_ending final : public trial_port, public push_sink {
 public:
  /// `restart` asks the main thread to stop the node and start the program again.
  trial_ending(const options& set, const backup_ports& ports, push_sink& next,
               std::function<void()> restart)
      : options_(set), ports_(ports), next_(next), restart_(std::move(restart)) {}

  /// Call it before requests are answered. It deletes the files of an ended trial when they are
  /// due.
  result<done> start(node& running);

  std::optional<trial_obstacle> find_obstacle(const payment_mode& wanted) const override;
  bool begin(const payment_mode& wanted) override;
  std::optional<trial_end_failure> last_failure() const override { return last_failure_; }
  void publish(std::vector<push> batch) override;
  void on_pushes_lost() override { next_.on_pushes_lost(); }
  void on_link_restored() override { next_.on_link_restored(); }

  bool has_begun() const { return has_begun_; }
  /// Call it when the end has begun and the listeners are closed. Returns the new mode if this node
  /// is to build the successor.
  std::optional<payment_mode> agree();

 private:
  bool take_part(const trial_end_message& request);
  void send_own_message();
  result<done> prepare(trial_end_step step);
  result<done> coordinate();
  result<done> follow();
  std::optional<problem> find_refusal();
  std::optional<std::string> find_silent_node();
  void offer_leadership();
  bool leads_all_partitions();
  milliseconds agreement_time_max() const;

  const options& options_;
  const backup_ports ports_;
  push_sink& next_;
  const std::function<void()> restart_;
  const trial_end_folder folder_{*options_.data_dir};
  node* node_ = nullptr;
  std::optional<trial_end_failure> last_failure_;

  std::mutex mutex_;
  std::atomic<bool> has_begun_{false};
  trial_end_message own_;  ///< only its refusal changes once the end has begun
  std::map<std::string, std::string> refusals_;  ///< by sender; empty for a promise
  std::optional<ticker> cleaner_;
};

}  // namespace resalehub
