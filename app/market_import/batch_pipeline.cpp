#include "app/market_import/batch_pipeline.hpp"

#include <algorithm>
#include <numeric>

#include "app/market_import/attachments.hpp"
#include "base/backoff.hpp"
#include "base/encoding/format_codec.hpp"

namespace resalehub::market_import {
namespace {

/// More batches at once would only lengthen the queues in which customers wait, too.
constexpr std::size_t batches_under_way_max = 3;
constexpr milliseconds batch_timeout{60'000};
constexpr milliseconds batch_backoff_min{50};
constexpr milliseconds batch_backoff_max{2000};
constexpr milliseconds signal_poll_interval{100};

result<batch_outcome> put_batch(admin_client& node, std::string_view path,
                                const record_batch& batch) {
  TRY(body, node.put(std::string{path}, packed(batch), "application/octet-stream"));
  TRY(outcome, decode_packed<batch_outcome>(body));
  if (outcome.lines.size() != batch.lines.size())
    return problem{code::internal, "the node has not answered for every record"};
  return std::move(outcome);
}

}  // namespace

std::optional<problem> check_interruption(stop_signals& signals) {
  if (signals.pause(milliseconds{0})) return std::nullopt;
  return problem{code::gone, "interrupted"};
}

/// Sends one batch at a time, on the thread of that batch.
class batch_pipeline::sender {
 public:
  sender(const pipeline_options& options, import_progress& progress, std::shared_future<void> stop)
      : options_(options), progress_(progress), stop_(std::move(stop)) {
    for (const auto& address : options.cluster.addresses) {
      auto client = options.cluster;
      client.addresses = {address};
      client.timeout = batch_timeout;
      nodes_.emplace_back(client);
      client.timeout = attachment_timeout;
      picture_nodes_.emplace_back(client);
    }
  }

  result<answered_batch> send(std::string_view path, planned_batch planned) {
    answered_batch answer{.sent = std::move(planned)};
    note_success();
    if (path == adopt_batch_path) TRY_VOID(send_attachments(answer));
    TRY_VOID(send_lines(path, answer));
    if (path == check_batch_path) TRY_VOID(check_attachments(answer));
    return answer;
  }

 private:
  result<done> check_attachments(answered_batch& answer) {
    for (std::size_t i = 0; i < answer.outcomes.size(); ++i) {
      if (!answer.outcomes[i].identity.needs_attachments) continue;
      const auto& origin = answer.sent.origins[i];
      for (const auto& one : origin.attachments)
        TRY_VOID(handle_attachment(answer, origin.line, one, [&]() -> result<done> {
          return check_attachment(picture_nodes_[node_], options_.attachment_folder, one.location);
        }));
    }
    return done{};
  }

  result<done> send_attachments(answered_batch& answer) {
    for (std::size_t i = 0; i < answer.sent.origins.size(); ++i) {
      auto& links = answer.sent.batch.lines[i].links;
      const auto& origin = answer.sent.origins[i];
      for (const auto& one : origin.attachments) {
        const auto number = links.attachments.size();
        links.attachments.emplace_back();
        TRY_VOID(handle_attachment(answer, origin.line, one, [&]() -> result<done> {
          TRY(stored, send_attachment(picture_nodes_[node_], options_.attachment_folder,
                                      one.location, number, links));
          links.attachments.back() = std::move(stored);
          return done{};
        }));
      }
    }
    return done{};
  }

  /// Repeats `attempt` while that may help. A lasting refusal goes into the answer.
  result<done> handle_attachment(answered_batch& answer, std::uint64_t line,
                                 const record_attachment& attachment,
                                 const std::function<result<done>()>& attempt) {
    TRY_VOID(pause(milliseconds{0}));
    auto outcome = attempt();
    for (; !outcome && outcome.problem().retryable(); outcome = attempt())
      TRY_VOID(prepare_retry(outcome.problem(), /*has_node_failed=*/true));
    note_success();
    if (const auto* why = problem_in(outcome))
      answer.bad_attachments.emplace_back(
          line, field_problem{attachment.pointer, why->code, why->detail});
    return done{};
  }

