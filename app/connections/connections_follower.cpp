#include "app/connections/connections_follower.hpp"

#include "base/log.hpp"
#include "cluster/node/node.hpp"
#include "gateway/api/market/connections/service_options.hpp"

namespace resalehub {

constexpr milliseconds connections_tick_interval{200};
constexpr milliseconds connections_read_timeout{2000};
constexpr milliseconds key_request_interval{2000};
constexpr milliseconds connections_retry_interval{30'000};
constexpr auto key_request_push = "connections.keys_wanted";
constexpr auto key_offer_push = "connections.key";

/// The state that actors change. A running scan may outlive the follower.
struct connections_follower::mailbox final : scan_sink {
  void deliver_scan(scan_response response) override {
    if (response.outcome) {
      const std::scoped_lock lock{mutex};
      file.in_force.clear();
      for (const auto& row : *response.outcome)
        file.in_force =
            unpack_trusted<decltype(file.in_force)>(row.value, "connections can be read");
      has_changed = true;
    } else {
      may_be_outdated = true;
    }
    is_reading = false;
  }

  void add_key(const std::string& key) {
    const std::scoped_lock lock{mutex};
    if (file.keys.by_id.emplace(credential_keys::id_of(key), key).second) has_changed = true;
  }

  std::mutex mutex;  ///< guards `file`
  connections_file file;
  std::atomic<bool> has_changed{true};
  std::atomic<bool> may_be_outdated{true};
  std::atomic<bool> is_reading{false};
  std::atomic<bool> are_keys_wanted{false};
};

connections_follower::connections_follower(current_options& current, entropy_port& entropy,
                                           push_sink& next)
    : current_(current), entropy_(entropy), next_(next), mailbox_(std::make_shared<mailbox>()) {
  for (const auto* one : current.get().all)
    if (is_set_in_browser(*one)) installed_.emplace(one->name(), one->text());
}

result<done> connections_follower::open(node& running, const std::string& market) {
  node_ = &running;
  TRY(stored, read_connections_file(current_.get(), entropy_));
  written_ = stored.keys.market == market ? stored : connections_file{.keys = {.market = market}};
  const std::scoped_lock lock{mailbox_->mutex};
  mailbox_->file = written_;
  return done{};
}

void connections_follower::start(change_handler on_change) {
  on_change_ = std::move(on_change);
  read_entity();
  ticker_.emplace("connections", connections_tick_interval, [this] { tick(); });
}

void connections_follower::publish(std::vector<push> batch) {
  const auto is_own = [](const push& one) { return one.channel == connections::changes_channel; };
  for (const auto& one : batch) {
    if (!is_own(one)) continue;
    if (one.type == key_request_push) mailbox_->are_keys_wanted = true;
    else if (one.type == key_offer_push) mailbox_->add_key(one.body);
    else mailbox_->may_be_outdated = true;
  }
  std::erase_if(batch, is_own);
  if (!batch.empty()) next_.publish(std::move(batch));
}

void connections_follower::on_pushes_lost() {
  mailbox_->may_be_outdated = true;
  next_.on_pushes_lost();
}

result<done> connections_follower::add_key(const std::string& key) {
  mailbox_->add_key(key);
  offer_keys();
  return write_file();
}

void connections_follower::tick() {
  read_entity();
  const auto now = node_->clock().steady_now();
  if (mailbox_->has_changed.exchange(false) || (retry_at_ && now >= *retry_at_)) {
    retry_at_.reset();
    // The file comes first, because the child processes for backups read it.
    for (const auto& step : {write_file(), install()}) {
      if (step) continue;
      log_event(log_level::error, "connections_not_applied", {{"why", step.problem().detail}});
      retry_at_ = now + connections_retry_interval;
    }
  }
  exchange_keys();
}

void connections_follower::read_entity() {
  auto& entities = node_->entities();
  // The flag is cleared before the read begins, so an announcement during the read is not lost.
  if (mailbox_->is_reading || !mailbox_->may_be_outdated.exchange(false)) return;
  mailbox_->is_reading = true;
  entities.list({.index = std::string{connections::in_force_index},
                 .limit = 1,
                 .slot = connections::derive_id(entities.parts()).slot,
                 .deadline = node_->clock().steady_now() + connections_read_timeout,
                 .sink = mailbox_});
}

void connections_follower::exchange_keys() {
  if (mailbox_->are_keys_wanted.exchange(false)) offer_keys();
  const auto now = node_->clock().steady_now();
  if (!lacks_key_ || now < ask_at_) return;
  ask_at_ = now + key_request_interval;
  const std::string channel{connections::changes_channel};
  node_->broadcast().publish({push{.channel = channel, .type = key_request_push, .body = "{}"}});
}

void connections_follower::offer_keys() {
  const std::string channel{connections::changes_channel};
  const auto held = keys();
  for (const auto& [id, key] : held.by_id)
    node_->broadcast().publish({push{.channel = channel, .type = key_offer_push, .body = key}});
}

result<done> connections_follower::install() {
  const auto known = file();
  const auto& set = current_.get();
  bool awaits_mail_server = false;
  lacks_key_ = false;
  for (const auto& one : known.in_force) {
    if (known.keys.open(one) || is_locked_by_operator(one.service, set)) continue;
    lacks_key_ = true;
    awaits_mail_server |= one.service == connections::service::mail;
    log_event(log_level::warning, "credentials_key_missing",
              {{"service", name_of(one.service)},
               {"detail", "Unless another node has the key, enter it at /owner/services."}});
  }
  auto values = known.values_for(set, node_->admin().local_view()->market);
  if (values == installed_ && awaits_mail_server == awaits_mail_server_) return done{};
  TRY_VOID(current_.install(values));
  installed_ = std::move(values);
  awaits_mail_server_ = awaits_mail_server;
  on_change_(awaits_mail_server);
  log_event(log_level::info, "connections_applied");
  return done{};
}

connections_file connections_follower::file() const {
  const std::scoped_lock lock{mailbox_->mutex};
  return mailbox_->file;
}

result<done> connections_follower::write_file() {
  const std::scoped_lock lock{disk_mutex_};
  auto known = file();
  if (known == written_) return done{};
  TRY_VOID(write_connections_file(known, current_.get(), entropy_));
  written_ = std::move(known);
  return done{};
}

}  // namespace resalehub
