#include <boost/asio/post.hpp>

#include "actors/catalog/import_job.hpp"
#include "actors/catalog/listing_check.hpp"
#include "actors/entity/row_key.hpp"
#include "gateway/api/catalog/csv.hpp"
#include "gateway/api/catalog/listing_files.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/api/shared/screening.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/idempotency.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

constexpr std::size_t import_file_bytes_max = 1 << 20;
constexpr std::size_t import_lines_max = 5'000;
/// The checked lines become one log entry, which must fit into the smallest links.frame_bytes.
constexpr std::size_t import_command_bytes_max = 2'500'000;
constexpr std::size_t export_listings_max = 2'000;
constexpr std::size_t export_scan_rows = 100;

// -- import ---------------------------------------------------------------------------------------

problem import_too_large() {
  return {code::limit_exceeded, "Split the file: it may have up to 5,000 listings and 1 MiB."};
}

result<listing_files::format> import_format_of(const http_request& request) {
  const auto type = request.field("content-type").value_or("");
  if (type.starts_with("text/csv")) return listing_files::format::csv;
  if (type.starts_with("application/x-ndjson")) return listing_files::format::ndjson;
  return problem{code::unsupported_media, "Send the file as text/csv or application/x-ndjson."};
}

/// Checks the lines of one file as the routes for single listings check their bodies.
struct import_checker {
  const request_context& context;
  job_id job;
  import_job::start checked = {};
  std::set<listing_id> changed = {};

  std::size_t lines() const { return checked.lines.size() + checked.errors.size(); }

  std::optional<problem> find_problem(const result<listing_files::entry>& entry) {
    if (!entry) return entry.problem();
    const auto& services = context.services();
    TRY_VOID(listing::check_for_older_nodes(entry->fields.values, *services.settings(),
                                            services.ports.entities.cluster_format()));
    // The lines of a batch are carried out in any order.
    if (entry->id && !changed.insert(*entry->id).second)
      return invalid_field("/id", code::validation_failed, "is also in an earlier line");
    if (entry->id && (entry->id->is_none() || entry->id->slot != job.slot))
      return problem{code::not_found, "you have no listing with this id"};
    return std::nullopt;
  }

  void add(std::uint32_t line, result<listing_files::entry> entry) {
    if (const auto refusal = find_problem(entry))
      return checked.errors.push_back(import_job::make_line_error(line, *refusal));
    const auto status = *context.query_parameters.text_value("status");
    const auto mode =
        entry->id ? listing::import_mode::update : *enum_from_name<listing::import_mode>(status);
    const listing_id new_id{job.slot, derive_ulid("import", to_text(job), std::to_string(line))};
    checked.lines.push_back({.line = line,
                             .target = entry->id.value_or(new_id),
                             .command = {.seller = context.user(),
                                         .mode = mode,
                                         .fields = std::move(entry->fields),
                                         .quantity = entry->quantity}});
  }
};

/// Returns the command that starts the job. Other requests of the loop run between lines.
task<result<import_job::start>> read_import_file(const request_context& context, job_id job) {
  CO_TRY(format, import_format_of(context.request));
  if (context.request.body.size() > import_file_bytes_max) co_return import_too_large();
  CO_TRY(text, csv::decode_text(context.request.body));
  CO_TRY(file, listing_files::reader::open(text, format, context.services().settings()));
  const boost::asio::use_awaitable_t<loop_executor> resume_later;
  import_checker checker{.context = context, .job = job};
  while (!file.is_at_end()) {
    const auto line = file.line();
    auto entry = file.next();
    if (file.is_broken())
      co_return problem{code::validation_failed,
                        "Line " + std::to_string(line) + ": " + entry->problem().detail + "."};
    if (entry) checker.add(line, *std::move(entry));
    if (checker.lines() > import_lines_max) co_return import_too_large();
    if (line % import_job::lines_per_batch == 0)
      co_await boost::asio::post(context.loop.executor, resume_later);
  }
  if (checker.lines() == 0) co_return problem{code::validation_failed, "The file has no listings."};
  for (auto& one : checker.checked.lines) {
    if (one.command.mode == listing::import_mode::draft) continue;
    const auto shown = listing::moderated_text(one.command.fields.values);
    CO_TRY(screened, co_await screen_text(context, moderation::content_kind::listing, shown));
    one.command.screening = std::move(screened);
    co_await boost::asio::post(context.loop.executor, resume_later);
  }
  checker.checked.ignored_columns = file.ignored_columns();
  co_return std::move(checker.checked);
}

handler_result start_import(request_context& context) {
  CO_TRY_VOID(co_await check_seller(context));
  const job_id job{context.user().slot, context.ulid_from_idempotency_key("import")};
  CO_TRY(command, co_await read_import_file(context, job));
  auto request = context.request_to(job, command);
  if (request.body.size() > import_command_bytes_max) co_return import_too_large();
  request.deadline = context.services().deadline();  // reading a large file takes time
  request.fingerprint =
      body_fingerprint_of(context.services().keys.fingerprint,
                          context.query_parameters.canonical_filters() + context.request.body);
  co_return co_await context.relay(std::move(request));
}

handler_result list_jobs(request_context& context) {
  return respond_with_entity_list(
      context,
      {.index = import_job::seller_jobs_index(context.user()), .slot = context.user().slot},
      import_job::read{});
}

