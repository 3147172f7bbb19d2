#include "app/market_import/import_command.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <nlohmann/json.hpp>

#include "app/console.hpp"
#include "app/market_import/file_check.hpp"
#include "app/system_ports.hpp"
#include "base/encoding/message_pack.hpp"
#include "gateway/api/market/import/record_kinds.hpp"

namespace resalehub::market_import {
namespace {

struct record_counts {
  record_type type{};
  std::uint64_t records = 0;
  std::uint64_t created = 0;
  std::uint64_t unchanged = 0;
};
RESALEHUB_DESCRIBE(record_counts, type, records, created, unchanged)

struct import_summary {
  bool dry_run = false;
  std::vector<record_counts> counts{};
  std::uint64_t repeated = 0;
  std::uint64_t warnings = 0;  ///< about pictures
  std::uint64_t account_warnings = 0;
};
RESALEHUB_DESCRIBE(import_summary, dry_run, counts, repeated, warnings, account_warnings)

std::string format_import_summary(const import_summary& summary) {
  text_row head{"TYPE", "RECORDS", "CREATED", "UNCHANGED"};
  if (summary.dry_run) head.resize(2);
  std::vector<text_row> rows;
  for (const auto& one : summary.counts) {
    rows.push_back({std::string{name_of(one.type)}, std::to_string(one.records),
                    std::to_string(one.created), std::to_string(one.unchanged)});
    rows.back().resize(head.size());
  }
  auto text = format_table(head, rows);
  if (summary.repeated > 0)
    text += std::to_string(summary.repeated) +
            " records were sent again. Those that had arrived count as unchanged.\n";
  if (summary.warnings > 0)
    text += "Pictures that were left out: " + std::to_string(summary.warnings) + ".\n";
  if (summary.account_warnings > 0)
    text += "Warnings about accounts that were here already: " +
            std::to_string(summary.account_warnings) + ".\n";
  return text + (summary.dry_run ? "The file has no errors. Nothing was imported."
                                 : "The market has all records of the file.");
}

problem unreadable_file_problem() {
  return {code::not_found, "cannot be read: " + std::generic_category().message(errno)};
}

class market_import_run {
 public:
  market_import_run(const admin_client_options& cluster, const import_options& options,
                    stop_signals& signals)
      : options_(options),
        signals_(signals),
        scratch_{.path = options.scratch_folder.empty() ? default_scratch_folder()
                                                        : options.scratch_folder,
                 .free_min_bytes = 0},
        pipeline_({.cluster = cluster,
                   .attachment_folder = std::filesystem::path{options.path}.parent_path(),
                   .retry_time = std::chrono::seconds{options.retry_seconds}},
                  progress_, signals),
        summary_{.dry_run = options.is_dry_run} {}

  int run(int input) {
    if (const auto checked = check_input(input); !checked)
      return fail(checked.problem().detail + "\nNothing was imported.", exit_refused);
    if (errors_.count() > 0)
      return fail(count_errors() + ". Nothing was imported.", exit_usage_error);
    if (const auto sent = options_.is_dry_run ? done{} : send_plan(); !sent)
      return fail(sent.problem().detail + "\nRun the same command again to continue.",
                  exit_refused);
    if (errors_.count() > 0)
      return fail(count_errors() +
                      ", because the market has changed since the check. The import has stopped: "
                      "correct the file, and run the same command again.",
                  exit_refused);
    progress_.write(format_warnings());
    summary_.account_warnings = account_warnings_.count();
    summary_.warnings = warnings_.count();
    return print(options_.prints_json ? to_json(summary_) : format_import_summary(summary_));
  }

 private:
  int fail(const std::string& sentence, int exit_code) {
    progress_.write(format_warnings() + errors_.format(options_.path));
    return print_error(sentence, exit_code);
  }

  std::string format_warnings() const {
    return warnings_.format(options_.path) + account_warnings_.format(options_.path);
  }

  std::string count_errors() const {
    return options_.path + " has " + std::to_string(errors_.count()) +
           (errors_.count() == 1 ? " error" : " errors");
  }

  result<done> check_input(int input) {
    const scratch_file_factory create_file = [this] {
      return create_scratch_file(scratch_, entropy_);
    };
    TRY(plan, create_file());
    plan_ = std::move(plan);
    TRY_VOID(pipeline_.connect());
    sorted_file file{create_file, errors_};
    TRY_VOID(read_lines(input, file));
    // In a part of a file, most references would only seem to be wrong.
    if (!file.finish()) return done{};

    for (const auto type : enum_values<record_type>)
      if (file.count(type) > 0) summary_.counts.push_back({type, file.count(type)});
    scratch_table known_records{scratch_, entropy_, file.record_lines()};
    return check_file({.file = file,
                       .pipeline = pipeline_,
                       .errors = errors_,
                       .warnings = account_warnings_,
                       .progress = progress_,
                       .known_records = known_records,
                       .create_file = create_file,
                       .plan = options_.is_dry_run ? nullptr : plan_.get()});
  }

