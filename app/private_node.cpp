#include "app/private_node.hpp"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>

#include "app/child_process.hpp"
#include "app/stop_signals.hpp"
#include "base/text.hpp"

namespace resalehub {
namespace {

constexpr milliseconds private_node_poll_interval{20};
/// For the start and for the stop.
constexpr milliseconds private_node_timeout{120'000};
/// The longest request is `verify`, which reads the whole market.
constexpr milliseconds private_request_timeout{3'600'000};

}  // namespace

result<done> private_node::start(const std::filesystem::path& directory, const options& set,
                                 const std::map<const any_option*, std::string>& values) {
  log_path_ = directory.string() + ".log";
  std::string token(32, '\0');
  ports_.entropy.fill_with_random_bytes(token.data(), token.size());
  admin_.token = to_hex(token);
  admin_.timeout = private_request_timeout;

  std::vector variables{set.admin_token.environment_name() + '=' + admin_.token};
  for (const auto& [option, value] : values)
    if (!value.empty()) variables.push_back(option->environment_name() + '=' + value);
  std::vector<char*> environment;
  for (auto& one : variables) environment.push_back(one.data());
  for (char** variable = environ; *variable != nullptr; ++variable)
    if (!std::string_view{*variable}.starts_with("RESALEHUB_")) environment.push_back(*variable);
  environment.push_back(nullptr);

  std::vector<std::string> command{
      own_command().front(), "serve",          "--data-dir=" + directory.string(),
      "--node.role=data",    "--admin.port=0", "--links.port=0",
      "--log.level=error"};
  for (const auto* size : {&set.storage_free_min_bytes, &set.storage_state_cache_bytes,
                           &set.entities_memory_bytes, &set.auth_argon2_memory_bytes})
    command.push_back("--" + std::string{size->name()} + '=' + std::to_string(**size));
  TRY(process, start_process(command, log_path_, environment.data(), SIGKILL));
  process_ = process;

  for (milliseconds waited{0}; waited < private_node_timeout;
       waited += private_node_poll_interval) {
    if (!ports_.signals.pause(private_node_poll_interval))
      return problem{code::internal, "A signal has stopped the command."};
    if (int status = 0; ::waitpid(process_, &status, WNOHANG) == process_) {
      process_ = 0;
      return describe_end(status);
    }
    const auto address = find_admin_address();
    if (address.empty()) continue;
    admin_.addresses = {address};
    if (admin_client{admin_}.is_ready()) return done{};
  }
  return problem{code::internal, "The temporary node was not ready after two minutes."};
}

result<done> private_node::stop() {
  if (process_ == 0) return done{};
  ::kill(process_, SIGTERM);
  ::kill(process_, SIGCONT);
  int status = 0;
  for (milliseconds waited{0}; ::waitpid(process_, &status, WNOHANG) == 0;
       waited += private_node_poll_interval) {
    if (waited >= private_node_timeout) ::kill(process_, SIGKILL);
    ports_.signals.pause(private_node_poll_interval);
  }
  process_ = 0;
  if (status != 0) return describe_end(status);
  if (ports_.signals.interrupted())
    return problem{code::internal, "A signal has stopped the command."};
  return done{};
}

/// The node prints its address, with the port that the system has chosen.
std::string private_node::find_admin_address() const {
  constexpr std::string_view label = "(admin: http://";
  std::ifstream log{log_path_};
  for (std::string line; std::getline(log, line);)
    if (const auto at = line.find(label); at != std::string::npos && line.ends_with(')'))
      return line.substr(at + label.size(), line.size() - 1 - at - label.size());
  return {};
}

problem private_node::describe_end(int status) const {
  std::ifstream log{log_path_};
  std::string last;
  for (std::string line; std::getline(log, line);) last = line;
  return {code::internal,
          "The temporary node " + exit_description(status) + ". Its last line: " + last};
}

}  // namespace resalehub
