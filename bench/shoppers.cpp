#include "bench/shoppers.hpp"

#include <algorithm>
#include <stdexcept>

namespace resalehub::bench {
namespace {

constexpr double rows_max = 70, rows_goal = 50;
constexpr double row_kilobytes_max = 18, row_kilobytes_goal = 10;

request post(const person& who, std::string path, std::string body) {
  return {.method = "POST",
          .path = std::move(path),
          .token = who.token,
          .body = std::move(body),
          .keyed = true};
}

/// A buyer who makes one purchase after another. A user has only one open cart, so each connection
/// is another user.
class shopper {
 public:
  shopper(const person& who, const shop& where) : who_(who), listings_(where.listings) {}

  bool is_buying() const { return next_ != step::none; }
  void start(purchase_kind kind, std::vector<std::size_t> listings);
  request ask() const;
  void take(const reply& answer);
  std::int64_t started_ns() const { return started_ns_; }

 private:
  enum class step { none, open, add, check_out, reserve, complete, at_once };

  const person& who_;
  const std::vector<std::string>& listings_;
  std::vector<std::size_t> to_add_;
  step next_ = step::none;
  std::string cart_, checkout_;
  std::int64_t started_ns_ = 0;
};

void shopper::start(purchase_kind kind, std::vector<std::size_t> listings) {
  to_add_ = std::move(listings);
  next_ = kind == purchase_kind::at_once ? step::at_once : step::open;
  started_ns_ = now_ns();
}

request shopper::ask() const {
  switch (next_) {
    case step::open: return post(who_, "/v1/carts", "{}");
    case step::add:
      return post(who_, "/v1/carts/" + cart_ + "/items",
                  R"({"listing_id":")" + listings_[to_add_.back()] + R"(","quantity":1})");
    case step::check_out: return post(who_, "/v1/checkouts", R"({"cart_id":")" + cart_ + R"("})");
    case step::reserve: return post(who_, "/v1/checkouts/" + checkout_ + "/reserve", "{}");
    case step::complete:
      return post(who_, "/v1/checkouts/" + checkout_ + "/complete",
                  R"({"payment_method":"pm_card_visa"})");
    case step::at_once: return purchase_at_once(who_, listings_[to_add_.back()]);
    case step::none: break;
  }
  throw std::logic_error("no purchase is started");
}

void shopper::take(const reply& answer) {
  if (answer.status != 201) expect(answer, 200);
  switch (next_) {
    case step::open:
      cart_ = text_in(answer.body, "id");
      next_ = step::add;
      break;
    case step::add:
      to_add_.pop_back();
      if (to_add_.empty()) next_ = step::check_out;
      break;
    case step::check_out:
      checkout_ = text_in(answer.body, "id");
      next_ = step::reserve;
      break;
    case step::reserve: next_ = step::complete; break;
    default:
      if (text_in(answer.body, "status") != "completed")
        throw std::runtime_error("a purchase is not completed: " + std::string(answer.body));
      next_ = step::none;
  }
}

}  // namespace

std::vector<std::size_t> listing_chooser::next(purchase_kind kind) {
  const auto lines = kind == purchase_kind::at_once ? 1 : carts_++ % lines_max + 1;
  const auto step = kind == purchase_kind::mixed_cart ? 1 : shop_sellers;
  const std::size_t first = random_();
  std::vector<std::size_t> chosen;
  for (std::size_t line = 0; line < lines; ++line)
    chosen.push_back((first + line * step) % shop_listings);
  return chosen;
}

shop::shop(const endpoint& to)
    : people(sign_up(to, shoppers_count)),
      listings(
          publish_listings(to, sign_up_sellers(to, shop_sellers), {.listings = shop_listings})) {}

request purchase_at_once(const person& who, const std::string& listing) {
  return post(who, "/v1/checkouts",
              R"({"listing_id":")" + listing +
                  R"(","quantity":1,"complete":{"payment_method":"pm_card_visa",)"
                  R"("expected_total":)" +
                  std::string(listing_price) + "}}");
}

double purchase_plan::warm_up_s() const { return std::min(seconds / 5, 1.0); }

