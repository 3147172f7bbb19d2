#include "gateway/routing/nearest_reads.hpp"

#include "base/encoding/message_pack.hpp"

namespace resalehub {
namespace {

task<std::vector<result<answer>>> query_replicas(entity_client& entities,
                                                 std::vector<request_envelope> queries,
                                                 data_age* age) {
  std::vector<scan> scans;
  for (const auto& one : queries) {
    auto& wanted = scans.emplace_back();
    wanted.slot = one.to.slot;
    wanted.deadline = one.deadline;
    wanted.accepts_stale = true;
    wanted.query =
        replica_query{.to = one.to, .caller = remote_caller::of(one.by), .body = one.body};
  }
  const auto found = co_await entities.scan_all(std::move(scans), age);
  std::vector<result<answer>> responses(queries.size(), answer{});
  std::vector<std::size_t> positions;
  std::vector<request_envelope> repeated;
  for (std::size_t i = 0; i < found.size(); ++i) {
    const auto& rows = found[i];
    if (!rows && rows.problem().code != code::not_found) {
      responses[i] = rows.problem();
    } else if (!rows || rows->empty() || !unpack(rows->front().value, *responses[i])) {
      positions.push_back(i);
      repeated.push_back(std::move(queries[i]));
    }
  }
  auto current = co_await entities.send_all(std::move(repeated));
  for (std::size_t i = 0; i < current.size(); ++i) responses[positions[i]] = std::move(current[i]);
  co_return responses;
}

}  // namespace

task<result<std::vector<listed_row>>> scan_nearest(loop_state& loop, scan request, data_age* age) {
  request.accepts_stale = age != nullptr && loop.shared.options.has_homes();
  return loop.entities->scan_index(std::move(request), age);
}

task<std::vector<result<answer>>> query_nearest(loop_state& loop,
                                                std::vector<request_envelope> queries,
                                                data_age* age) {
  if (age == nullptr || !loop.shared.options.has_homes())
    return loop.entities->send_all(std::move(queries));
  return query_replicas(*loop.entities, std::move(queries), age);
}

}  // namespace resalehub
