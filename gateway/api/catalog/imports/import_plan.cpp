#include "gateway/api/catalog/imports/import_plan.hpp"

#include <span>
#include <utility>

#include "actors/catalog/listing/listing_check.hpp"
#include "base/text.hpp"
#include "gateway/api/catalog/imports/code_pages.hpp"
#include "gateway/api/catalog/imports/import_threads.hpp"
#include "gateway/api/catalog/imports/known_listings.hpp"
#include "gateway/api/catalog/imports/wanted_states.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/routing/content_negotiation.hpp"

namespace resalehub::listing_files {
namespace {

constexpr std::size_t column_choices_max = 200;

// -- the request ----------------------------------------------------------------------------------

result<layout_choices> layout_choices_of(const parameters& query) {
  layout_choices choices;
  if (const auto row = query.integer_value("header_row"))
    choices.header_row = static_cast<std::uint32_t>(*row);
  for (const auto choice : query.text_values("column")) {
    const auto colon = choice.find(':');
    const auto number = parse_number<std::size_t>(choice.substr(0, colon));
    if (colon == std::string_view::npos || number.value_or(0) == 0 ||
        !choices.columns.emplace(*number - 1, choice.substr(colon + 1)).second)
      return parameter_problem("column", "Write it like 3:price, once for a column.");
  }
  return choices;
}

bool begins_with_object(std::string_view file) {
  const auto first = file.find_first_not_of("\xEF\xBB\xBF \t\r\n");  // also a byte order mark
  return first != file.npos && file[first] == '{';
}

result<reading_options> reading_options_of(const request_context& context) {
  const auto& query = context.query_parameters;
  TRY(layout, layout_choices_of(query));
  const auto type = context.request.field("content-type").value_or("");
  const bool is_untyped = type.starts_with(any_file_type);
  const bool is_ndjson = is_untyped ? begins_with_object(context.request.body)
                                    : type.starts_with("application/x-ndjson");
  if (!is_untyped && !is_ndjson && !type.starts_with("text/csv") &&
      !type.starts_with(xlsx_media_type))
    return problem{code::unsupported_media, "Send the file as text/csv, application/x-ndjson or " +
                                                std::string{xlsx_media_type} + "."};
  const auto text_of = [&](const char* name) {
    return std::string{query.text_value(name).value_or("")};
  };
  const auto settings = context.services().settings();
  const auto category = text_of("category");
  if (!category.empty() && settings->find_category(category) == nullptr)
    return parameter_problem("category", "Name the id of a category: see GET /v1/categories.");
  const bool updates = query.text_value("mode") == "update";
  if (updates) TRY_VOID(require_format(context.services().ports.entities.cluster_format(), 9));
  if (updates && query.text_value("duplicates") == "create")
    return parameter_problem("duplicates", "With mode=update, a known line changes its listing.");
  if (!updates && query.text_value("quantities"))
    return parameter_problem("quantities", "It needs mode=update.");
  return reading_options{.settings = settings,
                         .sellers_slot = context.user().slot,
                         .is_ndjson = is_ndjson,
                         .code_page = text_of("encoding"),
                         .sheet = text_of("sheet"),
                         .layout = std::move(layout),
                         .defaults = {.category = category, .condition = text_of("condition")},
                         .updates = updates,
                         .pack_workbook = context.services().ports.pack_workbook};
}

// -- checks that need no other entity -------------------------------------------------------------

/// A new listing checks its details again. Doing it here shows the mistake in the preview, and
/// spares the download of the pictures.
std::optional<problem> check_line(const file_line& line, const reading_options& options,
                                  std::set<listing_id>& changed) {
  if (!line.id) {
    resalehub::context rules{};
    rules.settings = options.settings;
    TRY_VOID(listing::check_details(line.fields.values, nullptr, rules));
    return std::nullopt;
  }
  // The lines of a batch are carried out in any order.
  if (!changed.insert(*line.id).second)
    return invalid_field("/id", code::validation_failed, "is also in an earlier line");
  if (line.id->is_none() || line.id->slot != options.sellers_slot)
    return problem{code::not_found,
                   "you have no listing with this id; empty the cell to create a new listing"};
  return std::nullopt;
}

result<listing_file> read_and_check(std::string_view bytes, const reading_options& options) {
  TRY(file, read_listing_file(bytes, options));
  std::set<listing_id> changed;
  std::map<std::string, std::size_t> times_seen;
  for (auto& line : file.lines) {
    if (line.is_carried_out()) line.refusal = check_line(line, options, changed);
    // Equal lines in one file are several items.
    if (line.is_carried_out() && !line.id)
      line.identity += std::to_string(times_seen[line.identity]++);
  }
  // The other lines create nothing, but may describe a listing. They take the remaining numbers.
  for (auto& line : file.lines)
    if (!line.is_carried_out() && !line.identity.empty())
      line.identity += std::to_string(times_seen[line.identity]++);
  return std::move(file);
}

// -- notes ----------------------------------------------------------------------------------------

/// Leaves one note that says why a line is skipped, and none that does not matter any more.
void drop_needless_notes(file_line& line, bool publishes) {
  auto& notes = line.notes;
  if (line.refusal) return notes.clear();
  const auto skip =
      std::ranges::find_if(notes, import_job::skips_line, &import_job::line_note::kind);
  if (skip != notes.end()) notes = {*skip};
  if (publishes) return;
  // The other reasons for a draft name something to check before publishing it.
  std::erase_if(notes, [](const auto& note) {
    return note.kind == note_kind::kept_as_draft &&
           (note.reason == "status" || note.reason == note_texts::unpublished.reason);
  });
}

/// Keeps only the first of these notes, which is about the whole file.
void drop_repeated_notes(listing_file& file, const note_text& text) {
  bool is_noted = false;
  for (auto& line : file.lines)
    std::erase_if(line.notes, [&](const auto& note) {
      return note.reason == text.reason && std::exchange(is_noted, true);
    });
}

}  // namespace

parameter_specs import_parameters() {
  using enum parameter_kind;
  return {
      {.name = "status",
       .kind = choice,
       .description = "The status of the new listings, unless their line says otherwise. With "
                      "`mode=update`, `published` also applies to known drafts.",
       .choices = "draft|published",
       .default_value = "draft"},
      {.name = "mode",
       .kind = choice,
       .description = "With `update`, a line is the wanted state of the listing that its `id`, "
                      "its `sku` or an earlier import names. The default, `add`, creates listings.",
       .choices = "add|update"},
      {.name = "quantities",
       .kind = choice,
       .description = "For `mode=update`: whether a quantity includes the pieces that were sold "
                      "here. The default is `total`, with which an old file undoes no sale.",
       .choices = "total|remaining"},
      {.name = "duplicates",
       .kind = choice,
       .description = "What happens to a line that was imported before. The default is `skip`.",
       .choices = "skip|create"},
      {.name = "encoding",
       .kind = choice,
       .description = "The encoding of a text file that is not Unicode.",
       .choices = code_pages::all_names()},
      {.name = "sheet", .description = "The name of the workbook's sheet to read."},
      {.name = "header_row",
       .kind = integer,
       .description = "The number of the row that names the columns, or 0 if there is none.",
       .low = 0,
       .high = sheet_rows_max},
      {.name = "column",
       .description = "The meaning of a column, counted from 1: `3:price`. `3:` ignores it.",
       .times_max = column_choices_max},
      {.name = "category",
       .description = "The id of the category for new listings whose row has none of this "
                      "market."},
      {.name = "condition",
       .kind = choice,
       .description = "The condition for new listings whose row has none.",
       .choices = "new|like_new|good|fair|poor"}};
}

task<result<listing_file>> plan_import(request_context& context) {
  CO_TRY_VOID(co_await check_seller(context));
  CO_TRY(options, reading_options_of(context));
  auto& services = context.services();
  result<listing_file> file = problem{code::overloaded, "Too many files are being read."};
  const std::function<void()> read = [&] { file = read_and_check(context.request.body, options); };
  co_await services.imports->run(options.sellers_slot, read);
  if (!file) co_return file;
  const auto& query = context.query_parameters;
  const bool looks_for_known = query.text_value("duplicates") != "create";
  if (looks_for_known) CO_TRY_VOID(co_await find_earlier_imports(context, file->lines));
  if (looks_for_known) CO_TRY_VOID(co_await find_known_listings(context, file->lines));
  if (options.updates) CO_TRY_VOID(co_await plan_wanted_states(context, *file));
  for (auto& line : file->lines)
    drop_needless_notes(line, query.text_value("status") == "published");
  drop_repeated_notes(*file, note_texts::bare);
  if (!options.updates) CO_TRY_VOID(co_await note_ignored_cells(context, *file));
  context.deadline = services.deadline();
  co_return file;
}

listing::import_mode mode_of_line(const file_line& line, const parameters& query) {
  if (line.id) return listing::import_mode::update;
  const bool is_published =
      query.text_value("status") == "published" && !line.has_note(note_kind::kept_as_draft);
  return is_published ? listing::import_mode::published : listing::import_mode::draft;
}

}  // namespace resalehub::listing_files