purchases_outcome buy(const std::vector<endpoint>& endpoints, const shop& where,
                      const purchase_plan& plan) {
  std::vector<shopper> shoppers;
  for (std::size_t i = 0; i < plan.buyers; ++i) shoppers.emplace_back(where.people[i], where);
  listing_chooser chooser;
  const auto part_s = plan.seconds / static_cast<double>(plan.parts);
  const auto part_ns = static_cast<std::int64_t>(part_s * 1e9);
  const auto measured_from = now_ns() + static_cast<std::int64_t>(plan.warm_up_s() * 1e9);
  const auto measured_to = measured_from + part_ns * static_cast<std::int64_t>(plan.parts);
  purchases_outcome out{.parts_per_s = std::vector<double>(plan.parts)};
  const auto ask = [&](std::size_t which, std::string& request) {
    auto& one = shoppers[which];
    if (!one.is_buying()) {
      if (now_ns() >= measured_to) return false;
      one.start(plan.kind, chooser.next(plan.kind));
    }
    append(request, one.ask());
    return true;
  };
  const auto take = [&](std::size_t which, const reply& answer) {
    auto& one = shoppers[which];
    one.take(answer);
    out.response_bytes += answer.body.size();
    if (one.is_buying()) return;
    ++out.count;
    const auto now = now_ns();
    if (now < measured_from || now >= measured_to) return;
    out.parts_per_s[static_cast<std::size_t>((now - measured_from) / part_ns)] += 1 / part_s;
    out.latency.record(now - one.started_ns());
  };
  const auto run = run_load(endpoints, {.connections = plan.buyers}, {.ask = ask, .take = take});
  out.per_s = static_cast<double>(out.latency.count()) / plan.seconds;
  out.requests = run.all_answers;
  out.repeats = run.repeats;
  return out;
}

// -- series ---------------------------------------------------------------------------------------

void purchase_series::add(const purchases_outcome& run, const usage& before, const usage& answered,
                          const usage& after) {
  const auto in_round = [&](double usage::*what) {
    return (after.*what - before.*what) / static_cast<double>(run.count);
  };
  per_s_.push_back(run.per_s);
  processor_ms_.push_back(1000 * in_round(&usage::server_s));
  if (after.rows > 0) {
    rows_.push_back(in_round(&usage::rows));
    row_kilobytes_.push_back(in_round(&usage::row_bytes) / 1000);
  }
  sum_.latency.add(run.latency);
  sum_.count += run.count;
  sum_.requests += run.requests;
  sum_.response_bytes += run.response_bytes;
  sum_.repeats += run.repeats;
  before_ += before;
  answered_ += answered;
  after_ += after;
}

double purchase_series::each(double usage::*what) const {
  return (after_.*what - before_.*what) / static_cast<double>(sum_.count);
}

double purchase_series::response_bytes() const {
  return static_cast<double>(sum_.response_bytes) / static_cast<double>(sum_.requests);
}

figure purchase_series::rate(std::string name) const {
  auto found = median_figure(std::move(name), per_s_, "purchases/s");
  if (sum_.count == 0) return found;
  add_latency(found, sum_.latency);
  add_costs(found, before_, after_, sum_.count);
  if (after_.rows > 0) {
    found.details.emplace_back("rows", each(&usage::rows));
    found.details.emplace_back("row_bytes", each(&usage::row_bytes));
  }
  found.details.emplace_back("after_load_share", (after_.server_s - answered_.server_s) /
                                                     (after_.server_s - before_.server_s));
  found.details.emplace_back("repeated", static_cast<double>(sum_.repeats));
  return found;
}

figure purchase_series::processor_time(std::string name) const {
  return median_figure(std::move(name), processor_ms_, "ms");
}

void purchase_series::report_rows(const std::string& group, report& into) const {
  auto rows = median_figure(group + ".rows", rows_, "rows");
  rows.most = rows_max;
  rows.goal = rows_goal;
  into.add(std::move(rows));
  auto bytes = median_figure(group + ".row_bytes", row_kilobytes_, "kB");
  bytes.most = row_kilobytes_max;
  bytes.goal = row_kilobytes_goal;
  into.add(std::move(bytes));
}

}  // namespace resalehub::bench
