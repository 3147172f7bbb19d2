// `resalehub doctor --providers`: checks the settings of the Stripe account. With a test key it
// then makes the calls of a sale through the drivers, and takes the money back. Blocks its thread.

#include <algorithm>
#include <future>

#include "base/text.hpp"
#include "gateway/providers/stripe/drivers.hpp"

namespace resalehub::stripe {
namespace {

/// The money of this test card is available at once, which the transfer needs.
constexpr auto trial_card = "pm_card_bypassPending";
/// In minor units. It is above the smallest charge in all currencies.
constexpr std::int64_t trial_price = 20'000;

class trial {
 public:
  trial(const account_settings& settings, const provider_parts& parts, check_report& out)
      : settings_(settings),
        clock_(parts.clock),
        out_(out),
        connection_(settings, parts, [this](const failure& why) { failures_.push_back(why); }) {}

  void run() {
    const auto platform = read("/v1/account");
    out_.require(platform.has_value(), "Stripe: the key",
                 explain("Check stripe.api_secret, stripe.url and the firewall."));
    if (!platform) return;
    check_platform(*platform);
    check_currencies(*platform);
    check_endpoints();
    if (settings_.is_live)
      return out_.recommend(false, "Stripe: no sale was tried, because the key is live",
                            "Run this command with the test keys of a sandbox, too.");
    if (const auto unit = platform->unit("default_currency")) try_sale({trial_price, *unit});
  }

 private:
  // -- blocking calls -----------------------------------------------------------------------------

  result<std::string> wait_for(const std::string& key,
                               const std::function<void(const port_call&)>& start) {
    failures_.clear();
    const auto outcome = std::make_shared<std::promise<result<std::string>>>();
    auto future = outcome->get_future();
    start({connection_, key,
           [outcome](result<std::string> got) { outcome->set_value(std::move(got)); }});
    return future.get();
  }

  std::optional<api_object> read(const std::string& path) {
    std::optional<api_object> found;
    const auto outcome = wait_for("trial", [&](const port_call& call) {
      call.get_existing({.path = path}, [&found, call](const api_object& object) {
        found = object;
        call.finish(std::string{});
      });
    });
    return outcome ? found : std::nullopt;
  }

  std::optional<psp::report> call_payments(const payment_id& id, const psp::request& request) {
    const auto bytes = wait_for(to_text(id), [&](const port_call& call) {
      std::visit([&](const auto& one) { perform(call, one); }, request);
    });
    psp::report report{};
    return bytes && unpack(*bytes, report) ? std::optional{report} : std::nullopt;
  }

  template <class Outcome>
  std::optional<Outcome> call_payouts(const std::string& key, const payout_port::request& request) {
    const auto bytes = wait_for(key, [&](const port_call& call) {
      std::visit([&](const auto& one) { perform(call, one); }, request);
    });
    payout_port::outcome outcome;
    if (!bytes || !unpack(*bytes, outcome) || !std::holds_alternative<Outcome>(outcome))
      return std::nullopt;
    return std::get<Outcome>(outcome);
  }

  /// Returns the first failure of the last call, followed by the advice.
  std::string explain(const std::string& advice) const {
    if (failures_.empty()) return advice;
    const auto& why = failures_.front();
    if (why.status == 0) return why.code + ". " + advice;
    auto text = "Stripe answers " + std::to_string(why.status) + ' ' + why.code;
    if (!why.request_id.empty()) text += " to " + why.request_id;
    if (!why.message.empty()) text += ": \"" + why.message + '"';
    return text + ". " +
           (why.status == 403 ? "Give the restricted key this permission, or use a secret key."
                              : advice);
  }

  template <class Id>
  Id make_id() const {
    return {0, derive_ulid("stripe trial", std::to_string(clock_.now().unix_ms) + '/' +
                                               std::to_string(clock_.monotonic_us()))};
  }

  // -- the settings of the account ----------------------------------------------------------------

  void check_platform(const api_object& platform) {
    if (settings_.is_live)
      out_.require(platform.is_true("charges_enabled"), "Stripe: the account can take payments",
                   "Activate the account in Stripe's Dashboard.");
    const auto interval = platform.text("settings/payouts/schedule/interval");
    out_.require(interval == "manual", "Stripe: your own payouts are " + interval,
                 "Set your payout schedule to manual in Stripe's Dashboard. Otherwise Stripe sends "
                 "the sellers' money to your bank.");
    for (const auto& method : settings_.methods)
      if (method != "card" && method != "paypal")  // PayPal has no capability
        out_.recommend(
            platform.text("capabilities/" + method + "_payments") == "active",
            "Stripe: the payment method " + method,
            "Turn it on in Stripe's Dashboard, or remove it from stripe.payment_methods.");
  }

  void check_currencies(const api_object& platform) {
    std::vector<std::string> settled{platform.text("default_currency")};
    const auto balance = read("/v1/balance");
    out_.require(balance.has_value(), "Stripe: the balance", explain("Try again."));
    if (!balance) return;
    for (const auto& one : balance->items("available")) settled.push_back(one.text("currency"));
    for (const auto& name : settings_.currencies)
      out_.recommend(std::ranges::count(settled, lowercased(name)) > 0,
                     "Stripe: a balance in " + name,
                     "Stripe would convert these payments, and no seller could be paid. Add a bank "
                     "account in this currency at Stripe, or set payments.currencies without it.");
  }

