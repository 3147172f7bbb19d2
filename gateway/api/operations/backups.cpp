// Routes that take snapshots of all partitions at one moment and read them.
// cluster/node/partition_backup.hpp explains why the snapshots are consistent.

#include "gateway/api/operations/backups.hpp"

#include <boost/asio/steady_timer.hpp>
#include "cluster/node/partition_backup.hpp"
#include "cluster/placement/controller.hpp"
#include "gateway/api/operations/restore.hpp"
#include "gateway/auth/backup_cipher.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// The partitions start to pause this long before a chosen moment, so that all have paused by then.
constexpr milliseconds backup_pause_lead{50};
constexpr milliseconds backup_moment_ahead_max{2000};

request_envelope make_backup_request(const request_context& context, std::size_t partition,
                                     const backup_step& step) {
  // No entity receives the request.
  auto request = context.make_request(controller_id(), request_mode::backup, packed(step));
  request.partition = static_cast<keys::partition_number>(partition);
  return request;
}

auto encrypted_response(const backup_cipher& cipher, std::string_view bytes) {
  return json_response(200, encrypted_backup_part{to_base64url(cipher.encrypt(bytes))});
}

task<void> wait_for_time(request_context& context, instant time) {
  const auto left = std::min(time - context.services().ports.clock.now(), backup_moment_ahead_max);
  if (left <= milliseconds{0}) co_return;
  boost::asio::steady_timer timer{context.loop.executor, left};
  co_await timer.async_wait(boost::asio::use_awaitable_t<loop_executor>{});
}

handler_result start_backup(request_context& context, const backup_start_body& body) {
  const auto& services = context.services();
  CO_TRY(cipher, backup_cipher::make(*services.current().backup_secret));
  // This node's own view learns of the operator's choice only with the next roster.
  auto read = context.make_request(controller_id(), request_mode::query,
                                   packed_as<controller::query>(controller::read{}));
  CO_TRY(record, unpack_answer<controller::view>(co_await context.send(std::move(read))));
  const auto at = body.at;
  if (at) co_await wait_for_time(context, *at - backup_pause_lead);
  const auto map = services.ports.partitions.current();
  if (map->move)
    co_return problem{code::shard_unavailable, "A backup must wait for the split or merge."};
  const auto backup = services.ports.entropy.next() % backup_number::high;

  std::vector<request_envelope> pauses, resumes;
  for (std::size_t i = 0; i < map->ranges.size(); ++i)
    pauses.push_back(make_backup_request(context, i, {backup_action::pause, backup, 0}));
  const auto paused = co_await context.loop.entities->send_all(std::move(pauses));
  // Nothing changes during the pause, so the snapshots hold the state of any time within it.
  auto moment = services.ports.clock.now();
  if (at && moment < *at && *at - moment <= backup_pause_lead) {
    moment = *at;
    co_await wait_for_time(context, moment + milliseconds{1});
  }
  const auto view = services.ports.cluster->local_view();
  started_backup started{
      .backup = static_cast<std::int64_t>(backup),
      .moment = moment,
      .format = std::max(services.ports.entities.cluster_format(), oldest_written_format),
      .partitions = services.ports.partitions.initial_count(),
      .cluster_secret = {services.keys.cluster.begin(), services.keys.cluster.end()},
      .map = *map,
      .chat_slots = context.parts().chat_slots,
      .cluster = view->cluster,
      .market = view->market,
      .restore = record.restore ? record.restore : view->restore,
      .running_since = moment - (services.ports.clock.steady_now() - view->started_at),
      .node = *services.options.set->node_name,
      .outages = record.outages};
  if (const auto chosen = record.resizing.automatic) started.market.automatic_partitions = *chosen;
  for (std::size_t i = 0; i < paused.size(); ++i)
    if (backup_step resume{}; paused[i] && unpack(paused[i]->bytes, resume)) {
      started.log_indexes.push_back(resume.position);
      resumes.push_back(make_backup_request(context, i, resume));
    }
  const auto resumed = co_await context.loop.entities->send_all(std::move(resumes));

  for (const auto& one : paused)
    if (!one) co_return one.problem();
  for (const auto& one : resumed)
    if (!one) co_return one.problem();
  co_return encrypted_response(cipher, packed(started));
}

handler_result read_backup(request_context& context, const backup_read_body& body) {
  CO_TRY(cipher, backup_cipher::make(*context.services().current().backup_secret));
  if (body.partition.value >= context.services().ports.partitions.count())
    co_return invalid_field("/partition", code::out_of_range, "the cluster has fewer partitions");
  auto request = make_backup_request(
      context, body.partition.value,
      {.action = backup_action::read,
       .backup = static_cast<std::uint64_t>(body.backup.value),
       .position = static_cast<std::uint64_t>(body.position.value),
       .since = static_cast<std::uint64_t>(body.since ? body.since->value : 0)});
  CO_TRY(rows, co_await context.send(std::move(request)));
  co_return encrypted_response(cipher, rows.bytes);
}

handler_result change_backup_lease(request_context& context, const backup_lease_body& body) {
  const auto& ports = context.services().ports;
  std::vector<request_envelope> requests;
  for (std::size_t i = 0; body.backup && i < ports.partitions.count(); ++i) {
    const auto backup = static_cast<std::uint64_t>(body.backup->value);
    requests.push_back(make_backup_request(context, i, {backup_action::close, backup, 0}));
  }
  const backup_step step{.action = body.action == lease_action::take ? backup_action::take_lease
                                   : body.action == lease_action::renew
                                       ? backup_action::renew_lease
                                       : backup_action::return_lease,
                         .backup = static_cast<std::uint64_t>(body.client.value),
                         .position = body.action == lease_action::complete ? 1u : 0u};
  requests.push_back(make_backup_request(context, 0, step));
  const auto responses = co_await context.loop.entities->send_all(std::move(requests));
  if (!responses.back()) co_return responses.back().problem();
  co_return json_response(200, empty_body{});
}

}  // namespace

api_resource backup_routes() {
  using enum http_method;
  api_resource all{
      .name = "Backups",
      .description =
          "For backups, whose data is encrypted with backup.secret, and for the time after a "
          "restore.",
      .example_values =
          R"({"backup": 4711, "partition": 0, "position": 0, "since": 0, "client": 815,
                            "encrypted": "q83v"})",
      .routes = {
          admin_route({.at = {post, "/admin/backups"},
                       .summary = "Takes a snapshot of all partitions at one moment.",
                       .description = "Changes wait meanwhile, at most for backup.pause_ms.",
                       .handler = with_optional_body<start_backup>,
                       .responses = {json_response_spec<encrypted_backup_part>()},
                       .problems = {code::invalid_transition, code::gone}}),
          admin_route({.at = {post, "/admin/backups/read"},
                       .summary = "Returns the next rows of a partition's snapshot.",
                       .handler = with_body<read_backup>,
                       .responses = {json_response_spec<encrypted_backup_part>()},
                       .problems = {code::invalid_transition, code::gone}}),
          admin_route(
              {.at = {post, "/admin/backups/lease"},
               .summary = "Takes, renews or returns the right to take a backup.",
               .description = "One client at a time has it, for a minute after each renewal.",
               .handler = with_body<change_backup_lease>,
               .responses = {json_response_spec<empty_body>()},
               .problems = {code::gone},
               .is_routine = true}),
      }};
  add_restore_routes(all);
  return all;
}

}  // namespace resalehub
