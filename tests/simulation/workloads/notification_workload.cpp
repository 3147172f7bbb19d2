// The workload "notifications": sellers get questions from all partitions, while they turn their
// digest on and off. Checks that each acknowledged question is once in the seller's inbox and once
// in an e-mail, and that no other question is there twice. Sellers whose address has bounced get
// no e-mail.

#include <map>
#include <set>

#include "actors/catalog/question.hpp"
#include "actors/community/inbox.hpp"
#include "actors/sandbox/sandbox_outbox.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class notification_workload final : public client_workload {
 public:
  explicit notification_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "notifications", .pause_ms = 500, .actions_max = 20}) {}

  void check() override {
    // A partition's time never goes back, so a held e-mail waits until the clock has caught up with
    // its largest jump.
    const auto jump_ns = cluster_.options().has(fault_class::clocks) ? 600 * second_ns : 0;
    for (const auto& entry : questions_)
      check_eventually("notifications", delivery_limit_ns + jump_ns,
                       [&] { return find_problem(entry.first); });
  }

 private:
  void act(std::uint32_t client) override {
    const auto name = std::to_string(client);
    const user_id owner{derive_slot("notified", name), derive_ulid("notified", name)};
    if (random_.chance(700'000)) return ask_question(client, owner);
    if (random_.chance(200'000)) return bounce_and_ask(client);
    inbox::preferences chosen;
    if (random_.chance(500'000)) chosen.digest_at = "08:00";
    send(random_.chance(500'000) ? contact_of(owner)
                                 : to_inbox(owner, inbox::set_preferences{chosen}),
         [this, client](const client_response&) { schedule_next(client); });
  }

  void bounce_and_ask(std::uint32_t client) {
    const auto name = std::to_string(client);
    const user_id owner{derive_slot("bouncing", name), derive_ulid("bouncing", name)};
    const inbox::set_mail_status bounce{.email = to_text(owner),
                                        .status = inbox::mail_status::bounced};
    const auto ask_if_blocked = [this, client, owner](const client_response& response) {
      if (!response || !*response) return schedule_next(client);
      bounced_.insert(owner);
      ask_question(client, owner);
    };
    send(contact_of(owner), [this, owner, bounce, ask_if_blocked](const client_response&) {
      send(command_of<inbox::command>(messaging::inbox_of(owner), operator_caller, bounce,
                                      fresh_key()),
           ask_if_blocked);
    });
  }

  void ask_question(std::uint32_t client, const user_id& owner) {
    const auto key = fresh_key();
    const listing_id about{static_cast<slot_number>(random_.below(slots_max)),
                           derive_ulid("notifying", key)};
    const question::question_id id{about.slot, about.unique};
    const user_id author{2, derive_ulid("curious author")};
    const question::submit what{.details = {.id = id,
                                            .listing_id = about,
                                            .seller_id = owner,
                                            .author = {.id = author},
                                            .text = "Is it red?",
                                            .created_at = {}}};
    send(command_of<question::command>(id, author, what, key),
         [this, client, owner, about](const client_response& response) {
           questions_[owner]["/listings/" + to_text(about)] = response && *response;
           schedule_next(client);
         });
  }

  request_envelope to_inbox(const user_id& owner, const inbox::command& what) {
    return command_of<inbox::command>(messaging::inbox_of(owner), owner, what, fresh_key());
  }
  request_envelope contact_of(const user_id& owner) {
    return to_inbox(
        owner, inbox::update_contact{.email = to_text(owner), .locale = {}, .user_version = 1});
  }

  template <class Row>
  std::vector<Row> read_all(machine_number machine, const std::string& index, slot_number slot) {
    scan all;
    all.index = index;
    all.slot = slot;
    all.limit = 10'000;
    std::vector<Row> rows;
    for (const auto& row : rows_of(machine, all))
      if (!unpack(row.value, rows.emplace_back()))
        report_violation("notifications", "a row is damaged");
    return rows;
  }

  std::string find_problem(const user_id& owner) {
    const auto machine = static_cast<machine_number>(1 + random_.below(cluster_.machines()));
    // These two release the e-mails that are still held.
    response_of(machine, contact_of(owner));
    response_of(machine, to_inbox(owner, inbox::set_preferences{}));
    std::map<std::string, int> shown, mailed;
    for (const auto& one :
         read_all<inbox::notification>(machine, inbox::notifications_index(owner), owner.slot))
      ++shown[one.notice.link];
    for (const auto& mail : read_all<messaging::outgoing_message>(
             machine, sandbox_outbox::messages_index(messaging::channel::email),
             sandbox_outbox::derive_id(to_text(owner)).slot))
      for (const auto& one : mail.notices) mailed[one.link] += mail.to == to_text(owner);
    if (cluster_.first_violation()) return {};
    for (const auto& [link, is_acknowledged] : questions_[owner])
      if (mailed[link] != (bounced_.contains(owner) ? 0 : shown[link]) || shown[link] > 1 ||
          (is_acknowledged && shown[link] == 0))
        return "the question about " + link + " has " + std::to_string(shown[link]) +
               " notifications and " + std::to_string(mailed[link]) + " e-mails";
    return {};
  }

  /// For each seller and link, whether the question was acknowledged.
  std::map<user_id, std::map<std::string, bool>> questions_;
  std::set<user_id> bounced_;
};

}  // namespace

std::unique_ptr<workload> make_notification_workload(simulated_cluster& cluster) {
  return std::make_unique<notification_workload>(cluster);
}

}  // namespace resalehub::simulation
