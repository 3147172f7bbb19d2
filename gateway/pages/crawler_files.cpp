#include "gateway/pages/crawler_files.hpp"

#include <algorithm>
#include <boost/asio/steady_timer.hpp>

#include "gateway/auth/digest.hpp"
#include "gateway/routing/content_negotiation.hpp"

namespace resalehub {
namespace {

constexpr std::size_t crawler_cache_bytes_max = 64 << 20;
/// Each file counts with at least this size, which limits their number.
constexpr std::size_t crawler_file_bytes_min = 64 << 10;
constexpr std::size_t crawlers_waiting_max = 256;
/// The pause after a build is this many times as long as the build.
constexpr int build_pause_factor = 9;
constexpr milliseconds build_pause_max{4'000};
constexpr std::size_t sent_bytes_per_ms = 16'000;

problem too_many_crawlers_problem() {
  problem out{code::overloaded,
              "Too many feeds and sitemaps are being requested. Try again later."};
  out.retry_after_ms = 10'000;
  return out;
}

task<void> pause_crawler_until(loop_state& loop, steady_instant end) {
  const auto left = end - loop.shared.ports.clock.steady_now();
  if (left <= milliseconds{0}) co_return;
  boost::asio::steady_timer timer{loop.executor, left};
  co_await timer.async_wait(boost::asio::use_awaitable_t<loop_executor>{});
}

}  // namespace

struct crawler_files::stored_file {
  http_response head;  ///< without a body
  std::string plain;
  std::string gzipped;
  std::string tag;
  std::string site;
  settings_pointer settings;
  std::uint64_t build_number = 0;
  steady_instant fresh_until;
};

milliseconds lifetime_for_listings(std::size_t count) {
  constexpr std::size_t kept_listings_min = 100;
  constexpr std::size_t lifetime_per_listing_ms = 60;
  return milliseconds{count < kept_listings_min ? 0 : count * lifetime_per_listing_ms};
}

task<void> yield_between_listings(loop_state& loop, std::size_t count) {
  constexpr std::size_t listings_at_once = 50;
  const boost::asio::use_awaitable_t<loop_executor> resume_later;
  if (count % listings_at_once == 0) co_await boost::asio::post(loop.executor, resume_later);
}

task<result<http_response>> crawler_files::respond(const page_visit& visit, const std::string& name,
                                                   const builder& build) {
  const auto deadline = visit.loop.shared.deadline();
  CO_TRY(file, co_await find_or_build(visit, name, build, deadline));
  auto out = file->head;
  out.fields.emplace_back("ETag", file->tag);
  out.fields.emplace_back("Vary", "Accept-Encoding");
  if (matches_if_none_match(visit.request, file->tag)) {
    out.status = 304;
    co_return out;
  }
  const bool is_gzipped = accepts_gzip(visit.request);
  const auto& body = is_gzipped ? file->gzipped : file->plain;
  if (next_send_ > deadline) co_return too_many_crawlers_problem();
  const auto turn = std::max(next_send_, visit.loop.shared.ports.clock.steady_now());
  next_send_ = turn + milliseconds{body.size() / sent_bytes_per_ms};
  co_await pause_crawler_until(visit.loop, turn);
  if (is_gzipped) out.fields.emplace_back("Content-Encoding", "gzip");
  out.body = body;
  co_return out;
}

/// A file without a lifetime still serves the requests that arrived before its build started.
crawler_files::file_pointer crawler_files::find(const page_visit& visit, const std::string& name,
                                                std::uint64_t builds_at_arrival) const {
  const auto found = files_.find(name);
  if (found == files_.end()) return nullptr;
  const auto& file = found->second;
  const bool is_fresh = file->build_number > builds_at_arrival ||
                        visit.loop.shared.ports.clock.steady_now() < file->fresh_until;
  const bool fits = file->site == visit.site && file->settings == visit.edition->settings;
  return is_fresh && fits ? file : nullptr;
}

task<result<crawler_files::file_pointer>> crawler_files::find_or_build(const page_visit& visit,
                                                                       const std::string& name,
                                                                       const builder& build,
                                                                       steady_instant deadline) {
  const auto builds_at_arrival = builds_started_;
  if (auto file = find(visit, name, builds_at_arrival)) co_return file;
  if (waiting_.size() >= crawlers_waiting_max) co_return too_many_crawlers_problem();
  const callback_starter enqueue = [this](std::function<void()> resume) {
    waiting_.push_back(std::move(resume));
  };
  const bool must_wait = std::exchange(is_building_, true);
  if (must_wait) co_await await_callback(enqueue);

  result<file_pointer> out = find(visit, name, builds_at_arrival);
  if (*out == nullptr) out = co_await build_after_pause(visit, name, build, deadline);
  is_building_ = !waiting_.empty();
  if (is_building_) {
    waiting_.front()();
    waiting_.pop_front();
  }
  co_return out;
}

task<result<crawler_files::file_pointer>> crawler_files::build_after_pause(
    const page_visit& visit, const std::string& name, const builder& build,
    steady_instant deadline) {
  const auto& clock = visit.loop.shared.ports.clock;
  if (next_build_ > deadline) co_return too_many_crawlers_problem();
  co_await pause_crawler_until(visit.loop, next_build_);
  const auto started = clock.steady_now();
  const auto file = std::make_shared<stored_file>();
  file->build_number = ++builds_started_;
  auto built = co_await build();
  const std::function<void()> compress_file = [&] {
    file->plain = std::exchange(built->response.body, {});
    file->plain.shrink_to_fit();
    file->gzipped = gzip_whole(file->plain);
    file->tag = '"' + to_hex(sha256_digest(file->gzipped)).substr(0, 32) + '"';
  };
  if (built) co_await compressing_thread_.run(compress_file);
  const auto now = clock.steady_now();
  next_build_ = now + std::min<milliseconds>(build_pause_factor * (now - started), build_pause_max);
  if (!built) co_return built.problem();
  file->head = std::move(built->response);
  file->site = visit.site;
  file->settings = visit.edition->settings;
  file->fresh_until = now + built->lifetime;
  store(name, file, now);
  co_return file_pointer{file};
}

void crawler_files::store(const std::string& name, file_pointer file, steady_instant now) {
  const auto size_of = [](const file_pointer& one) {
    return std::max(one->plain.size() + one->gzipped.size(), crawler_file_bytes_min);
  };
  const auto expiry_of = [](const auto& entry) { return entry.second->fresh_until; };
  std::erase_if(files_,
                [&](const auto& entry) { return entry.first == name || expiry_of(entry) <= now; });
  auto bytes = size_of(file);
  for (const auto& entry : files_) bytes += size_of(entry.second);
  while (bytes > crawler_cache_bytes_max && !files_.empty()) {
    const auto first_to_expire = std::ranges::min_element(files_, {}, expiry_of);
    bytes -= size_of(first_to_expire->second);
    files_.erase(first_to_expire);
  }
  files_.emplace(name, std::move(file));
}

}  // namespace resalehub
