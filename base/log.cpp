#include "base/log.hpp"

#include <fcntl.h>
#include <spdlog/sinks/base_sink.h>
#include <spdlog/spdlog.h>
#include <unistd.h>
#include <utf8proc.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <thread>

#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/ringbuffer_sink.h>
#include "base/encoding/json_write.hpp"
#include "base/this_thread.hpp"
#include "base/utf8.hpp"

namespace resalehub {
namespace {

/// New log lines are dropped while the buffer holds this many bytes.
constexpr std::size_t buffer_bytes_max = 4 << 20;
/// The longest wait of a line in the buffer. Warnings and errors are written at once.
constexpr std::chrono::milliseconds flush_delay_max{100};
constexpr std::size_t recent_lines_max = 1000;

/// Collects lines in memory; its thread writes them together. A line wakes this thread only if
/// the buffer was empty, because a wake-up per line took a sixth of the time of a small request.
class buffered_sink final : public spdlog::sinks::base_sink<std::mutex> {
 public:
  explicit buffered_sink(int file) : file_(file), writer_([this] { write_until_closed(); }) {}
  ~buffered_sink() override {
    {
      const std::lock_guard lock{mutex_};
      closed_ = true;
    }
    wake_.notify_one();
    writer_.join();
    if (file_ != STDERR_FILENO) ::close(file_);
  }

 protected:
  void sink_it_(const spdlog::details::log_msg& line) override {
    if (buffer_.size() == 0) wake_.notify_one();  // the caller holds mutex_
    if (buffer_.size() < buffer_bytes_max) formatter_->format(line, buffer_);
  }
  void flush_() override {
    is_flush_requested_ = true;
    wake_.notify_one();
  }

 private:
  void write_until_closed() {
    name_thread("log lines");
    spdlog::memory_buf_t lines;
    std::unique_lock lock{mutex_};
    while (!closed_ || buffer_.size() > 0) {
      wake_.wait(lock, [this] { return closed_ || buffer_.size() > 0; });
      wake_.wait_for(lock, flush_delay_max, [this] { return closed_ || is_flush_requested_; });
      is_flush_requested_ = false;
      lines.clear();
      lines.append(buffer_.data(), buffer_.data() + buffer_.size());
      buffer_.clear();
      lock.unlock();
      write(lines);
      lock.lock();
    }
  }
  void write(const spdlog::memory_buf_t& lines) const {
    const char* rest = lines.data();
    auto left = lines.size();
    while (left > 0) {
      const auto written = ::write(file_, rest, left);
      if (written <= 0) return;  // drop the lines: there is no place to report a broken log
      rest += written;
      left -= static_cast<std::size_t>(written);
    }
  }

  int file_;
  spdlog::memory_buf_t buffer_;
  bool closed_ = false;
  bool is_flush_requested_ = false;
  std::condition_variable wake_;
  std::thread writer_;
};

// The logger is set only by open_log and close_log, while no other thread logs.
std::shared_ptr<spdlog::logger> logger;
std::shared_ptr<spdlog::sinks::ringbuffer_sink_mt> recent_lines;
int log_descriptor = STDERR_FILENO;

int open_for_appending(const std::string& file) {
  return ::open(file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0640);
}

spdlog::level::level_enum to_spdlog_level(log_level level) {
  switch (level) {
    case log_level::debug: return spdlog::level::debug;
    case log_level::info: return spdlog::level::info;
    case log_level::warning: return spdlog::level::warn;
    case log_level::error: return spdlog::level::err;
    case log_level::off: return spdlog::level::off;
  }
  return spdlog::level::off;
}

/// Appends the value as a JSON string. Control characters and invalid UTF-8 are replaced, so that a
/// terminal or a parser cannot be misled.
void append_escaped(std::string& out, std::string_view value) {
  const bool cut = value.size() > logging::value_bytes_max;
  value = utf8_prefix(value, logging::value_bytes_max);
  const auto is_plain = [](char c) { return c >= 0x20 && c < 0x7F; };
  if (!cut && std::all_of(value.begin(), value.end(), is_plain))
    return json_text::write_text(out, value);
  std::string kept;
  kept.reserve(value.size() + 4);
  while (!value.empty()) {
    utf8proc_int32_t point = 0;
    const auto used = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(value.data()),
                                       static_cast<utf8proc_ssize_t>(value.size()), &point);
    const auto size = static_cast<std::size_t>(used > 0 ? used : 1);
    const bool hidden =
        point == 0x7F || (point >= 0x80 && point < 0xA0) || point == 0x2028 || point == 0x2029;
    if (used <= 0 || hidden) kept += "\xEF\xBF\xBD";
    else kept.append(value.substr(0, size));
    value.remove_prefix(size);
  }
  if (cut) kept += "...";
  json_text::write_text(out, kept);
}

}  // namespace

