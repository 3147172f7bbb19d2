// The workload "questions": clients ask questions, which rules allow, hold or block. Moderators
// compete for the cases, and authors appeal. Checks that no case is lost, that no case or appeal is
// decided twice, and that a question is public in the end exactly if its case says so.

#include "actors/catalog/question.hpp"
#include "actors/staff/moderation_case.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

const user_id seller{1, derive_ulid("seller of questions")};
const user_id questioner{2, derive_ulid("author of questions")};

class question_workload final : public client_workload {
 public:
  explicit question_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "questions", .pause_ms = 500, .actions_max = 20}) {}

  void check() override {
    check_eventually("questions", delivery_limit_ns, [this] {
      for (const auto& one : asked_)
        if (auto wrong = find_difference(one); !wrong.empty() || cluster_.first_violation())
          return wrong;
      return std::string();
    });
  }

 private:
  struct asked_question {
    question::question_id id;
    moderation::rule_action action;
    int decisions = 0;  ///< acknowledged ones, including that of a blocking rule
  };

  std::string find_difference(const asked_question& one) {
    const auto machine = static_cast<machine_number>(1 + random_.below(cluster_.machines()));
    bool should_be_public = true;
    if (one.action != moderation::rule_action::allow) {
      const auto found = response_of(
          machine, query_of<moderation_case::query>(moderation::case_of(one.id), staff_caller,
                                                    moderation_case::read{}));
      if (!found || !*found) return to_text(one.id) + " has no case";
      const auto view = decode_any_format<moderation_case::view>((*found)->bytes).value();
      if (one.decisions > (view.ruling ? 1 : 0) + (view.appeal_ruling ? 1 : 0))
        return "a decision about " + to_text(one.id) + " was lost or made twice";
      should_be_public = view.target.content_status == moderation::content_status::approved;
    }
    const auto shown =
        response_of(machine, query_of<question::query>(one.id, seller, question::read{}));
    return shown && shown->ok() == should_be_public ? ""
                                                    : to_text(one.id) + " does not follow its case";
  }

  void act(std::uint32_t client) override {
    if (asked_.empty() || random_.chance(250'000)) return ask(client);
    const auto number = asked_.size() - 1 - random_.below(std::min<std::size_t>(asked_.size(), 3));
    if (random_.chance(600'000)) return moderate(client, number);
    send(to_case(number, questioner, moderation_case::appeal{{.text = "Why?"}}),
         [this, client](const client_response&) { schedule_next(client); });
  }

  void ask(std::uint32_t client) {
    const auto key = fresh_key();
    const question::question_id id{static_cast<slot_number>(random_.below(slots_max)),
                                   derive_ulid("question", key)};
    const auto& actions = enum_values<moderation::rule_action>;
    const auto action = actions.at(random_.below(actions.size()));
    const question::submit what{
        .details = {.id = id,
                    .listing_id = {id.slot, derive_ulid("questioned listing")},
                    .seller_id = seller,
                    .author = {.id = questioner},
                    .text = "Is it red?",
                    .created_at = {}},
        .screening = {.action = action}};
    send(command_of<question::command>(id, questioner, what, key),
         [this, client, id, action](const client_response& response) {
           if (response && !*response)
             report_violation("A1", "a question was " + describe_outcome(response));
           if (response && *response)
             asked_.push_back({id, action, action == moderation::rule_action::block ? 1 : 0});
           schedule_next(client);
         });
  }

  /// Decides even if the claim was refused: the case must refuse that, too.
  void moderate(std::uint32_t client, std::size_t number) {
    using moderation_case::outcome;
    const user_id by{3, derive_ulid("moderator", std::to_string(client))};
    const auto chosen =
        std::array{outcome::approve, outcome::reject, outcome::remove}.at(random_.below(3));
    const auto decide =
        to_case(number, staff_caller,
                moderation_case::decide_{by, {chosen, moderation_case::policy::spam}});
    const auto count = [this, client, number](const client_response& response) {
      if (response && *response) ++asked_[number].decisions;
      schedule_next(client);
    };
    send(to_case(number, staff_caller, moderation_case::claim{{by}, milliseconds{20}}),
         [this, decide, count](const client_response&) { send(decide, count); });
  }

  template <class Command>
  request_envelope to_case(std::size_t number, const entity_id& by, const Command& command) {
    return command_of<moderation_case::command>(moderation::case_of(asked_[number].id), by, command,
                                                fresh_key());
  }

  std::vector<asked_question> asked_;
};

}  // namespace

std::unique_ptr<workload> make_question_workload(simulated_cluster& cluster) {
  return std::make_unique<question_workload>(cluster);
}

}  // namespace resalehub::simulation
