#include "gateway/providers/driver_connector.hpp"

#include "base/text.hpp"
#include "gateway/api/market/connections/service_options.hpp"
#include "gateway/gateway_settings.hpp"
#include "gateway/providers/sendcloud/integration.hpp"
#include "gateway/providers/service_checks.hpp"
#include "gateway/providers/stripe/platform.hpp"
#include "gateway/providers/test_mail.hpp"

namespace resalehub {
namespace {

constexpr std::size_t service_findings_max = 20;
/// The last four characters would give away too much of a shorter secret.
constexpr std::size_t hinted_secret_length_min = 16;
constexpr milliseconds long_mail_outage = std::chrono::hours{1};

struct service_findings final : check_report {
  void require(bool holds, const std::string& fact, const std::string& advice) override {
    if (!holds && failures.size() < service_findings_max) failures.push_back({fact, advice});
  }
  void recommend(bool holds, const std::string& fact, const std::string& advice) override {
    if (!holds && warnings.size() < service_findings_max) warnings.push_back({fact, advice});
  }
  std::vector<connections::service_finding> failures;
  std::vector<connections::service_finding> warnings;
};

connections::service_check failed_service_check(connections::service which, const problem& why,
                                                instant now) {
  return {.at = now, .passed = false, .findings = {{std::string{name_of(which)}, why.detail}}};
}

std::string end_of_secret(const std::string& secret) {
  if (secret.size() < hinted_secret_length_min) return {};
  const auto end = secret.substr(secret.size() - 4);
  return std::ranges::all_of(end, [](char c) { return c >= ' ' && c <= '~'; }) ? end : "";
}

/// The steps of one `service_connector::connect`.
class connection_steps {
 public:
  connection_steps(const connection_facts& facts, service_entry entry)
      : facts_(facts),
        ports_(facts.shared.ports),
        entry_(std::move(entry)),
        record_(facts.stored.of(entry_.service)),
        saved_(record_.saved.value_or(connections::connection{})),
        saved_values_(ports_.credentials->keys().open(saved_).value_or(option_values{})) {}

  result<connection_attempt> run() {
    TRY_VOID(prepare());
    connection_attempt attempt{.check =
                                   ports_.connector->check(facts_, entry_.service, entry_.values)};
    if (!attempt.check.passed) return attempt;
    TRY_VOID(add_webhooks(attempt));
    auto next = seal();
    if (!next && attempt.clean_up) attempt.clean_up(false);
    if (!next) return next.problem();
    attempt.change = connections::change{.service = entry_.service,
                                         .next = *next,
                                         .warnings = attempt.check.findings,
                                         .waits = must_wait(),
                                         .replaces = saved_.sealed};
    if (has_new_backup_secret_) attempt.sheet = make_sheet();
    return attempt;
  }

 private:
  result<done> prepare() {
    switch (entry_.service) {
      case connections::service::stripe:
      case connections::service::stripe_test: return prepare_stripe();
      case connections::service::sendcloud: return prepare_sendcloud();
      case connections::service::backups: choose_backup_secret(); return done{};
      case connections::service::pictures: return require_same_bucket();
      default: return done{};
    }
  }

  result<done> prepare_stripe() {
    keep_saved_value("stripe.api_secret");
    if (!entry_.values.contains("stripe.api_secret"))
      return problem{code::validation_failed, "Enter the secret key."};
    TRY(with_key, entered_options());
    TRY_VOID(default_settings_of(*with_key));  // checks the countries, as each start does
    TRY(account, stripe::read_platform_account(*with_key, ports_.clock));
    if (account.id.empty())
      return problem{code::forbidden, "Allow this restricted key to read your account."};
    entry_.account = account.id;
    TRY_VOID(require_account(facts_.recorded_account));
    TRY_VOID(require_account(saved_.label.account));
    for (const auto* name : {"stripe.webhook_secret", "stripe.connect_webhook_secret"})
      entry_.values[name] = stripe::awaited_webhook_secret;
    return done{};
  }

