#include "gateway/providers/s3_bucket.hpp"

#include "base/log.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/routing/parameters.hpp"

namespace resalehub {
namespace {

constexpr std::size_t s3_error_bytes_max = 16 << 10;

/// The parts of a request that its signature covers
/// (https://docs.aws.amazon.com/AmazonS3/latest/API/sig-v4-header-based-auth.html).
struct s3_request {
  std::string method;
  std::string path;
  std::string query = {};                           ///< encoded, and sorted by name
  std::map<std::string, std::string> headers = {};  ///< by lower-case name
  std::string body_hash = "UNSIGNED-PAYLOAD";

  std::string header_names() const {
    std::string names;
    for (const auto& [name, value] : headers) names += (names.empty() ? "" : ";") + name;
    return names;
  }
  std::string canonical() const {
    auto text = method + '\n' + path + '\n' + query + '\n';
    for (const auto& [name, value] : headers) text.append(name).append(":").append(value) += '\n';
    return text + '\n' + header_names() + '\n' + body_hash;
  }
};

/// Returns a time like 20270301T120000Z.
std::string s3_timestamp(instant at) {
  auto text = to_rfc3339(at).substr(0, 19) + 'Z';
  std::erase_if(text, [](char c) { return c == '-' || c == ':'; });
  return text;
}

std::string s3_error_code(std::string_view xml) {
  constexpr std::string_view tag = "<Code>";
  const auto at = xml.find(tag);
  if (at == std::string_view::npos) return {};
  xml.remove_prefix(at + tag.size());
  return std::string{xml.substr(0, xml.find('<'))};
}

/// Wrong credentials and a missing bucket are retryable, too: the operator can correct them.
result<std::string> s3_outcome(result<client_response> response) {
  if (response && response->status / 100 == 2) return std::move(response->body);
  const auto reason = response ? s3_error_code(response->body) : response.problem().detail;
  if (reason == "NoSuchKey") return problem{code::not_found, "The file does not exist."};
  log_event(log_level::warning, "s3_request_failed",
            {{"status", response ? response->status : 0}, {"reason", reason}});
  return problem{code::provider_error, "The object store failed: " + reason};
}

class s3_bucket final : public object_bucket {
 public:
  s3_bucket(const options& set, async_client& client, const clock_port& clock)
      : set_(set), client_(client), clock_(clock) {
    const auto url = *set.s3_url + (set.s3_url->ends_with('/') ? "" : "/");
    const auto host_at = url.find("//") + 2;
    origin_ = url.substr(0, url.find('/', host_at));
    host_ = origin_.substr(host_at);
    path_ = url.substr(origin_.size());
  }

  void put(const std::string& key, const std::string& media_type, std::string bytes,
           callback done) override {
    s3_request request{.method = "PUT",
                       .path = path_of(key),
                       .headers = {{"content-length", std::to_string(bytes.size())},
                                   {"content-type", media_type}}};
    send(std::move(request), std::move(bytes), 0, std::move(done));
  }
  void get(const std::string& key, std::size_t bytes_max, callback done) override {
    send({.method = "GET", .path = path_of(key)}, {}, bytes_max, std::move(done));
  }
  void remove(const std::string& key, callback done) override {
    send({.method = "DELETE", .path = path_of(key)}, {}, 0, std::move(done));
  }

  signed_upload sign_upload(const std::string& key, const expected_file& file, instant from,
                            milliseconds lifetime) const override {
    const std::map<std::string, std::string> headers{
        {"content-type", file.media_type},
        {"if-none-match", "*"},
        {"x-amz-checksum-sha256", to_padded_base64(from_hex(file.sha256))}};
    s3_request request{.method = "PUT", .path = path_of(key), .headers = headers};
    // Every client sets these two by itself.
    request.headers["host"] = host_;
    request.headers["content-length"] = std::to_string(file.bytes);
    const auto time = s3_timestamp(from);
    request.query = "X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=" +
                    percent_encode(*set_.s3_key_id + '/' + scope(time)) + "&X-Amz-Date=" + time +
                    "&X-Amz-Expires=" + std::to_string(lifetime.count() / 1000) +
                    "&X-Amz-SignedHeaders=" + percent_encode(request.header_names());
    return {.url = origin_ + request.path + '?' + request.query +
                   "&X-Amz-Signature=" + signature(request, time),
            .headers = headers};
  }

  std::string origin() const override { return origin_; }

 private:
  std::string path_of(std::string_view key) const {
    auto path = path_;
    for (const char& c : key) path += c == '/' ? "/" : percent_encode({&c, 1});
    return path;
  }

  std::string scope(const std::string& time) const {
    return time.substr(0, 8) + '/' + *set_.s3_region + "/s3/aws4_request";
  }

  std::string signature(const s3_request& request, const std::string& time) const {
    auto key = hmac_sha256("AWS4" + *set_.s3_secret, time.substr(0, 8));
    for (const char* part : {set_.s3_region->c_str(), "s3", "aws4_request"})
      key = hmac_sha256(key, part);
    return to_hex(hmac_sha256(key, "AWS4-HMAC-SHA256\n" + time + '\n' + scope(time) + '\n' +
                                       to_hex(sha256_digest(request.canonical()))));
  }

  void send(s3_request request, std::string body, std::size_t response_bytes_max, callback done) {
    const auto time = s3_timestamp(clock_.now());
    request.body_hash = to_hex(sha256_digest(body));
    request.headers["host"] = host_;
    request.headers["x-amz-date"] = time;
    request.headers["x-amz-content-sha256"] = request.body_hash;
    std::vector<std::string> fields{
        "Authorization: AWS4-HMAC-SHA256 Credential=" + *set_.s3_key_id + '/' + scope(time) +
        ", SignedHeaders=" + request.header_names() + ", Signature=" + signature(request, time)};
    for (const auto& [name, value] : request.headers) fields.emplace_back(name + ": ") += value;
    client_.send({.method = request.method,
                  .url = origin_ + request.path,
                  .fields = std::move(fields),
                  .body = std::move(body),
                  .timeout = *set_.limits_request_deadline_ms,
                  .response_bytes_max = std::max(response_bytes_max, s3_error_bytes_max)},
                 [done = std::move(done)](result<client_response> response) {
                   done(s3_outcome(std::move(response)));
                 });
  }

  const options& set_;
  async_client& client_;
  const clock_port& clock_;
  std::string origin_;
  std::string host_;
  std::string path_;  ///< of the bucket, with a slash at its end
};

class bucket_deleter final : public external_port {
 public:
  explicit bucket_deleter(object_bucket& bucket) : bucket_(bucket) {}
  void perform(const std::string&, const std::string& request, steady_instant,
               callback done) override {
    bucket_.remove(request, std::move(done));
  }

 private:
  object_bucket& bucket_;
};

}  // namespace

result<done> check_s3_options(const options& set) {
  const auto& url = *set.s3_url;
  if (url.empty() && *set.pictures_store == "cluster") return done{};
  if (!url.starts_with("https://") && !url.starts_with("http://"))
    return problem{code::validation_failed, "s3.url must be the http or https address of a bucket"};
  if (set.s3_key_id->empty() || set.s3_secret->empty())
    return problem{code::validation_failed, "s3.url needs s3.key_id and s3.secret"};
  return done{};
}

std::unique_ptr<object_bucket> make_s3_bucket(const options& set, async_client& client,
                                              const clock_port& clock) {
  return std::make_unique<s3_bucket>(set, client, clock);
}

std::unique_ptr<external_port> make_bucket_port(object_bucket& bucket) {
  return std::make_unique<bucket_deleter>(bucket);
}

}  // namespace resalehub
