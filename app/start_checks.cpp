#include "app/start_checks.hpp"

#include <arpa/inet.h>

#include <sstream>

#include "app/backup/backup_schedule.hpp"
#include "app/backup/backup_store.hpp"
#include "app/backup/trial_data.hpp"
#include "app/live_defaults.hpp"
#include "app/picture_bucket_owner.hpp"
#include "base/log.hpp"
#include "cluster/node/health/other_clusters.hpp"
#include "cluster/node/joining.hpp"
#include "cluster/node/node_settings.hpp"
#include "config/carrier_choice.hpp"
#include "config/payment_keys.hpp"
#include "config/stage.hpp"
#include "gateway/gateway_settings.hpp"
#include "gateway/providers/carrier_provider.hpp"
#include "gateway/providers/messaging_drivers.hpp"
#include "gateway/providers/otlp_exporter.hpp"
#include "gateway/providers/payment_provider.hpp"
#include "gateway/server/http_server_settings.hpp"
#include "gateway/server/tls_server_context.hpp"
#include "storage/health/directory_marks.hpp"

namespace resalehub {
namespace {

std::string other_payment_mode_text(const std::string& stored, bool may_be_live,
                                    const payment_mode& wanted) {
  return "This market has paid through " + stored + ", but the options name " + wanted.text() +
         ". Money of one mode must not move in another. " +
         (may_be_live ? "Set payments.provider and its keys as they were."
                      : "To end the trial and keep settings, people and listings, run `resalehub "
                        "market go-live` with these options. In a cluster, run it on one node "
                        "only: the others then join that one with empty data folders.");
}

bool is_ip_address(const std::string& text) {
  in6_addr parsed{};
  return ::inet_pton(AF_INET, text.c_str(), &parsed) == 1 ||
         ::inet_pton(AF_INET6, text.substr(0, text.find('%')).c_str(), &parsed) == 1;
}

class start_checker {
 public:
  start_checker(const options& set, clock_port& clock, entropy_port& entropy)
      : options_(set), clock_(clock), entropy_(entropy) {}

  start_report run() {
    read_data_directory();
    check_stage();
    check_listeners();
    check_cluster();
    check_services();
    check_carrier();
    check_faults();
    check_market();
    check_backups();
    return std::move(report_);
  }

  std::vector<std::string> find_faults_of_services() {
    if (const auto identity = data_directory::read_identity(*options_.data_dir); require(identity))
      report_.identity = *identity;
    check_stage();
    check_services();
    check_carrier();
    check_faults();
    if (is_going_live(options_, report_.identity)) check_backups();
    return std::move(report_.faults);
  }

 private:
  void require(const std::optional<problem>& fault) {
    std::istringstream lines{fault ? fault->detail : ""};
    for (std::string line; std::getline(lines, line);) report_.faults.push_back(line);
  }
  template <class T>
  bool require(const result<T>& checked) {
    if (!checked) require(std::optional{checked.problem()});
    return checked.ok();
  }

  bool has_safe_defaults() const {
    // A node that joins does not know the age of its market yet.
    return report_.identity ? report_.identity->market.has_safe_defaults() : options_.join->empty();
  }

  void read_data_directory() {
    const auto& path = *options_.data_dir;
    const auto keys = file_keys::make(options_, entropy_);
    const auto exists = data_directory::is_initialised(path);
    const bool has_keys = require(keys);
    if (!require(exists) || !*exists) return;
    const auto identity = data_directory::read_identity(path);
    if (!require(identity)) return;
    report_.identity = *identity;
    if (const auto barred = read_mark(path, barred_mark)) report_.faults.push_back(*barred);
    if (!has_keys || !require(data_directory::count_outdated_files(path, *keys))) return;
    if (const auto id = data_directory::read_market_id(path, *keys); require(id))
      report_.market = *id;
  }

  /// An upgrade must not stop a market that runs, nor keep its nodes from joining. A node that
  /// awaits the payment keys also lacks the other connected services.
  bool refuses_unsafe_live_settings() const {
    constexpr std::uint32_t first_checked_format = 10;
    if (!has_live_payments(options_) || payment_keys_of(options_).are_awaited) return false;
    return is_going_live(options_, report_.identity) ||
           (report_.identity && report_.identity->market.first_format >= first_checked_format);
  }

