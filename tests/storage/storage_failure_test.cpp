#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <condition_variable>
#include <cstdio>
#include <mutex>

#include "storage/applier.hpp"
#include "storage/log_writer.hpp"
#include "storage/storage_failure.hpp"
#include "tests/storage/store_samples.hpp"

using namespace resalehub;
using namespace resalehub::samples;

// The hidden test cases run in a process of their own, because the storage failure is expected to
// end it. They print "acknowledged" when a write is reported as durable.

namespace {

struct ended_process {
  int exit_code = -1;
  std::string output;
  std::string errors;
};

std::string read_all(int from) {
  std::string all;
  char part[512];
  for (ssize_t size; (size = ::read(from, part, sizeof part)) > 0;) all.append(part, size);
  ::close(from);
  return all;
}

ended_process run_hidden(const char* test_case) {
  int out[2];
  int errors[2];
  REQUIRE(::pipe2(out, O_CLOEXEC) == 0);
  REQUIRE(::pipe2(errors, O_CLOEXEC) == 0);
  const auto child = ::fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    ::dup2(out[1], STDOUT_FILENO);
    ::dup2(errors[1], STDERR_FILENO);
    ::execl("/proc/self/exe", "storage_test", test_case, nullptr);
    ::_exit(127);
  }
  ::close(out[1]);
  ::close(errors[1]);
  ended_process ended;
  ended.output = read_all(out[0]);
  ended.errors = read_all(errors[0]);
  int status = 0;
  REQUIRE(::waitpid(child, &status, 0) == child);
  if (WIFEXITED(status)) ended.exit_code = WEXITSTATUS(status);
  return ended;
}

void acknowledge() {
  std::puts("acknowledged");
  std::fflush(stdout);
}

bool acknowledged(const ended_process& ended) {
  return ended.output.find("acknowledged") != std::string::npos;
}

enum class failure { none, sync, write };

void arm(crash_test_env& disk, failure which) {
  if (which == failure::sync) disk.fail_sync(1);
  if (which == failure::write) disk.fail_write(1);
}

void append_with(failure which) {
  const auto disk = crash_test_env::make();
  const auto store = std::move(log_store::open(on(*disk, "/log"))).value();
  arm(*disk, which);
  auto writer = make_log_writer(*store, [](auto) { acknowledge(); });
  writer->submit(entries(1, 1, {entry(1, 1, "a")}));
  writer.reset();
}

void apply_with(failure which) {
  const auto disk = crash_test_env::make();
  const auto store = std::move(state_store::open(on(*disk, "/state"))).value();
  arm(*disk, which);
  auto applier = make_applier(*store, 1u << 20, [](std::vector<applied_notice> notices) {
    if (notices[0].state_synced) acknowledge();
  });
  applier->submit(committed(1, 1, put(family::records, "k", "v")));
  applier.reset();
}

/// Returns the sentence of the storage failure.
std::string failure_of(const std::function<void()>& work) {
  try {
    work();
  } catch (const ended_node& ended) {
    return ended.sentence;
  }
  return "no failure";
}

}  // namespace

TEST_CASE("hidden: log without failure", "[.]") { append_with(failure::none); }
TEST_CASE("hidden: log with failing sync", "[.]") { append_with(failure::sync); }
TEST_CASE("hidden: log with failing write", "[.]") { append_with(failure::write); }
TEST_CASE("hidden: state without failure", "[.]") { apply_with(failure::none); }
TEST_CASE("hidden: state with failing sync", "[.]") { apply_with(failure::sync); }
TEST_CASE("hidden: state with failing write", "[.]") { apply_with(failure::write); }

TEST_CASE("a failing log write or sync ends the process before it is acknowledged", "[failure]") {
  for (const char* which : {"hidden: log with failing sync", "hidden: log with failing write"}) {
    const auto ended = run_hidden(which);
    CHECK(ended.exit_code == 74);
    CHECK_FALSE(acknowledged(ended));
    CHECK(ended.errors.find("writing the log failed") != std::string::npos);
  }
  const auto healthy = run_hidden("hidden: log without failure");
  CHECK(healthy.exit_code == 0);
  CHECK(acknowledged(healthy));
}

TEST_CASE("a failing state write or sync ends the process and acknowledges nothing", "[failure]") {
  for (const char* which :
       {"hidden: state with failing sync", "hidden: state with failing write"}) {
    const auto ended = run_hidden(which);
    CHECK(ended.exit_code == 74);
    CHECK_FALSE(acknowledged(ended));
    CHECK(ended.errors.find("ing the state failed") != std::string::npos);
  }
  const auto healthy = run_hidden("hidden: state without failure");
  CHECK(healthy.exit_code == 0);
  CHECK(acknowledged(healthy));
}

TEST_CASE("a log failure handler that throws ends the round before it is acknowledged",
          "[failure]") {
  const storage_failures_throw handler;
  for (const auto which : {failure::none, failure::sync, failure::write}) {
    const auto disk = crash_test_env::make();
    const auto store = std::move(log_store::open(on(*disk, "/log"))).value();
    int callbacks = 0;
    const auto writer = make_inline_log_writer(*store, [&](auto) { ++callbacks; });
    writer->submit(entries(1, 1, {entry(1, 1, "a")}));
    arm(*disk, which);
    const auto sentence = failure_of([&] { writer->run_once(); });
    CHECK(callbacks == (which == failure::none ? 1 : 0));
    CHECK(sentence.starts_with(which == failure::none ? "no failure" : "writing the log failed"));
  }
}

TEST_CASE("a state failure handler that throws ends the round before it is acknowledged",
          "[failure]") {
  const storage_failures_throw handler;
  const auto end_with = [](failure which, const std::function<void(applier&)>& submit) {
    const auto disk = crash_test_env::make();
    const auto store = std::move(state_store::open(on(*disk, "/state"))).value();
    const auto applier =
        make_inline_applier(*store, 1u << 20, [](auto) { FAIL("the callback was called"); });
    submit(*applier);
    arm(*disk, which);
    return failure_of([&] { applier->run_once(); });
  };
  const auto entries = [](applier& to) { to.submit(committed(1, 1, {})); };
  const auto drop_partition = [](applier& to) { to.drop_partition(1); };
  const auto chunk = [](applier& to) {
    to.submit(snapshot_chunk{.partition = 1,
                             .as_of = {5, 1},
                             .from = keys::partition_prefix(1),
                             .to = {},
                             .rows = {},
                             .members = {}});
  };
  CHECK(end_with(failure::write, entries).starts_with("writing the state failed"));
  CHECK(end_with(failure::write, chunk).starts_with("writing the state failed"));
  CHECK(end_with(failure::write, drop_partition).starts_with("writing the state failed"));
  CHECK(end_with(failure::sync, drop_partition).starts_with("syncing the state failed"));
}
