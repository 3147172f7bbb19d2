#include "gateway/api/shared/picture_files.hpp"

#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/ports/bucket.hpp"
#include "gateway/routing/nearest_reads.hpp"
#include "gateway/server/await_callback.hpp"

namespace resalehub {
namespace {

/// The response to a scan has to fit into a message between nodes.
constexpr std::uint32_t chunks_per_scan = 4;

using bucket_call = std::function<void(object_bucket&, object_bucket::callback)>;

task<result<std::string>> call_bucket(loop_state& loop, bucket_call call) {
  result<std::string> outcome = problem{code::provider_error, "This node has no s3.url."};
  auto* bucket = loop.shared.ports.bucket;
  const callback_starter start = [&](const std::function<void()>& resume) {
    call(*bucket, [&outcome, resume](result<std::string> response) {
      outcome = std::move(response);
      resume();
    });
  };
  if (bucket != nullptr) co_await await_callback(start);
  co_return outcome;
}

task<result<std::string>> read_picture_chunks(loop_state& loop, const picture::state& of,
                                              std::size_t number, data_age* age) {
  std::string bytes;
  const auto end = of.manifest.first_chunk_of(number + 1);
  for (auto at = of.manifest.first_chunk_of(number); at < end; at += chunks_per_scan) {
    scan request{
        .index = picture::chunks_index(of.source.id),
        .from = row_key::ascending(at),
        .limit = static_cast<std::uint32_t>(std::min<std::uint64_t>(chunks_per_scan, end - at)),
        .slot = of.source.id.slot,
        .deadline = loop.shared.deadline()};
    CO_TRY(rows, co_await scan_nearest(loop, std::move(request), age));
    for (const auto& row : rows) bytes += row.value;
  }
  if (bytes.size() != of.manifest.file_at(number).bytes) co_return entity_not_found();
  co_return bytes;
}

}  // namespace

task<result<picture::state>> load_picture(loop_state& loop, picture_id id, data_age* age) {
  std::vector<request_envelope> read{picture_request(loop, id, picture::read_state{})};
  auto responses = co_await query_nearest(loop, std::move(read), age);
  co_return take_reply<picture::protocol::reply_to<picture::read_state>>(responses.front());
}

task<std::optional<problem>> check_own_pictures(loop_state& loop, user_id person,
                                                picture::id_list ids) {
  if (ids.empty()) co_return std::nullopt;
  std::vector<request_envelope> requests;
  for (const auto& id : ids) {
    if (id.is_none()) co_return entity_not_found();
    requests.push_back(request_to(id, picture::check_usable{}, person, loop.shared.deadline()));
  }
  auto responses = co_await loop.entities->send_all(std::move(requests));
  for (std::size_t i = 0; i < ids.size(); ++i)
    if (!responses[i]) co_return std::move(responses[i]).problem().with("image", to_text(ids[i]));
  co_return std::nullopt;
}

task<std::optional<problem>> write_picture_files(loop_state& loop, const picture::state& of,
                                                 const picture::manifest& manifest,
                                                 const std::vector<std::string>& files) {
  const auto& id = of.source.id;
  const picture::begin_storing begin{.upload = of.upload, .manifest = manifest};
  auto stored = co_await loop.entities->call(picture_request(loop, id, begin));
  picture::store_chunk chunk{.upload = of.upload, .number = 0, .bytes = {}};
  for (std::size_t i = 0; stored && i < files.size(); ++i) {
    if (of.has_files_in_bucket()) {
      const auto key = picture::file_key(id, of.upload, manifest, i);
      CO_TRY_VOID(co_await write_to_bucket(loop, key, manifest.content_type_at(i), files[i]));
      continue;
    }
    for (std::size_t at = 0; stored && at < files[i].size(); at += picture::chunk_bytes) {
      chunk.bytes = files[i].substr(at, picture::chunk_bytes);
      stored = co_await loop.entities->call(picture_request(loop, id, chunk));
      ++chunk.number;
    }
  }
  if (!stored) co_return stored.problem();
  co_return std::nullopt;
}

task<result<std::string>> read_picture_file(loop_state& loop, const picture::state& of,
                                            std::size_t number, data_age* age) {
  if (!of.has_files_in_bucket()) return read_picture_chunks(loop, of, number, age);
  return read_from_bucket(loop,
                          picture::file_key(of.source.id, of.stored_upload, of.manifest, number),
                          picture::file_bytes_max);
}

task<result<std::string>> read_from_bucket(loop_state& loop, std::string key,
                                           std::size_t bytes_max) {
  return call_bucket(
      loop, [key = std::move(key), bytes_max](object_bucket& bucket, object_bucket::callback then) {
        bucket.get(key, bytes_max, std::move(then));
      });
}

task<result<std::string>> write_to_bucket(loop_state& loop, std::string key, std::string media_type,
                                          std::string bytes) {
  return call_bucket(
      loop, [key = std::move(key), media_type = std::move(media_type), bytes = std::move(bytes)](
                object_bucket& bucket, object_bucket::callback then) mutable {
        bucket.put(key, media_type, std::move(bytes), std::move(then));
      });
}

}  // namespace resalehub