  void check_stage() {
    const bool is_production = *options_.stage == "production";
    const auto report = [this](const std::vector<std::string>& settings, bool is_refused) {
      for (const auto& one : settings)
        if (is_refused) report_.faults.push_back(one + ", or name it in allow_unsafe");
        else report_.warnings.push_back(one);
    };
    const bool is_strict = refuses_unsafe_live_settings();
    if (is_going_live(options_, report_.identity)) report(find_go_live_obstacles(options_), true);
    report(find_unsafe_settings(options_), is_strict || is_production);
    report(find_unfinished_settings(options_), is_strict || (is_production && has_safe_defaults()));
    report(find_discouraged_settings(options_), false);
  }

  void check_listeners() {
    const auto admin_fault = check_admin_options(options_);
    require(admin_fault);
    require(check_origins(options_));
    require(check_trusted_proxies(options_));
    for (const auto* address : {&options_.http_address, &options_.admin_address})
      if (!is_ip_address(**address))
        report_.faults.push_back(std::string{address->name()} + ": " + **address +
                                 " is not an IP address.");
    if (*options_.node_role != "data")
      require(make_http_tls_context({*options_.http_certificate, *options_.http_key}).load());
    if (!admin_fault) require(make_http_tls_context(admin_tls_files(options_)).load());
  }

  void check_cluster() {
    const auto node = node_options_of(options_);
    const auto links =
        tls_links::make(node.links, {.cluster = {}, .name = node.name}, {clock_, entropy_});
    if (require(links)) {
      // An address that is not up yet is no fault of the configuration.
      const auto port = (*links)->listen(node.links_address, 0);
      if (!port && port.problem().code == code::validation_failed) require(port);
    }
    if (!report_.identity && !node.join.empty()) return;  // the cluster decides on its parts
    const auto parts =
        report_.identity ? market_parts{report_.identity->chat_slots} : node.actors.parts;
    if (parts.chat_slots >= slots_max)
      report_.faults.emplace_back("cluster.chat_partitions must be less than cluster.partitions.");
    else
      require(placement::combine_preferences(node.actors.placement.preferences, node.label_rules,
                                             parts));
  }

  void check_services() {
    require(check_otlp_options(options_));
    require(default_settings_of(options_));
    require(sign_in_options_of(options_));
    require(oidc_options_of(options_));
    require(check_messaging_options(options_));
    const bool awaits_keys = payment_keys_of(options_).are_awaited;
    has_valid_provider_ = awaits_keys || require(load_payment_provider(options_));
    if (awaits_keys)
      report_.warnings.emplace_back(
          "no_payment_keys: payments wait until this node gets the keys from another one, or the "
          "owner enters them at /owner/services");
    has_valid_bucket_ = require(check_s3_options(options_));
  }

  void check_faults() {
    if (*options_.admin_faults && payment_mode_of(options_).is_live())
      report_.faults.emplace_back(
          "admin.faults is only for markets without live payments. Turn it off.");
  }

  void check_carrier() {
    const auto carrier = load_carrier_provider(options_);
    if (!carrier) require(std::optional{carrier.problem()});
    const auto payments = payment_mode_of(options_);
    if (carrier_of(options_) == "sandbox" && payments.is_live())
      report_.faults.emplace_back(
          "With live payments, buyers would pay for the sandbox's labels, which no carrier "
          "accepts. Set shipping.carrier to sendcloud or none.");
    if (carrier && *carrier && !payments.is_live())
      report_.warnings.emplace_back("unpaid_labels: " + (*carrier)->name() +
                                    " charges for each label, but buyers pay no real money");
  }

  /// Another node may have taken the market live already.
  std::string describe_other_payment_mode(const payment_mode& stored, const payment_mode& wanted) {
    const auto served = check_market_is_not_served(node_options_of(options_), report_.market,
                                                   {.clock = clock_, .entropy = entropy_});
    if (served && served->code == code::gone) return served->detail;
    return other_payment_mode_text(stored.text(), stored.is_live(), wanted);
  }

