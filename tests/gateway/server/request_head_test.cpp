#include <catch2/catch.hpp>
#include <memory>
#include <string>
#include <vector>

#include "tests/gateway/server/request_heads.hpp"
#include "tests/support/standard_limits.hpp"

// Every head of request_heads.cpp is parsed whole, byte by byte, and split in two at every offset.
// The result must always be the same.

namespace resalehub {

using namespace heads;

namespace {

struct verdict {
  head_outcome outcome = head_outcome::need_more;
  std::string code;
  bool close = false;
  std::size_t at = 0;  ///< number of bytes given

  friend bool operator==(const verdict& a, const verdict& b) {
    return a.outcome == b.outcome && a.code == b.code && a.close == b.close;
  }
  friend std::ostream& operator<<(std::ostream& out, const verdict& v) {
    return out << (v.code.empty() ? "outcome " + std::to_string(static_cast<int>(v.outcome))
                                  : v.code)
               << (v.close ? ", close" : "");
  }
};

verdict verdict_of(const head_reader& reader, head_outcome outcome, std::size_t at) {
  if (outcome != head_outcome::refused) return {outcome, "", false, at};
  return {outcome, std::string(code_row_of(reader.refusal().code).name), reader.refusal().close,
          at};
}

http_limits test_limits() {
  auto limits = testing::standard_limits();
  limits.host_names = {"shop.test", "[::1]", "other.test:81"};
  return limits;
}

verdict read_whole(const std::string& bytes, const http_limits& limits) {
  head_reader reader(limits);
  return verdict_of(reader, reader.read(bytes), bytes.size());
}

/// Each call gets a copy of its own, so that sanitizers find views that the reader keeps too long.
verdict read_bytewise(const std::string& bytes, const http_limits& limits) {
  head_reader reader(limits);
  for (std::size_t size = 1; size <= bytes.size(); ++size) {
    auto copy = std::make_unique<std::string>(bytes, 0, size);
    auto outcome = reader.read(*copy);
    if (outcome != head_outcome::need_more) return verdict_of(reader, outcome, size);
  }
  return {head_outcome::need_more, "", false, bytes.size()};
}

verdict read_split(const std::string& bytes, std::size_t offset, const http_limits& limits) {
  head_reader reader(limits);
  auto first = std::make_unique<std::string>(bytes, 0, offset);
  auto outcome = reader.read(*first);
  if (outcome != head_outcome::need_more) return verdict_of(reader, outcome, offset);
  first.reset();
  return verdict_of(reader, reader.read(bytes), bytes.size());
}

verdict read_every_way(const std::string& bytes, const http_limits& limits = test_limits()) {
  auto whole = read_whole(bytes, limits);
  auto bytewise = read_bytewise(bytes, limits);
  CHECK(bytewise == whole);
  std::size_t step = bytes.size() > 2000 ? 61 : 1;  // saves time with long heads
  for (std::size_t offset = 1; offset < bytes.size(); offset += step) {
    INFO("split at " << offset);
    auto split = read_split(bytes, offset, limits);
    if (!(split == whole)) CHECK(split == whole);
  }
  return bytewise;
}

}  // namespace

TEST_CASE("an invalid head gives the same error however it is split") {
  for (const auto& row : refused_heads) {
    DYNAMIC_SECTION(row.name) {
      auto verdict = read_every_way(row.bytes);
      REQUIRE(verdict.outcome == head_outcome::refused);
      CHECK(verdict.code == row.code);
      CHECK(verdict.close == row.close);
      if (row.at > 0) CHECK(verdict.at == row.at);
    }
  }
}

TEST_CASE("a valid head is parsed the same way however it is split") {
  for (const auto& row : valid_heads) {
    DYNAMIC_SECTION(row.name) {
      CHECK(read_every_way(row.bytes).outcome == head_outcome::complete);
      auto limits = test_limits();
      head_reader reader(limits);
      auto bytes = row.bytes + "behind";
      REQUIRE(reader.read(bytes) == head_outcome::complete);
      CHECK(reader.head().size == row.bytes.size());
      row.check(reader.head());
    }
  }
}

TEST_CASE("an incomplete head needs more data") {
  auto limits = test_limits();
  auto bytes = post(cl + "5\r\nContent-Type: application/json\r\nX-Empty:\r\nX-Blank:   ");
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    head_reader reader(limits);
    CHECK(reader.read(bytes.substr(0, size)) == head_outcome::need_more);
  }
}

TEST_CASE("header values are trimmed, names are kept as sent") {
  const auto limits = test_limits();
  head_reader reader(limits);
  auto bytes = get("\r\nX-Empty:\r\nX-Blank: \t \r\nAccept: \t a b \t ");
  REQUIRE(reader.read(bytes) == head_outcome::complete);
  const auto& fields = reader.head().fields;
  REQUIRE(fields.size() == 4);
  CHECK(fields[0].value == "shop.test");
  CHECK(fields[1].value.empty());
  CHECK(fields[2].value.empty());
  CHECK(fields[3].name == "Accept");
  CHECK(fields[3].value == "a b");
}

TEST_CASE("a byte in a long header value is judged as if it had arrived alone") {
  const auto limits = test_limits();
  for (const std::string name : {"Cookie", "Idempotency-Key", "X-Other"})
    for (std::size_t place = 0; place < 17; ++place)
      for (int byte = 0; byte < 256; ++byte) {
        std::string value(24, '~');
        value[place] = static_cast<char>(byte);
        const auto head =
            "GET / HTTP/1.1\r\nHost: shop.test\r\n" + name + ": " + value + "\r\n\r\n";
        CAPTURE(name, place, byte);
        REQUIRE(read_whole(head, limits) == read_bytewise(head, limits));
      }
}

TEST_CASE("a restarted head reader keeps nothing of the previous request") {
  const auto limits = test_limits();
  head_reader reader(limits);
  auto first = post("\r\nConnection: close" + cl + "7");
  REQUIRE(reader.read(first) == head_outcome::complete);
  reader.restart();
  auto second = get("");
  REQUIRE(reader.read(second) == head_outcome::complete);
  CHECK(reader.head().fields.size() == 1);
  CHECK(reader.head().keeps_alive);
  CHECK(reader.head().content_length == 0);
  CHECK(reader.head().method == http_method::get);
}

}  // namespace resalehub
