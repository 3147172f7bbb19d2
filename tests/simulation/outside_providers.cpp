#include "tests/simulation/outside_providers.hpp"

namespace resalehub::simulation {

std::int64_t outside_providers::charge::kept() const {
  auto left = report.captured;
  for (const auto& one : report.refunds)
    if (one.status == psp::refund_status::succeeded) left -= one.amount;
  return left;
}

/// Answers one request of any of the three ports.
struct outside_providers::call {
  using reply = result<std::string>;
  using status = psp::payment_status;
  static constexpr std::size_t page_items = 3;

  outside_providers& world;
  const std::string& key;
  bool is_repeated;
  instant now;

  // -- payments -----------------------------------------------------------------------------------

  reply operator()(const psp::authorize& c) const {
    const auto id = id_from_text<payment_id>(key).value();
    for (const auto& one : world.charges)
      if (one.listed.id == id &&
          (is_repeated || now < one.listed.created_at + std::chrono::days{1}))
        return packed(one.report);
    const auto reference = std::to_string(world.charges.size());
    world.charges.push_back(
        {.listed = {.id = id,
                    .reference = reference,
                    .amount = c.amount,
                    .created_at = now,
                    .buyer = c.buyer.value_or(user_id{}),
                    .checkout_id = c.checkout_id,
                    .sales = c.sales.value_or(std::vector<psp::paid_sale>{})},
         .report = {.payment_id = id, .reference = reference, .status = status::authorized},
         .changed_at = now});
    return packed(world.charges.back().report);
  }
  reply operator()(const psp::capture& c) const {
    return end_authorization(c.reference, status::captured);
  }
  reply operator()(const psp::cancel& c) const {
    if (!c.reference.empty()) return end_authorization(c.reference, status::cancelled);
    return packed(psp::report{.payment_id = {}, .reference = {}, .status = status::cancelled});
  }
  reply operator()(const psp::look_up& c) const { return packed(charge_of(c.reference).report); }
  reply operator()(const psp::refund& c) const {
    auto& one = charge_of(c.reference);
    auto& refunds = one.report.refunds;
    if (std::ranges::count(refunds, c.key, &psp::refund_report::key) == 0) {
      const bool is_covered = c.amount.amount <= one.kept();
      refunds.push_back(
          {.reference = c.key,
           .key = c.key,
           .amount = c.amount.amount,
           .status = is_covered ? psp::refund_status::succeeded : psp::refund_status::failed,
           .order = c.order});
      one.changed_at = now;
    }
    return packed(one.report);
  }
  reply operator()(const psp::list_changes& c) const {
    psp::change_page page;
    auto next = c.cursor.empty() ? 0 : std::stoul(c.cursor);
    for (; next < world.charges.size() && page.payments.size() < page_items; ++next)
      if (world.charges[next].changed_at >= c.since)
        page.payments.push_back(world.charges[next].listed);
    if (next < world.charges.size()) page.cursor = std::to_string(next);
    for (const auto& [id, one] : world.transfers)
      if (c.cursor.empty() && one.made.created_at >= c.since) page.payouts.push_back(id);
    return packed(page);
  }

  charge& charge_of(const std::string& reference) const {
    return world.charges.at(std::stoul(reference));
  }
  reply end_authorization(const std::string& reference, status end) const {
    auto& one = charge_of(reference);
    if (one.report.status == status::authorized) {
      one.report.status = end;
      one.report.captured = end == status::captured ? one.listed.amount.amount : 0;
      one.changed_at = now;
    }
    return packed(one.report);
  }

  // -- payouts ------------------------------------------------------------------------------------

  static reply of_bank(const payout_port::outcome& outcome) { return packed(outcome); }

