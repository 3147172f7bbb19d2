#include "gateway/api/catalog/imports/job_start.hpp"

#include <boost/asio/post.hpp>

#include "gateway/api/catalog/imports/line_trials.hpp"
#include "gateway/api/catalog/imports/sheet.hpp"
#include "gateway/api/catalog/listing_spam.hpp"
#include "gateway/api/search_aids/place_lookup.hpp"
#include "gateway/api/shared/screening.hpp"
#include "gateway/routing/idempotency.hpp"

namespace resalehub::listing_files {
namespace {

/// This many drafts of a job count in the seller's daily quotas for repeated listings. Each costs
/// several writes, so the others are compared only with each other.
constexpr std::size_t drafts_in_quotas_max = 50;

task<void> locate_lines(loop_state& loop, import_job::start& command) {
  std::map<std::string, item_location> known;  // most files name one place in all lines
  for (auto& one : command.lines) {
    auto& details = one.command.fields.values;
    const bool is_plain_update =
        one.command.mode == listing::import_mode::update && !one.command.wanted;
    if (is_plain_update || !details.location) continue;
    const auto [found, is_new] = known.try_emplace(packed(*details.location));
    if (is_new) co_await locate_listing(loop, details);
    else details.location = found->second;
    found->second = *details.location;
  }
}

class line_screener {
 public:
  explicit line_screener(request_context& context) : context_(context) {}

  /// Other requests of the loop run between the lines.
  task<std::optional<problem>> screen(std::span<import_job::valid_line> lines) {
    const boost::asio::use_awaitable_t<loop_executor> resume_later;
    std::vector<import_job::valid_line> wanted;
    for (const auto& one : lines)
      if (one.command.wanted) wanted.push_back(one);
    CO_TRY(effects, co_await try_lines(context_, wanted, true));
    auto next = effects.begin();
    for (auto& one : lines) {
      if (one.command.mode == listing::import_mode::draft) continue;
      const auto* effect = one.command.wanted ? &*next++ : nullptr;
      if (effect != nullptr && *effect && (*effect)->to_publish) {
        one.command.wanted->screened_version = (*effect)->version;
        CO_TRY_VOID(co_await screen_draft(one, *(*effect)->to_publish));
      } else {
        CO_TRY_VOID(co_await screen_texts(one.command, one.command.fields.values));
      }
      co_await boost::asio::post(context_.loop.executor, resume_later);
    }
    co_return std::nullopt;
  }

 private:
  task<std::optional<problem>> screen_texts(listing::import_line& line,
                                            const listing::details& shown) {
    const auto text = listing::moderated_text(shown);
    CO_TRY(screened, co_await screen_text(context_, moderation::content_kind::listing, text));
    if (holds_spam(context_.loop)) screen_repeated_line(context_, shown, counts_, screened);
    line.screening = std::move(screened);
    co_return std::nullopt;
  }

  task<std::optional<problem>> screen_draft(import_job::valid_line& line,
                                            const listing::details& draft) {
    CO_TRY_VOID(co_await screen_texts(line.command, draft));
    if (!holds_spam(context_.loop)) co_return std::nullopt;
    auto& screened = line.command.screening;
    if (++drafts_ > drafts_in_quotas_max)
      co_return co_await screen_photos(context_, draft, screened);
    co_return co_await screen_listing_spam(context_, line.target, draft, screened);
  }

  request_context& context_;
  repeat_counts counts_;
  std::size_t drafts_ = 0;
};

}  // namespace

job_id id_of_new_job(const request_context& context) {
  return {context.user().slot, context.ulid_from_idempotency_key("import")};
}

handler_result start_job(request_context& context, import_job::start command) {
  co_await locate_lines(context.loop, command);
  line_screener screener{context};
  for (std::span rest{command.lines}; !rest.empty();) {
    const auto some = rest.first(std::min(rest.size(), lines_tried_at_once));
    CO_TRY_VOID(co_await screener.screen(some));
    rest = rest.subspan(some.size());
  }
  context.in_format9.fingerprint =
      body_fingerprint_of(context.services().keys.fingerprint,
                          context.query_parameters.canonical_filters() + context.request.body);
  auto request = context.request_to(id_of_new_job(context), command);
  if (request.body.size() > listings_bytes_max) co_return listings_too_large_problem();
  request.deadline = context.services().deadline();  // screening a large file takes time
  co_return co_await context.relay(std::move(request));
}

}  // namespace resalehub::listing_files
