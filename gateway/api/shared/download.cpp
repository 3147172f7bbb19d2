#include "gateway/api/shared/download.hpp"

#include "actors/accounts/user/user.hpp"
#include "base/log.hpp"
#include "gateway/api/shared/change_report.hpp"

namespace resalehub {
namespace {

class download_stream final : public body_stream {
 public:
  download_stream(loop_state& loop, const download& file, char separator)
      : loop_(loop), source_(file.source), separator_(separator) {
    if (file.columns.empty()) return;
    csv::writer head{separator};
    head.append_raw("\xEF\xBB\xBF");  // without this mark, Excel does not expect UTF-8
    for (const auto column : file.columns) head.text(column);
    head.end_record();
    unsent_ = head.take();
  }

  task<result<done>> read_part() {
    for (int attempt = 1;; ++attempt) {
      csv::writer out{separator_};
      const auto has_more = co_await source_->write_part(loop_, out);
      if (!has_more && has_more.problem().retryable() && attempt < attempts_max) continue;
      if (!has_more) co_return has_more.problem();
      has_more_ = *has_more;
      unsent_ += out.take();
      co_return done{};
    }
  }

  task<std::string> next() override {
    while (unsent_.empty() && has_more_ && !is_stopped_) {
      const auto outcome = co_await read_part();
      if (outcome) continue;
      log_event(log_level::error, "export_failed", {{"why", outcome.problem().detail}});
      is_stopped_ = true;
    }
    co_return std::exchange(unsent_, {});
  }
  void end() override { is_stopped_ = true; }
  bool is_cut_short() const override { return has_more_; }

 private:
  /// A part is read again, because a long export should survive a change of leader.
  static constexpr int attempts_max = 3;

  loop_state& loop_;
  std::shared_ptr<download_source> source_;
  char separator_;
  std::string unsent_;
  bool has_more_ = true;
  bool is_stopped_ = false;
};

}  // namespace

handler_result respond_with_download(const request_context& context, download file) {
  if (context.row.is_for_staff()) {
    // A command without events is committed, and so audited, only if it stores its response.
    auto note = context.request_to(context.user(), user::note_export{});
    note.mode = request_mode::keyed;
    note.id = derive_request_id("export", context.request.request_id);
    note.expected_version.reset();
    CO_TRY_VOID(co_await context.call(std::move(note)));
  }
  const char separator =
      context.query_parameters.text_value("separator") == "semicolon" ? ';' : ',';
  const auto stream = std::make_shared<download_stream>(context.loop, file, separator);
  CO_TRY_VOID(co_await stream->read_part());
  CO_TRY_VOID(
      co_await report_to_administrators(context, user::alert_topic::data_exported, file.file_name));
  http_response out{.content_type = file.columns.empty() ? "text/plain; charset=utf-8"
                                                         : "text/csv; charset=utf-8",
                    .stream = stream};
  out.fields.emplace_back("Content-Disposition", "attachment; filename=" + file.file_name);
  co_return out;
}

}  // namespace resalehub
