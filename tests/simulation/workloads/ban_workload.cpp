// The workload "bans": moderators suspend, ban and reinstate one person while others open chat
// rooms with that person. Checks that every room ends up with the account's standing, and that the
// audit log is an unbroken chain with each acknowledged command exactly once.

#include <set>

#include "actors/accounts/user/user.hpp"
#include "actors/community/room.hpp"
#include "actors/runtime/feed/audit_log.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class ban_workload final : public client_workload {
 public:
  explicit ban_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "bans", .pause_ms = 2000, .actions_max = 6}) {}

  void start() override {
    const user::sign_up command{.profile = {.email = "eve@example.org", .display_name = "Eve"},
                                .password_hash = "hash"};
    send(command_of<user::command>(person_, gateway_caller, command, "sign up"),
         [this](const client_response& response) {
           if (response && *response) client_workload::start();
         },
         {.timeout_ms = 300'000});
  }

  void check() override {
    check_eventually("U4", delivery_limit_ns, [this] { return find_outdated_room(); });
    std::multiset<std::string> recorded;
    audit_log::verification found;
    for (keys::partition_number p = 0; p < cluster_.partition_count(); ++p) {
      audit_log::chain_verifier verifier{audit_log::topic::staff, p, {}};
      scan blocks;
      blocks.index = index_of(audit_log::topic::staff);
      blocks.limit = all_rows;
      blocks.partition = p;
      for (const auto& row : rows_of(1, blocks)) {
        verifier.add_row(row);
        for (const auto& one : audit_log::read_block(row.value).entries)
          recorded.insert(one.action);
      }
      verifier.finish(found);
    }
    for (const auto& one : found.violations) report_violation("R5", "audit log of " + one);
    for (const auto& key : acknowledged_)
      if (recorded.count(key) != 1) report_violation("K1", key + " is not audited exactly once");
  }

 private:
  void act(std::uint32_t client) override {
    const auto key = fresh_key();
    if (rooms_.size() < 3 && random_.chance(300'000)) return open_room(client, key);
    auto request = command_of<user::command>(
        person_, staff_caller, user::set_standing{static_cast<account_standing>(random_.below(3))},
        key);
    request.staff_request = packed(audit_log::staff_request{.by = {}, .route = key});
    send(request, [this, client, key](const client_response& response) {
      if (response && *response) acknowledged_.push_back(key);
      schedule_next(client);
    });
  }

  void open_room(std::uint32_t client, const std::string& key) {
    const user_id buyer{derive_slot(key), derive_ulid("buyer", key)};
    const listing_id about{person_.slot, derive_ulid("listing", key)};
    const auto id = room::derive_id(buyer, about, {});
    send(command_of<room::command>(
             id, buyer, room::open{{.listing = about, .buyer = buyer, .seller = person_}}, key),
         [this, client, id](const client_response& response) {
           if (response && *response) rooms_.push_back(id);
           schedule_next(client);
         });
  }

  std::string find_outdated_room() {
    if (rooms_.empty()) return {};
    const auto account =
        response_of(1, query_of<user::query>(person_, gateway_caller, user::read_session{1}));
    user::session_validity now{};
    if (!account || !*account || !unpack((*account)->bytes, now)) return "the account is gone";
    for (const auto& id : rooms_) {
      const auto key = fresh_key();
      const auto posted =
          response_of(1, command_of<room::command>(id, person_, room::post{key, "Hello"}, key));
      if (refused_with(posted, code::account_suspended) != now.rights.is_suspended)
        return "against the account's standing, a message was " + describe_outcome(posted);
    }
    return {};
  }

  const user_id person_ = user::id_for_signup("bans", "eve@example.org");
  std::vector<room_id> rooms_;
  std::vector<std::string> acknowledged_;
};

}  // namespace

std::unique_ptr<workload> make_ban_workload(simulated_cluster& cluster) {
  return std::make_unique<ban_workload>(cluster);
}

}  // namespace resalehub::simulation
