#pragma once
/// Sends pushes to the nodes that listen to their channels. Each node reports its channels to all
/// peers, because an entity of any partition may push to any channel. Channels are hashed into a
/// fixed number of buckets, which limits memory and messages. A peer that has reported nothing
/// yet gets every push. Only the peer router calls it.

#include <map>
#include <unordered_map>

#include "base/ports.hpp"
#include "cluster/network/message_sender.hpp"

namespace resalehub {

class push_routes {
 public:
  /// A node that listens to 30,000 channels also gets a ninth of the other pushes.
  static constexpr std::uint32_t buckets = 1u << 18;
  /// A listener waits this long for the peers. A later acknowledgement counts as lost pushes.
  static constexpr milliseconds acknowledgement_wait{1000};
  /// Any thread. All versions must agree on it.
  static std::uint32_t bucket_of(std::string_view channel);

  /// A node without `watchers` reports no channels.
  push_routes(const message_sender& sender, const clock_port& clock, push_sink* watchers)
      : sender_(sender), clock_(clock), watchers_(watchers) {}

  /// Notifies the watchers at once if the link shows that this node may have been cut off. Call it
  /// before `on_connected`.
  void check_for_restored_link(node_number peer, std::uint64_t incarnation);
  void on_connected(node_number peer);
  void on_disconnected(node_number peer);
  /// See `push_network`.
  void listen(std::uint32_t bucket, std::function<void()> then);
  void stop_listening(std::uint32_t bucket);
  void publish(const std::vector<push>& batch);
  void receive(node_number from, remote_pushes message);
  /// Call this when pushes of other nodes may be lost. The next tick notifies the watchers.
  void note_loss() { has_lost_pushes_ = true; }
  void tick();

 private:
  struct own_bucket {
    std::uint64_t number = 0;  ///< of the `channel_interest` that has added it
    std::size_t listeners = 0;
  };
  struct waiting_listener {
    steady_instant until;
    std::function<void()> then;
  };
  struct peer_state {
    std::vector<bool> wanted;  ///< by bucket; empty until the peer has reported its channels
    std::uint64_t acknowledged = 0;
    std::uint64_t received = 0;       ///< the number of the peer's last `channel_interest`
    bool is_late = false;             ///< listeners do not wait for it until it acknowledges again
    bool has_missed_message = false;  ///< the link's queue was full
  };

  void send(node_number to, remote_pushes message);
  void send_to_all(const channel_interest& change);
  std::optional<channel_interest> complete_interest(std::uint64_t number) const;
  void release_listeners();

  const message_sender& sender_;
  const clock_port& clock_;
  push_sink* const watchers_;
  std::map<node_number, peer_state> peers_;            ///< the connected ones
  std::map<node_number, std::uint64_t> incarnations_;  ///< at each peer's latest connection
  std::unordered_map<std::uint32_t, own_bucket> own_;
  std::vector<std::uint32_t> unused_;  ///< the next tick removes these unless they are used again
  std::multimap<std::uint64_t, waiting_listener> waiting_;  ///< by `own_bucket::number`
  std::uint64_t last_number_ = 0;
  std::uint64_t released_ = 0;  ///< the highest number whose listeners rely on their pushes
  bool has_lost_pushes_ = false;
};

}  // namespace resalehub