  result<done> read_lines(int input, sorted_file& file) {
    struct stat before {};
    ::fstat(input, &before);
    line_reader lines{[&file](const file_line& line) { file.add_line(line); }};
    std::string buffer(line_bytes_max, '\0');
    while (!file.is_foreign()) {
      TRY_VOID(check_interruption(signals_));
      if (file.failure()) return *file.failure();
      constexpr int poll_ms = 100;
      if (pollfd wanted{input, POLLIN, 0}; ::poll(&wanted, 1, poll_ms) <= 0) continue;
      const auto size = ::read(input, buffer.data(), buffer.size());
      if (size < 0)
        return problem{code::internal, options_.path + " " + unreadable_file_problem().detail};
      if (size == 0) break;
      const auto lines_before = file.record_lines();
      lines.add({buffer.data(), static_cast<std::size_t>(size)});
      progress_.advance("reading records", file.record_lines() - lines_before, 0);
    }
    lines.finish();

    struct stat after {};
    ::fstat(input, &after);
    if (S_ISREG(before.st_mode) &&
        (before.st_size != after.st_size || before.st_mtim.tv_sec != after.st_mtim.tv_sec ||
         before.st_mtim.tv_nsec != after.st_mtim.tv_nsec))
      return problem{code::version_conflict, options_.path + " has changed while it was read"};
    return done{};
  }

  result<done> send_plan() {
    TRY_VOID(pipeline_.submit(start_import_path, {}, [](answered_batch&) { return done{}; }));
    std::optional<record_type> type;
    for (;;) {
      TRY(block, plan_->read_next());
      if (block.empty()) return pipeline_.drain();
      auto planned = unpack_trusted<planned_batch>(block);
      const bool continues_group = planned.batch.lines.front().links.number_in_group > 1;
      if (planned.batch.type != type || continues_group) TRY_VOID(pipeline_.drain());
      // Later records may refer to one that was refused.
      if (planned.batch.type != type && errors_.count() > 0) return done{};
      type = planned.batch.type;
      show_imported(*type, 0);
      TRY_VOID(pipeline_.submit(adopt_batch_path, std::move(planned),
                                [this](answered_batch& answer) { return count_outcomes(answer); }));
    }
  }

  done count_outcomes(const answered_batch& answer) {
    const auto type = answer.sent.batch.type;
    auto& counts = counts_of(type);
    for (std::size_t i = 0; i < answer.outcomes.size(); ++i) {
      const auto& outcome = answer.outcomes[i];
      if (outcome.refusal) errors_.add(answer.sent.origins[i].line, *outcome.refusal);
      else ++(outcome.effect == adoption::created ? counts.created : counts.unchanged);
    }
    for (const auto& [line, lost] : answer.bad_attachments)
      warnings_.add(line, lost.pointer, "left out: " + lost.detail);
    summary_.repeated += answer.repeated_lines;
    show_imported(type, answer.outcomes.size());
    return {};
  }

  record_counts& counts_of(record_type type) {
    return *std::ranges::find(summary_.counts, type, &record_counts::type);
  }

  void show_imported(record_type type, std::uint64_t records) {
    progress_.advance("importing " + plural_of(type), records, counts_of(type).records);
  }

  const import_options& options_;
  stop_signals& signals_;
  real_entropy entropy_;
  scratch_folder scratch_;
  import_progress progress_;
  batch_pipeline pipeline_;
  std::unique_ptr<scratch_file> plan_;
  line_messages errors_;
  line_messages warnings_;
  line_messages account_warnings_;  ///< apart, so that lost pictures cannot displace a lost ban
  import_summary summary_;
};

}  // namespace

int import_market(const admin_client_options& cluster, const import_options& options,
                  stop_signals& signals) {
  std::error_code ignored;
  if (std::filesystem::is_directory(options.path, ignored))
    return print_error(options.path + " is a folder; name the market file");
  // Without O_NONBLOCK, a named pipe would wait here for its writer, and ignore Ctrl-C.
  const int input = options.path == "-"
                        ? ::dup(STDIN_FILENO)
                        : ::open(options.path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (input < 0) return print_error(options.path + " " + unreadable_file_problem().detail);
  const int exit_code = market_import_run{cluster, options, signals}.run(input);
  ::close(input);
  return exit_code;
}

int print_line_schema() { return print(nlohmann::ordered_json::parse(line_schema()).dump(2)); }

}  // namespace resalehub::market_import
