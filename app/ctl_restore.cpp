#include "app/ctl_restore.hpp"

#include <poll.h>
#include <unistd.h>

#include <iostream>
#include <map>

#include "app/console.hpp"
#include "app/stop_signals.hpp"

namespace resalehub {
namespace {

using reconciliation::finding_kind;

constexpr milliseconds restore_poll_interval{200};
constexpr int restore_polls_max = 75;
constexpr const char* reconciling_advice =
    "It replaces the original, and is still asking its providers what they did since the backup. "
    "Refunds, payouts and deadlines wait for that. If the providers were connected in the browser, "
    "enter the key of the credentials at /owner/services. For the result, run: resalehub ctl "
    "restore";

// -- the report -----------------------------------------------------------------------------------

std::string advice_for_finding(finding_kind kind) {
  if (kind == finding_kind::charge_without_order)
    return "These buyers have paid for orders that are lost. Keep a charge only if the goods "
           "were sent and not paid again. Run: resalehub ctl restore --refund ID, or --keep ID";
  if (kind == finding_kind::label_without_shipment)
    return "These labels were bought after the backup. Ask each seller to order the label again "
           "before the order's deadline, which buys no second one. Void an unused label whose "
           "order is lost.";
  if (kind == finding_kind::seller_overpaid)
    return "These sellers were paid for sales that are lost or not completed here. The debt ends "
           "when you keep those charges, and when those orders are completed again.";
  if (kind == finding_kind::refund_merged)
    return "These refunds were made after the backup. A refund that was asked of the restored "
           "market has counted as their repetition. If it was meant in addition, have the seller "
           "refund the rest.";
  return "These could not be compared. Check them at the provider.";
}

text_row describe_finding(const restore_finding& one) {
  const auto& found = one.found;
  auto person = found.person_id ? to_text(*found.person_id) : "";
  if (one.email) person += ' ' + *one.email;
  return {found.subject_id ? to_text(*found.subject_id) : "",
          found.amount ? to_text(*found.amount) : "", person, found.provider_ref,
          needs_person(found.kind) ? found.detail : std::string{name_of(found.kind)}};
}

void add_open_finding(const restore_finding& one, std::vector<text_row>& rows) {
  rows.push_back(describe_finding(one));
  for (std::size_t n = 0; n < one.seller_emails.size(); ++n) {
    const auto& sale = one.found.sales.at(n);
    const auto& email = one.seller_emails[n];
    rows.push_back({"  order " + order_number_of(sale.order),
                    to_text(money{sale.earning, one.found.amount.value().currency}),
                    to_text(sale.seller) + ' ' + email, "",
                    email.empty() ? "The seller's account is lost." : "The seller earns this."});
  }
}

/// The findings are those of the latest restore alone.
std::string describe_earlier_charges(std::set<std::string> undecided,
                                     const std::vector<restore_finding>& findings) {
  for (const auto& one : findings)
    if (one.found.kind == finding_kind::charge_without_order)
      undecided.erase(to_text(one.found.subject_id.value()));
  if (undecided.empty()) return {};
  std::string text =
      "\nThese charges without an order are left from an earlier restore. See each with resalehub "
      "ctl inspect ID, and run: resalehub ctl restore --refund ID, or --keep ID";
  for (const auto& id : undecided) text += '\n' + id;
  return text;
}

result<std::string> describe_findings(admin_client& cluster) {
  TRY(undecided, cluster.list_lost_charges());
  TRY(all, cluster.list_restore_findings());
  std::vector<text_row> booked;
  std::map<finding_kind, std::vector<text_row>> open;
  for (const auto& one : all)
    if (one.needs_person) add_open_finding(one, open[one.found.kind]);
    else if (one.found.kind != finding_kind::seller_overpaid)
      booked.push_back(describe_finding(one));
  const text_row head{"ID", "AMOUNT", "PERSON", "AT THE PROVIDER", "NOTE"};
  std::string text;
  if (!booked.empty())
    text += "\nThe market has booked what the provider did since the backup:\n" +
            format_table(head, booked);
  for (const auto& [kind, rows] : open)
    text += '\n' + advice_for_finding(kind) + '\n' + format_table(head, rows);
  return text + describe_earlier_charges(std::move(undecided), all);
}

std::string describe_reused_invoices(const std::vector<std::string>& months) {
  std::string text;
  for (const auto& month : months)
    text += "\nThe original may have issued the invoices for " + month +
            ". This market issues them again and reuses their numbers, possibly with other amounts "
            "or customers. Tell your tax adviser.";
  return text;
}

std::string describe_restored_staff(admin_client& cluster) {
  const auto staff = cluster.list_staff();
  if (!staff) return "\nThe staff could not be listed: " + staff.problem().detail;
  if (staff->empty()) return {};
  return "\nThe staff have the roles, passwords and second factors of that moment. Check them:\n" +
         format_table({"EMAIL", "ROLES"}, *staff);
}

std::string describe_living_original(instant seen_at) {
  return "The original seems to be running: it wrote a backup at " + to_rfc3339(seen_at) +
         ", after this restore. A confirmation loses all that it has sold since the restored "
         "backup.";
}

// -- the steps ------------------------------------------------------------------------------------

bool asks_for_yes(const std::string& question, stop_signals& signals) {
  std::cerr << question << " Replace it? [y/N] " << std::flush;
  // The signals are blocked, so a plain read would ignore Ctrl-C.
  for (pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0}; ::poll(&input, 1, 0) == 0;)
    if (!signals.pause(restore_poll_interval)) return false;
  std::string answer;
  std::getline(std::cin, answer);
  return answer == "y" || answer == "Y" || answer == "yes";
}

/// A script cannot answer a question, so it only gets the warning.
result<done> confirm_and_wait(const ctl_options& options, const restore_details& before,
                              admin_client& cluster, stop_signals& signals) {
  if (const auto seen_at = before.original_seen_at) {
    const auto warning = describe_living_original(*seen_at);
    if (::isatty(STDIN_FILENO) == 0) print_error(warning + " Stop it now.");
    else if (!asks_for_yes(warning, signals))
      return problem{code::invalid_transition, "Nothing was changed. This market is still a copy."};
  }
  auto status = cluster.confirm_restore();
  for (int polls = 0; status && status->value.money_paused && !options.release &&
                      polls < restore_polls_max && signals.pause(restore_poll_interval);
       ++polls)
    status = cluster.read_restore();
  if (!status) return status.problem();
  return done{};
}

result<std::string> settle_lost_order(const ctl_options& options, admin_client& cluster) {
  const bool is_refund = !options.refunded_payment.empty();
  const auto& payment = is_refund ? options.refunded_payment : options.kept_payment;
  if (!id_from_text<payment_id>(payment))
    return problem{code::not_found, payment + " is no id of a payment. Those start with pay_."};
  TRY(status, cluster.read_restore());
  if (status.value.is_copy)
    return problem{code::invalid_transition,
                   "A copy does not know the lost charges yet. Confirm the restore first."};
  TRY(json,
      cluster.post("/admin/payments/" + payment + (is_refund ? "/refund" : "/keep") + "-lost-order",
                   "{}", "application/json"));
  if (options.json) return json;
  const auto* effect =
      is_refund ? " is to be refunded. If it was kept before, its sellers lose their earnings."
                : " is kept, and its listed sellers get their earnings. Tell them, and ask them to "
                  "lower their stock.";
  return payment + effect + " Money that has not arrived yet, or has an open chargeback, waits.";
}

/// A market that was not restored has no details.
result<std::string> show_or_confirm_restore(const ctl_options& options, admin_client& cluster,
                                            stop_signals& signals) {
  const auto read = cluster.read_restore_details();
  const auto details = read ? read->value : restore_details{};
  if (options.confirm) TRY_VOID(confirm_and_wait(options, details, cluster, signals));
  if (options.release) TRY_VOID(cluster.post("/admin/restore/release", "{}", "application/json"));
  TRY(status, cluster.read_restore());
  if (options.json) return status.json;
  const auto& [moment, restored_at, is_paused, is_a_copy] = status.value;
  if (!moment || !restored_at) return std::string{"this market was not restored"};
  auto text =
      "restored at " + to_rfc3339(*restored_at) + " to the state of " + to_rfc3339(*moment) + '\n';
  if (!is_paused) text += "It replaces the original. Refunds and payouts run.";
  else if (options.confirm || details.is_reconciling) text += reconciling_advice;
  else text += is_a_copy ? copy_advice : paused_money_advice;
  if (details.original_seen_at && !options.confirm)
    text += '\n' + describe_living_original(*details.original_seen_at);
  text += describe_reused_invoices(details.invoice_months);
  if (const auto found = describe_findings(cluster)) text += *found;
  else if (read) text += "\nThe findings could not be listed: " + found.problem().detail;
  return options.confirm ? text + describe_restored_staff(cluster) : text;
}

}  // namespace

int run_ctl_restore(const ctl_options& options, admin_client& cluster, stop_signals& signals) {
  const auto text = options.refunded_payment.empty() && options.kept_payment.empty()
                        ? show_or_confirm_restore(options, cluster, signals)
                        : settle_lost_order(options, cluster);
  return text ? print(*text) : print_error(text.problem().detail, exit_refused);
}

}  // namespace resalehub
