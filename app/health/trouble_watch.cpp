#include "app/health/trouble_watch.hpp"

#include <future>

#include "actors/entity/row_key.hpp"
#include "actors/money/books.hpp"
#include "actors/money/payout.hpp"
#include "actors/runtime/ports/port_response_sink.hpp"
#include "actors/shipping/shipment.hpp"
#include "config/carrier_choice.hpp"
#include "config/payment_keys.hpp"
#include "gateway/api/market/connections/service_options.hpp"
#include "gateway/providers/sendcloud/integration.hpp"
#include "gateway/providers/stripe/platform.hpp"
#include "gateway/providers/test_mail.hpp"
#include "gateway/routing/typed_request.hpp"
#include "gateway/server/copy_guard.hpp"

namespace resalehub {
namespace {

using troubles::probe_kind;

constexpr milliseconds probe_request_timeout{3000};
/// A label that could not be bought counts for so long, because the seller ships in another way.
constexpr milliseconds failed_label_age_max = std::chrono::days{1};
constexpr milliseconds waiting_command_age_max = std::chrono::minutes{15};
/// A service that is down has a probe of its own, which fails much earlier.
constexpr milliseconds waiting_call_age_max = std::chrono::days{1};
constexpr milliseconds sickness_interval_max{5000};
constexpr std::uint32_t probed_shipments_max = 10;
constexpr const char* missing_credentials_cause =
    "The server lacks the credentials. Enter them again, or the key of the recovery sheet.";

template <class Value>
result<Value> wait_for_probe(std::promise<result<Value>>& response) {
  auto waiting = response.get_future();
  if (waiting.wait_for(probe_request_timeout) == std::future_status::ready) return waiting.get();
  return problem{code::deadline_exceeded, "The cluster did not answer."};
}

template <class Message>
result<typename reply_type_of<Message>::value_type> call_for_probe(
    node& running, const typename protocol_of<Message>::id_type& to, const Message& message,
    const entity_id& by = operator_caller) {
  const auto response = std::make_shared<std::promise<result<std::string>>>();
  auto request = request_to(to, message, by, running.clock().steady_now() + probe_request_timeout);
  request.takes_reply_value = false;
  request.needs_proof = false;
  request.sink = std::make_shared<port_response_sink>(
      [response](result<std::string> bytes) { response->set_value(std::move(bytes)); });
  running.entities().send(std::move(request));
  TRY(bytes, wait_for_probe(*response));
  return reply_type_of<Message>::decode(bytes);
}

result<std::vector<listed_row>> scan_for_probe(node& running, scan wanted) {
  const auto rows = std::make_shared<std::promise<result<std::vector<listed_row>>>>();
  wanted.deadline = running.clock().steady_now() + probe_request_timeout;
  wanted.sink = std::make_shared<callback_scan_sink>(
      [rows](scan_response response) { rows->set_value(std::move(response.outcome)); });
  wanted.skips_chat = true;
  running.entities().list(std::move(wanted));
  return wait_for_probe(*rows);
}

/// A full disk has a probe of its own.
std::string describe_sick_nodes(const cluster_health& health) {
  std::string text;
  for (const auto& [node, vitals] : health.nodes)
    if (is_sickness(vitals.cause) && vitals.cause != ailment::little_space)
      text.append(text.empty() ? "" : "; ").append(vitals.sentence);
  return text;
}

/// The failure lists the nodes that do not answer, and then the sentences of the sick ones.
troubles::probe_result probe_nodes(const cluster_health& health) {
  std::string text;
  for (const auto& [node, name] : health.names)
    if (health.has_lost(node) && !health.nodes.contains(node))
      text.append(text.empty() ? "" : ", ").append(name);
  if (const auto sick = describe_sick_nodes(health); !sick.empty())
    text.append(text.empty() ? "" : "; ").append(sick);
  return {.probe = probe_kind::nodes, .failure = text.empty() ? std::nullopt : std::optional{text}};
}

struct first_failure final : check_report {
  void require(bool holds, const std::string& fact, const std::string& advice) override {
    if (!holds && !text) text = fact + ": " + advice;
  }
  void recommend(bool, const std::string&, const std::string&) override {}
  std::optional<std::string> text;
};

milliseconds sickness_interval(const current_options& current) {
  return std::min(*current.get().trouble_interval_ms, sickness_interval_max);
}

}  // namespace

trouble_watch::trouble_watch(node& running, const current_options& current, watched_parts parts)
    : node_(running),
      current_(current),
      parts_(std::move(parts)),
      test_mail_at_(running.clock().now()),
      ticker_("trouble watch", *current.get().trouble_interval_ms, [this] { run_probes(); }),
      sickness_ticker_("sickness watch", sickness_interval(current),
                       [this] { report_sick_nodes(); }) {}

void trouble_watch::run_probes() {
  if (serves_copy) return;
  const auto parts = node_.entities().parts();
  report_ = {.interval_ms = *current_.get().trouble_interval_ms};
  probe_services();
  if (node_.leads(0)) {
    parts_.report_to_do_list();
    for (const auto probe : {&trouble_watch::probe_payouts, &trouble_watch::probe_labels,
                             &trouble_watch::probe_books, &trouble_watch::probe_other_nodes}) {
      (this->*probe)();
      if (is_stopped_) return;
    }
  }
  probe_own_node();
  probe_deliveries();
  probe_overload();
  // The next report replaces one that is lost.
  (void)call_for_probe(node_, troubles::derive_id(parts), report_, runtime_caller);
}

// -- results --------------------------------------------------------------------------------------

void trouble_watch::note(probe_kind probe, bool fails, const std::string& cause) {
  report_.results.push_back({.probe = probe});
  if (fails) report_.results.back().failure = cause;
}

void trouble_watch::note_scheduled(probe_kind probe, const probe_schedule::situation& now,
                                   const std::function<std::optional<std::string>()>& ask) {
  auto& schedule = schedules_[probe];
  if (schedule.is_due(now) && !is_stopped_) schedule.note(ask());
  if (!schedule.has_result()) return;
  report_.results.push_back({.probe = probe,
                             .failure = schedule.failure(),
                             .is_proof = probe == probe_kind::carrier && !schedule.failure()});
}

bool trouble_watch::has_changed(connections::service service,
                                std::initializer_list<std::string_view> prefixes) {
  const auto check = connections_.of(service).last_check;
  const std::pair now{&current_.get(), check ? check->at : instant{}};
  const auto before = std::exchange(seen_[service], now);
  return before.first == nullptr || before.second != now.second ||
         options_differ(*before.first, *now.first, prefixes);
}

void trouble_watch::note_unused(probe_kind probe, connections::service service) {
  note(probe,
       connections_.of(service).saved && !is_locked_by_operator(service, current_.get()) &&
           suits_payment_mode(service, node_.admin().local_view()->market.payments),
       missing_credentials_cause);
}

// -- probes: one that cannot read the market's data notes nothing ---------------------------------

void trouble_watch::probe_own_node() {
  const auto& name = *current_.get().node_name;
  note(probe_kind::disk, node_.disk_space().level != disk_space_level::enough, name);
  report_.results.back().node = name;
  const auto sent = parts_.mails.take();
  if (sent && *sent)
    report_.results.push_back({.probe = probe_kind::mail_delivery, .is_proof = true});
  else if (sent) note(probe_kind::mail_delivery, true, sent->problem().detail);
}

void trouble_watch::probe_deliveries() {
  const auto waiting = node_.waiting_deliveries();
  const auto stuck = std::ranges::find_if(waiting, [now = node_.clock().now()](const auto& one) {
    return now - one.since > (one.is_call ? waiting_call_age_max : waiting_command_age_max);
  });
  const bool has_stuck = stuck != waiting.end();
  note(probe_kind::deliveries, has_stuck,
       has_stuck ? "For the operator: the delivery from " + stuck->sender + " to " +
                       stuck->receiver + " is stuck."
                 : "");
  report_.results.back().node = *current_.get().node_name;
}

/// The failure has no number, so that a lasting overload stores no events.
void trouble_watch::probe_overload() {
  const auto& name = *current_.get().node_name;
  for (const auto& [cause, probe] :
       {std::pair{shortage::processor, probe_kind::busy_processor},
        {shortage::disk, probe_kind::busy_disk},
        {shortage::payment_provider, probe_kind::busy_payment_provider},
        {shortage::hot_spot, probe_kind::hot_spot}}) {
    const std::uint64_t refused = parts_.admissions.refused_for(cause);
    note(probe, std::exchange(refused_before_[cause], refused) < refused,
         "The server is " + name + ".");
    report_.results.back().node = name;
  }
}

void trouble_watch::probe_other_nodes() {
  const auto health = node_.admin().health();
  for (const auto& [node, name] : health->names) report_.nodes.push_back(name);
  report_.results.push_back(probe_nodes(*health));
}

/// Reports sick nodes within seconds. Missing nodes wait for `run_probes`, as they may restart.
void trouble_watch::report_sick_nodes() {
  if (serves_copy || !node_.leads(0)) return;
  const auto health = node_.admin().health();
  const bool is_sick = !describe_sick_nodes(*health).empty();
  if (!std::exchange(has_reported_sickness_, is_sick) && !is_sick) return;
  const troubles::report_probes report{
      .results = {probe_nodes(*health)},
      .interval_ms = is_sick ? sickness_interval(current_) : *current_.get().trouble_interval_ms};
  (void)call_for_probe(node_, troubles::derive_id(node_.entities().parts()), report,
                       runtime_caller);
}

void trouble_watch::probe_services() {
  const bool is_leader = node_.leads(0);
  if (is_leader) {
    const auto id = connections::derive_id(node_.entities().parts());
    if (auto read = call_for_probe(node_, id, connections::read{})) connections_ = *std::move(read);
  }
  probe_mail(is_leader);
  probe_payments(is_leader);
  probe_carrier(is_leader);
  if (is_leader) probe_backups();
}

void trouble_watch::probe_mail(bool is_leader) {
  constexpr auto service = connections::service::mail;
  const auto& set = current_.get();
  const auto check = connections_.of(service).last_check;
  const bool has_sent_test_mail = check && check->passed && check->at > test_mail_at_;
  if (has_sent_test_mail) test_mail_at_ = check->at;
  if (has_sent_test_mail || (is_leader && set.mail_url->empty()))
    note(probe_kind::mail_delivery, false);
  if (set.mail_url->empty()) {
    if (is_leader) note_unused(probe_kind::mail_server, service);
    return;
  }
  note_scheduled(probe_kind::mail_server,
                 {is_leader, parts_.mails.logins.take(), has_changed(service, {"mail."})}, [&] {
                   const auto probed = probe_mail_server(set);
                   return probed ? std::nullopt : std::optional{probed.problem().detail};
                 });
}

void trouble_watch::probe_payments(bool is_leader) {
  const auto& set = current_.get();
  const auto keys = payment_keys_of(set);
  if (!keys.is_provider || keys.are_awaited) {
    if (is_leader) note(probe_kind::payment_provider, keys.are_awaited, missing_credentials_cause);
    return;
  }
  const auto service = connections::stripe_service(keys.is_live);
  note_scheduled(
      probe_kind::payment_provider,
      {is_leader, parts_.payment_calls.take(), has_changed(service, {"stripe."})}, [&] {
        first_failure found;
        const auto account = stripe::inspect_account(set, node_.clock(), found);
        const auto id = books::derive_id(node_.entities().parts());
        const auto recorded = call_for_probe(node_, id, books::read_progress{});
        if (!account.empty() && recorded && recorded->account.value_or(account) != account)
          found.text = "The key belongs to another account at Stripe than this market's.";
        return found.text;
      });
}

void trouble_watch::probe_carrier(bool is_leader) {
  constexpr auto service = connections::service::sendcloud;
  const auto& set = current_.get();
  if (carrier_of(set) != "sendcloud") {
    if (is_leader) note_unused(probe_kind::carrier, service);
    return;
  }
  note_scheduled(probe_kind::carrier,
                 {is_leader, parts_.carrier_calls.take(), has_changed(service, {"sendcloud."})},
                 [&] {
                   first_failure found;
                   sendcloud::inspect_keys(set, found);
                   return found.text;
                 });
}

void trouble_watch::probe_backups() {
  constexpr auto service = connections::service::backups;
  if (current_.get().backup_location->empty()) {
    note_unused(probe_kind::backup, service);
    rehearsal_.reset();
  } else {
    const bool has_rehearsed = parts_.rehearsals.take().has_value();
    const bool is_changing = has_changed(service, {"backup."}) || has_rehearsed;
    note_scheduled(probe_kind::backup, {true, parts_.backup_attempts.take(), is_changing}, [&] {
      const auto found = parts_.read_backups();
      rehearsal_ = found.rehearsal;
      return found.failure ? std::optional{found.failure->detail} : std::nullopt;
    });
  }
  const bool has_failed = rehearsal_ && rehearsal_->outcome == rehearsal_outcome::failed;
  note(probe_kind::rehearsal, has_failed, has_failed ? rehearsal_->detail : "");
}

void trouble_watch::probe_payouts() {
  const auto stuck = scan_for_probe(node_, {.index = std::string{payout::stuck_index}, .limit = 1});
  if (stuck) note(probe_kind::payouts, !stuck->empty());
}

/// A parcel that no carrier takes is the matter of one seller, and does not count.
void trouble_watch::probe_labels() {
  const auto stuck = scan_for_probe(
      node_, {.index = std::string{shipment::stuck_index},
              .to = row_key::newest_first(node_.clock().now() - failed_label_age_max),
              .limit = probed_shipments_max});
  if (!stuck) return;
  for (const auto& row : *stuck) {
    const auto id = row_key::id_at_end<shipment_id>(row.key).value_or(shipment_id{});
    const auto shown = call_for_probe(node_, id, shipment::read{});
    if (!shown) return;
    if (shown->trouble == shipment::trouble::no_answer ||
        shown->failure == carrier_port::refusal_reason::other)
      return note(probe_kind::labels, true, to_text(shown->order_id));
  }
  note(probe_kind::labels, false);
}

void trouble_watch::probe_books() {
  const auto id = books::derive_id(node_.entities().parts());
  if (const auto shown = call_for_probe(node_, id, books::read{}))
    note(probe_kind::books, !shown->is_balanced);
}

}  // namespace resalehub
