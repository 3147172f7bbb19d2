#include "storage/data_directory.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <iterator>

using namespace resalehub;

namespace {

namespace files = std::filesystem;

/// An empty directory, removed with this object.
class temporary_directory {
 public:
  temporary_directory() {
    char name[] = "/tmp/resalehub-directory-XXXXXX";
    REQUIRE(::mkdtemp(name) != nullptr);
    path = name;
  }
  ~temporary_directory() { files::remove_all(path); }
  std::string in(const std::string& name) const { return path + "/" + name; }
  std::string path;
};

const std::string cluster(32, 'a');
const std::string other_cluster(32, 'b');

directory_identity identity_of(std::string name) {
  return {.cluster = std::move(name), .node = 3, .partitions = 16};
}

auto open(const std::string& path) { return data_directory::open(path, identity_of(cluster)); }

std::string refusal(const std::string& path) {
  const auto opened = open(path);
  REQUIRE_FALSE(opened.ok());
  return opened.problem().detail;
}

void write(const std::string& path, const std::string& bytes) {
  std::ofstream(path, std::ios::binary) << bytes;
}

std::string read(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

unsigned mode_of(const std::string& path) {
  struct stat found {};
  REQUIRE(::stat(path.c_str(), &found) == 0);
  return found.st_mode & 0777;
}

}  // namespace

TEST_CASE("a newer format is refused whatever else the directory contains", "[data_directory]") {
  const temporary_directory temporary;
  REQUIRE(open(temporary.path).ok());
  write(temporary.in("identity"), R"({"format": 99, "cluster": {"new": "shape"}})");
  CHECK(refusal(temporary.path).find("has format 99, which only a newer version") !=
        std::string::npos);
}

TEST_CASE("the previous format stays until it is upgraded", "[data_directory]") {
  temporary_directory temporary;
  write(temporary.in("identity"), R"({"format": 5, "cluster": "a", "node": 3, "partitions": 4})");
  const auto reopen = [&] { return *open(temporary.path); };
  reopen();
  CHECK(reopen()->identity().format == 5);
  REQUIRE(reopen()->upgrade_format());
  CHECK(reopen()->identity().format == data_format);
  CHECK(reopen()->identity().node == 3);
}

TEST_CASE("an older format is refused and left unchanged", "[data_directory]") {
  const temporary_directory temporary;
  REQUIRE(open(temporary.path).ok());
  const std::string older = R"({"format": 2, "cluster": "a", "node": 1, "partitions": 1})";
  write(temporary.in("identity"), older);
  CHECK(refusal(temporary.path).find("has format 2, which only an older version") !=
        std::string::npos);
  CHECK(read(temporary.in("identity")) == older);
}

TEST_CASE("a corrupt identity is refused and left unchanged", "[data_directory]") {
  for (const char* damaged :
       {"", "{", "[]", "{}", R"({"format": "1"})", R"({"format": 0, "cluster": "a"})",
        R"({"format": 5, "cluster": 7, "node": 1, "partitions": 1})",
        R"({"format": 5, "cluster": "a", "node": -1, "partitions": 1})",
        R"({"format": 5, "cluster": "a", "node": 1, "partitions": 4294967296})"}) {
    const temporary_directory temporary;
    write(temporary.in("identity"), damaged);
    CHECK(refusal(temporary.path) == "The file " + temporary.in("identity") + " is damaged.");
    CHECK(read(temporary.in("identity")) == damaged);
  }
}

TEST_CASE("a data directory in use is refused until it is released", "[data_directory]") {
  const temporary_directory temporary;
  auto first = open(temporary.path);
  REQUIRE(first.ok());
  CHECK(refusal(temporary.path) ==
        "The data directory " + temporary.path + " is in use by another process.");
  first->reset();
  CHECK(open(temporary.path).ok());
}

TEST_CASE("a file is refused as data directory", "[data_directory]") {
  const temporary_directory temporary;
  write(temporary.in("file"), "");
  CHECK(refusal(temporary.in("file")) ==
        "The path " + temporary.in("file") + " is not a directory.");
}

TEST_CASE("a non-empty foreign directory is refused and left unchanged", "[data_directory]") {
  const temporary_directory temporary;
  write(temporary.in("letter"), "mine");
  CHECK(refusal(temporary.path).find("it contains letter") != std::string::npos);
  CHECK(std::distance(files::directory_iterator(temporary.path), files::directory_iterator()) == 1);
}

TEST_CASE("a directory without a parent directory is refused", "[data_directory]") {
  const temporary_directory temporary;
  CHECK(refusal(temporary.in("a/b")) ==
        "The directory " + temporary.in("a/b") + " cannot be created: No such file or directory.");
}

TEST_CASE("a new directory stores the given identity", "[data_directory]") {
  const temporary_directory temporary;
  const auto path = temporary.in("new");
  {
    const auto made = open(path);
    REQUIRE(made.ok());
    CHECK((*made)->log_path() == path + "/log");
    CHECK((*made)->state_path() == path + "/state");
    for (const char* name : {"log", "state", "keys"}) CHECK(files::is_directory(path + "/" + name));
    CHECK(mode_of(path + "/keys") == 0700);
    CHECK_FALSE(files::exists(path + "/identity.unfinished"));
  }
  auto later = identity_of(other_cluster);
  later.partitions = 99;
  const auto again = data_directory::open(path, later);
  REQUIRE(again.ok());
  CHECK((*again)->identity().cluster == cluster);
  CHECK((*again)->identity().node == 3);
  CHECK((*again)->identity().partitions == 16);
}

TEST_CASE("an interrupted initialisation is repeated", "[data_directory]") {
  const temporary_directory temporary;
  write(temporary.in("lock"), "");
  write(temporary.in("identity.unfinished"), "{\"form");
  CHECK(open(temporary.path).ok());
}

TEST_CASE("a corrupt secret is refused and left unchanged", "[data_directory]") {
  const temporary_directory temporary;
  const auto directory = open(temporary.path);
  REQUIRE(directory.ok());
  write(temporary.in("keys/cursor"), "short");
  const auto found = (*directory)->load_or_create_secret("cursor", std::string(32, 's'));
  REQUIRE_FALSE(found.ok());
  CHECK(found.problem().detail.find("it has 5 bytes, not 32") != std::string::npos);
  CHECK(read(temporary.in("keys/cursor")) == "short");
}

TEST_CASE("a secret is created once, kept private and loaded again", "[data_directory]") {
  const temporary_directory temporary;
  const std::string fresh(32, '\xf0');
  {
    const auto directory = open(temporary.path);
    REQUIRE(directory.ok());
    const auto made = (*directory)->load_or_create_secret("cursor", fresh);
    REQUIRE(made.ok());
    CHECK(*made == fresh);
    CHECK(mode_of(temporary.in("keys/cursor")) == 0600);
  }
  const auto directory = open(temporary.path);
  REQUIRE(directory.ok());
  CHECK((*directory)->load_or_create_secret("cursor", std::string(32, 'x')).value() == fresh);
  CHECK((*directory)->load_or_create_secret("token", std::string(32, 'x')).value() ==
        std::string(32, 'x'));
}

TEST_CASE("a directory is initialised when it has an identity", "[data_directory]") {
  const temporary_directory temporary;
  CHECK_FALSE(data_directory::is_initialised(temporary.in("new")).value());
  CHECK_FALSE(files::exists(temporary.in("new")));
  write(temporary.in("file"), "");
  CHECK_FALSE(data_directory::is_initialised(temporary.in("file")).ok());
  CHECK_FALSE(data_directory::is_initialised(temporary.path).ok());  // it contains an unknown file
  REQUIRE(open(temporary.in("ours")).ok());
  CHECK(data_directory::is_initialised(temporary.in("ours")).value());
}

TEST_CASE("a joining node has its secrets before its identity", "[data_directory]") {
  const temporary_directory temporary;
  files::create_directory(temporary.in("keys"));
  write(temporary.in("keys/node"), "of an interrupted creation");
  auto wanted = identity_of(cluster);
  wanted.secrets = {{"node", std::string(32, 'n')}};
  const auto made = data_directory::open(temporary.path, wanted);
  REQUIRE(made.ok());
  CHECK((*made)->load_or_create_secret("node", std::string(32, 'x')).value() ==
        std::string(32, 'n'));
  CHECK(mode_of(temporary.in("keys")) == 0700);
}

TEST_CASE("starts are counted across runs, and a corrupt count is refused", "[data_directory]") {
  const temporary_directory temporary;
  for (std::uint64_t run = 0; run < 3; ++run) {
    const auto directory = open(temporary.path);
    REQUIRE(directory.ok());
    CHECK((*directory)->increment_start_count().value() == 2 * run + 1);
    CHECK((*directory)->increment_start_count().value() == 2 * run + 2);
  }
  for (const char* damaged : {"", "0\n", "7", "seven\n", "-1\n"}) {
    write(temporary.in("starts"), damaged);
    const auto directory = open(temporary.path);
    REQUIRE(directory.ok());
    CHECK_FALSE((*directory)->increment_start_count().ok());
  }
}

TEST_CASE("the list of known peers is stored", "[data_directory]") {
  const temporary_directory temporary;
  {
    const auto directory = open(temporary.path);
    REQUIRE(directory.ok());
    CHECK(!read_whole_file(std::string{temporary.path} + "/peers").value());
    REQUIRE((*directory)->save_peers("some").ok());
    REQUIRE((*directory)->save_peers(std::string("n1\0n2", 5)).ok());
  }
  CHECK(read_whole_file(std::string{temporary.path} + "/peers").value().value() ==
        std::string("n1\0n2", 5));
}
