// The workload "notices": visitors report questions and write to support, rules block questions,
// moderators decide cases and restrict an account, and the people appeal. Checks that each
// restriction has exactly one statement of reasons, which is notified and mailed once, and that
// each notice gets one receipt and one decision.

#include <map>
#include <set>

#include "actors/accounts/user/user.hpp"
#include "actors/catalog/question.hpp"
#include "actors/community/inbox.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/sandbox/sandbox_outbox.hpp"
#include "actors/staff/content_notice.hpp"
#include "actors/staff/restriction.hpp"
#include "actors/staff/support_ticket.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class notice_workload final : public client_workload {
 public:
  explicit notice_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "notices", .pause_ms = 700, .actions_max = 12}) {}

  void start() override {
    const user::sign_up command{.profile = {.email = "nora@example.org", .display_name = "Nora"},
                                .password_hash = "hash"};
    send(step(person_, gateway_caller, command),
         [this](const client_response& response) {
           is_signed_up_ = response && *response;
           if (is_signed_up_) client_workload::start();
         },
         {.timeout_ms = 300'000});
  }

  void check() override {
    if (!is_signed_up_) return;
    check_eventually("notices", delivery_limit_ns, [this] {
      for (const auto& one : questions_) decide_if_open(one);
      auto wrong = find_unanswered_visitor();
      return wrong.empty() ? find_wrong_statement() : wrong;
    });
  }

 private:
  using outcome = moderation_case::outcome;

  /// The restrictions that one issuer has imposed.
  struct imposed_restrictions {
    std::set<std::uint64_t> seen;  ///< the versions of the issuer in its replies
    std::size_t unknown = 0;       ///< requests without a response
  };

  template <class What>
  request_envelope step(const entity_id& to, const entity_id& by, What what) {
    return command_of<std::variant<What>>(to, by, std::move(what), fresh_key());
  }
  response_callback then_next(std::uint32_t client) {
    return [this, client](const client_response&) { schedule_next(client); };
  }
  static moderation::submission as_seen(const moderation::content& content) {
    return {.content = content, .standing = {}};
  }
  static moderation_case::claim claim_by(const user_id& by) {
    return {{by, true}, milliseconds{20}};
  }

  // -- clients ------------------------------------------------------------------------------------

  void act(std::uint32_t client) override {
    const auto draw = random_.below(12);
    if (questions_.empty() || draw == 0) return ask(client);
    if (draw <= 3) return send_notice(client, random_.one_of(questions_));
    if (draw <= 6) return moderate(client, random_.one_of(questions_));
    if (draw <= 8) return set_standing(client);
    if (draw <= 10) return appeal(client);
    write_to_support(client);
  }

  void ask(std::uint32_t client) {
    const auto key = fresh_key();
    const question::question_id id{derive_slot("noticed", key), derive_ulid("noticed", key)};
    const bool is_blocked = random_.chance(300'000);
    const question::submit what{
        .details = {.id = id,
                    .listing_id = {id.slot, derive_ulid("noticed listing")},
                    .seller_id = moderator_,
                    .author = {.id = person_},
                    .text = "Is it real?",
                    .created_at = {}},
        .screening = {.action = is_blocked ? moderation::rule_action::block
                                           : moderation::rule_action::allow}};
    send(step(id, person_, what), [this, client, id, is_blocked](const client_response& response) {
      auto& imposed = imposed_[moderation::case_of(id)];
      if (is_blocked && !response) ++imposed.unknown;
      if (is_blocked && response && *response) imposed.seen.insert(0);
      if (!is_blocked && response && *response)
        questions_.push_back({moderation::content_kind::question, id, 0, person_, "Is it real?"});
      schedule_next(client);
    });
  }

  void send_notice(std::uint32_t client, const moderation::content& about) {
    const content_notice::notice_id id{about.entity.slot, derive_ulid("notice", fresh_key())};
    const content_notice::submit what{.seen = as_seen(about),
                                      .allegation = {moderation_case::policy::fraud, "A fake"},
                                      .contact = visitor_};
    send(step(id, gateway_caller, what), [this, client, id](const client_response& response) {
      if (response && *response) notices_.push_back(id);
      schedule_next(client);
    });
  }

  void moderate(std::uint32_t client, const moderation::content& about) {
    const auto id = moderation::case_of(about.entity);
    const user_id by{3, derive_ulid("moderator of notices", std::to_string(client))};
    const auto chosen =
        std::array{outcome::approve, outcome::reject, outcome::remove}.at(random_.below(3));
    const auto decide = step(id, staff_caller,
                             moderation_case::decide_{by, {chosen, moderation_case::policy::spam}});
    const auto count = [this, client, id, chosen](const client_response& response) {
      if (chosen == outcome::remove && !response) ++imposed_[id].unknown;
      if (chosen == outcome::remove && response && *response)
        imposed_[id].seen.insert((*response)->version);
      schedule_next(client);
    };
    // Only `claim` reaches the appeal about hidden content.
    send(random_.chance(500'000)
             ? step(id, staff_caller, moderation_case::take_up{as_seen(about), claim_by(by)})
             : step(id, staff_caller, claim_by(by)),
         [this, decide, count](const client_response&) { send(decide, count); });
  }

  static restriction::measure measure_of(account_standing standing) {
    return standing == account_standing::banned ? restriction::measure::account_banned
                                                : restriction::measure::account_suspended;
  }

  /// The account has no events but the changes of its standing.
  void set_standing(std::uint32_t client) {
    const auto to = static_cast<account_standing>(random_.below(3));
    const user::set_standing what{
        .standing = to,
        .statement = restriction::statement{measure_of(to), restriction::category::spam}};
    send(step(person_, staff_caller, what), [this, client, to](const client_response& response) {
      if (to != account_standing::good && !response) ++imposed_[person_].unknown;
      if (to != account_standing::good && response && *response)
        imposed_[person_].seen.insert((*response)->version);
      schedule_next(client);
    });
  }

  scan restriction_rows() const {
    return {.index = restriction::person_restrictions_index(person_),
            .limit = 1000,
            .slot = person_.slot};
  }

  void appeal(std::uint32_t client) {
    list(restriction_rows(), [this, client](const client_rows& rows) {
      if (!rows || !*rows || (*rows)->empty()) return schedule_next(client);
      const auto& row = (*rows)->at(random_.below(std::min<std::size_t>((*rows)->size(), 3)));
      const auto id = *row_key::id_at_end<restriction::restriction_id>(row.key);
      const auto answer =
          step(id, staff_caller,
               restriction::answer_appeal{
                   {moderator_},
                   {static_cast<restriction::appeal_decision>(random_.below(2)), "Checked"}});
      send(step(id, gateway_caller, restriction::appeal{{"Why?"}}),
           [this, client, answer](const client_response&) { send(answer, then_next(client)); });
    });
  }

  void write_to_support(std::uint32_t client) {
    const auto key = fresh_key();
    const support_ticket::support_ticket_id id{derive_slot("ticket", key),
                                               derive_ulid("ticket", key)};
    const auto answer = step(id, staff_caller, support_ticket::post{{"Try again"}});
    const auto count = [this, client, id](const client_response& response) {
      if (response && *response) answered_tickets_.push_back(id);
      schedule_next(client);
    };
    send(step(id, gateway_caller, support_ticket::open_for_visitor{{"Help", "Please"}, visitor_}),
         [this, answer, count](const client_response&) { send(answer, count); });
  }

  // -- checks -------------------------------------------------------------------------------------

  template <class View, class Query>
  std::optional<View> read(const entity_id& id, const Query& query) {
    const auto found = response_of(1, query_of<std::variant<Query>>(id, staff_caller, query));
    if (!found || !*found) return std::nullopt;
    return decode_any_format<View>((*found)->bytes).value();
  }

  /// An approval imposes no restriction.
  void decide_if_open(const moderation::content& about) {
    const auto id = moderation::case_of(about.entity);
    const auto shown = read<moderation_case::view>(id, moderation_case::read{});
    if (!shown || shown->waiting_notices == 0) return;
    response_of(1, step(id, staff_caller, claim_by(moderator_)));
    response_of(1,
                step(id, staff_caller, moderation_case::decide_{moderator_, {outcome::approve}}));
  }

  /// Returns the names of the mails whose link leads to the entity.
  std::multiset<std::string> mails_about(const entity_id& id) {
    std::multiset<std::string> names;
    for (const auto& row :
         rows_of(1, {.index = sandbox_outbox::messages_index(messaging::channel::email),
                    .limit = 1000,
                    .slot = sandbox_outbox::derive_id(to_text(id)).slot})) {
      const auto mail = unpack_trusted<messaging::outgoing_message>(row.value);
      for (const auto& one : mail.notices)
        if (one.link.ends_with(to_text(id))) names.insert(one.name);
    }
    return names;
  }

  std::string find_unanswered_visitor() {
    using names = std::multiset<std::string>;
    for (const auto& id : notices_) {
      const auto shown = read<content_notice::view>(id, content_notice::read{});
      if (!shown || !shown->outcome) return to_text(id) + " has no decision";
      if (mails_about(id) != names{"notice.received", "notice.decided"})
        return to_text(id) + " has not one receipt and one decision in the mail";
    }
    for (const auto& id : answered_tickets_)
      if (mails_about(id) != names{"visitor_ticket.received", "visitor_ticket.answered"})
        return to_text(id) + " has not one receipt and one answer in the mail";
    return {};
  }

  std::string find_wrong_statement() {
    std::multiset<std::string> notified;
    for (const auto& row : rows_of(
             1,
             {.index = inbox::notifications_index(person_), .limit = 1000, .slot = person_.slot})) {
      const auto one = unpack_trusted<inbox::notification>(row.value).notice;
      notified.insert(one.name + one.link);
    }
    std::map<entity_id, std::size_t> statements;
    std::map<entity_id, std::vector<restriction::measure>> in_force;
    for (const auto& row : rows_of(1, restriction_rows())) {
      const auto id = *row_key::id_at_end<restriction::restriction_id>(row.key);
      const auto shown = read<restriction::view>(id, restriction::read{});
      if (!shown) return to_text(id) + " cannot be read";
      const auto& content = shown->statement.content;
      entity_id issuer = person_;
      if (content) issuer = content->case_id;
      ++statements[issuer];
      if (shown->status < restriction::phase::ended)
        in_force[issuer].push_back(shown->statement.measure);
      const auto mails = mails_about(id);
      const std::size_t answers = shown->status == restriction::phase::upheld ||
                                  shown->status == restriction::phase::reversed;
      if (notified.count("restriction.issued/restrictions/" + to_text(id)) != 1 ||
          mails.count("restriction.issued") != 1 || mails.count("restriction.decided") < answers ||
          mails.count("restriction.decided") > 1)
        return to_text(id) + " is not notified and mailed exactly once";
    }
    for (const auto& one : statements) imposed_.try_emplace(one.first);
    for (const auto& [issuer, imposed] : imposed_) {
      const auto count = statements[issuer];
      if (count < imposed.seen.size() || count > imposed.seen.size() + imposed.unknown)
        return to_text(issuer) + " has imposed " + std::to_string(imposed.seen.size()) +
               " restrictions, but issued " + std::to_string(count) + " statements";
      if (in_force[issuer] != measures_enforced_by(issuer))
        return "the statements in force are not those that " + to_text(issuer) + " enforces";
    }
    for (const auto& one : statements) cluster_.counts()["notices: statements"] += one.second;
    cluster_.counts()["notices: decided"] += notices_.size();
    return {};
  }

  std::vector<restriction::measure> measures_enforced_by(const entity_id& issuer) {
    if (issuer == person_) {
      const auto account = read<user::view>(person_, user::read_as_staff{});
      if (!account || account->privileges.standing == account_standing::good) return {};
      return {measure_of(account->privileges.standing)};
    }
    const auto shown = read<moderation_case::view>(issuer, moderation_case::read{});
    if (!shown || shown->target.content_status == moderation::content_status::approved) return {};
    return {restriction::measure::content_removed};
  }

  const user_id person_ = user::id_for_signup("notices", "nora@example.org");
  const user_id moderator_{3, derive_ulid("last moderator of notices")};
  const visitor_mail::contact visitor_{"vera@example.org", "en", true};
  bool is_signed_up_ = false;
  std::vector<moderation::content> questions_;  ///< that were public at first
  std::vector<content_notice::notice_id> notices_;
  std::vector<support_ticket::support_ticket_id> answered_tickets_;
  std::map<entity_id, imposed_restrictions> imposed_;  ///< by issuer
};

}  // namespace

std::unique_ptr<workload> make_notice_workload(simulated_cluster& cluster) {
  return std::make_unique<notice_workload>(cluster);
}

}  // namespace resalehub::simulation
