#include "app/workbook_process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstring>
#include <fstream>
#include <iostream>
#include <iterator>

#include "app/child_process.hpp"
#include "base/log.hpp"
#include "gateway/api/catalog/imports/sheet.hpp"

namespace resalehub {
namespace {

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr std::uint64_t sanitizer_factor = 4;
#else
constexpr std::uint64_t sanitizer_factor = 1;
#endif

constexpr std::uint64_t reader_memory_mib_max = 256 * sanitizer_factor;
/// The slowest workbook that a spreadsheet can write within our limits takes about 2 s.
constexpr std::uint64_t reader_processor_s_max = 10 * sanitizer_factor;
constexpr std::chrono::seconds reader_time_max{3 * reader_processor_s_max};
/// Twice the 32 MiB that the cells of a workbook may have.
constexpr std::size_t reader_output_bytes_max = 64 << 20;
constexpr int reader_watch_interval_ms = 10;

struct reader_descriptor {
  explicit reader_descriptor(int opened) : number(opened) {}
  reader_descriptor(const reader_descriptor&) = delete;
  ~reader_descriptor() {
    if (number >= 0) ::close(number);
  }
  const int number;
};

bool write_whole(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const auto written = ::write(descriptor, bytes.data(), bytes.size());
    if (written < 0 && errno != EINTR) return false;
    if (written > 0) bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

/// Keeps a lower limit that the node has already.
void lower_reader_limit(int resource, rlim_t soft, rlim_t hard) {
  rlimit limit{};
  if (::getrlimit(resource, &limit) != 0) ::_exit(1);
  limit = {.rlim_cur = std::min(limit.rlim_cur, soft), .rlim_max = std::min(limit.rlim_max, hard)};
  if (::setrlimit(resource, &limit) != 0) ::_exit(1);
}

problem costly_workbook_problem(const std::string& limit) {
  return {code::limit_exceeded, "Reading the workbook takes more than " + limit +
                                    ". Save it again with a spreadsheet, or as CSV."};
}

problem reader_memory_problem() {
  return costly_workbook_problem(std::to_string(reader_memory_mib_max) + " MiB of memory");
}

/// For causes that lie in the machine, and not in the file.
problem reader_failure(const std::string& cause) {
  log_event(log_level::warning, "workbook_reader_failed", {{"cause", cause}});
  return {code::overloaded, "The process that reads the workbook " + cause + "."};
}

problem reader_start_failure(int error) {
  return reader_failure(std::string{"cannot be started: "} + std::strerror(error));
}

/// The child keeps this thread's blocked signals, so it finishes its file while the node stops.
result<pid_t> start_reader(std::string_view file, int output) {
  const reader_descriptor input{::memfd_create("workbook", MFD_CLOEXEC)};
  if (input.number < 0 || !write_whole(input.number, file) ||
      ::lseek(input.number, 0, SEEK_SET) != 0)
    return reader_start_failure(errno);
  std::string name = "resalehub";
  std::string subcommand_name{read_workbook_subcommand};
  auto parent = std::to_string(::getpid());
  const std::array<char*, 4> words{name.data(), subcommand_name.data(), parent.data(), nullptr};
  std::array<char*, 2> environment{};
  for (char** variable = environ; *variable != nullptr; ++variable)
    if (std::string_view{*variable}.starts_with("LD_LIBRARY_PATH=")) environment[0] = *variable;

  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, input.number, STDIN_FILENO);
  ::posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
  ::posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
  pid_t child = 0;
  // Unlike its target, this link still opens the running program after an upgrade has replaced it.
  const int error =
      ::posix_spawn(&child, "/proc/self/exe", &actions, nullptr, words.data(), environment.data());
  ::posix_spawn_file_actions_destroy(&actions);
  if (error != 0) return reader_start_failure(error);
  return child;
}

/// Leaves out the pages of the program and its libraries, which the child shares with the node.
std::uint64_t reader_memory_mib(pid_t child) {
  std::uint64_t mapped = 0;
  std::uint64_t resident = 0;
  std::uint64_t shared = 0;
  std::ifstream{"/proc/" + std::to_string(child) + "/statm"} >> mapped >> resident >> shared;
  return ((resident - shared) * static_cast<std::uint64_t>(::getpagesize())) >> 20;
}

/// Returns when the child closes its output, or reaches a limit.
result<std::string> watch_reader(pid_t child, int output, const clock_port& clock) {
  const auto deadline = clock.steady_now() + milliseconds{reader_time_max};
  std::string out;
  std::string block(64 << 10, '\0');
  while (clock.steady_now() < deadline) {
    if (reader_memory_mib(child) > reader_memory_mib_max) return reader_memory_problem();
    pollfd wanted{.fd = output, .events = POLLIN, .revents = 0};
    if (::poll(&wanted, 1, reader_watch_interval_ms) <= 0) continue;
    const auto size = ::read(output, block.data(), block.size());
    if (size == 0) return out;
    if (size > 0) out.append(block, 0, static_cast<std::size_t>(size));
    if (out.size() > reader_output_bytes_max)
      return costly_workbook_problem(std::to_string(reader_output_bytes_max >> 20) +
                                     " MiB for its cells");
  }
  return costly_workbook_problem(std::to_string(reader_time_max.count()) + " seconds");
}

}  // namespace

result<std::string> pack_workbook_in_child(std::string_view file, const clock_port& clock) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return reader_start_failure(errno);
  const reader_descriptor output{ends[0]};
  const auto child = start_reader(file, ends[1]);
  ::close(ends[1]);
  if (!child) return child.problem();

  auto out = watch_reader(*child, output.number, clock);
  if (!out) ::kill(*child, SIGKILL);
  int status = 0;
  while (::waitpid(*child, &status, 0) < 0 && errno == EINTR) {
  }
  if (!out || status == 0) return out;
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGXCPU)
    return costly_workbook_problem(std::to_string(reader_processor_s_max) +
                                   " seconds of processor time");
  // Both Rust and C++ abort when an allocation fails.
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT) return reader_memory_problem();
  return reader_failure(exit_description(status));
}

void run_read_workbook(std::string_view parent) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (std::to_string(::getppid()) != parent) ::_exit(1);  // it ended before prctl() took effect
  std::ofstream{"/proc/self/oom_score_adj"} << 1000;  // the kernel ends this process, not the node
  lower_reader_limit(RLIMIT_CORE, 0, 0);
  // The parent watches the memory in use. This limit holds if the parent is late. It also counts
  // memory that is only reserved, of which a sanitizer has terabytes.
  constexpr rlim_t reserved_bytes_max = (2 * reader_memory_mib_max) << 20;
  if (sanitizer_factor == 1)
    lower_reader_limit(RLIMIT_DATA, reserved_bytes_max, reserved_bytes_max);
  lower_reader_limit(RLIMIT_CPU, reader_processor_s_max, reader_processor_s_max + 1);
  const std::string file{std::istreambuf_iterator<char>{std::cin}, {}};
  ::_exit(write_whole(STDOUT_FILENO, listing_files::pack_workbook(file)) ? 0 : 1);
}

}  // namespace resalehub
