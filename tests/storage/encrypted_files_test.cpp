#include "storage/encrypted_files.hpp"

#include <rocksdb/file_system.h>

#include <catch2/catch.hpp>

#include "tests/support/crash_test_env.hpp"
#include "tests/support/hex.hpp"

using namespace resalehub;

namespace {

struct encrypted_disk {
  const std::unique_ptr<crash_test_env> disk = crash_test_env::make();
  const file_keys secrets = disk->encrypt_with("key");
  rocksdb::Env* const env = disk->env();
  const std::string path = "/store/000001.log";
  const std::string content = "a content that is longer than one block of the cipher, of 64 bytes";

  encrypted_disk() { REQUIRE(rocksdb::WriteStringToFile(env, content, path).ok()); }

  std::string read_stored(const std::string& name) {
    std::string bytes;
    REQUIRE(rocksdb::ReadFileToString(&disk->stored_files(), name, &bytes).ok());
    return bytes;
  }
  /// Replaces the stored bytes, and returns the content that a store would read.
  std::optional<std::string> store_and_read(std::string bytes) {
    REQUIRE(rocksdb::WriteStringToFile(&disk->stored_files(), bytes, path).ok());
    if (!rocksdb::ReadFileToString(env, path, &bytes).ok()) return std::nullopt;
    return bytes;
  }
};

}  // namespace

TEST_CASE_METHOD(encrypted_disk, "the format of an encrypted file does not change",
                 "[encryption]") {
  CHECK(testing::as_hex(read_stored(path).substr(0, file_header_bytes + 16)) ==
        "895248454e43310a42e184f36c3423ab8b4eb05d7779564901000000000000000000000000000000"
        "00000000000000004d18ef3835f881622647545022172a696f318fd84d658e1a3f281d55e3d16c4e");
}

TEST_CASE_METHOD(encrypted_disk, "any part of a file has its part of one keystream",
                 "[encryption]") {
  const auto cipher = secrets.make_cipher();
  std::string keystream(300, '\0');
  cipher.apply(0, keystream);
  for (std::size_t offset = 0; offset < 150; ++offset)
    for (const std::size_t size : {1, 63, 64, 150}) {
      std::string part(size, '\0');
      cipher.apply(offset, part);
      REQUIRE(part == keystream.substr(offset, size));
    }
}

TEST_CASE_METHOD(encrypted_disk, "a recycled or reopened file reuses no keystream",
                 "[encryption]") {
  const auto before = read_stored(path).substr(file_header_bytes);
  const std::string next = "/store/000002.log";
  std::unique_ptr<rocksdb::WritableFile> file;
  REQUIRE(env->ReuseWritableFile(next, path, &file, {}).ok());
  REQUIRE(file->Append(content).ok());
  CHECK(read_stored(next).substr(file_header_bytes) != before);
  REQUIRE(file->Truncate(5).ok());
  CHECK_FALSE(file->Append(content).ok());
  REQUIRE(env->ReopenWritableFile(next, &file, {}).ok());
  CHECK_FALSE(file->Append(content).ok());
  CHECK(store_and_read(read_stored(next)) == content.substr(0, 5));
}

TEST_CASE_METHOD(encrypted_disk, "a file that is torn at any byte is a prefix", "[encryption]") {
  const auto whole = read_stored(path);
  for (std::size_t size = 0; size <= whole.size(); ++size) {
    const auto expected = content.substr(0, size - std::min(size, file_header_bytes));
    CHECK(store_and_read(whole.substr(0, size)) == expected);
    std::uint64_t found = 0;
    CHECK((env->GetFileSize(path, &found).ok() && found == expected.size()));
  }
}

TEST_CASE_METHOD(encrypted_disk, "any flipped bit of a header is reported", "[encryption]") {
  const auto whole = read_stored(path);
  for (std::size_t bit = 0; bit < 8 * file_header_bytes; ++bit) {
    auto damaged = whole;
    damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ 1 << bit % 8);
    CHECK_FALSE(store_and_read(damaged));
    CHECK(count_outdated_store_files(disk->stored_files(), secrets, "/store").problem().detail ==
          "The encryption header of /store/000001.log is damaged.");
  }
}
