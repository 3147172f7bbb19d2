// The workload "evidence": a seller rewrites a listing after each sale and removes it in the end,
// and the buyer disputes the last order with a photo. Checks that each order still finds the
// description that was bought, and that the pictures are counted once for each edition and dispute
// that keeps them, and are no longer public. A new member of support then questions both sides, and
// may have a decision approved. Each message must be stored once, and each notification arrive
// once.

#include <deque>

#include "actors/catalog/listing/listing.hpp"
#include "actors/catalog/picture.hpp"
#include "actors/community/inbox.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/staff/approval.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/buyer_quota.hpp"

namespace resalehub::simulation {
namespace {

class evidence_workload final : public client_workload {
 public:
  explicit evidence_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "evidence", .pause_ms = 500, .actions_max = 3}) {}

  void check() override {
    for (const auto& one : deals_) {
      check_eventually("evidence", 3 * delivery_limit_ns, [&] { return find_fault(one); });
      check_eventually("desk", 3 * delivery_limit_ns, [&] { return find_fault_of_review(one); });
      cluster_.counts()["kept editions"] += one.bought.size();
      cluster_.counts()["disputes with photos"] += one.dispute.is_none() ? 0 : 1;
      cluster_.counts()["reviewed disputes"] += one.steps.empty() ? 1 : 0;
    }
  }

 private:
  struct deal_step {
    std::function<request_envelope()> make;
    std::function<void(const std::string& reply)> note = {};
    std::int64_t pause_ms = 0;  ///< before the next step
  };
  struct kept_deal {
    user_id seller;
    user_id buyer;
    user_id support;
    bool is_decided = false;
    dispute_id dispute = {};
    listing_id listing = {};
    picture_id cover = {};
    picture_id photo = {};
    listing::quote quote = {};
    std::vector<order_id> bought = {};  ///< the description of each is its position
    std::deque<deal_step> steps = {};   ///< those that are not known to be done
  };

  static constexpr milliseconds long_time = std::chrono::days{30};

  user_id new_person() {
    const auto key = fresh_key();
    return {derive_slot("evidence", key), derive_ulid("evidence", key)};
  }
  template <class Id>
  Id new_id_of(const user_id& owner) {
    return {owner.slot, derive_ulid("evidence", fresh_key())};
  }
  template <class What>
  request_envelope request_of(const entity_id& to, const entity_id& by, const What& what) {
    return command_of<std::variant<What>>(to, by, what, fresh_key());
  }
  template <class What>
  void plan(kept_deal& one, const entity_id& to, const entity_id& by, const What& what) {
    one.steps.push_back({[request = request_of(to, by, what)] { return request; }});
  }

  void plan_upload(kept_deal& one, const picture_id& id, const user_id& owner) {
    plan(one, id, owner,
         picture::announce{.source = {id, owner, "image/png", 1, {}},
                           .terms = {.upload_ms = long_time, .unused_ms = long_time}});
    plan(
        one, id, gateway_caller,
        picture::begin_storing{1,
                               {.content_type = "image/jpeg", .files = {}, .perceptual_hash = {}}});
    plan(one, id, gateway_caller, picture::finish{1});
  }

  void plan_purchase(kept_deal& one) {
    one.steps.push_back(
        {[&one] { return query_of<listing::query>(one.listing, one.buyer, listing::read_quote{}); },
         [&one](const std::string& reply) { one.quote = *decode_packed<listing::quote>(reply); }});
    const auto id = new_id_of<checkout_id>(one.buyer);
    one.steps.push_back({[this, &one, id] {
      return request_of(
          id, one.buyer,
          checkout::start{.lines = {{one.quote, 1}}, .quota = quota_facts_of(one.buyer)});
    }});
    plan(one, id, one.buyer, checkout::complete{"pm_card_visa", long_time});
    one.steps.back().note = [&one](const std::string& reply) {
      one.bought.push_back(decode_any_format<checkout::view>(reply)->order_ids.at(0));
    };
  }

