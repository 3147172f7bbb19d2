#pragma once
/// The import of one file of listings (docs/rules/importing.md). The gateway has read and checked
/// its lines. The job stores them as rows and sends one batch at a time to the listings, so other
/// requests of the partition do not wait for it. Every step is a delivery, so the job continues
/// after a restart and each line takes effect once. The pictures of a line are downloaded one after
/// the other, before its listing is created.
///
/// A bulk change, such as publishing all drafts, is a job with an `action` and a line for each
/// listing.

#include "actors/catalog/listing/listing.hpp"

namespace resalehub::import_job {

inline constexpr std::size_t lines_per_batch = 20;

struct valid_line {
  std::uint32_t line;
  listing_id target;
  listing::import_line command;
  std::vector<std::string> picture_urls = {};  ///< those that are not downloaded yet
};
RESALEHUB_DESCRIBE(valid_line, line, target, command, picture_urls)

//! A line of a job that has failed.
struct line_error {
  //! The line's number in the file, or the listing's position in a bulk change; from 1.
  std::uint32_t line;
  std::string code;    //!< The `code` of the problem, such as `validation_failed`.
  std::string detail;  //!< The cause in English, in at most 300 bytes.
  //! The listing of a bulk change. Null in an import.
  since_format<9, resalehub::listing_id> listing_id = {};
};
RESALEHUB_DESCRIBE(line_error, line, code, detail, listing_id)
line_error make_line_error(std::uint32_t line, const problem& why);

BOOST_DEFINE_ENUM_CLASS(note_kind, imported_before, sold, no_item, kept_as_draft, picture_missing,
                        shortened)
/// Returns true if a line with such a note is left out.
constexpr bool skips_line(note_kind kind) {
  return kind == note_kind::imported_before || kind == note_kind::sold ||
         kind == note_kind::no_item;
}

//! A line that has no mistake, but is not imported as it stands.
struct line_note {
  std::uint32_t line;  //!< The line's number in the file, from 1.
  //! With `imported_before`, `sold` and `no_item`, the line is skipped. With the others, it is
  //! imported with a change.
  note_kind kind;
  std::string detail;  //!< The explanation in English.
  //! A word by which a client can translate `detail`; may be null.
  std::optional<std::string> reason = {};

  static constexpr std::string_view packed_only_if_set[] = {"reason"};
};
RESALEHUB_DESCRIBE(line_note, line, kind, detail, reason)

/// Returns the index of a seller's jobs, newest first. The rows have no value.
std::string seller_jobs_index(const user_id& seller);
/// Returns the index of a job's errors by line. A value is the JSON of a `line_error`.
std::string errors_index(const entity_id& job);
/// Returns the index of a job's notes by line. A value is a `line_note`.
std::string notes_index(const entity_id& job);

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(bulk_action, publish, pause, renew, reprice, remove)

struct details {
  /// Has the slot of the seller.
  //! Names the job in `/v1/jobs/{id}`.
  job_id id;
  user_id seller_id;  //!< The seller who started the job. Nobody else can read it.
  //! The names of up to 200 columns of the file that the import does not use.
  personal<std::vector<std::string>> ignored_columns;
  instant created_at;                        //!< When the job was started.
  since_format<9, bulk_action> action = {};  //!< The action of a bulk change. Null in an import.
  //! Counts the listings that already had the wanted state; they are not in `progress`. Null in
  //! an import without any.
  since_format<9, std::uint64_t> unchanged = {};
};
RESALEHUB_DESCRIBE_GROUP(details, id, seller_id, ignored_columns, created_at, action, unchanged)

//! The progress of a job. In the end, `created`, `updated` and `failed` add up to `total`.
struct line_counts {
  std::uint64_t total = 0;    //!< All lines of the job, except skipped and unchanged ones.
  std::uint64_t created = 0;  //!< Lines that have created a listing so far.
  std::uint64_t updated = 0;  //!< Lines that were applied to an existing listing so far.
  std::uint64_t failed = 0;   //!< Lines that were refused so far.
};
RESALEHUB_DESCRIBE(line_counts, total, created, updated, failed)

BOOST_DEFINE_ENUM_CLASS(phase, absent, running, completed)

struct state {
  import_job::details details;
  import_job::phase phase = phase::absent;
  line_counts progress;
  std::uint64_t batches_sent = 0;
  std::uint64_t unanswered = 0;  ///< lines of the latest batch
  std::uint64_t skipped = 0;
  std::uint64_t notes = 0;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, details, phase, progress, batches_sent, unanswered, version, skipped,
                   notes)

// -- commands -------------------------------------------------------------------------------------

/// Sent by the seller.
struct start {
  std::vector<valid_line> lines = {};
  std::vector<line_error> errors = {};
  std::vector<std::string> ignored_columns = {};
  std::vector<line_note> notes = {};
  since_format<9, bulk_action> action = {};
  since_format<9, std::uint64_t> unchanged = {};
};
RESALEHUB_DESCRIBE(start, lines, errors, ignored_columns, notes, action, unchanged)

// -- events ---------------------------------------------------------------------------------------

struct started {
  import_job::details details;
  line_counts progress;
};
struct batch_sent {
  std::uint64_t lines;
};
BOOST_DEFINE_ENUM_CLASS(line_outcome, created, updated, failed)
struct line_finished {
  line_outcome outcome;
};
struct notes_added {
  std::uint64_t notes;
  std::uint64_t skipped;
};
struct completed {};
using event = std::variant<started, batch_sent, line_finished, completed, notes_added>;
RESALEHUB_DESCRIBE(started, details, progress)
RESALEHUB_DESCRIBE(batch_sent, lines)
RESALEHUB_DESCRIBE(line_finished, outcome)
RESALEHUB_DESCRIBE(notes_added, notes, skipped)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< Sent by the seller.

//! An import or a bulk change of listings, which runs in the background.
struct view {
  import_job::details details;
  phase status;               //!< `running`, then `completed`, also if lines have failed.
  line_counts progress;       //!< Counts the lines by their outcome.
  std::string errors_url;     //!< The path that lists the failed lines.
  std::uint64_t version;      //!< Grows as the job proceeds.
  std::uint64_t skipped = 0;  //!< Counts the lines that were left out with a note.
  std::uint64_t notes = 0;    //!< Counts the entries of `/v1/jobs/{id}/notes`.
};
RESALEHUB_DESCRIBE(view, details, status, progress, errors_url, version, skipped, notes)

RESALEHUB_PROTOCOL(job_id, view,
                   command_list<client_reply<view, start>, no_reply<receive_answer, erase_person>>,
                   query_list<client_reply<view, read>>)

}  // namespace resalehub::import_job
