#include "cluster/network/link_frames.hpp"

#include <catch2/catch.hpp>
#include <string>
#include <vector>

#include "tests/cluster/network/read_frames.hpp"

using namespace resalehub;

TEST_CASE("a frame is its length in four bytes, the highest first, and its payload") {
  CHECK(frame_of("hello") == std::string("\0\0\0\5hello", 9));
  CHECK(frame_of("") == std::string(4, '\0'));
  CHECK(frame_of(std::string(0x010203, 'x')).starts_with(std::string_view("\0\1\2\3x", 5)));
}

TEST_CASE("frames are read whole, wherever the received bytes are cut") {
  const std::vector<std::string> payloads{"first", "", std::string(300, 'b'), "last"};
  std::string bytes;
  for (const auto& payload : payloads) append_frame(bytes, payload);
  for (std::size_t cut = 0; cut <= bytes.size(); ++cut) {
    frame_reader reader(300);
    auto found = read_frames(reader, std::string_view(bytes).substr(0, cut));
    for (auto& payload : read_frames(reader, std::string_view(bytes).substr(cut)))
      found.push_back(payload);
    REQUIRE(found == payloads);
  }
  frame_reader byte_by_byte(300);
  std::vector<std::string> found;
  for (const char& byte : bytes)
    for (auto& payload : read_frames(byte_by_byte, {&byte, 1})) found.push_back(payload);
  CHECK(found == payloads);
}

TEST_CASE("frames larger than the buffer are read, and small ones after them") {
  frame_reader reader(5'000'000);
  const std::vector<std::string> payloads{"small", std::string(5'000'000, 'l'),
                                          std::string(100'000, 'm'), "small again"};
  std::string bytes;
  for (const auto& payload : payloads) append_frame(bytes, payload);
  CHECK(read_frames(reader, bytes) == payloads);
  CHECK(reader.receive_buffer().size() < 1'000'000);  // the memory for the large frame was freed
}

TEST_CASE("a frame above the limit is refused by its header alone") {
  frame_reader reader(100);
  CHECK(read_frames(reader, frame_of(std::string(100, 'x'))).size() == 1);
  CHECK_FALSE(reader.exceeds_limit());
  CHECK(read_frames(reader, std::string_view("\0\0\0\x65", 4)).empty());
  CHECK(reader.exceeds_limit());
  CHECK_FALSE(reader.take());
  reader.set_payload_bytes_max(101);  // as after the hello, while the next frame is already there
  CHECK_FALSE(reader.exceeds_limit());
  CHECK(read_frames(reader, std::string(101, 'y')) == std::vector{std::string(101, 'y')});

  frame_reader huge(100);
  CHECK(read_frames(huge, "\xFF\xFF\xFF\xFF and more").empty());
  CHECK(huge.exceeds_limit());
}
