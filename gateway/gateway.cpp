#include "gateway/gateway.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "actors/entity/channels.hpp"
#include "base/check.hpp"
#include "gateway/api/catalog/imports/import_threads.hpp"
#include "gateway/api/catalog/imports/picture_downloader.hpp"
#include "gateway/api/catalog/picture_decoder.hpp"
#include "gateway/api/community/notice_lookup.hpp"
#include "gateway/api/live/live_messages.hpp"
#include "gateway/api/live/live_session.hpp"
#include "gateway/api/money/books_watch.hpp"
#include "gateway/api/office/to_do.hpp"
#include "gateway/api/search_aids/missed_search_counter.hpp"
#include "gateway/api/shared/jpeg_maker.hpp"
#include "gateway/api/shared/picture_files.hpp"
#include "gateway/api/shared/routes.hpp"
#include "gateway/pages/pages.hpp"
#include "gateway/routing/request_dispatcher.hpp"
#include "gateway/server/worker_pool.hpp"

namespace resalehub {
namespace {

using loop_timer = boost::asio::basic_waitable_timer<
    std::chrono::steady_clock, boost::asio::wait_traits<std::chrono::steady_clock>, loop_executor>;

/// Passes the messages that entities push to all event loops with live connections. Each message is
/// encoded once, and each loop gets the whole batch in one task.
class push_broadcaster final : public push_network {
 public:
  explicit push_broadcaster(gateway_services& shared) : shared_(shared) {}

  void publish(std::vector<push> batch) override {
    for (const auto& one : batch) {
      if (one.channel == access_channel) recheck_on_all_loops(*id_from_text<user_id>(one.body));
      if (one.channel == legal_pages_channel) ++shared_.legal_changes;
      if (one.channel == names_channel)
        forget_name_on_all_loops(shared_, *id_from_text<user_id>(one.body));
    }
    std::erase_if(batch, [](const push& one) { return one.channel.starts_with('$'); });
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
      boost::asio::post(loop->executor, [state = loop.get()] {
        state->names.expire_all();
        if (state->channels.connection_count() > 0) catch_up_channels(*state);
      });
  }

  void listen(std::string_view, std::function<void()> then) override { then(); }
  void stop_listening(std::string_view) override {}

 private:
  void recheck_on_all_loops(const user_id& user) {
    shared_.access_changes.note_change(user);
    for (const auto& loop : shared_.loops)
      boost::asio::post(loop->executor,
                        [state = loop.get(), user] { recheck_account(*state, user); });
  }

  gateway_services& shared_;
};

/// The timer of repeat_until_stopped(). Use it only on its event loop.
struct repeat_timer {
  explicit repeat_timer(loop_executor loop) : timer(loop) {}
  loop_timer timer;
  bool stopped = false;
};

/// Work that returns a bool ends its repetitions by returning true.
template <class Outcome>
task<void> repeat_until_stopped(loop_state& loop, std::shared_ptr<repeat_timer> pause,
                                milliseconds interval, task<Outcome> (*work)(loop_state&)) {
  boost::system::error_code ignored;  // stop() cancels the timer
  while (!pause->stopped) {
    pause->timer.expires_after(interval);
    co_await pause->timer.async_wait(
        boost::asio::redirect_error(boost::asio::use_awaitable_t<loop_executor>{}, ignored));
    if (pause->stopped) break;
    if constexpr (std::is_void_v<Outcome>) {
      co_await work(loop);
    } else {
      const bool is_done = co_await work(loop);
      if (is_done) break;
    }
  }
}

task<void> recheck_all_live_sessions(loop_state& loop) {
  co_await recheck_live_sessions(loop, loop.channels.connections());
}

task<void> report_picture_move(loop_state& loop, picture_id id,
                               std::shared_ptr<std::promise<result<bool>>> outcome) {
  auto moved = co_await move_picture_to_bucket(loop, id);
  outcome->set_value(std::move(moved));
}

}  // namespace

struct gateway::parts {
  parts(gateway_options options, gateway_ports ports, const secret_key& secret,
        std::size_t loop_count)
      : shared{.options = options,
               .ports = ports,
               .keys = derive_secrets(secret),
               .tokens = access_token_signer{derive_secrets(secret).signing_seed, options.tokens},
               .pictures = std::make_shared<picture_decoder>(*options.set),
               .jpegs = std::make_shared<jpeg_maker>(),
               .passwords = ports.make_password_hasher(options.passwords),
               .verify_thread = std::make_shared<worker_pool>(1, SIZE_MAX),
               .imports = std::make_shared<import_threads>()},
        site(loop_count, ports.clock),
        public_api(shared, listener::public_api, api_resources(),
                   std::bind_front(&shop_site::respond, &site)),
        admin(shared, listener::admin, api_resources(), serve_manual_file),
        pushes(shared) {
    shared.missed_searches = std::make_shared<missed_search_counter>(ports.clock, ports.entropy);
    shared.books = std::make_shared<books_metrics>();
    if (ports.credentials != nullptr)
      shared.service_check_threads = std::make_shared<worker_pool>(2, 4);
    if (ports.broadcast == nullptr) shared.ports.broadcast = &pushes;
  }

