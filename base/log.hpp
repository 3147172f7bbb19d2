#pragma once
/// The program's log: one JSON object per line. Call it like this:
///   log_event(log_level::info, "request", {{"route", route}, {"status", 200}});
/// Any thread may log. Logging never waits for the disk: when the disk is too slow, lines are
/// dropped. Nothing is logged before open_log(). Values that come from clients are escaped and
/// shortened, so they cannot forge a line.

#include <atomic>
#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace resalehub {

enum class log_level : int { debug, info, warning, error, off };

/// Parses the name of a log level. Returns nothing if there is no level with this name.
std::optional<log_level> log_level_from_text(std::string_view text);

struct log_field {
  std::string_view name;
  std::variant<std::string_view, std::int64_t> value;

  log_field(std::string_view key, std::string_view text) : name(key), value(text) {}
  log_field(std::string_view key, const char* text) : name(key), value(std::string_view{text}) {}
  log_field(std::string_view key, const std::string& text)
      : name(key), value(std::string_view{text}) {}
  template <std::integral Number>
  log_field(std::string_view key, Number number)
      : name(key), value(static_cast<std::int64_t>(number)) {}
};

using log_fields = std::initializer_list<log_field>;

struct log_settings {
  log_level min_level;
  std::string file;  ///< path of the log file; empty: standard error
};

/// Opens the log. Call it at start, before other threads log. Returns false if the file cannot be
/// opened.
[[nodiscard]] bool open_log(const log_settings& settings);
/// Continues in a new file of the same name, after the old one was renamed. Returns false, and
/// keeps the old file, if the new one cannot be opened. Call it on the thread that has opened the
/// log.
[[nodiscard]] bool reopen_log(const std::string& file);
/// Returns the last 1,000 lines of this process, without those of the level `debug` and those of
/// requests. Any thread.
std::string recent_log_lines();

/// Writes the remaining lines and closes the log. Call it when no other thread logs any more.
void close_log();

namespace logging {
extern std::atomic<log_level> min_level;
void write(log_level level, std::string_view event, log_fields fields);
/// Appends the line without its time and level: `"event":"request","route":"..."}`.
void append_line(std::string& out, std::string_view event, log_fields fields);
inline constexpr std::size_t value_bytes_max = 1024;
}  // namespace logging

inline bool is_log_level_enabled(log_level level) {
  return level >= logging::min_level.load(std::memory_order_relaxed);
}

inline void log_event(log_level level, std::string_view event, log_fields fields = {}) {
  if (is_log_level_enabled(level)) [[unlikely]]
    logging::write(level, event, fields);
}

}  // namespace resalehub