  /// Stripe lists neither the secret of an endpoint nor, reliably, whether it is for Connect.
  void check_endpoints() {
    const auto url = settings_.site_url + "/v1/hooks/psp/stripe";
    for (std::size_t i = 0; i < endpoints().size(); ++i) {
      const auto& wanted = endpoints()[i];
      const auto fact = "Stripe: the webhook for " + std::string{wanted.subject};
      const auto listed = read(
          wanted.is_thin ? "/v2/core/event_destinations?limit=100&include[0]=webhook_endpoint.url"
                         : "/v1/webhook_endpoints?limit=100");
      if (!listed) {
        out_.recommend(false, fact, explain("Check it in Stripe's Dashboard."));
        continue;
      }
      auto missing = missing_events(wanted, {});
      for (const auto& one : listed->items("data"))
        if (one.text("status") == "enabled" &&
            one.text(wanted.is_thin ? "webhook_endpoint/url" : "url") == url)
          if (auto others = missing_events(wanted, one); others.size() < missing.size())
            missing = std::move(others);
      auto advice = "Set " + std::string{wanted.secret_option} + '.';
      if (!missing.empty()) advice = "An enabled endpoint at " + url + " needs these events:";
      out_.require(missing.empty() && !settings_.webhook_secrets.at(i).empty(), fact,
                   advice + missing);
    }
  }

  /// Returns their names, each after a space.
  static std::string missing_events(const endpoint& wanted, const api_object& found) {
    const auto enabled = found.items("enabled_events");
    std::string missing;
    for (const auto name : wanted.events)
      if (std::ranges::none_of(enabled, [&](const api_object& one) {
            return one.text() == name || one.text() == "*";
          }))
        missing.append(" ").append(name);
    return missing;
  }

  // -- a sale -------------------------------------------------------------------------------------

  void try_sale(const money& price) {
    const auto id = make_id<payment_id>();
    auto report = call_payments(id, psp::authorize{.amount = price,
                                                   .method = trial_card,
                                                   .checkout_id = make_id<checkout_id>()});
    if (report && report->status == psp::payment_status::authorized)
      report = call_payments(id, psp::capture{report->reference});
    const bool is_paid = report && report->status == psp::payment_status::captured;
    out_.require(is_paid, "Stripe: a purchase", explain("Turn cards on in Stripe's Dashboard."));
    const auto account = try_onboarding();
    if (!is_paid) return;
    if (account) try_transfer(*account, {price.amount / 2, price.currency});
    // Stripe keeps its fee, so the whole price may exceed the balance of a new account.
    report = call_payments(id, psp::refund{.reference = report->reference,
                                           .key = to_text(id) + "/refund",
                                           .amount = price});
    out_.require(report && !report->refunds.empty() &&
                     report->refunds.front().status != psp::refund_status::failed,
                 "Stripe: a refund", explain("Look at the payment in Stripe's Dashboard."));
  }

  /// Returns the account of an earlier trial if it is among the newest 100, or else a new one.
  std::optional<payout_port::account_report> find_or_create_account() {
    const auto id = make_id<payout_account_id>();
    payout_port::request request =
        payout_port::create_account{.id = id, .country = {}, .email = "trial@example.com"};
    if (const auto listed = read("/v1/accounts?limit=100"))
      for (const auto& one : listed->items("data"))
        if (one.is_of_trial()) request = payout_port::read_account{one.text("id")};
    return call_payouts<payout_port::account_report>(to_text(id) + "/account", request);
  }

  /// Returns the account if it can receive a transfer. Only a person can fill in Stripe's form.
  std::optional<std::string> try_onboarding() {
    const auto account = find_or_create_account();
    out_.require(
        account.has_value(), "Stripe: a seller's account",
        explain("Activate Connect in Stripe's Dashboard, and state in the platform profile "
                "that you are responsible for losses."));
    if (!account) return std::nullopt;
    const auto link = call_payouts<payout_port::onboarding_link>(
        "trial", payout_port::create_link{account->account_ref});
    out_.require(link.has_value(), "Stripe: a seller's link",
                 explain("Set the name, colour and icon of Connect in Stripe's Dashboard."));
    if (account->is_enabled) return account->account_ref;
    if (link)
      out_.recommend(false, "Stripe: no transfer was tried, because the seller has no details yet",
                     "Enter Stripe's test data at " + link->url + " and run this command again.");
    return std::nullopt;
  }

  void try_transfer(const std::string& account, const money& amount) {
    const auto id = make_id<payout_id>();
    const auto made = call_payouts<payout_port::transfer_report>(
        to_text(id) + "/transfer",
        payout_port::create_transfer{.account_ref = account, .id = id, .amount = amount});
    out_.require(made && made->arrival, "Stripe: a transfer",
                 explain("The available balance must not be negative; add test funds to it."));
    if (!made) return;
    const auto reversed = call_payouts<payout_port::transfer_report>(
        to_text(id) + "/reversal",
        payout_port::reverse_transfer{.account_ref = account, .transfer_ref = made->transfer_ref});
    out_.require(reversed.has_value(), "Stripe: the reversal of a transfer",
                 explain("Look at " + made->transfer_ref + " in Stripe's Dashboard."));
  }

  const account_settings& settings_;
  const clock_port& clock_;
  check_report& out_;
  std::vector<failure> failures_;  ///< of the last call; the client's thread adds them during it
  connection connection_;
};

}  // namespace

void run_trial(account_settings settings, const provider_parts& parts, check_report& out) {
  settings.is_trial = true;
  trial{settings, parts, out}.run();
}

}  // namespace resalehub::stripe