  gateway_services shared;
  shop_site site;
  request_dispatcher public_api;
  request_dispatcher admin;
  push_broadcaster pushes;
  std::vector<std::shared_ptr<repeat_timer>> timers;
  std::atomic<bool> is_reporting_to_do{false};
};

gateway::gateway(gateway_options options, gateway_ports ports, const secret_key& secret,
                 const std::vector<loop_executor>& loops)
    : parts_(std::make_unique<parts>(std::move(options), ports, secret, loops.size())) {
  check(!loops.empty(), "the gateway has at least one loop");
  for (const auto& loop : loops)
    parts_->shared.loops.push_back(std::make_unique<loop_state>(parts_->shared, loop));
}

gateway::~gateway() = default;

http_application& gateway::public_application() { return parts_->public_api; }
http_application& gateway::admin_application() { return parts_->admin; }
push_sink& gateway::pushes() { return parts_->pushes; }
const admission_metrics& gateway::admissions() const { return parts_->shared.admissions; }

metric_list gateway::metrics() const {
  auto all = parts_->shared.books->all;
  std::ranges::copy(admissions().all, std::back_inserter(all));
  return all;
}

std::unique_ptr<external_port> gateway::make_picture_download_port(
    decltype(gateway_ports::fetch) fetch) {
  return make_picture_downloader(parts_->shared.first_loop(), std::move(fetch));
}

fact_finder gateway::make_fact_finder() {
  return resalehub::make_fact_finder(parts_->shared.first_loop());
}

void gateway::start() {
  const auto repeat = [&](loop_state& loop, milliseconds interval, auto* work) {
    const auto& timer = parts_->timers.emplace_back(std::make_shared<repeat_timer>(loop.executor));
    boost::asio::co_spawn(loop.executor, repeat_until_stopped(loop, timer, interval, work),
                          boost::asio::detached);
  };
  const auto& shared = parts_->shared;
  for (const auto& loop : shared.loops) {
    loop->admission.start_timer();
    repeat(*loop, milliseconds{shared.options.session_recheck_ms}, recheck_all_live_sessions);
  }
  repeat(shared.first_loop(), missed_searches_store_interval, store_missed_searches);
  repeat(shared.first_loop(), std::chrono::seconds{1}, enforce_open_warnings);
  repeat(shared.first_loop(),
         std::min(books_watch_interval, *shared.options.set->payments_comparison_interval_ms),
         watch_books);
}

void gateway::stop() {
  for (const auto& one : parts_->timers)
    boost::asio::post(one->timer.get_executor(), [one] {
      one->stopped = true;
      one->timer.cancel();
    });
}

void gateway::report_to_do_list() {
  if (parts_->is_reporting_to_do.exchange(true)) return;
  auto& loop = parts_->shared.first_loop();
  boost::asio::co_spawn(loop.executor, to_do::report_list(loop),
                        [this](const std::exception_ptr&) { parts_->is_reporting_to_do = false; });
}

std::future<result<bool>> gateway::move_picture(const entity_id& picture) {
  auto& loop = parts_->shared.first_loop();
  const auto outcome = std::make_shared<std::promise<result<bool>>>();
  boost::asio::co_spawn(loop.executor, report_picture_move(loop, picture_id{picture}, outcome),
                        boost::asio::detached);
  return outcome->get_future();
}

std::size_t gateway::count_live_connections() const {
  std::size_t count = 0;
  for (const auto& loop : parts_->shared.loops) count += loop->channels.connection_count();
  return count;
}

}  // namespace resalehub
