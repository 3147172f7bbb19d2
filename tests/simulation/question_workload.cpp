// The workload "questions": clients ask questions about listings. Checks that each acknowledged
// question is approved or rejected in the end, as its text demands, whatever happened to the check
// meanwhile.

#include <map>

#include "actors/catalog/question.hpp"
#include "tests/simulation/client_workload.hpp"
#include "tests/simulation/workloads.hpp"

namespace resalehub::simulation {
namespace {

const user_id seller{1, derive_ulid("seller of questions")};

class question_workload final : public client_workload {
 public:
  explicit question_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "questions", .pause_ms = 500, .actions_max = 20}) {}

  void check() override {
    check_eventually("questions", delivery_limit_ns, [this] {
      for (const auto& [id, one] : asked_) {
        const auto machine = static_cast<machine_number>(1 + random_.below(cluster_.machines()));
        const auto response =
            response_of(machine, query_of<question::query>(id, one.author, question::read{}));
        if (cluster_.first_violation()) break;
        const std::string expected = one.is_blocked ? "rejected" : "approved";
        if (!response || !*response ||
            (*response)->bytes.find("\"status\":\"" + expected + '"') == std::string::npos)
          return to_text(id) + " is not " + expected;
      }
      return std::string();
    });
  }

 private:
  struct asked_question {
    user_id author;
    bool is_blocked = false;
  };

  void act(std::uint32_t client) override {
    const auto key = fresh_key();
    const question::question_id id{static_cast<slot_number>(random_.below(slots_max)),
                                   derive_ulid("question", key)};
    const asked_question one{.author = {2, derive_ulid("author", std::to_string(client))},
                             .is_blocked = random_.chance(300'000)};
    question::submit what{
        .details = {.id = id,
                    .listing_id = {id.slot, derive_ulid("questioned listing")},
                    .seller_id = seller,
                    .author = {.id = one.author},
                    .text = std::string(one.is_blocked ? "Do you take a bribe?" : "Is it red?"),
                    .created_at = {}},
        .blocked_words = {"bribe"}};
    send(command_of<question::command>(id, one.author, std::move(what), key),
         [this, client, id, one](const client_response& response) {
           if (response && !*response)
             report_violation("A1", "a question was " + describe_outcome(response));
           if (response && *response) asked_.emplace(id, one);
           schedule_next(client);
         });
  }

  std::map<question::question_id, asked_question> asked_;
};

}  // namespace

std::unique_ptr<workload> make_question_workload(simulated_cluster& cluster) {
  return std::make_unique<question_workload>(cluster);
}

}  // namespace resalehub::simulation
