// The workload "members": people race for the places of one invitation and ask for approval, while
// staff decide and revoke. Checks that the invitation admits no more people than it has places and
// none after its revocation, that nothing but staff undoes a removal, and that `verify` agrees.
// A newcomer signs up with a second invitation, and must become a member without a further request.

#include <set>

#include "actors/accounts/user/user.hpp"
#include "actors/membership/member_invitation.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

class member_workload final : public client_workload {
 public:
  explicit member_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "members", .pause_ms = 1000, .actions_max = 10}) {}

  void start() override {
    for (std::uint64_t n = 0; n < people_count; ++n) {
      const user::sign_up command{.profile = {.email = email_of(n), .display_name = "Member"},
                                  .password_hash = "hash"};
      prepare(command_of<user::command>(person_at(n), gateway_caller, command, "sign up"));
    }
    const member_invitation::issue command{person_at(0),
                                           {.label = "Choir", .uses_max = places, .days = 365}};
    prepare(command_of<member_invitation::command>(invitation_, staff_caller, command, "issue"));
    prepare(command_of<member_invitation::command>(for_newcomer_, staff_caller, command, "second"));
  }

  void check() override {
    if (counted_.size() > places) report_violation("members", "the invitation was used too often");
    for (const auto n : removed_)
      if (!read_facts(n).is_removed)
        report_violation("members", email_of(n) + " is back after removal");
    for (const auto n : admitted_) {
      const auto facts = read_facts(n);
      if (facts.granted == market::admission::everybody && !facts.is_removed)
        report_violation("members", email_of(n) + " has lost an acknowledged membership");
    }
    check_eventually("members", delivery_limit_ns, [this] {
      if (has_newcomer_ && read_facts(newcomer).granted != market::admission::invited)
        return std::string{"the newcomer's invitation was not used"};
      const auto found = verify::check_invariants(read_market_facts()->facts()).violations;
      return found.empty() ? std::string{} : to_json(found.front());
    });
  }

 private:
  static constexpr std::uint64_t people_count = 6;
  static constexpr std::uint64_t newcomer = people_count;
  static constexpr std::uint32_t places = 3;

  static std::string email_of(std::uint64_t n) {
    return "member" + std::to_string(n) + "@example.org";
  }
  static user_id person_at(std::uint64_t n) { return user::id_for_signup("members", email_of(n)); }

  void prepare(resalehub::request_envelope request) {
    send(std::move(request),
         [this](const client_response& response) {
           if (response && *response && ++prepared_ == people_count + 2) client_workload::start();
         },
         {.timeout_ms = 300'000});
  }

  template <class Command, class What>
  void attempt(const entity_id& to, const entity_id& by, What what, std::function<void()> done) {
    send(command_of<Command>(to, by, what, fresh_key()), [done](const client_response& response) {
      if (response && *response) done();
    });
  }

  void act(std::uint32_t client) override {
    const auto n = random_.below(people_count);
    const auto choice = random_.below(20);
    if (choice == 0)
      attempt<member_invitation::command>(invitation_, staff_caller, member_invitation::revoke{},
                                          [this] { is_revoked_ = true; });
    else if (choice < 5) decide_on(n);
    else if (choice < 9)
      attempt<user::command>(person_at(n), person_at(n), user::request_membership{"Hello"}, [] {});
    else if (choice < 12) sign_up_newcomer();
    else if (choice < 15) reserve_and_use_invitation(n);
    else use_invitation(n);
    schedule_next(client);
  }

  void sign_up_newcomer() {
    const user::sign_up command{.profile = {.email = email_of(newcomer), .display_name = "New"},
                                .password_hash = "hash",
                                .invitation = for_newcomer_};
    attempt<user::command>(person_at(newcomer), gateway_caller, command,
                           [this] { has_newcomer_ = true; });
  }

  /// Staff always decide alike on a person, so the order of their commands does not matter.
  void decide_on(std::uint64_t n) {
    const bool removes = n % 2 == 0;
    const user::decide_membership command{removes ? user::membership_status::removed
                                                  : user::membership_status::approved};
    attempt<user::command>(person_at(n), staff_caller, command,
                           [this, n, removes] { (removes ? removed_ : admitted_).insert(n); });
  }

  void reserve_and_use_invitation(std::uint64_t n) {
    attempt<member_invitation::command>(invitation_, gateway_caller,
                                        member_invitation::reserve_place{person_at(n)}, [this, n] {
                                          if (!stopped()) use_invitation(n);
                                        });
  }

  void use_invitation(std::uint64_t n) {
    const auto join = [this, n, was_revoked = is_revoked_] {
      if (was_revoked) report_violation("members", "a revoked invitation admitted " + email_of(n));
      counted_.insert(n);
      attempt<user::command>(person_at(n), gateway_caller, user::join_by_invitation{invitation_},
                             [this, n] { admitted_.insert(n); });
    };
    attempt<member_invitation::command>(invitation_, gateway_caller,
                                        member_invitation::redeem{person_at(n)}, join);
  }

  closed_market::account_facts read_facts(std::uint64_t n) {
    const auto response =
        response_of(1, query_of<user::query>(person_at(n), gateway_caller, user::read_session{1}));
    user::session_validity session{};
    if (!response || !*response || !unpack((*response)->bytes, session)) return {};
    return session.rights.membership;
  }

  const member_invitation_id invitation_{person_at(0).slot, derive_ulid("members")};
  const member_invitation_id for_newcomer_{person_at(0).slot, derive_ulid("newcomer")};
  std::uint64_t prepared_ = 0;
  bool has_newcomer_ = false;
  bool is_revoked_ = false;
  std::set<std::uint64_t> counted_, admitted_, removed_;
};

}  // namespace

std::unique_ptr<workload> make_member_workload(simulated_cluster& cluster) {
  return std::make_unique<member_workload>(cluster);
}

}  // namespace resalehub::simulation
