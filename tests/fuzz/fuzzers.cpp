// The entry points of libFuzzer. The argument --fuzzer=NAME selects the fuzzer.

#include "tests/fuzz/fuzzers.hpp"

#include <utf8proc.h>

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <utility>

#include "base/encoding/json.hpp"
#include "base/log.hpp"
#include "gateway/server/http_message.hpp"

extern "C" bool resalehub_fuzz_picture_container(const char* bytes, std::size_t size);

// These replace base/log.cpp, which is slow to compile.
namespace resalehub::logging {
std::atomic<log_level> min_level{log_level::off};
void write(log_level, std::string_view, log_fields) {}
}  // namespace resalehub::logging

namespace resalehub::fuzz {
namespace {

using fuzzer = bool (*)(std::string_view input);

bool fuzz_picture_container(std::string_view input) {
  return !input.empty() && resalehub_fuzz_picture_container(input.data(), input.size());
}

/// Each name is also a folder in seeds/.
constexpr std::pair<std::string_view, fuzzer> fuzzers[] = {
    {"csv", fuzz_csv},
    {"forwarded", fuzz_forwarded},
    {"geonames", fuzz_geonames},
    {"http_body", fuzz_http_body},
    {"http_head", fuzz_http_head},
    {"json", fuzz_json},
    {"link_frames", fuzz_link_frames},
    {"message_pack", fuzz_message_pack},
    {"message_pack_json", fuzz_message_pack_json},
    {"negotiation", fuzz_negotiation},
    {"picture_container", fuzz_picture_container},
    {"query", fuzz_query},
    {"request_target", fuzz_request_target},
    {"webauthn", fuzz_webauthn},
    {"websocket_frames", fuzz_websocket_frames},
};

fuzzer selected = nullptr;
std::size_t accepted_inputs = 0;

}  // namespace

bool is_valid_utf8(std::string_view bytes) {
  while (!bytes.empty()) {
    utf8proc_int32_t point = 0;
    const auto used = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(bytes.data()),
                                       std::ssize(bytes), &point);
    if (used <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(used));
  }
  return true;
}

void check_error_response(const problem& why) {
  check(json_text::parse(to_response(why, {}).body).ok(), "an error response is valid JSON");
}

// libFuzzer ignores arguments that start with two dashes.
extern "C" int LLVMFuzzerInitialize(int* count, char*** arguments) {
  for (int i = 1; i < *count; ++i)
    for (const auto& [name, function] : fuzzers)
      if ((*arguments)[i] == "--fuzzer=" + std::string{name}) selected = function;
  if (selected == nullptr) {
    std::fputs("usage: fuzzers --fuzzer=NAME [FILE...]; NAME is a folder in tests/fuzz/seeds\n",
               stderr);
    std::exit(2);
  }
  return std::atexit([] { std::fprintf(stderr, "accepted inputs: %zu\n", accepted_inputs); });
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  if (selected({reinterpret_cast<const char*>(bytes), size})) ++accepted_inputs;
  return 0;
}

}  // namespace resalehub::fuzz
