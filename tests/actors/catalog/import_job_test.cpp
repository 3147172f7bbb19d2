#include "actors/catalog/import_job.hpp"

#include "actors/ports/index_rows.hpp"
#include "actors/ports/picture_download.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::import_job {

using namespace given_words;
DECLARE_RULES()

TEST_CASE("an import reads its next batch when all lines are answered", "[import]") {
  const auto self = nth<job_id>(1);
  const auto ann = nth<user_id>(1);
  const start file{.lines = {{2, nth<listing_id>(1), {ann}}, {3, nth<listing_id>(2), {ann}}}};
  given<state, command, event, query> job{self};
  const auto row = job.when(ann, file).effects<store_row>().at(0);
  const receive_answer batch{"batch", packed(index_rows_page{{row.key, row.value}})};
  job.after(ann, file).when(ann, file).then();
  job.when(ann, batch).refused(code::not_found);
  CHECK(job.when(self, batch).then(batch_sent{2}).effects<erase_row>().at(0).key == row.key);

  const receive_answer refusal{"3", {}, problem{code::not_found, "unknown"}};
  const auto first = job.after(self, batch).when(self, refusal);
  CHECK(json_of_any_format<line_error>(first.effects<store_row>().at(0).value).text ==
        R"({"line":3,"code":"not_found","detail":"unknown","listing_id":null})");
  CHECK(first.effects<call_port>().empty());
  const receive_answer success{"2", packed(true)};
  CHECK(job.after(self, refusal).when(self, success).effects<call_port>().size() == 1);
  CHECK(job.after(self, erase_person{ann}).when(self, success).effects<call_port>().empty());
}

TEST_CASE("a line goes to its listing after its last picture", "[import]") {
  const auto self = nth<job_id>(1);
  const auto ann = nth<user_id>(1);
  const auto photo = nth<picture_id>(1);
  const valid_line line{2, nth<listing_id>(1), {ann}, {"https://a", "https://b", "https://c"}};
  const start file{.lines = {line}, .notes = {{3, note_kind::sold, "its quantity is 0"}}};
  given<state, command, event, query> job{self};
  const auto row = job.when(ann, file).effects<store_row>().at(0);
  receive_answer answer{"batch", packed(index_rows_page{{row.key, row.value}})};
  job.after(ann, file);

  const auto download = [&](const std::string& url, std::optional<picture_id> picture) {
    const auto made = job.when(self, answer);
    CHECK(made.effects<send>().empty());
    const auto call = made.effects<call_port>().at(0);
    const auto request = unpack_trusted<picture_download::request>(call.request, "it is a request");
    CHECK(request.url == url);
    job.after(self, answer);
    answer = {call.tag, packed(picture_download::outcome{picture, "gone", request.carried})};
  };
  download("https://a", photo);
  download("https://b", photo);
  download("https://c", std::nullopt);

  const auto last = job.when(self, answer);
  last.then(notes_added{.notes = 1, .skipped = 0});
  CHECK(json_of_any_format<line_note>(last.effects<store_row>().at(0).value).text ==
        R"({"line":2,"kind":"picture_missing","detail":"https://c: gone","reason":null})");
  auto expected = line.command;
  expected.fields.set(&listing::details::images, std::vector{photo});
  CHECK(last.effects<send>().at(0).command == packed(listing::command{expected}));

  const receive_answer refusal{answer.tag, {}, problem{code::malformed_request, "unreadable"}};
  job.when(self, refusal).then(line_finished{line_outcome::failed});
}

TEST_CASE("golden bytes of import_job events decode", "[import]") {
  const details job{nth<job_id>(1), nth<user_id>(1), std::vector<std::string>{"notes"}, noon};
  check_golden<event>("import_job",
                      {started{job, {3, 0, 0, 1}}, batch_sent{2},
                       line_finished{line_outcome::created}, completed{}, notes_added{2, 1}});
}

}  // namespace resalehub::import_job