  result<done> prepare_sendcloud() {
    TRY(set, entered_options());
    TRY(integration, sendcloud::read_integration_id(*set));
    entry_.account = integration;
    return require_account(saved_.label.account);
  }

  result<done> add_webhooks(connection_attempt& attempt) {
    if (entry_.service == connections::service::sendcloud) return set_sendcloud_webhook(attempt);
    if (!entry_.values.contains("stripe.api_secret")) return done{};
    for (const auto& [name, secret] : saved_values_)
      if (has_same_destination() && name.ends_with("webhook_secret")) entry_.values[name] = secret;
    TRY(entered, entered_options());
    const std::shared_ptr<const options> set = std::move(entered);
    TRY(added, stripe::add_webhooks(*set, ports_.clock));
    for (const auto& [name, secret] : added.secrets) entry_.values[name] = secret;
    attempt.clean_up = [set, added, &clock = ports_.clock](bool is_saved) {
      stripe::remove_webhooks(*set, clock, is_saved ? added.replaced : added.created);
    };
    return done{};
  }

  /// An integration has one webhook, which the shop that the owner is leaving may still need.
  result<done> set_sendcloud_webhook(connection_attempt& attempt) const {
    TRY(set, entered_options());
    TRY(target, sendcloud::read_webhook_target(*set, entry_.account));
    if (target == sendcloud::webhook_target::other && !entry_.replaces_webhook) return done{};
    std::erase_if(attempt.check.findings,
                  [](auto& one) { return one.subject.ends_with("webhook"); });
    return sendcloud::install_webhook(*set, entry_.account);
  }

  bool must_wait() const {
    const bool repeats_sheet = saved_.awaits_sheet && saved_.label.host == entry_.host;
    return must_change_wait(record_, facts_.payments) && !has_same_destination() &&
           !repeats_sheet && !mends_mail();
  }

  /// While the saved server takes no mail, the wait would warn nobody. A thief could use a short
  /// outage, so another provider needs a long one.
  bool mends_mail() const {
    if (entry_.service != connections::service::mail) return false;
    const bool is_same_provider = saved_.label.host == entry_.host && has_same_sender_domain();
    const auto now = ports_.clock.now();
    if (!is_same_provider && now - facts_.mail_fails_since.value_or(now) < long_mail_outage)
      return false;
    const auto saved = with_browser_values(facts_.shared.current(), saved_values_);
    return !saved_values_.empty() && saved && !probe_mail_server(**saved);
  }

  bool has_same_sender_domain() const {
    const auto domain_of = [](const std::string& sender) {
      return sender.substr(sender.rfind('@') + 1);
    };
    return domain_of(saved_.label.account) == domain_of(entry_.account);
  }

  /// Another bucket gets another secret, so no sheet ever shows the secret of earlier backups.
  void choose_backup_secret() {
    has_new_backup_secret_ = !has_same_destination() || saved_values_.empty();
    if (has_new_backup_secret_) {
      entry_.values["backup.secret"] = random_digits(credential_keys::key_digits);
      entry_.values["backup.location"] = "s3:resalehub-" + random_digits(8);
    } else {
      keep_saved_value("backup.secret");
      keep_saved_value("backup.location");
    }
  }

  result<done> require_same_bucket() const {
    if (!record_.saved || has_same_destination()) return done{};
    return problem{code::forbidden, "The pictures are in " + saved_.label.host +
                                        ". Only the server's configuration can name another "
                                        "bucket, after you have copied them there."};
  }

  result<done> require_account(const std::string& account) const {
    const bool is_used = suits_payment_mode(entry_.service, facts_.payments);
    if (!is_used || account.empty() || account == entry_.account) return done{};
    return problem{code::forbidden, "These keys belong to the account " + entry_.account +
                                        ", but the market works with " + account + '.'};
  }

