// The workload "erasures": people sign up, chat with a partner in another partition and delete
// their accounts, while the partner keeps using the room. Checks that each deletion ends, that no
// replica and no loaded entity has the person's texts afterwards, and that the partner's texts are
// kept.

#include <map>

#include "actors/accounts/deletion.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/community/room.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/stored_text.hpp"

namespace resalehub::simulation {
namespace {

class erasure_workload final : public client_workload {
 public:
  explicit erasure_workload(simulated_cluster& cluster)
      : client_workload(
            cluster, {.name = "erasures", .pause_ms = 400, .actions_max = 2 * actions_of_a_life}) {}

  void check() override {
    int polls = 0;
    for (const auto& one : deleted_)
      check_eventually("V1", 4 * delivery_limit_ns, [&] {
        if (++polls % 30 == 0) advance_clocks(std::chrono::hours{1});
        return find_remains(one);
      });
    cluster_.counts()["erased accounts"] += deleted_.size();
  }

 private:
  static constexpr std::uint32_t actions_of_a_life = 10;
  static constexpr std::uint32_t deleting_action = 5;

  struct life {
    std::string canary;
    user_id person;
    user_id partner;
    room_id room;
    std::uint32_t actions = 0;
  };

  life start_life() {
    const auto key = fresh_key();
    const user_id partner{derive_slot("partner", key), derive_ulid("partner", key)};
    return {.canary = "canary-" + key + "-text",
            .person = user::id_for_signup(key, {}),
            .partner = partner,
            .room = room::derive_id(partner, {}, {})};
  }

  request_envelope next_request(const life& one) {
    const auto key = fresh_key();
    switch (one.actions) {
      case 0:
        return command_of<user::command>(
            one.person, gateway_caller,
            user::sign_up{
                .profile = {.email = one.canary + "@example.org", .display_name = one.canary},
                .password_hash = one.canary},
            key);
      case 1:
        return command_of<room::command>(
            one.room, one.partner, room::open{{.buyer = one.partner, .seller = one.person}}, key);
      case 2: return command_of<room::command>(one.room, one.partner, room::post{key, "kept"}, key);
      case 3:
      case 4:
        return command_of<room::command>(one.room, one.person, room::post{key, one.canary}, key);
      case deleting_action:
        return command_of<deletion::command>(
            deletion::derive_id(one.person), one.person,
            deletion::request{.grace_ms = milliseconds{200}, .quiet_ms = milliseconds{500}}, key);
      default:
        return command_of<room::command>(one.room, one.partner, room::mute{one.actions % 2 == 0},
                                         key);
    }
  }

  void act(std::uint32_t client) override {
    auto& one = lives_[client];
    if (one.actions % actions_of_a_life == 0) one = start_life();
    send(next_request(one), [this, client, &one](const client_response& response) {
      if (response && !*response && !refused_with(response, code::gone))
        report_violation("A1", "a command was " + describe_outcome(response));
      if (response && one.actions == deleting_action) deleted_.push_back(one);
      one.actions = response ? one.actions + 1 : 0;
      schedule_next(client);
    });
  }

  bool shows(const request_envelope& query, const std::string& text) {
    const auto response = response_of(1, query);
    return response && *response && (*response)->bytes.find(text) != std::string::npos;
  }

  std::string find_remains(const life& one) {
    if (!shows(query_of<deletion::query>(deletion::derive_id(one.person), operator_caller,
                                         deletion::read{}),
               "erased"))
      return to_text(one.person) + " is not erased";
    if (shows(query_of<room::query>(one.room, one.partner, room::read{}), one.canary))
      return to_text(one.room) + " shows " + one.canary;
    scan messages;
    messages.index = room::messages_index(one.room);
    messages.slot = one.room.slot;
    if (const auto rows = rows_of(1, messages);
        rows.size() != 3 || rows[0].value.find("kept") == std::string::npos)
      return to_text(one.room) + " has lost messages";
    std::size_t rows = 0;
    for (machine_number machine = 1; machine <= cluster_.machines(); ++machine)
      cluster_.read_state(cluster_.at(machine), [&](const state_store& store) {
        rows += testing::count_rows_with(store, one.canary);
      });
    return rows == 0 ? "" : std::to_string(rows) + " rows contain " + one.canary;
  }

  std::map<std::uint32_t, life> lives_;  ///< by client
  std::vector<life> deleted_;
};

}  // namespace

std::unique_ptr<workload> make_erasure_workload(simulated_cluster& cluster) {
  return std::make_unique<erasure_workload>(cluster);
}

}  // namespace resalehub::simulation
