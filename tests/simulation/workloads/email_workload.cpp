// The workload "emails": clients sign up with few different e-mail addresses. Checks that each
// address belongs to at most one account, and that each response agrees with what happened.

#include <map>

#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/user/user.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

constexpr std::uint32_t addresses_max = 12;
constexpr virtual_ns address_every = 4 * second_ns;

class email_workload final : public client_workload {
 public:
  explicit email_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "emails", .pause_ms = 400, .actions_max = 30}) {}

  void check() override {
    check_eventually("U1", delivery_limit_ns, [this] {
      for (const auto& [address, owner] : owners_) {
        auto wrong = find_problem_of(address);
        if (!wrong.empty() || cluster_.first_violation()) return wrong;
      }
      return std::string();
    });
  }

 private:
  enum class sign_up_outcome { unknown, accepted, refused };
  struct sign_up {
    std::string key;
    std::string address;
    user_id id;
    sign_up_outcome outcome = sign_up_outcome::unknown;
    std::string grant;
  };

  /// Prefers the newest address, so that many clients want the same one.
  std::string draw_address() {
    const auto there =
        std::min<virtual_ns>(1 + cluster_.time().now() / address_every, addresses_max);
    constexpr std::uint32_t newest_per_million = 700'000;
    const auto any = static_cast<virtual_ns>(random_.below(static_cast<std::uint64_t>(there)));
    const auto which = random_.chance(newest_per_million) ? there - 1 : any;
    const auto written = std::string(random_.chance(500'000) ? "Anna" : "anna") +
                         std::to_string(which) + "@Example.org";
    return *email_claim::normalize_email(written);
  }

  void act(std::uint32_t client) override {
    sign_up one;
    one.key = fresh_key();
    one.address = draw_address();
    one.id = user::id_for_signup(one.key, one.address);
    owners_.try_emplace(one.address);
    sign_ups_.push_back(one);
    const auto number = sign_ups_.size() - 1;
    const auto request = command_of<user::command>(
        one.id, gateway_caller,
        user::sign_up{.profile = {.email = one.address, .display_name = "Anna"},
                      .password_hash = "hash"},
        one.key);
    // Some clients send the same request twice at once.
    if (random_.chance(200'000))
      send(request,
           [this, number](client_response response) { record_response(number, response); });
    send(request, [this, number, client](client_response response) {
      record_response(number, response);
      schedule_next(client);
    });
  }

  void record_response(std::size_t number, const client_response& response) {
    auto& one = sign_ups_[number];
    if (!response) return;
    if (!*response) {
      if (!refused_with(response, code::already_exists))
        return report_violation("A1", "a sign-up was " + describe_outcome(response));
      if (one.outcome == sign_up_outcome::accepted)
        return report_violation("K1",
                                one.key + " was accepted, then " + describe_outcome(response));
      one.outcome = sign_up_outcome::refused;
      return;
    }
    user::session_grant grant;
    const auto& bytes = (*response)->bytes;
    if (!unpack(bytes, grant) || grant.user_id != one.id)
      return report_violation("K1", one.key + " got the session of another account");
    if (one.outcome == sign_up_outcome::refused ||
        (one.outcome == sign_up_outcome::accepted && one.grant != bytes))
      return report_violation("K1", one.key + " got two different responses");
    one.outcome = sign_up_outcome::accepted;
    one.grant = bytes;
    auto& owner = owners_[one.address];
    if (owner && *owner != one.id)
      return report_violation("U1", one.address + " was given to two accounts");
    owner = one.id;
  }

  bool is_active(const sign_up& one, machine_number at) {
    const auto came =
        response_of(at, query_of<user::query>(one.id, gateway_caller, user::read_credentials{}));
    user::credentials there;
    return came && *came && unpack((*came)->bytes, there) && there.email == one.address;
  }

  machine_number any_machine() {
    return static_cast<machine_number>(1 + random_.below(cluster_.machines()));
  }

  std::string find_problem_of(const std::string& address) {
    const auto claim = response_of(
        any_machine(), query_of<email_claim::query>(email_claim::derive_id(address, {}),
                                                    gateway_caller, email_claim::read_owner{}));
    email_claim::owner owner;
    const bool claimed = claim && *claim && unpack((*claim)->bytes, owner);
    std::size_t active = 0;
    for (const auto& one : sign_ups_) {
      if (one.address != address) continue;
      const bool there = is_active(one, any_machine());
      if (cluster_.first_violation()) return {};
      active += there;
      const auto who = one.key + " for " + address;
      if (there && (!claimed || owner.user_id != one.id))
        return who + " is active, but does not own the address";
      if (!there && claimed && owner.user_id == one.id)
        return who + " owns the address, but has no account";
      if (!there && one.outcome == sign_up_outcome::accepted)
        return who + " was accepted, but the account does not exist";
      if (there && one.outcome == sign_up_outcome::refused)
        return who + " was refused, but the account exists";
      if (!claimed && one.outcome == sign_up_outcome::refused)
        return who + " was refused, but no account owns the address";
    }
    return active > 1 ? address + " has " + std::to_string(active) + " accounts" : std::string();
  }

  std::vector<sign_up> sign_ups_;
  std::map<std::string, std::optional<user_id>> owners_;
};

}  // namespace

std::unique_ptr<workload> make_email_workload(simulated_cluster& cluster) {
  return std::make_unique<email_workload>(cluster);
}

}  // namespace resalehub::simulation