  void check_market() {
    const auto& expected = *options_.market_id;
    const bool will_join = !report_.identity && !options_.join->empty();
    if (!expected.empty() && !will_join && report_.market != expected)
      report_.faults.push_back(
          report_.market.empty()
              ? "market.id is set, but " + *options_.data_dir +
                    " holds no market. Restore a backup, or set join to the market's nodes."
              : other_market_text(report_.market, expected));

    const auto stored = report_.identity ? report_.identity->market.payments : payment_mode{};
    if (const auto wanted = payment_mode_of(options_);
        has_valid_provider_ && stored.is_recorded() && stored != wanted)
      report_.faults.push_back(describe_other_payment_mode(stored, wanted));

    if (*options_.pictures_store == "cluster" || !has_valid_bucket_ || will_join) return;
    if (auto other = find_other_bucket_owner(options_, report_.market, clock_))
      (has_safe_defaults() ? report_.faults : report_.warnings).push_back(*std::move(other));
  }

  void check_backups() {
    const bool is_allowed = is_allowed_unsafe(options_, "no_backups");
    const bool is_required = !is_allowed && is_going_live(options_, report_.identity);
    if (is_required && !find_go_live_obstacles(options_).empty()) return;  // a fault already
    if (is_live_default(options_.backup_location))
      report_.warnings.push_back("local_backups: the backups in " + *options_.backup_location +
                                 " are lost with this disk; connect a bucket at /owner/services, "
                                 "or set backup.location and backup.secret");
    if (options_.backup_location->empty()) {
      if (!is_allowed)
        report_.warnings.emplace_back(
            "no_backups: a lost disk loses the market; set backup.location and backup.secret");
      return;
    }
    if (const auto store = backup_store::open(options_, clock_, {}, {}); !store)
      (is_required ? report_.faults : report_.warnings)
          .push_back("no_backups: " + store.problem().detail);
  }

  const options& options_;
  clock_port& clock_;
  entropy_port& entropy_;
  start_report report_;
  bool has_valid_provider_ = false;
  bool has_valid_bucket_ = false;
};

}  // namespace

start_report check_start(const options& set, clock_port& clock, entropy_port& entropy) {
  return start_checker{set, clock, entropy}.run();
}

std::vector<std::string> find_faults_of_services(const options& set, clock_port& clock,
                                                 entropy_port& entropy) {
  return start_checker{set, clock, entropy}.find_faults_of_services();
}

std::optional<problem> check_ports_are_free(const options& set, clock_port& clock,
                                            entropy_port& entropy) {
  const auto node = node_options_of(set);
  for (const auto& [address, port] :
       {std::pair{&set.http_address, &set.http_port}, {&set.admin_address, &set.admin_port}}) {
    if (port == &set.http_port && *set.node_role == "data") continue;
    TRY(probe, tls_links::make(node.links, {.cluster = {}, .name = node.name}, {clock, entropy}));
    if (auto opened = probe->listen(**address, static_cast<std::uint16_t>(**port)); !opened)
      return problem{opened.problem().code, "Cannot listen on " + **address + " port " +
                                                port->text() + " (" + std::string{port->name()} +
                                                "), so the data was not upgraded."};
  }
  return std::nullopt;
}

result<done> record_payment_mode(const options& set, entropy_port& entropy) {
  TRY(stopped, stopped_node::open(*set.data_dir, set, entropy));
  const auto wanted = payment_mode_of(set);
  const auto found = find_payment_traces(stopped);
  if (found.has_sandbox && found.has_provider)
    log_event(log_level::warning, "payment_modes_mixed",
              {{"detail",
                "This market has payments of the sandbox and of a provider. Check that no earning "
                "from the sandbox is paid out."}});
  else if ((found.has_provider && (wanted.is_sandbox() || wanted.is_none())) ||
           (found.has_sandbox && !wanted.is_sandbox()))
    return problem{code::forbidden,
                   other_payment_mode_text(found.has_sandbox ? "the sandbox" : "a provider",
                                           found.has_provider, wanted)};
  return stopped.directory->record_payments(wanted);
}

}  // namespace resalehub