  reply operator()(const payout_port::create_account& c) const {
    return (*this)(payout_port::read_account{to_text(c.id)});
  }
  reply operator()(const payout_port::read_account& c) const {
    return of_bank(payout_port::account_report{.account_ref = c.account_ref, .is_enabled = true});
  }
  reply operator()(const payout_port::create_link&) const {
    return of_bank(payout_port::onboarding_link{.url = "/sell/payouts", .expires_at = now});
  }
  reply operator()(const payout_port::create_transfer& c) const {
    const transfer wanted{{.report = {.transfer_ref = to_text(c.id), .amount = c.amount.amount},
                           .original_amount = c.amount,
                           .created_at = now,
                           .account_ref = c.account_ref,
                           .account = id_from_text<payout_account_id>(c.account_ref).value()}};
    return of_bank(world.transfers.try_emplace(c.id, wanted).first->second.made.report);
  }
  reply operator()(const psp::find_transfer& c) const {
    return packed(world.transfers.at(c.payout).made);
  }
  reply operator()(const payout_port::create_payout& c) const {
    auto& sent = world.transfers.at(c.id).sent_to_bank;
    if (sent == 0) sent = c.amount.amount;
    return of_bank(payout_port::payout_report{.payout_ref = to_text(c.id), .amount = sent});
  }
  reply operator()(const payout_port::read_payout& c) const {
    return of_bank(payout_port::payout_report{.payout_ref = c.payout_ref,
                                              .status = payout_port::bank_status::paid});
  }

  // -- labels -------------------------------------------------------------------------------------

  static reply of_carrier(const carrier_port::outcome& outcome) { return packed(outcome); }

  reply operator()(const carrier_port::find_rate& c) const {
    return of_carrier(carrier_port::rate{.service_code = "post",
                                         .carrier_name = "Post",
                                         .cost = {400, c.currency}});
  }
  reply operator()(const carrier_port::create_label& c) const {
    const label wanted{
        .listed = {.shipment = c.parcel.id, .order = c.order, .report = {.label_ref = key}},
        .bought_at = now};
    return of_carrier(world.labels.try_emplace(key, wanted).first->second.listed.report);
  }
  reply operator()(const carrier_port::read_label& c) const {
    return of_carrier(world.labels.at(c.label_ref).listed.report);
  }
  reply operator()(const carrier_port::cancel_label& c) const {
    auto& report = world.labels.at(c.label_ref).listed.report;
    report.status = carrier_port::label_status::cancelled;
    return of_carrier(report);
  }
  reply operator()(const carrier_port::list_labels& c) const {
    carrier_port::label_page page;
    for (const auto& [reference, one] : world.labels)
      if (one.bought_at >= c.since) page.labels.push_back(one.listed);
    return of_carrier(page);
  }

  reply operator()(const auto&) const {
    return problem{code::not_found, "the outside providers do not offer this call"};
  }
};

template <class Request>
class outside_providers::port final : public external_port {
 public:
  port(outside_providers& world, const std::optional<restore_record>& restore)
      : world_(world), restore_(restore) {}

  void perform(const std::string& key, const std::string& request, steady_instant,
               callback done) override {
    done(answer(key, request, false));
  }
  void repeat(const std::string& key, const std::string& request, steady_instant,
              callback done) override {
    done(answer(key, request, true));
  }

 private:
  result<std::string> answer(const std::string& key, const std::string& bytes, bool is_repeated) {
    std::variant<psp::refund, payout_port::create_transfer, payout_port::create_payout> sends_money;
    if (is_copy(restore_) ||
        (restore_ && restore_->is_money_paused() && unpack(bytes, sends_money)))
      return problem{code::provider_error, "the call waits after a restore"};
    return std::visit(call{world_, key, is_repeated, world_.now_()},
                      unpack_trusted<Request>(bytes));
  }

  outside_providers& world_;
  const std::optional<restore_record>& restore_;
};

std::unique_ptr<external_port> outside_providers::make_port(
    std::string_view name, const std::optional<restore_record>& restore) {
  if (name == psp::port) return std::make_unique<port<psp::request>>(*this, restore);
  if (name == payout_port::name)
    return std::make_unique<port<payout_port::request>>(*this, restore);
  return std::make_unique<port<carrier_port::request>>(*this, restore);
}

}  // namespace resalehub::simulation
