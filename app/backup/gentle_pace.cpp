#include "app/backup/gentle_pace.hpp"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <ctime>
#include <fstream>
#include <utility>

namespace resalehub {
namespace {

constexpr milliseconds machine_look_interval{500};
/// Well below the deadline of the requests that `verify` makes.
constexpr milliseconds gentle_pause_max{2000};

milliseconds processor_time_of(pid_t process) {
  timespec used{};
  if (clockid_t clock{}; process != 0 && ::clock_getcpuclockid(process, &clock) == 0)
    ::clock_gettime(clock, &used);
  return milliseconds{used.tv_sec * 1000 + used.tv_nsec / 1'000'000};
}

}  // namespace

void gentle_pace::look_at_machine() {
  const auto passed = clock_.steady_now() - looked_at_;
  if (passed < machine_look_interval) return;
  std::string label;
  std::int64_t user = 0, nice = 0, system = 0;
  std::ifstream{"/proc/stat"} >> label >> user >> nice >> system;
  const auto others = milliseconds{(user + nice + system) * 1000 / ::sysconf(_SC_CLK_TCK)} - used_;
  if (others_used_)
    is_machine_busy_ = 2 * (others - *others_used_) > passed * ::sysconf(_SC_NPROCESSORS_ONLN);
  others_used_ = others;
  looked_at_ = clock_.steady_now();
}

milliseconds gentle_pace::next_pause(pid_t child) {
  const auto before = used_;
  used_ = std::max(used_, processor_time_of(::getpid()) + processor_time_of(child));
  look_at_machine();
  if (!is_machine_busy_) return {};
  const auto pause = std::min(
      {(used_ - before) * 100 / ::sysconf(_SC_NPROCESSORS_ONLN), gentle_pause_max, pauses_left_});
  pauses_left_ -= pause;
  return pause;
}

void gentle_pace::throttle(pid_t child) {
  if (child == 0 || (stopped_until_ && clock_.steady_now() < *stopped_until_)) return;
  if (std::exchange(stopped_until_, std::nullopt)) {
    ::kill(child, SIGCONT);
  } else if (const auto pause = next_pause(child); pause.count() > 0) {
    ::kill(child, SIGSTOP);
    stopped_until_ = clock_.steady_now() + pause;
  }
}

}  // namespace resalehub