std::optional<log_level> log_level_from_text(std::string_view text) {
  constexpr std::string_view names[] = {"debug", "info", "warning", "error", "off"};
  for (int i = 0; i < 5; ++i)
    if (text == names[i]) return static_cast<log_level>(i);
  return std::nullopt;
}

bool open_log(const log_settings& settings) {
  close_log();
  try {
    const int file = settings.file.empty() ? STDERR_FILENO : open_for_appending(settings.file);
    if (file < 0) return false;
    log_descriptor = file;
    auto sink = std::make_shared<buffered_sink>(file);
    logger = std::make_shared<spdlog::logger>("resalehub", std::move(sink));
    const spdlog::pattern_formatter format{R"({"time":"%Y-%m-%dT%H:%M:%S.%eZ","level":"%l",%v)",
                                           spdlog::pattern_time_type::utc};
    logger->set_formatter(format.clone());
    recent_lines = std::make_shared<spdlog::sinks::ringbuffer_sink_mt>(recent_lines_max);
    recent_lines->set_formatter(format.clone());
    logger->set_level(spdlog::level::trace);
    logger->flush_on(spdlog::level::warn);
  } catch (const spdlog::spdlog_ex&) {
    return false;
  }
  logging::min_level = settings.min_level;
  return true;
}

bool reopen_log(const std::string& file) {
  if (!logger || file.empty()) return true;
  const int fresh = open_for_appending(file);
  if (fresh < 0) return false;
  // The descriptor keeps its number, so the writing thread needs no notice.
  const bool is_replaced = ::dup3(fresh, log_descriptor, O_CLOEXEC) >= 0;
  ::close(fresh);
  return is_replaced;
}

std::string recent_log_lines() {
  std::string lines;
  if (recent_lines)
    for (const auto& one : recent_lines->last_formatted()) lines += one;
  return lines;
}

void close_log() {
  logging::min_level = log_level::off;
  if (!logger) return;
  logger.reset();
}

namespace logging {

std::atomic<log_level> min_level{log_level::off};

void append_line(std::string& out, std::string_view event, log_fields fields) {
  out += "\"event\":";
  append_escaped(out, event);
  for (const auto& field : fields) {
    out.append(",\"").append(field.name).append("\":");  // names are literals of the program
    if (const auto* number = std::get_if<std::int64_t>(&field.value))
      json_text::write_signed(out, *number);
    else append_escaped(out, std::get<std::string_view>(field.value));
  }
  out += '}';
}

void write(log_level level, std::string_view event, log_fields fields) {
  if (level >= log_level::off || !logger) return;
  thread_local std::string line;
  line.clear();
  append_line(line, event, fields);
  logger->log(to_spdlog_level(level), spdlog::string_view_t{line.data(), line.size()});
  if (level > log_level::debug && event != "request" && event != "entity_responded")
    recent_lines->log({"", to_spdlog_level(level), line});
}

}  // namespace logging
}  // namespace resalehub
