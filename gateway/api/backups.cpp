// Routes that take snapshots of all partitions at one moment and read them.
// cluster/node/partition_backup.hpp explains why the snapshots are consistent.

#include "gateway/api/backups.hpp"

#include "cluster/node/partition_backup.hpp"
#include "cluster/placement/controller.hpp"
#include "gateway/auth/backup_cipher.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

request_envelope make_backup_request(const request_context& context, std::size_t partition,
                                     const backup_step& step) {
  // No entity receives the request. A node of data format 5 finds the partition by the slot.
  auto request = context.make_request(controller_id(), request_mode::backup, packed(step));
  request.partition = static_cast<keys::partition_number>(partition);
  request.to.slot =
      initial_slots_of(*request.partition, context.services().ports.partitions.initial_count())
          .first;
  return request;
}

auto encrypted_response(const backup_cipher& cipher, std::string_view bytes) {
  return json_response(200, to_json(encrypted_backup_part{to_base64url(cipher.encrypt(bytes))}));
}

handler_result start_backup(request_context& context) {
  const auto& services = context.services();
  const auto cipher = backup_cipher::make(services.options.backup_secret);
  if (!cipher) co_return cipher.problem();
  const auto map = services.ports.partitions.current();
  if (map->move)
    co_return problem{code::shard_unavailable, "A backup must wait for the split or merge."};
  const auto backup = services.ports.entropy.next() % backup_number::high;

  std::vector<request_envelope> pauses, resumes;
  for (std::size_t i = 0; i < map->ranges.size(); ++i)
    pauses.push_back(make_backup_request(context, i, {backup_action::pause, backup, 0}));
  const auto paused = co_await context.loop.entities->send_all(std::move(pauses));
  const started_backup started{
      .backup = static_cast<std::int64_t>(backup),
      .moment = services.ports.clock.now(),
      .format = services.ports.entities.cluster_format(),
      .partitions = services.ports.partitions.initial_count(),
      .cluster_secret = {services.keys.cluster.begin(), services.keys.cluster.end()},
      .map = *map,
      .chat_slots = context.parts().chat_slots};
  for (std::size_t i = 0; i < paused.size(); ++i)
    if (backup_step resume{}; paused[i] && unpack(paused[i]->bytes, resume))
      resumes.push_back(make_backup_request(context, i, resume));
  const auto resumed = co_await context.loop.entities->send_all(std::move(resumes));

  for (const auto& one : paused)
    if (!one) co_return one.problem();
  for (const auto& one : resumed)
    if (!one) co_return one.problem();
  co_return encrypted_response(*cipher, packed(started));
}

handler_result read_backup(request_context& context) {
  const auto cipher = backup_cipher::make(context.services().options.backup_secret);
  if (!cipher) co_return cipher.problem();
  const auto& body = context.body<backup_read_body>();
  if (body.partition.value >= context.services().ports.partitions.count())
    co_return invalid_field("/partition", code::out_of_range, "the cluster has fewer partitions");
  auto request = make_backup_request(context, body.partition.value,
                                     {.action = backup_action::read,
                                      .backup = static_cast<std::uint64_t>(body.backup.value),
                                      .position = static_cast<std::uint64_t>(body.position.value)});
  const auto rows = co_await context.send(std::move(request));
  if (!rows) co_return rows.problem();
  co_return encrypted_response(*cipher, rows->bytes);
}

}  // namespace

api_resource backup_routes() {
  using enum http_method;
  return {
      .name = "Backups",
      .description = "For `resalehub backup create`. Responses are encrypted with backup.secret.",
      .example_values = R"({"backup": 4711, "partition": 0, "position": 0, "encrypted": "q83v"})",
      .routes = {
          admin_route({.method = post,
                       .pattern = "/admin/backups",
                       .summary = "Takes a snapshot of all partitions at one moment.",
                       .description = "Changes wait meanwhile, at most for backup.pause_ms.",
                       .body = &json_body<empty_body>,
                       .handler = start_backup,
                       .responses = {json_response_spec<encrypted_backup_part>()},
                       .problems = {code::invalid_transition, code::gone}}),
          admin_route({.method = post,
                       .pattern = "/admin/backups/read",
                       .summary = "Returns the next rows of a partition's snapshot.",
                       .body = &json_body<backup_read_body>,
                       .handler = read_backup,
                       .responses = {json_response_spec<encrypted_backup_part>()},
                       .problems = {code::invalid_transition, code::gone}}),
      }};
}

}  // namespace resalehub
