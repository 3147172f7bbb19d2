#pragma once
/// Runs the links of several nodes in one process, over real loopback sockets. Each node has a
/// certificate in a temporary directory and a listener that records its calls.

#include <algorithm>
#include <atomic>
#include <catch2/catch.hpp>
#include <chrono>
#include <condition_variable>
#include <cstdlib>
#include <filesystem>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "app/system_ports.hpp"
#include "cluster/network/certificates.hpp"
#include "cluster/network/link_settings.hpp"
#include "cluster/network/tls_links.hpp"

namespace resalehub {

/// Deleted at the end of the test.
struct temporary_directory {
  temporary_directory() {
    char name[] = "/tmp/links_test_XXXXXX";
    REQUIRE(::mkdtemp(name) != nullptr);
    path = name;
  }
  ~temporary_directory() { std::filesystem::remove_all(path); }
  temporary_directory(const temporary_directory&) = delete;

  validity_period valid() const { return {clock.now(), 30}; }

  std::string path;
  real_clock clock;
  real_entropy entropy;
};

/// Waits until the condition is true; returns false after ten seconds.
template <class Condition>
bool becomes_true(Condition condition) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(10);
  std::mutex mutex;
  std::condition_variable pause;
  std::unique_lock lock(mutex);
  while (!condition()) {
    if (std::chrono::steady_clock::now() > end) return false;
    pause.wait_for(lock, std::chrono::milliseconds(2));
  }
  return true;
}

class recording_listener final : public link_listener {
 public:
  struct message {
    node_number from;
    std::uint64_t incarnation;
    std::string text;
  };

  void on_connected(node_number from, std::uint64_t incarnation) override {
    std::lock_guard lock(mutex_);
    events_.push_back("+" + std::to_string(from) + " " + std::to_string(incarnation));
    ++connections;
  }
  void on_disconnected(node_number from) override {
    std::lock_guard lock(mutex_);
    events_.push_back("-" + std::to_string(from));
    ++disconnections;
  }
  void on_message(node_number from, std::uint64_t incarnation, std::string text) override {
    std::lock_guard lock(mutex_);
    if (text.size() < 100) newest_short_ = text;
    messages_.push_back({from, incarnation, std::move(text)});
    ++arrivals;
  }
  void on_join_request(std::string name, std::string request,
                       std::function<void(std::string)> reply) override {
    reply("reply to " + name + ": " + request);
  }

  /// "+2 7": node 2 connected with incarnation 7; "-2": it disconnected.
  std::vector<std::string> events() {
    std::lock_guard lock(mutex_);
    return events_;
  }
  std::vector<message> messages() {
    std::lock_guard lock(mutex_);
    return messages_;
  }
  /// The last message of less than 100 bytes.
  std::string newest_short() {
    std::lock_guard lock(mutex_);
    return newest_short_;
  }

  std::atomic<int> connections{0}, disconnections{0}, arrivals{0};

 private:
  std::mutex mutex_;
  std::vector<std::string> events_;
  std::vector<message> messages_;
  std::string newest_short_;
};

/// Production's limits for memory, and short times.
inline link_options fast_options() {
  auto out = link_options_of(options{});
  out.threads = 2;  // the first peer gets the second thread; process tests mostly have one
  out.heartbeat_ms = 40;
  out.dead_ms = 600;
  out.handshake_ms = 2000;
  out.retry_ms_max = 50;
  out.files_check_ms = 20;
  out.retry_ms_min = 5;
  out.accepts_per_s_max = 100'000;
  return out;
}

/// A cluster's certificate authority; makes the nodes' certificates on first use.
struct certificate_fixture : temporary_directory {
  certificate_fixture() { REQUIRE(make_authority(path, valid(), entropy)); }

  tls_files files(const std::string& name) {
    if (!std::filesystem::exists(path + "/" + name + ".pem"))
      REQUIRE(make_node_certificate(path, name, valid(), entropy));
    return {.certificate = path + "/" + name + ".pem",
            .key = path + "/" + name + ".key",
            .authority = path + "/ca.pem"};
  }
  link_options certified(const std::string& name, link_options out = fast_options()) {
    out.files = files(name);
    return out;
  }
};

/// The running links of one node.
struct linked_node {
  linked_node(link_options options, link_identity who)
      : identity(who), links(tls_links::make(std::move(options), who, {clock, entropy}).value()) {
    port = links->listen("127.0.0.1", 0).value();
    links->start(listener);
  }
  ~linked_node() { links->stop(); }

  peer as_peer() const {
    return {identity.node, identity.name, "127.0.0.1:" + std::to_string(port)};
  }
  std::uint64_t refused(link_fault why) const { return links->metrics().fault_count(why); }

  real_clock clock;
  real_entropy entropy;
  recording_listener listener;
  link_identity identity;
  std::uint16_t port = 0;
  std::unique_ptr<tls_links> links;
};

/// Node 2, for example, has the name n2.
inline link_identity node_called(node_number node, std::uint64_t incarnation = 7) {
  return {.cluster = "c1",
          .name = "n" + std::to_string(node),
          .node = node,
          .incarnation = incarnation};
}

}  // namespace resalehub
