#include "storage/write_list.hpp"

#include <catch2/catch.hpp>
#include <vector>

#include "storage/log_dictionary.hpp"
#include "tests/simulation/stable_hash.hpp"

using namespace resalehub;

namespace {

class recorder : public write_visitor {
 public:
  void put(family column_family, std::string_view key, std::string_view value) override {
    note("put", column_family, key, value);
  }
  void erase(family column_family, std::string_view key) override {
    note("erase", column_family, key, "");
  }
  void erase_range(family column_family, std::string_view from, std::string_view to) override {
    note("range", column_family, from, to);
  }
  std::vector<std::string> seen;

 private:
  void note(std::string op, family column_family, std::string_view a, std::string_view b) {
    op += " " + std::to_string(static_cast<int>(column_family)) + " ";
    op.append(a).append("|").append(b);
    seen.push_back(std::move(op));
  }
};

write_list one_of_each() {
  write_list list;
  list.put(family::records, "key", std::string(300, 'v'));
  list.erase(family::queue, "");
  list.erase_range(family::requests, "a", "b");
  return list;
}

}  // namespace

TEST_CASE("a truncated write list is refused unless it ends between operations", "[write_list]") {
  const auto list = one_of_each();
  const std::size_t ends[] = {0, 1 + 1 + 1 + 3 + 2 + 300, 1 + 1 + 1 + 3 + 2 + 300 + 3,
                              list.bytes().size()};
  for (std::size_t size = 0; size <= list.bytes().size(); ++size) {
    recorder seen;
    const bool whole = std::find(std::begin(ends), std::end(ends), size) != std::end(ends);
    CHECK(visit(std::string_view(list.bytes()).substr(0, size), seen) == whole);
  }
}

TEST_CASE("unknown operations and families and overlong lengths are refused", "[write_list]") {
  using namespace std::string_literals;
  const std::string damaged[] = {"x\0\1a"s,
                                 "e\5\1a"s,
                                 "e\xff\1a"s,
                                 "e\0\x80\x80\x80\x80\x80\x80\x80\x80\x80\x80\1a"s,
                                 "p\0\1a\xff\xff\xff\xff\x0f"s,
                                 "r\0\1b\1a"s};
  for (const auto& bytes : damaged) {
    recorder seen;
    CHECK_FALSE(visit(bytes, seen));
    CHECK(seen.seen.empty());
  }
}

TEST_CASE("operations before corrupt data are visited", "[write_list]") {
  recorder seen;
  CHECK_FALSE(visit(one_of_each().bytes() + "?", seen));
  CHECK(seen.seen.size() == 3);
}

TEST_CASE("a write list is visited in its order", "[write_list]") {
  recorder seen;
  REQUIRE(visit(one_of_each().bytes(), seen));
  CHECK(seen.seen ==
        std::vector<std::string>{"put 0 key|" + std::string(300, 'v'), "erase 4 |", "range 3 a|b"});
}

TEST_CASE("the encoding of a write list does not change", "[write_list]") {
  using namespace std::string_literals;
  write_list list;
  list.put(family::records, "k", std::string(130, 'v'));
  list.erase(family::events, "k");
  list.erase_range(family::rows, "a", "c");
  auto stored = "p\0\1k\x82\1"s;
  stored.append(130, 'v').append("e\1\1k").append("r\2\1a\1c");
  CHECK(list.bytes() == stored);
}

TEST_CASE("a compressed write list has the same operations, or none if it is cut", "[write_list]") {
  const auto list = one_of_each().take();
  const auto compressed = GENERATE_REF(compress_write_list(list), compress_log_entry(list));
  CHECK(compressed.size() < list.size() / 2);
  recorder expected, found;
  for (std::size_t size = 1; size < compressed.size(); ++size)
    CHECK_FALSE(visit(compressed.substr(0, size), found));
  REQUIRE(visit(list, expected));
  REQUIRE(visit(compressed, found));
  CHECK(found.seen == expected.seen);
}

TEST_CASE("a log entry is compressed with the dictionary", "[write_list]") {
  write_list list;
  list.put(family::requests, "key", R"({"saved_for_later":[],"coupons":[],"problems":[]})");
  CHECK(compress_log_entry(list.bytes()).size() < list.bytes().size() / 2);
}

TEST_CASE("the dictionary of stored log entries does not change", "[write_list]") {
  CHECK(simulation::hash_of(log_dictionary()) == 0x252cf8bcaff81e17);
}

TEST_CASE("a write list that would grow is not compressed", "[write_list]") {
  const std::string list = GENERATE("", "e\1\3key");
  CHECK(compress_write_list(list) == list);
}