handler_result list_job_errors(request_context& context) {
  return respond_with_rows_of_entity<import_job::line_error>(context, import_job::read{},
                                                             import_job::errors_index);
}

// -- export ---------------------------------------------------------------------------------------

http_response export_response(const request_context& context, listing_files::format format,
                              std::string file, std::string_view last_key) {
  const bool is_csv = format != listing_files::format::ndjson;
  http_response out{.body = std::move(file)};
  link_next_page(context, last_key, out);
  out.content_type = is_csv ? "text/csv; charset=utf-8" : "application/x-ndjson";
  out.fields.emplace_back("Content-Disposition", std::string{"attachment; filename=listings."} +
                                                     (is_csv ? "csv" : "ndjson"));
  return out;
}

/// Responds with a file that is small enough for an import.
handler_result export_listings(request_context& context, listing_files::format format) {
  CO_TRY(page, page_request_of(context));
  const list_query oldest_first{
      .index = listing::creation_time_index(listing::seller_index_group(context.user())),
      .descending = true,
      .slot = context.user().slot};
  listing_files::writer writer{format, context.services().settings()};
  for (std::size_t count = 0;;) {
    context.deadline = context.services().deadline();
    auto next = make_scan_after_key(context, oldest_first, page.after, export_scan_rows);
    CO_TRY(rows, co_await context.loop.entities->scan_index(std::move(next)));
    if (rows.empty()) co_return export_response(context, format, writer.file(), {});
    std::vector<listing_id> ids;
    for (const auto& row : rows) ids.push_back(*row_key::id_at_end<listing_id>(row.key));
    const auto listings = co_await context.call_each(ids, listing::read{});
    for (std::size_t at = 0; at < listings.size(); ++at) {
      if (!listings[at]) co_return listings[at].problem();
      if (++count > export_listings_max ||
          !writer.add_listing(*listings[at], import_file_bytes_max))
        co_return export_response(context, format, writer.file(), *page.after);
      page.after = rows[at].key;
    }
  }
}

handler_result export_csv(request_context& context) {
  const bool has_commas = context.query_parameters.text_value("separator") == "comma";
  return export_listings(
      context, has_commas ? listing_files::format::csv : listing_files::format::csv_semicolon);
}

handler_result export_ndjson(request_context& context) {
  return export_listings(context, listing_files::format::ndjson);
}

}  // namespace

api_resource import_routes() {
  using enum http_method;
  using api = entity_routes<import_job::protocol>;
  return {
      .name = "Import and export",
      .description = "Creates, changes and downloads many listings as CSV or NDJSON.",
      .scope = "listings",
      .path_parameters = {{"id", "The id of the job."}},
      .example_values = R"({
        "status": "running", "progress": {"total": 120, "created": 40, "updated": 0, "failed": 1},
        "ignored_columns": ["notes"],
        "errors_url": "/v1/jobs/job_VF413HFM8DKN4HV8VW6KXXS31Z5N3/errors",
        "line": 7, "code": "validation_failed", "detail": "quantity: must be a whole number"
      })",
      .routes = {
          {.at = {post, "/v1/imports"},
           .summary = "Starts a job that imports a file of listings.",
           .description = "Send the file as the body, with the Content-Type `text/csv` or "
                          "`application/x-ndjson`. It may have 5,000 listings and 1 MiB. A line "
                          "with an `id` changes that listing. An invalid line does not stop the "
                          "others.",
           .key = idempotency_key_rule::required,
           .rate = rate_class::listing_import,
           .parameters = {{.name = "status",
                           .kind = parameter_kind::choice,
                           .description = "The status of the new listings.",
                           .choices = "draft|published",
                           .default_value = "draft"}},
           .handler = start_import,
           .responses = {json_response_spec<import_job::view>(201)},
           .problems = {code::seller_not_ready, code::unsupported_media, code::validation_failed,
                        code::limit_exceeded},
           .takes_raw_body = true},
          list_route<import_job::view>({.at = {get, "/v1/jobs"},
                                        .summary = "Lists your imports, newest first.",
                                        .handler = list_jobs}),
          api::query<import_job::read>(
              {.at = {get, "/v1/jobs/{id}"}, .summary = "Returns the progress of an import."}),
          list_route<import_job::line_error>(
              {.at = {get, "/v1/jobs/{id}/errors"},
               .summary = "Lists the lines of an import that have failed.",
               .description = "The list is complete when the job is `completed`.",
               .handler = list_job_errors}),
          {.at = {get, "/v1/exports/csv"},
           .summary = "Returns your listings as a CSV file, oldest first.",
           .description = "After 2,000 listings or 1 MiB, the header Link names the next file.",
           .parameters = {{.name = "separator",
                           .kind = parameter_kind::choice,
                           .description = "With semicolons, numbers have decimal commas.",
                           .choices = "comma|semicolon",
                           .default_value = "comma"},
                          cursor_parameter},
           .handler = export_csv,
           .responses = {text_response_spec("text/csv", "id,title,description,category,...")}},
          {.at = {get, "/v1/exports/ndjson"},
           .summary = "Returns your listings as lines of JSON, oldest first.",
           .description = "After 2,000 listings or 1 MiB, the header Link names the next file.",
           .parameters = {cursor_parameter},
           .handler = export_ndjson,
           .responses = {text_response_spec("application/x-ndjson", R"({"id":"lst_...",...})")}},
      }};
}

}  // namespace resalehub