  void plan_review(kept_deal& one) {
    const auto plan_for_dispute = [&](const entity_id& by, const auto& what) {
      one.steps.push_back({[this, &one, by, what] { return request_of(one.dispute, by, what); }});
    };
    plan_for_dispute(one.buyer, dispute::escalate{});
    plan_for_dispute(staff_caller, dispute::ask_question{{dispute::addressee::both, "Why?"}});
    plan_for_dispute(one.buyer, dispute::post_message{{"It is plastic"}});
    plan_for_dispute(one.seller, dispute::post_message{{"It is leather"}});
    if (!one.is_decided) return;
    const auto id = new_id_of<approval_id>(one.support);
    const bool is_alone = random_.below(2) == 0;
    one.steps.push_back({[this, &one, id, is_alone] {
      const approval::details wanted{.operation = approval::operation::resolve_dispute,
                                     .subject_id = to_text(one.dispute),
                                     .reason = text<1, 500>{"Checked"},
                                     .outcome = dispute::outcome::release,
                                     .note = text<1, 4000, text_form::paragraph>{"Leather"}};
      return request_of(id, staff_caller, approval::submit{wanted, one.support, is_alone});
    }});
    if (!is_alone) plan(one, id, staff_caller, approval::approve{new_person()});
  }

  void act(std::uint32_t client) override {
    auto& one = deals_.emplace_back(kept_deal{.seller = new_person(),
                                              .buyer = new_person(),
                                              .support = new_person(),
                                              .is_decided = random_.below(2) == 0});
    plan(one, one.support, gateway_caller,
         user::sign_up{.profile = {.email = "desk" + std::to_string(deals_.size()) + "@example.org",
                                   .display_name = "Stella"},
                       .password_hash = "hash"});
    plan(one, one.support, operator_caller, user::set_roles{{staff_role::support}});
    one.listing = new_id_of<listing_id>(one.seller);
    one.cover = new_id_of<picture_id>(one.seller);
    one.photo = new_id_of<picture_id>(one.buyer);
    plan_upload(one, one.cover, one.seller);
    // No other workload audits the ledger of this currency.
    const listing::details jacket{.title = "A jacket",
                                  .description = "0",
                                  .category = "shop",
                                  .condition = listing::condition::good,
                                  .price = money{1000, *currency::from_text("NOK")},
                                  .images = std::vector{one.cover}};
    plan(one, one.listing, one.seller, listing::create{{jacket, 5}, {one.seller, true}});
    plan(one, one.listing, one.seller, listing::publish{});
    const auto sales = random_.between(1, 3);
    for (std::int64_t sale = 1; sale <= sales; ++sale) {
      plan_purchase(one);
      listing::edit rewritten;
      rewritten.body.set(&listing::details::description, std::to_string(sale));
      if (sale < sales) plan(one, one.listing, one.seller, rewritten);
    }
    plan(one, one.listing, one.seller, listing::remove{});
    plan_upload(one, one.photo, one.buyer);
    one.steps.push_back(
        {[this, &one] { return request_of(one.bought.back(), one.seller, order::ship{{"DHL"}}); }});
    one.steps.push_back({[this, &one] {
      return request_of(one.bought.back(), one.buyer,
                        order::open_dispute{.claim = {dispute::reason::counterfeit},
                                            .terms = {long_time, long_time, long_time, long_time},
                                            .photos = {{one.photo}}});
    }});
    one.steps.back().note = [&one](const std::string& reply) {
      one.dispute = decode_any_format<dispute::view>(reply)->details.id;
    };
    one.steps.back().pause_ms = 2000;  // for the dispute to start, and the index of staff to fill
    plan_review(one);
    continue_deal(client, one);
  }

  /// A deal ends with the first step that is refused or whose outcome is unknown.
  void continue_deal(std::uint32_t client, kept_deal& one) {
    if (one.steps.empty() || stopped()) return schedule_next(client);
    send(one.steps.front().make(), [this, client, &one](const client_response& response) {
      if (!response || !*response) return schedule_next(client);
      if (const auto& note = one.steps.front().note) note((*response)->bytes);
      const auto pause_ms = one.steps.front().pause_ms;
      one.steps.pop_front();
      if (pause_ms == 0) return continue_deal(client, one);
      cluster_.time().after(pause_ms * millisecond_ns,
                            [this, client, &one] { continue_deal(client, one); });
    });
  }

