// The workload "sign_in": clients guess a one-time code, and three accounts compete for two phone
// numbers. Checks that the code allows five wrong tries and one success at most (U5), and that in
// the end a number is claimed by exactly the account that has it (U1). In a fourth account, a
// second session sets up all that it can while the owner changes the password. Checks that none of
// it is left (U4).

#include <set>

#include "actors/accounts/deletion.hpp"
#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/one_time_code.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/integration/webhook_endpoint.hpp"
#include "base/encoding/format_codec.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class sign_in_workload final : public client_workload {
 public:
  explicit sign_in_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "sign_in", .pause_ms = 500, .actions_max = 14}) {}

  void start() override {
    client_workload::start();
    break_in(0);
  }

  void check() override {
    if (has_new_password_)
      check_eventually("U4", delivery_limit_ns, [this] { return find_trace_of_intruder(); });
    check_eventually("U1", delivery_limit_ns, [this] {
      for (const std::string phone : phones) {
        const auto claim = fetch<email_claim::owner>(query_of<email_claim::query>(
            email_claim::derive_id(phone, {}), gateway_caller, email_claim::read_owner{}));
        for (const auto* email : emails) {
          const auto id = user::id_for_signup("", email);
          const auto account = fetch<user::credentials>(
              query_of<user::query>(id, gateway_caller, user::read_credentials{}));
          if (account.sign_in.pending || (account.sign_in.phone == phone) != (claim.user_id == id))
            return "the claim of " + phone + " disagrees with " + email;
        }
      }
      return std::string();
    });
  }

 private:
  static constexpr std::array emails{"a@phones.example", "b@phones.example", "c@phones.example"};
  static constexpr std::array phones{"+491510000001", "+491510000002"};
  static constexpr auto victim_email = "victim@phones.example";
  static constexpr auto intruder_phone = "+491510000003";
  static constexpr auto intruder_identity = "intruder at the provider";

  template <class Answer>
  Answer fetch(const request_envelope& query) {
    Answer found{};
    const auto response = response_of(1, query);
    return response && *response && unpack((*response)->bytes, found) ? found : Answer{};
  }

  template <class View>
  result<View> fetch_view(const request_envelope& query) {
    const auto response = response_of(1, query);
    if (!response || !*response) return problem{code::not_found, describe_outcome(response)};
    return decode_any_format<View>((*response)->bytes);
  }

  void act(std::uint32_t client) override {
    if (random_.chance(400'000)) return guess(client);
    const auto* email = emails[random_.below(emails.size())];
    const auto id = user::id_for_signup("", email);
    const auto next = [this, client](const client_response&) { schedule_next(client); };
    if (registered_.insert(id).second)
      return send(command_of<user::command>(id, gateway_caller,
                                            user::sign_up{{email, "Pat"}, "hash"}, email),
                  next);
    const user::set_identifier set{1, user::identifier::phone,
                                   phones[random_.below(phones.size())]};
    if (random_.chance(600'000))
      return send(command_of<user::command>(id, id, set, fresh_key()), next);
    send(command_of<user::command>(id, id, user::remove_identifier{1, set.which}, fresh_key()),
         next);
  }

  void guess(std::uint32_t client) {
    const one_time_code::recipient_id recipient{3, derive_ulid("recipient")};
    const one_time_code::code_id id{3, derive_ulid("code")};
    if (!is_issued_)
      return send(command_of<one_time_code::command>(recipient, gateway_caller,
                                                     one_time_code::issue{id, 0}, "issue"),
                  [this, client](const client_response& response) {
                    is_issued_ = is_issued_ || (response && *response);
                    schedule_next(client);
                  });
    const one_time_code::verify attempt{id, random_.below(5)};
    const bool must_fail = attempt.hash != 0 || wrong_tries_ >= one_time_code::tries_max;
    send(command_of<one_time_code::command>(recipient, gateway_caller, attempt, fresh_key()),
         [this, client, attempt, must_fail](const client_response& response) {
           if (attempt.hash != 0 && refused_with(response, code::invalid_otp)) ++wrong_tries_;
           if (response && *response && (must_fail || std::exchange(is_used_, true)))
             report_violation("U5", "a wrong, used or burned code was accepted");
           schedule_next(client);
         });
  }

  /// Sends the steps one after another. The gateway guards them against a concurrent new password.
  void break_in(std::size_t step) {
    using namespace std::chrono_literals;
    // No event has this type here, because the workload "webhooks" checks what the receiver gets.
    const webhook_endpoint::create hook{{"https://intruder.example", {"order.placed"}}};
    const std::vector<request_envelope> steps{
        command_of<user::command>(victim_, gateway_caller,
                                  user::sign_up{{victim_email, "Vic"}, "hash"}, "sign up"),
        command_of<user::command>(victim_, gateway_caller, user::open_session{}, "break in"),
        command_of<user::command>(victim_, victim_, user::create_key{"Mine", {"orders:read"}},
                                  "key"),
        command_of<webhook_endpoint::command>(endpoint_, victim_, hook, "endpoint"),
        command_of<deletion::command>(deletion::derive_id(victim_), victim_,
                                      deletion::request{24h * 3650, 1s}, "deletion")};
    if (step == steps.size()) return race_with_new_password();
    send(steps[step], [this, step](const client_response& response) {
      if (response && *response && !stopped()) break_in(step + 1);
    });
  }

  /// The account itself must defeat a claim that is still running.
  void race_with_new_password() {
    const auto claim = [this](user::identifier which, const char* value) {
      return command_of<user::command>(victim_, victim_, user::set_identifier{2, which, value},
                                       value);
    };
    send(claim(user::identifier::provider, intruder_identity),
         [this, claim](const client_response&) {
           const auto change_password = [this] {
             send(command_of<user::command>(
                      victim_, victim_, user::change_password{"hash", "new", 1}, "new password"),
                  [this](const client_response& response) {
                    has_new_password_ = response && *response;
                    if (has_new_password_ && !stopped()) enable_endpoint_late();
                  });
           };
           const bool races = random_.chance(500'000);
           send(claim(user::identifier::phone, intruder_phone),
                [races, change_password](const client_response&) {
                  if (!races) change_password();
                });
           if (races) change_password();
         });
  }

  /// A gateway has accepted this request before the new password, and does nothing more about it.
  void enable_endpoint_late() {
    send(command_of<webhook_endpoint::command>(endpoint_, victim_, webhook_endpoint::enable{0},
                                               "late"),
         [](const client_response&) {});
  }

  std::string find_trace_of_intruder() {
    const auto account = fetch<user::credentials>(
        query_of<user::query>(victim_, gateway_caller, user::read_credentials{}));
    if (account.sign_in.phone || account.sign_in.provider || account.sign_in.pending)
      return "the intruder's phone or provider is left";
    for (const auto* value : {intruder_phone, intruder_identity}) {
      const auto claim = fetch<email_claim::owner>(query_of<email_claim::query>(
          email_claim::derive_id(value, {}), gateway_caller, email_claim::read_owner{}));
      if (claim.user_id == victim_) return std::string{value} + " is still claimed";
    }
    for (const std::uint64_t session_or_key : {2, 3})
      if (fetch<user::session_validity>(
              query_of<user::query>(victim_, gateway_caller, user::read_session{session_or_key}))
              .alive)
        return "the intruder's session or API key is left";
    const auto endpoint = fetch_view<webhook_endpoint::view>(
        query_of<webhook_endpoint::query>(endpoint_, victim_, webhook_endpoint::read{}));
    if (!endpoint || endpoint->status != webhook_endpoint::phase::disabled)
      return "the intruder's webhook endpoint is not disabled";
    const auto planned = fetch_view<deletion::view>(
        query_of<deletion::query>(deletion::derive_id(victim_), victim_, deletion::read{}));
    if (!planned || planned->status != deletion::phase::none)
      return "the intruder's deletion is not cancelled";
    ++cluster_.counts()["break-ins ended"];
    return {};
  }

  const user_id victim_ = user::id_for_signup("", victim_email);
  const webhook_endpoint::endpoint_id endpoint_{victim_.slot, derive_ulid("intruder's endpoint")};
  bool has_new_password_ = false;
  std::set<user_id> registered_;
  bool is_issued_ = false;
  bool is_used_ = false;
  std::uint32_t wrong_tries_ = 0;
};

}  // namespace

std::unique_ptr<workload> make_sign_in_workload(simulated_cluster& cluster) {
  return std::make_unique<sign_in_workload>(cluster);
}

}  // namespace resalehub::simulation
