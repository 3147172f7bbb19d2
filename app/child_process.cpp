#include "app/child_process.hpp"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>
#include <fstream>

namespace resalehub {
namespace {

std::vector<char*> as_arguments(const std::vector<std::string>& command) {
  std::vector<char*> words;
  for (const auto& word : command) words.push_back(const_cast<char*>(word.c_str()));
  words.push_back(nullptr);
  return words;
}

/// Runs in the new process. Between fork and exec only async-signal-safe functions are allowed.
[[noreturn]] void exec_node(char* const* words, char* const* environment, int log, pid_t parent,
                            int end_signal) {
  ::setpgid(0, 0);  // Ctrl-C must reach only the parent, which then stops the node
  ::prctl(PR_SET_PDEATHSIG, end_signal);
  if (::getppid() != parent) ::_exit(127);  // the parent ended before prctl() took effect
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  ::dup2(::open("/dev/null", O_RDONLY), STDIN_FILENO);
  ::dup2(log, STDOUT_FILENO);
  ::dup2(log, STDERR_FILENO);
  ::closefrom(STDERR_FILENO + 1);  // the sockets of a running node would stay open
  ::execve(words[0], words, environment);
  ::_exit(127);
}

}  // namespace

result<pid_t> start_process(const std::vector<std::string>& command, const std::string& log_path,
                            char** environment, int end_signal) {
  const int log = ::open(log_path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  if (log < 0)
    return problem{code::internal,
                   "The file " + log_path + " cannot be opened: " + std::strerror(errno) + "."};
  const auto words = as_arguments(command);
  const auto parent = ::getpid();
  const auto process = ::fork();
  if (process == 0) exec_node(words.data(), environment, log, parent, end_signal);
  ::close(log);
  if (process < 0)
    return problem{code::internal,
                   std::string("A process cannot be started: ") + std::strerror(errno) + "."};
  return process;
}

std::string exit_description(int status) {
  if (WIFSIGNALED(status)) return "was killed by signal " + std::to_string(WTERMSIG(status));
  return "ended with status " + std::to_string(WEXITSTATUS(status));
}

std::vector<std::string> own_command() {
  constexpr auto self = "/proc/self/exe";
  std::vector<std::string> command;
  std::ifstream line{"/proc/self/cmdline"};
  for (std::string word; std::getline(line, word, '\0');) command.push_back(word);
  if (command.empty()) command.emplace_back();
  // After an upgrade has replaced the file, only the link leads to this version.
  std::error_code failed;
  const auto path = std::filesystem::canonical(self, failed);
  command.front() = failed ? self : path.string();
  return command;
}

void restart_process() {
  const auto command = own_command();
  ::execv(command.front().c_str(), as_arguments(command).data());
}

}  // namespace resalehub