  template <class Reply, class Query>
  std::optional<Reply> reply_to(const entity_id& of, const entity_id& by, const Query& query) {
    const auto response = response_of(1, query_of<std::variant<Query>>(of, by, query));
    if (!response || !*response) return std::nullopt;
    return decode_packed<Reply>((*response)->bytes).value();
  }

  std::string description_of(const kept_deal& one, const order_id& id) {
    const auto sources = reply_to<order::sources>(id, one.buyer, order::read_sources{});
    if (!sources) return "nothing";
    const auto number = sources->lines.at(0).edition;
    const auto found = reply_to<listing::edition_answer>(one.listing, gateway_caller,
                                                         listing::read_edition{number});
    if (found && found->current) return found->current->description;
    scan editions;
    editions.index = listing::editions_index(one.listing);
    editions.from = row_key::ascending(number);
    editions.slot = one.listing.slot;
    const auto rows = rows_of(1, editions);
    return rows.empty() ? "no row" : decode_packed<listing::edition>(rows[0].value)->description;
  }

  std::string find_fault(const kept_deal& one) {
    for (std::size_t i = 0; i < one.bought.size(); ++i)
      if (const auto text = description_of(one, one.bought[i]); text != std::to_string(i))
        return to_text(one.bought[i]) + " shows the description " + text;
    if (one.dispute.is_none()) return {};
    for (const auto& [id, uses] :
         {std::pair{one.cover, std::ssize(one.bought)}, std::pair{one.photo, std::ptrdiff_t{1}}}) {
      const auto kept = reply_to<picture::state>(id, gateway_caller, picture::read_state{});
      if (!kept || kept->phase != picture::phase::ready) return to_text(id) + " is gone";
      if (kept->is_public()) return to_text(id) + " is public";
      if (kept->uses != uses) return to_text(id) + " has " + std::to_string(kept->uses) + " uses";
    }
    return {};
  }

  std::int64_t count_notices(const user_id& reader, std::string_view name, const dispute_id& id) {
    const scan inbox{.index = inbox::notifications_index(reader),
                     .limit = 1000,
                     .slot = reader.slot};
    return std::ranges::count_if(rows_of(1, inbox), [&](const listed_row& row) {
      const auto notice = unpack_trusted<inbox::notification>(row.value).notice;
      return notice.name == name && notice.link.ends_with(to_text(id));
    });
  }

  std::string find_fault_of_review(const kept_deal& one) {
    if (!one.steps.empty()) return {};
    const auto name = to_text(one.dispute);
    const auto shown = reply_to<dispute::view>(one.dispute, staff_caller, dispute::read{});
    if (!shown || !shown->awaits_answer_from.empty()) return name + " awaits an answer";
    if (shown->resolution.has_value() != one.is_decided) return name + " has the wrong status";
    if (one.is_decided && shown->resolution->note.value_or("") != "Leather")
      return name + " has lost the note of its decision";
    const scan messages{.index = dispute::messages_index(one.dispute), .slot = one.dispute.slot};
    if (rows_of(1, messages).size() != 3) return name + " does not have three messages";
    for (const auto& side : {one.buyer, one.seller})
      if (count_notices(side, "dispute.question_asked", one.dispute) != 1)
        return name + " has not notified " + to_text(side) + " once of its question";
    // A dispute that is decided by then alerts nobody.
    for (const auto* alert : {"staff.dispute_escalated", "staff.dispute_answered"})
      if (const auto count = count_notices(one.support, alert, one.dispute);
          count > 1 || (count == 0 && !one.is_decided))
        return name + " has sent " + alert + ' ' + std::to_string(count) + " times";
    return {};
  }

  std::deque<kept_deal> deals_;
};

}  // namespace

std::unique_ptr<workload> make_evidence_workload(simulated_cluster& cluster) {
  return std::make_unique<evidence_workload>(cluster);
}

}  // namespace resalehub::simulation
