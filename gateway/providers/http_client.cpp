#include "gateway/providers/http_client.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <system_error>

namespace resalehub {
namespace {

struct response_body {
  std::string bytes;
  std::size_t bytes_max;
  bool is_too_large = false;
};

/// Called by curl for each received piece. Any return value other than `count` ends the transfer.
std::size_t append_to_body(char* bytes, std::size_t, std::size_t count, void* into) {
  auto& body = *static_cast<response_body*>(into);
  body.is_too_large = count > body.bytes_max - body.bytes.size();
  if (body.is_too_large) return 0;
  body.bytes.append(bytes, count);
  return count;
}

using curl_header_list = std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)>;

curl_header_list to_curl_header_list(const std::vector<std::string>& fields) {
  // Send no Expect header: with it, curl waits a second for "100 Continue" before it sends a large
  // body.
  curl_header_list list{curl_slist_append(nullptr, "Expect:"), &curl_slist_free_all};
  for (const auto& field : fields) curl_slist_append(list.get(), field.c_str());
  return list;
}

std::string failure_reason(CURL* curl, CURLcode error, const client_request& request,
                           const response_body& body) {
  if (body.is_too_large)
    return "the response is larger than " + std::to_string(body.bytes_max) + " bytes";
  if (error == CURLE_OPERATION_TIMEDOUT)
    return "no complete response within " + std::to_string(request.timeout.count()) + " ms";
  long system_error = 0;
  curl_easy_getinfo(curl, CURLINFO_OS_ERRNO, &system_error);
  if (error == CURLE_COULDNT_CONNECT && system_error != 0)
    return std::generic_category().message(static_cast<int>(system_error));
  return curl_easy_strerror(error);
}

CURL* new_curl_handle() {
  // Initialises the library once. The static variable makes the initialisation thread-safe.
  static const auto library = curl_global_init(CURL_GLOBAL_DEFAULT);
  auto* curl = library == CURLE_OK ? curl_easy_init() : nullptr;
  check(curl != nullptr, "libcurl can be initialised");
  return curl;
}

}  // namespace

http_client::http_client() : curl_(new_curl_handle(), &curl_easy_cleanup) {}

result<client_response> http_client::send(const client_request& request) {
  auto* curl = curl_.get();
  curl_easy_reset(curl);  // clears the options of the last request; connections stay open
  const auto fields = to_curl_header_list(request.fields);
  response_body body{.bytes = {}, .bytes_max = request.response_bytes_max};

  curl_easy_setopt(curl, CURLOPT_URL, request.url.c_str());
  curl_easy_setopt(curl, CURLOPT_PATH_AS_IS, 1L);
  curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
  curl_easy_setopt(curl, CURLOPT_PROXY, "");  // ignore the environment variable http_proxy
  curl_easy_setopt(curl, CURLOPT_HTTPHEADER, fields.get());
  if (!request.body.empty() || request.method == "POST") {
    curl_easy_setopt(curl, CURLOPT_POSTFIELDS, request.body.c_str());
    curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE,
                     static_cast<curl_off_t>(request.body.size()));
  }
  curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, request.method.c_str());
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, &append_to_body);
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, &body);
  // Pass at least 1 ms, because 0 would mean no timeout.
  curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS,
                   std::max(1L, static_cast<long>(request.timeout.count())));
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL,
                   1L);  // timeouts must not use SIGALRM in a program with threads

  if (const auto error = curl_easy_perform(curl); error != CURLE_OK)
    return problem{code::provider_error, failure_reason(curl, error, request, body)};
  long status = 0;
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
  return client_response{.status = static_cast<int>(status), .body = std::move(body.bytes)};
}

}  // namespace resalehub
