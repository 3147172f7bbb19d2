// The routes behind `resalehub market import`. They keep nothing between two requests, so any node
// can take any batch.

#include "gateway/api/market/import/batches.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>

#include "actors/market/market.hpp"
#include "gateway/api/market/import/record_kinds.hpp"
#include "gateway/routing/idempotency.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace market_import {
namespace {

enum class batch_step : std::uint8_t { check, adopt };

/// Processes the lines of a batch at once. It lives until the last of them has finished.
class running_batch {
 public:
  running_batch(const request_context& request, const record_batch& batch, batch_step step)
      : request_(request), batch_(batch), step_(step), outcomes_(batch.lines.size()) {}

  task<std::vector<line_outcome>> run() {
    awaitable_token token;
    co_await boost::asio::async_initiate<awaitable_token, void()>(
        [this](resume_callback resume) { start(std::move(resume)); }, token);
    co_return std::move(outcomes_);
  }

 private:
  using awaitable_token = boost::asio::use_awaitable_t<loop_executor>;
  using resume_callback = boost::asio::async_result<awaitable_token, void()>::handler_type;

  bool waits_for_previous(std::size_t line) const {
    return step_ == batch_step::adopt && batch_.lines[line].links.number_in_group > 1;
  }

  void start(resume_callback resume) {
    resume_.emplace(std::move(resume));
    running_groups_ = 1;  // for this function, because a group may finish inside `co_spawn`
    for (std::size_t first = 0, end = 1; first < batch_.lines.size(); first = end++) {
      while (end < batch_.lines.size() && waits_for_previous(end)) ++end;
      ++running_groups_;
      boost::asio::co_spawn(request_.loop.executor, run_group(first, end), boost::asio::detached);
    }
    finish_group();
  }

  void finish_group() {
    if (--running_groups_ == 0)
      boost::asio::post(request_.loop.executor, std::move(resume_.value()));
  }

  task<void> run_group(std::size_t first, std::size_t end) {
    const auto& kind = record_kind_of(batch_.type);
    auto request = request_;
    for (auto line = first; line < end; ++line) {
      auto& outcome = outcomes_[line];
      if (line > first && outcomes_[line - 1].refusal && outcomes_[line - 1].refusal->retryable()) {
        outcome.refusal = outcomes_[line - 1].refusal;
        continue;
      }
      request.deadline = request.services().deadline();
      const auto& [json, links] = batch_.lines[line];
      const record_context context{.request = request,
                                   .market = batch_.market,
                                   .type = batch_.type,
                                   .links = links};
      if (step_ == batch_step::check) {
        auto identity = co_await kind.check(context, json);
        if (identity) outcome.identity = *std::move(identity);
        else outcome.refusal = std::move(identity).problem();
      } else {
        auto effect = co_await kind.adopt(context, json);
        if (effect) outcome.effect = *effect;
        else outcome.refusal = std::move(effect).problem();
      }
    }
    finish_group();
  }

  const request_context& request_;
  const record_batch& batch_;
  batch_step step_;
  std::vector<line_outcome> outcomes_;
  std::size_t running_groups_ = 0;
  std::optional<resume_callback> resume_;
};

std::uint64_t fingerprint_of_market(const request_context& context) {
  return body_fingerprint_of(context.services().keys.fingerprint, "market import");
}

result<record_batch> read_batch(const request_context& context) {
  record_batch batch;
  if (!unpack(context.request.body, batch))
    return problem{code::malformed_request,
                   "Send the body with `resalehub market import` of this node's version."};
  if (batch.lines.size() > batch_lines_max)
    return problem{code::payload_too_large, "A batch has at most 512 records."};
  // The command learns addresses from the cluster, and on its machine they may lead elsewhere.
  if (batch.market_fingerprint != 0 && batch.market_fingerprint != fingerprint_of_market(context))
    return problem{code::shard_unavailable, "This node belongs to another market."};
  return batch;
}

handler_result run_batch(request_context& context, batch_step step) {
  CO_TRY(batch, read_batch(context));
  running_batch running{context, batch, step};
  batch_outcome outcome{.market_fingerprint = fingerprint_of_market(context)};
  outcome.lines = co_await running.run();
  http_response response{.content_type = "application/octet-stream"};
  response.body = packed(outcome);
  co_return response;
}

handler_result check_batch(request_context& context) {
  return run_batch(context, batch_step::check);
}

handler_result adopt_batch(request_context& context) {
  return run_batch(context, batch_step::adopt);
}

handler_result start_market_import(request_context& context) {
  CO_TRY_VOID(read_batch(context));
  auto request = context.request_to(market::derive_id(context.parts()), market::note_import{});
  // The audit log has only commands that write something. This one writes its idempotency record.
  request.mode = request_mode::keyed;
  context.services().ports.entropy.fill_with_random_bytes(request.id.bytes.data(),
                                                          request.id.bytes.size());
  CO_TRY_VOID(co_await context.call(std::move(request)));
  co_return co_await check_batch(context);
}

std::optional<problem> check_batch_size(gateway_services&, const http_request&,
                                        std::uint64_t bytes) {
  if (bytes > batch_bytes_max)
    return problem{code::payload_too_large, "A batch has at most 8 MiB."};
  return std::nullopt;
}

route batch_route(std::string_view path, std::string_view summary, request_handler handler) {
  return admin_route(
      {.at = {http_method::put, path},
       .summary = summary,
       .description = "Only for `resalehub market import`: the bodies may change with any version.",
       .handler = handler,
       .responses = {{.schema =
                          [](schema_registry&) { return schema_parts::typed("string", "binary"); },
                      .description = "The outcome for each record.",
                      .media_type = "application/octet-stream",
                      .example = "MessagePack"}},
       .problems = {code::malformed_request, code::payload_too_large, code::invalid_transition},
       .raw_body = file_body(),
       .check_large_body = check_batch_size,
       // The audit log has the start of an import, not each of its records.
       .is_routine = path != start_import_path});
}

}  // namespace
}  // namespace market_import

api_resource market_import_routes() {
  using namespace market_import;
  return {.name = "Market import",
          .description = "The people, listings and history of another market.",
          .routes = {batch_route(check_batch_path, "Checks records of a market file.", check_batch),
                     batch_route(start_import_path, "Records an import in the audit log.",
                                 start_market_import),
                     batch_route(adopt_batch_path, "Imports checked records.", adopt_batch)}};
}

}  // namespace resalehub
