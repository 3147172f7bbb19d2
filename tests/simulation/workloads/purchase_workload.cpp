// The workload "purchases": payments are declined, late, unanswered or captured at once, and buyers
// cancel or abandon their purchases. Checks that each purchase ends in time, either completed or
// undone, and that the books then agree with the provider's statement, fees included.

#include "actors/money/books_comparison.hpp"
#include "actors/money/ledger.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/shopping.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class purchase_workload final : public shopping {
 public:
  using shopping::shopping;

  void start() override {
    shopping::start();
    compare_later();
  }

  void check() override {
    shopping::check();
    // The second comparison must find nothing more to post.
    for (int round = 0; round < 2 && !cluster_.first_violation(); ++round) {
      std::string wrong = "the statement is not read";
      check_eventually("books", 300 * second_ns, [&] {
        if (const auto read = round_to_compare(response_of(any_machine(), progress_query())))
          wrong = describe_wrong_books(*read);
        else response_of(any_machine(), books_command(books::start{}));
        return wrong;
      });
    }
  }

 private:
  template <class Command>
  resalehub::request_envelope books_command(Command what) {
    return command_of<books::command>(books_, gateway_caller, std::move(what), fresh_key());
  }
  resalehub::request_envelope progress_query() const {
    return query_of<books::query>(books_, gateway_caller, books::read_progress{});
  }
  /// Returns the round, if the statement has been read.
  static std::optional<std::uint64_t> round_to_compare(const client_response& response) {
    books::progress now{};
    if (!response || !*response || !unpack((*response)->bytes, now)) return std::nullopt;
    return now.phase == books::phase::comparing ? std::optional{now.round} : std::nullopt;
  }

  // -- during the faults: comparisons begin, are abandoned and overtake each other ----------------

  void compare_later() {
    cluster_.time().after(random_.between(500, 4'000) * millisecond_ns, [this] {
      if (stopped()) return;
      compare_later();
      send(progress_query(), [this](const client_response& response) {
        if (const auto round = round_to_compare(response); round && random_.chance(800'000))
          return scan_books(std::make_shared<books::comparison>(books_, instant{}), *round);
        send(books_command(books::start{}), [](const client_response&) {});
      });
    });
  }

  void scan_books(const std::shared_ptr<books::comparison>& compared, std::uint64_t round) {
    if (stopped()) return;
    const auto wanted = compared->next_scan();
    if (!wanted)
      return send(books_command(books::record{round, compared->found()}),
                  [](const client_response&) {});
    list(*wanted, [=, this](const client_rows& rows) {
      if (!rows || !*rows) return;
      compared->add_page(**rows);
      scan_books(compared, round);
    });
  }

  // -- final check --------------------------------------------------------------------------------

  std::string describe_wrong_books(std::uint64_t round) {
    books::comparison compared{books_, instant{std::numeric_limits<std::int64_t>::max()}};
    for (auto wanted = compared.next_scan(); wanted; wanted = compared.next_scan())
      compared.add_page(rows_of(any_machine(), *wanted));
    const auto& found = compared.found();
    response_of(any_machine(), books_command(books::record{round, found}));
    for (const auto& one : found.differences)
      if (one.source_id && is_payment_of_buyer(*one.source_id)) return to_json(one);

    cluster_.run_for(2 * second_ns);  // until lists show the postings
    std::int64_t posted = 0;
    const scan own_rows{.index = std::string{ledger::transactions_index},
                        .from = ledger::key_prefix(books_),
                        .to = keys::prefix_end_key(ledger::key_prefix(books_)),
                        .limit = all_rows,
                        .slot = books_.slot};
    for (const auto& row : rows_of(any_machine(), own_rows)) {
      const auto one = unpack_trusted<ledger::transaction>(row.value);
      for (const auto& entry : one.entries)
        if (one.currency == euro && entry.account == ledger::account_kind::provider_fees)
          posted -= entry.amount;
    }
    const auto charged = sum_charged_fees();
    if (posted == charged) return {};
    return "the ledger has fees of " + std::to_string(posted) + ", but the provider has charged " +
           std::to_string(charged);
  }

  /// No other workload pays fees in euros.
  std::int64_t sum_charged_fees() {
    std::int64_t sum = 0;
    const scan captures{.index = std::string{sandbox_charge::captures_index}, .limit = all_rows};
    for (const auto& row : rows_of(any_machine(), captures))
      if (const auto one = unpack_trusted<sandbox_charge::capture_row>(row.value);
          one.amount.currency == euro)
        sum += one.fee;
    return sum;
  }

  const books_id books_ = books::derive_id({});
};

}  // namespace

std::unique_ptr<workload> make_purchase_workload(simulated_cluster& cluster) {
  shop_plan plan;
  plan.how = {.name = "purchases", .pause_ms = 400, .actions_max = 15};
  plan.stocks = {30, 30, 2};
  plan.lines_max = 2;
  plan.declined_percent = 25;
  plan.unanswered_percent = 25;
  plan.cancelled_percent = 25;
  plan.abandoned_percent = 25;
  plan.bank_percent = 40;
  return std::make_unique<purchase_workload>(cluster, std::move(plan));
}

}  // namespace resalehub::simulation
