#include "gateway/gateway.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "base/check.hpp"
#include "gateway/api/catalog/picture_decoder.hpp"
#include "gateway/api/live/live_messages.hpp"
#include "gateway/api/live/live_session.hpp"
#include "gateway/api/shared/routes.hpp"
#include "gateway/auth/worker_pool.hpp"
#include "gateway/pages/pages.hpp"
#include "gateway/routing/request_dispatcher.hpp"

namespace resalehub {
namespace {

using loop_timer = boost::asio::basic_waitable_timer<
    std::chrono::steady_clock, boost::asio::wait_traits<std::chrono::steady_clock>, loop_executor>;

/// Passes the messages that entities push to all event loops with live connections. Each message is
/// encoded once, and each loop gets the whole batch in one task.
class push_broadcaster final : public push_sink {
 public:
  explicit push_broadcaster(gateway_services& shared) : shared_(shared) {}

  void publish(std::vector<push> batch) override {
    for (const auto& one : batch)
      if (one.channel == access_channel) recheck_on_all_loops(*id_from_text<user_id>(one.body));
    std::erase_if(batch, [](const push& one) { return one.channel == access_channel; });
    std::vector<loop_state*> receivers;
    for (const auto& loop : shared_.loops)
      if (loop->channels.connection_count() > 0) receivers.push_back(loop.get());
    if (receivers.empty()) return;
    auto encoded = std::make_shared<encoded_pushes>();
    for (const auto& one : batch) encoded->push_back(encode_push(one, shared_.now()));
    for (auto* loop : receivers)
      boost::asio::post(loop->executor, [loop, encoded] { loop->channels.publish(*encoded); });
  }

  void on_pushes_lost() override {
    for (const auto& loop : shared_.loops)
      if (loop->channels.connection_count() > 0)
        boost::asio::post(loop->executor, [state = loop.get()] { catch_up_channels(*state); });
  }

 private:
  void recheck_on_all_loops(const user_id& user) {
    for (const auto& loop : shared_.loops)
      boost::asio::post(loop->executor,
                        [state = loop.get(), user] { recheck_account(*state, user); });
  }

  gateway_services& shared_;
};

/// The timer of recheck_sessions_until_stopped(). Use it only on its event loop.
struct session_recheck_timer {
  explicit session_recheck_timer(loop_executor loop) : timer(loop) {}
  loop_timer timer;
  bool stopped = false;
};

task<void> recheck_sessions_until_stopped(loop_state& loop,
                                          std::shared_ptr<session_recheck_timer> recheck) {
  boost::system::error_code ignored;  // stop() cancels the timer
  while (!recheck->stopped) {
    recheck->timer.expires_after(std::chrono::milliseconds{loop.shared.options.session_recheck_ms});
    co_await recheck->timer.async_wait(
        boost::asio::redirect_error(boost::asio::use_awaitable_t<loop_executor>{}, ignored));
    if (!recheck->stopped) co_await recheck_live_sessions(loop, loop.channels.connections());
  }
}

}  // namespace

struct gateway::parts {
  parts(gateway_options options, gateway_ports ports, const secret_key& secret)
      : shared{.options = options,
               .ports = ports,
               .keys = derive_secrets(secret),
               .tokens = access_token_signer{derive_secrets(secret).signing_seed, options.tokens},
               .pictures = std::make_shared<picture_decoder>(*options.set),
               .passwords = make_argon2_hasher(options.passwords),
               .verify_thread = std::make_shared<worker_pool>(1, SIZE_MAX)},
        public_api(shared, listener::public_api, api_resources(), try_make_web_response),
        admin(shared, listener::admin, api_resources(), nullptr),
        pushes(shared) {
    if (ports.broadcast == nullptr) shared.ports.broadcast = &pushes;
  }

  gateway_services shared;
  request_dispatcher public_api;
  request_dispatcher admin;
  push_broadcaster pushes;
  std::vector<std::shared_ptr<session_recheck_timer>> recheck_timers;
};

gateway::gateway(gateway_options options, gateway_ports ports, const secret_key& secret,
                 const std::vector<loop_executor>& loops)
    : parts_(std::make_unique<parts>(std::move(options), ports, secret)) {
  check(!loops.empty(), "the gateway has at least one loop");
  for (const auto& loop : loops)
    parts_->shared.loops.push_back(std::make_unique<loop_state>(parts_->shared, loop));
}

gateway::~gateway() = default;

http_application& gateway::public_application() { return parts_->public_api; }
http_application& gateway::admin_application() { return parts_->admin; }
push_sink& gateway::pushes() { return parts_->pushes; }

void gateway::start() {
  for (const auto& loop : parts_->shared.loops) {
    auto recheck = std::make_shared<session_recheck_timer>(loop->executor);
    parts_->recheck_timers.push_back(recheck);
    boost::asio::co_spawn(loop->executor, recheck_sessions_until_stopped(*loop, recheck),
                          boost::asio::detached);
  }
}

void gateway::stop() {
  for (std::size_t i = 0; i < parts_->recheck_timers.size(); ++i)
    boost::asio::post(parts_->shared.loops[i]->executor, [recheck = parts_->recheck_timers[i]] {
      recheck->stopped = true;
      recheck->timer.cancel();
    });
}

std::size_t gateway::count_live_connections() const {
  std::size_t count = 0;
  for (const auto& loop : parts_->shared.loops) count += loop->channels.connection_count();
  return count;
}

}  // namespace resalehub
