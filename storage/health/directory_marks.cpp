#include "storage/health/directory_marks.hpp"

#include <mutex>

#include "base/log.hpp"
#include "storage/data_directory.hpp"

namespace resalehub {

void write_mark(const std::string& directory, const char* mark, const std::string& sentence) {
  static std::mutex writing;
  const std::lock_guard lock(writing);
  if (read_mark(directory, mark)) return;
  if (const auto failure = write_file_atomically(directory, mark, sentence))
    log_event(log_level::error, "mark_not_saved", {{"why", failure->detail}});
}

std::optional<std::string> read_mark(const std::string& directory, const char* mark) {
  auto stored = read_whole_file(directory + "/" + mark);
  return stored ? *std::move(stored) : std::nullopt;
}

}  // namespace resalehub
