#include "actors/catalog/import_job.hpp"

#include "actors/ports/index_rows.hpp"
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
        R"({"line":3,"code":"not_found","detail":"unknown"})");
  CHECK(first.effects<call_port>().empty());
  const receive_answer success{"2", packed(true)};
  CHECK(job.after(self, refusal).when(self, success).effects<call_port>().size() == 1);
  CHECK(job.after(self, erase_person{ann}).when(self, success).effects<call_port>().empty());
}

TEST_CASE("golden bytes of import_job events decode", "[import]") {
  const details job{nth<job_id>(1), nth<user_id>(1), std::vector<std::string>{"notes"}, noon};
  check_golden<event>("import_job", {started{job, {3, 0, 0, 1}}, batch_sent{2},
                                     line_finished{line_outcome::created}, completed{}});
}

}  // namespace resalehub::import_job
