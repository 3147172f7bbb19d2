#pragma once
/// The fuzzers of the parsers, and the checks that they share. libFuzzer calls one fuzzer with one
/// input after another, on one thread. A fuzzer aborts if the parser violates a property, and
/// otherwise returns whether the parser accepted the input.

#include <array>
#include <cstddef>
#include <string_view>
#include <vector>

#include "base/check.hpp"
#include "base/problem.hpp"

namespace resalehub::fuzz {

bool fuzz_csv(std::string_view input);
bool fuzz_forwarded(std::string_view input);
bool fuzz_geonames(std::string_view input);
bool fuzz_http_body(std::string_view input);
bool fuzz_http_head(std::string_view input);
bool fuzz_json(std::string_view input);
bool fuzz_link_frames(std::string_view input);
bool fuzz_message_pack(std::string_view input);
bool fuzz_message_pack_json(std::string_view input);
bool fuzz_negotiation(std::string_view input);
bool fuzz_query(std::string_view input);
bool fuzz_request_target(std::string_view input);
bool fuzz_webauthn(std::string_view input);
bool fuzz_websocket_frames(std::string_view input);

/// A parser of a stream gets each input whole, and in pieces of each of these sizes.
inline constexpr std::array<std::size_t, 3> piece_sizes{1, 3, 7};

/// Bytes in an allocation of exactly their size, so that the address sanitizer finds a read beyond
/// them, and a view that a parser keeps too long.
class exact_copy {
 public:
  explicit exact_copy(std::string_view bytes) : bytes_(bytes.begin(), bytes.end()) {}
  std::string_view view() const { return {bytes_.data(), bytes_.size()}; }

 private:
  std::vector<char> bytes_;
};

/// Asks utf8proc, which is independent of the product's utf8_scan.
bool is_valid_utf8(std::string_view bytes);

/// Aborts unless the HTTP response for this problem, which may quote the input, is valid JSON.
void check_error_response(const problem& why);

}  // namespace resalehub::fuzz