  result<done> send_lines(std::string_view path, answered_batch& answer) {
    const auto& whole = answer.sent.batch;
    answer.outcomes.resize(whole.lines.size());
    std::vector<std::size_t> open(whole.lines.size());
    std::iota(open.begin(), open.end(), 0);
    std::optional<record_batch> rest;
    for (;;) {
      auto outcome = put_batch(nodes_[node_], path, rest ? *rest : whole);
      if (outcome) {
        const auto sent = std::exchange(open, {});
        for (std::size_t i = 0; i < sent.size(); ++i) {
          const auto& line = answer.outcomes[sent[i]] = std::move(outcome->lines[i]);
          if (line.refusal && line.refusal->retryable()) open.push_back(sent[i]);
        }
        if (open.empty()) return done{};
        if (open.size() < sent.size()) note_success();
      }
      TRY_VOID(prepare_retry(outcome ? *answer.outcomes[open.front()].refusal : outcome.problem(),
                             /*has_node_failed=*/!outcome));
      answer.repeated_lines = std::max<std::uint64_t>(answer.repeated_lines, open.size());
      rest = record_batch{.market = whole.market,
                          .market_fingerprint = whole.market_fingerprint,
                          .type = whole.type};
      for (const auto line : open) rest->lines.push_back(whole.lines[line]);
    }
  }

  void note_success() {
    last_success_ = std::chrono::steady_clock::now();
    backoff_ = batch_backoff_min;
  }

  /// Waits, and turns to the next node if this one may be the cause. Fails if no retry may follow.
  result<done> prepare_retry(const problem& why, bool has_node_failed) {
    if (!why.retryable() || std::chrono::steady_clock::now() - last_success_ >= options_.retry_time)
      return why;
    if (backoff_ == batch_backoff_min) progress_.write("trying again: " + why.detail + "\n");
    if (has_node_failed || backoff_ == batch_backoff_max) node_ = (node_ + 1) % nodes_.size();
    return pause(
        std::exchange(backoff_, backoff{batch_backoff_min, batch_backoff_max}.next(backoff_)));
  }

  result<done> pause(milliseconds time) const {
    if (stop_.wait_for(time) == std::future_status::timeout) return done{};
    return problem{code::gone, "interrupted"};
  }

  const pipeline_options& options_;
  import_progress& progress_;
  std::shared_future<void> stop_;
  std::deque<admin_client> nodes_;
  std::deque<admin_client> picture_nodes_;  ///< the same nodes, with a longer timeout
  std::size_t node_ = 0;
  std::chrono::steady_clock::time_point last_success_;
  milliseconds backoff_ = batch_backoff_min;
};

batch_pipeline::batch_pipeline(pipeline_options options, import_progress& progress,
                               stop_signals& signals)
    : options_(std::move(options)), progress_(progress), signals_(signals) {}

batch_pipeline::~batch_pipeline() { stop_.set_value(); }

result<done> batch_pipeline::connect() {
  admin_client cluster{options_.cluster};
  auto greeting = put_batch(cluster, check_batch_path, {});
  if (!greeting && greeting.problem().code == code::not_found)
    return problem{code::not_found,
                   "this is no admin listener, or its version cannot import a market"};
  if (!greeting) return greeting.problem();
  market_fingerprint_ = greeting->market_fingerprint;

  auto& addresses = options_.cluster.addresses;
  if (const auto nodes = cluster.nodes(); nodes && nodes->value.size() > 1)
    for (const auto& node : nodes->value)
      if (node.state != "removed" && !node.admin.empty() &&
          std::ranges::find(addresses, node.admin) == addresses.end())
        addresses.push_back(node.admin);
  const auto stop = stop_.get_future().share();
  while (senders_.size() < batches_under_way_max)
    senders_.push_back(std::make_unique<sender>(options_, progress_, stop));
  return done{};
}

result<done> batch_pipeline::submit(std::string_view path, planned_batch batch,
                                    outcome_handler handle) {
  if (under_way_.size() == senders_.size()) TRY_VOID(finish_oldest());
  batch.batch.market_fingerprint = market_fingerprint_;
  // Batches are finished in their order, so this sender is free.
  auto* next = senders_[submitted_++ % senders_.size()].get();
  under_way_.push_back(
      {.answer = std::async(std::launch::async, &sender::send, next, path, std::move(batch)),
       .handle = std::move(handle)});
  return done{};
}

result<done> batch_pipeline::drain() {
  while (!under_way_.empty()) TRY_VOID(finish_oldest());
  return done{};
}

result<done> batch_pipeline::finish_oldest() {
  auto& oldest = under_way_.front();
  do {
    TRY_VOID(check_interruption(signals_));
  } while (oldest.answer.wait_for(signal_poll_interval) == std::future_status::timeout);
  auto answer = oldest.answer.get();
  const auto handle = std::move(oldest.handle);
  under_way_.pop_front();
  if (!answer) return std::move(answer).problem();
  return handle(*answer);
}

}  // namespace resalehub::market_import