  bool has_same_destination() const {
    // The label leaves the user out, because some mail services use the password as its name.
    const auto user = saved_values_.find("mail.user");
    if (user != saved_values_.end() && user->second != entry_.values.at("mail.user")) return false;
    const bool corrects_sender =
        user != saved_values_.end() && facts_.payments.is_trial() && has_same_sender_domain();
    return saved_.label.host == entry_.host &&
           (saved_.label.account == entry_.account || corrects_sender) && !entry_.wants_new_sheet;
  }

  result<connections::connection> seal() const {
    auto& store = *ports_.credentials;
    if (store.keys().by_id.empty())
      TRY_VOID(store.add_key(random_digits(credential_keys::key_digits)));
    const auto keys = store.keys();
    connections::connection next{
        .service = entry_.service,
        .label = {.host = entry_.host,
                  .account = entry_.account,
                  .last_four = end_of_secret(entry_.values.at(entry_.secret_option)),
                  .saved_by = facts_.author,
                  .saved_at = ports_.clock.now()},
        .key_id = keys.by_id.begin()->first};
    if (has_new_backup_secret_) next.awaits_sheet = true;
    else next.awaits_sheet = saved_.awaits_sheet;
    // Of several keys, that of the backups is certain to be on the recovery sheet.
    const auto backups = facts_.stored.of(connections::service::backups).saved;
    if (backups && keys.by_id.contains(backups->key_id)) next.key_id = backups->key_id;
    TRY_VOID(store.add_key(keys.by_id.at(next.key_id)));  // an earlier write may have failed
    keys.seal(next, entry_.values, ports_.entropy);
    return next;
  }

  recovery_sheet make_sheet() const {
    const auto keys = ports_.credentials->keys();
    std::string all;
    for (const auto& [id, key] : keys.by_id) all += (all.empty() ? "" : " ") + key;
    return {.location = entry_.values.at("backup.location"),
            .s3_region = entry_.values.at("backup.s3_region"),
            .backup_secret = entry_.values.at("backup.secret"),
            .credentials_key = all};
  }

  void keep_saved_value(const std::string& name) {
    if (saved_values_.contains(name)) entry_.values.emplace(name, saved_values_.at(name));
  }
  result<std::unique_ptr<const options>> entered_options() const {
    return with_browser_values(facts_.shared.current(), entry_.values);
  }
  std::string random_digits(std::size_t count) const {
    std::string bytes(count / 2, '\0');
    ports_.entropy.fill_with_random_bytes(bytes.data(), bytes.size());
    return to_hex(bytes);
  }

  const connection_facts& facts_;
  const gateway_ports& ports_;
  service_entry entry_;
  const connections::service_record record_;
  const connections::connection saved_;
  const option_values saved_values_;  ///< empty if this node lacks their key
  bool has_new_backup_secret_ = false;
};

}  // namespace

connections::service_check driver_connector::check(const connection_facts& facts,
                                                   connections::service which,
                                                   const option_values& values) const {
  const auto& shared = facts.shared;
  const auto merged = with_browser_values(shared.current(), values);
  if (!merged) return failed_service_check(which, merged.problem(), shared.now());
  const auto& set = **merged;
  const auto& ports = shared.ports;
  service_findings found;
  switch (which) {
    using enum connections::service;
    case mail:
      check_mail_service(set, facts.author_email, ports.clock, ports.entropy, found);
      break;
    case stripe:
    case stripe_test: check_payment_service(set, ports.clock, found); break;
    case sendcloud: check_carrier_service(set, ports.clock, found); break;
    case backups: ports.check_backups(set, found); break;
    case pictures: ports.check_picture_bucket(set, found); break;
    case sign_in: check_sign_in_service(set, ports.clock, found); break;
  }
  const bool passed = found.failures.empty();
  return {.at = shared.now(),
          .passed = passed,
          .findings = passed ? found.warnings : found.failures};
}

connection_attempt driver_connector::connect(const connection_facts& facts,
                                             service_entry entry) const {
  const auto which = entry.service;
  auto attempt = connection_steps{facts, std::move(entry)}.run();
  if (!attempt)
    return {.check = failed_service_check(which, attempt.problem(), facts.shared.now())};
  return *std::move(attempt);
}

}  // namespace resalehub
