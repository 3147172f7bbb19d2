#pragma once
/// The node of a migration or a rehearsal: a child process with default options, so it has only
/// sandboxes and sends nothing. It has no public listener, and its admin listener on loopback wants
/// a random token. Main thread.

#include <sys/types.h>

#include <filesystem>

#include <atomic>
#include "app/admin_client.hpp"
#include "app/backup/backup_command.hpp"

namespace resalehub {

class private_node {
 public:
  explicit private_node(const backup_ports& ports) : ports_(ports) {}
  private_node(const private_node&) = delete;
  private_node& operator=(const private_node&) = delete;
  ~private_node() { (void)stop(); }

  /// Returns when the node is ready. Of `set` it gets only the sizes that protect the machine.
  /// `values` sets further options, through the environment.
  result<done> start(const std::filesystem::path& directory, const options& set,
                     const std::map<const any_option*, std::string>& values = {});
  const admin_client_options& admin() const { return admin_; }
  pid_t process() const { return process_; }  ///< 0 while none runs; any thread
  /// Waits until the process has ended. Fails unless it ended well.
  result<done> stop();

 private:
  std::string find_admin_address() const;
  problem describe_end(int status) const;

  const backup_ports& ports_;
  std::string log_path_;
  std::atomic<pid_t> process_{0};
  admin_client_options admin_{};
};

}  // namespace resalehub
