#include "gateway/api/office/list_reader.hpp"

#include <algorithm>
#include <limits>
#include <map>

#include "actors/entity/row_key.hpp"
#include "actors/money/earning.hpp"
#include "actors/money/payout.hpp"
#include "actors/trade/coupons/coupon.hpp"
#include "actors/trade/order/order.hpp"
#include "base/text.hpp"
#include "gateway/api/money/provider_calls.hpp"
#include "gateway/messages/message_values.hpp"
#include "search/words.hpp"

namespace resalehub::staff_list {
namespace {

/// Up to this many people, their own indexes are merged. More people have enough orders to fill a
/// page from the list itself.
constexpr std::size_t merged_people_max = 20;
constexpr std::size_t point_reads_at_once = 100;
constexpr std::size_t people_per_scan = 1'000;

kind_prefix kind_of(subject list) {
  switch (list) {
    case subject::people: return user_id::kind;
    case subject::listings: return listing_id::kind;
    case subject::orders: return order_id::kind;
    case subject::payouts: return payout_id::kind;
    case subject::coupons: break;
  }
  return coupon::coupon_id::kind;
}

/// Returns the end of the id that the text names: a whole id, or the last eight characters, which
/// the shop shows as "7K2M-9XQ4". Eight letters without the hyphen are taken for a name.
std::string number_in(std::string_view typed) {
  if (entity_id_from_text(typed)) return std::string{typed};
  if (typed.starts_with('#')) typed.remove_prefix(1);
  auto number = coupon::normalize_code(typed);
  const bool has_hyphen = number.size() == 9 && number[4] == '-';
  if (has_hyphen) number.erase(4, 1);
  const bool is_number =
      number.size() == 8 &&
      number.find_first_not_of("0123456789ABCDEFGHJKMNPQRSTVWXYZ") == std::string::npos &&
      (has_hyphen || number.find_first_of("0123456789") != std::string::npos);
  return is_number ? number : std::string{};
}

void read_search(std::string_view typed, filter& out) {
  for (std::size_t end = 0, at = 0; at < typed.size(); at = end + 1) {
    end = std::min(typed.find(' ', at), typed.size());
    if (end == at) continue;
    const auto word = typed.substr(at, end - at);
    out.number = out.words.empty() ? number_in(word) : std::string{};
    out.words.push_back(search::fold(word));
  }
}

result<std::optional<instant>> read_day(const parameters& given, std::string_view name) {
  const auto text = given.text_value(name);
  if (!text) return std::optional<instant>{};
  const auto start = from_rfc3339(std::string{*text} + "T00:00:00Z");
  if (!start) return parameter_problem(name, "Write a day such as 2026-01-31.");
  return start;
}

result<std::optional<user_id>> read_person(const parameters& given, std::string_view name) {
  const auto text = given.text_value(name);
  if (!text) return std::optional<user_id>{};
  const auto id = id_from_text<user_id>(*text);
  if (!id) return parameter_problem(name, "Give the id of a user.");
  return id;
}

task<result<std::set<user_id>>> find_people(const request_context& context, const filter& typed) {
  const reader people{subject::people, {.words = typed.words}};
  std::set<user_id> found;
  std::string after;
  for (std::size_t count = 0; count < searched_people_max; count += people_per_scan) {
    CO_TRY(rows, co_await people.read(context.loop, after, people_per_scan, context.deadline));
    for (const auto& row : rows)
      if (!row.value.empty()) found.insert(*row_key::id_at_end<user_id>(row.key));
    if (rows.size() < people_per_scan) break;
    after = rows.back().key;
  }
  co_return found;
}

task<result<bool>> has_order_with_title(const request_context& context, const filter& typed) {
  const reader orders{subject::orders, {.words = typed.words}};
  std::string after;
  for (std::size_t count = 0; count < searched_titles_max; count += stretch_rows_max) {
    CO_TRY(found, co_await orders.read_stretch(context, after, 1));
    if (!found.items.empty()) co_return true;
    if (found.last_key.empty()) break;
    after = found.last_key;
  }
  co_return false;
}

/// Returns true for the form of a provider's ids, such as pi_3MtwBwLkdIwHu7ix28a3tqPa.
bool is_payment_reference(std::string_view typed) {
  const auto prefix = typed.substr(0, typed.find('_'));
  constexpr std::string_view prefixes[] = {"pay", "sch", "pi", "ch", "py", "re", "pyr", "dp", "du"};
  return prefix != typed && std::ranges::count(prefixes, prefix) > 0 &&
         std::ranges::all_of(typed,
                             [](unsigned char c) { return c == '_' || std::isalnum(c) != 0; });
}

/// No index has the provider's ids, so the provider names their payment.
task<result<done>> search_by_payment(const request_context& context, const std::string& reference,
                                     filter& out) {
  out.ids.emplace();
  out.buyer = user_id{};  // has an empty index, which keeps a search without a match short
  auto id = id_from_text<payment_id>(reference);
  if (!id) {
    const psp::request request{psp::look_up{reference}};
    const auto report = co_await ask_payment_provider(context, reference, request);
    if (!report && report.problem().code != code::not_found) co_return report.problem();
    if (!report) co_return done{};
    id = report->payment_id;
  }
  const auto paid = co_await context.call(*id, payment::read{});
  if (!paid && paid.problem().code != code::not_found) co_return paid.problem();
  if (!paid || paid->orders.empty()) co_return done{};
  for (const auto& one : paid->orders) out.ids->insert(one.order_id);
  CO_TRY(sold, co_await context.call(paid->orders.front().order_id, order::read{}));
  out.buyer = sold.buyer_id;
  co_return done{};
}

}  // namespace

result<item> item_of(subject list, const listed_row& row) {
  TRY(stored, decode_packed<entry>(row.value));
  const auto time = std::numeric_limits<std::uint64_t>::max() - *row_key::leading_number(row.key);
  return item{.id = *row_key::id_at_end(row.key, kind_of(list)),
              .created_at = {static_cast<std::int64_t>(time)},
              .entry = std::move(stored)};
}

result<filter> read_filter(const parameters& given) {
  const auto text = [&](std::string_view name) {
    return std::string{given.text_value(name).value_or("")};
  };
  TRY(first_day, read_day(given, "from"));
  TRY(last_day, read_day(given, "to"));
  TRY(seller, read_person(given, "seller"));
  TRY(buyer, read_person(given, "buyer"));
  if (first_day && last_day && *last_day < *first_day)
    return parameter_problem("to", "The last day must not be before the first.");
  filter out{.status = text("status"),
             .mark = text("with"),
             .category = text("category"),
             .currency = text("currency"),
             .seller = seller,
             .buyer = buyer};
  if (!out.currency.empty() && !currency::from_stored_text(out.currency))
    return parameter_problem("currency", "Give the code of a currency, such as EUR.");
  const auto zone = zone_in(given);
  if (!is_time_zone(zone))
    return parameter_problem("time_zone", "Give a time zone such as Europe/Paris.");
  constexpr milliseconds tick{1};
  if (last_day)
    out.from_key =
        row_key::newest_first(from_wall_time(*last_day + std::chrono::days{1}, zone) - tick);
  if (first_day) out.to_key = row_key::newest_first(from_wall_time(*first_day, zone) - tick);
  read_search(text("q"), out);
  return out;
}

bool filter::matches(const item& one) const {
  const auto& own = one.entry;
  const auto has = [](const std::vector<std::string>& all, const std::string& wanted) {
    return wanted.empty() || std::ranges::count(all, wanted) > 0;
  };
  if (!status.empty() && own.status != status) return false;
  if (!has(own.marks, mark) || !has(own.tags, category)) return false;
  if (!currency.empty() && own.amount.value_or(money{}).currency.text() != currency) return false;
  if ((seller && own.seller != seller) || (buyer && own.buyer != buyer)) return false;
  if (ids) return ids->contains(one.id);
  if (words.empty() || (!number.empty() && to_text(one.id).ends_with(number))) return true;
  if (people && (people->contains(own.seller.value_or(user_id{})) ||
                 people->contains(own.buyer.value_or(user_id{}))))
    return true;
  if (!searches_names) return false;
  const auto name = search::fold(own.name);
  return std::ranges::all_of(words, [&](const std::string& word) {
    return name.find(word) != std::string::npos ||
           (word.find('@') != std::string::npos &&
            search::fold(own.email).find(word) != std::string::npos);
  });
}

reader::reader(subject list, filter wanted) : list_(list), filter_(std::move(wanted)) {
  const auto add_group = [&](std::string_view group) { groups_.push_back(index_of(list, group)); };
  if (list == subject::orders && !filter_.mark.empty()) {
    add_group(filter_.mark);
  } else if (!filter_.status.empty()) {
    add_group(filter_.status);
  } else {
    if (list == subject::orders) add_group(new_orders_group);
    add_group(all_group);
  }
  choose_key_indexes();
}

void reader::choose_key_indexes() {
  key_indexes_.emplace();
  if (filter_.buyer) {
    add_buyer_index(*filter_.buyer);
  } else if (filter_.seller) {
    add_seller_index(*filter_.seller);
  } else if (filter_.mark == "role") {
    key_indexes_->push_back({std::string{user::staff_index}});
  } else if (filter_.mark == "problem") {
    key_indexes_->push_back({std::string{payout::stuck_index}});
  } else if (filter_.mark == "market") {
    key_indexes_->push_back({coupon::issuer_index({})});
  } else if (filter_.people && filter_.people->size() <= merged_people_max &&
             filter_.number.empty() && !filter_.searches_names) {
    for (const auto& person : *filter_.people) {
      add_seller_index(person);
      if (list_ == subject::orders) add_buyer_index(person);
    }
  } else {
    key_indexes_.reset();
  }
}

void reader::add_seller_index(const user_id& seller) {
  key_index own{.name = earning::sales_index(seller), .slot = seller.slot};
  if (list_ == subject::listings)
    own.name = listing::creation_time_index(listing::seller_index_group(seller));
  if (list_ == subject::payouts) own.name = payout::seller_payouts_index(seller);
  if (list_ == subject::coupons) own = {coupon::issuer_index(seller)};
  key_indexes_->push_back(std::move(own));
}

void reader::add_buyer_index(const user_id& buyer) {
  key_indexes_->push_back({order::buyer_orders_index(buyer), buyer.slot});
}

task<result<std::vector<listed_row>>> reader::read(loop_state& loop, std::string after,
                                                   std::size_t limit,
                                                   steady_instant deadline) const {
  scan range{.from = filter_.from_key,
             .to = filter_.to_key,
             .limit = static_cast<std::uint32_t>(limit),
             .deadline = deadline,
             .skips_chat = true};
  if (!after.empty()) range.from = after + '\0';
  std::map<std::string, std::string> merged;
  if (key_indexes_) {
    std::vector<scan> scans;
    for (const auto& one : *key_indexes_) {
      range.index = one.name;
      range.slot = one.slot;
      scans.push_back(range);
    }
    auto answers = co_await loop.entities->scan_all(std::move(scans));
    for (auto& one : answers) {
      CO_TRY(found, std::move(one));
      for (auto& row : found) merged.try_emplace(std::move(row.key));
    }
  } else {
    for (const auto& group : groups_) {
      auto next = range;
      next.index = group;
      CO_TRY(found, co_await loop.entities->scan_index(std::move(next)));
      for (auto& row : found) merged.insert_or_assign(std::move(row.key), std::move(row.value));
    }
  }
  std::vector<listed_row> rows;
  for (auto& [key, value] : merged)
    if (rows.size() < limit) rows.push_back({.key = key, .value = std::move(value)});
  if (list_ == subject::listings && filter_.seller && rows.size() > point_reads_at_once)
    CO_TRY_VOID(co_await read_nearby_entries(loop, rows, deadline));
  if (key_indexes_) CO_TRY_VOID(co_await look_up_entries(loop, rows, deadline));
  for (auto& row : rows) {
    if (row.value.empty()) continue;
    CO_TRY(one, item_of(list_, row));
    if (!filter_.matches(one)) row.value.clear();
  }
  co_return rows;
}

task<result<stretch>> reader::read_stretch(const request_context& context, std::string after,
                                           std::size_t items_max) const {
  constexpr std::size_t rows_per_scan = 1'000;
  stretch out{.items = {}, .last_key = std::move(after)};
  for (std::size_t count = 0; count < stretch_rows_max; count += rows_per_scan) {
    CO_TRY(rows, co_await read(context.loop, out.last_key, rows_per_scan, context.deadline));
    for (const auto& row : rows) {
      if (out.items.size() == items_max) co_return out;
      out.last_key = row.key;
      if (row.value.empty()) continue;
      CO_TRY(one, item_of(list_, row));
      out.items.push_back(std::move(one));
    }
    if (rows.size() == rows_per_scan) continue;
    out.last_key.clear();
    break;
  }
  co_return out;
}

/// A seller's listings are in one partition, and those of an import lie close together in its list.
/// So one scan usually replaces a read for each row. Rows that it does not reach stay empty.
task<result<done>> reader::read_nearby_entries(loop_state& loop, std::vector<listed_row>& rows,
                                               steady_instant deadline) const {
  constexpr std::size_t scanned_per_row = 4;
  scan range{.index = groups_.front(),
             .from = rows.front().key,
             .to = rows.back().key + '\0',
             .limit = static_cast<std::uint32_t>(scanned_per_row * rows.size()),
             .slot = filter_.seller->slot,
             .deadline = deadline};
  CO_TRY(found, co_await loop.entities->scan_index(std::move(range)));
  for (auto& row : rows)
    if (const auto same = std::ranges::lower_bound(found, row.key, {}, &listed_row::key);
        same != found.end() && same->key == row.key)
      row.value = std::move(same->value);
  co_return done{};
}

task<result<done>> reader::look_up_entries(loop_state& loop, std::vector<listed_row>& rows,
                                           steady_instant deadline) const {
  for (const auto& group : groups_) {
    for (auto next = rows.begin(); next != rows.end();) {
      std::vector<listed_row*> missing;
      std::vector<scan> scans;
      for (; next != rows.end() && scans.size() < point_reads_at_once; ++next) {
        if (!next->value.empty()) continue;
        missing.push_back(&*next);
        scans.push_back({.index = group,
                         .from = next->key,
                         .to = next->key + '\0',
                         .limit = 1,
                         .slot = row_slot::id_ends_key(group, next->key),
                         .deadline = deadline});
      }
      auto answers = co_await loop.entities->scan_all(std::move(scans));
      for (std::size_t at = 0; at < answers.size(); ++at) {
        CO_TRY(found, std::move(answers[at]));
        if (!found.empty()) missing[at]->value = std::move(found.front().value);
      }
    }
  }
  co_return done{};
}

task<result<reader>> open_reader(const request_context& context, subject list) {
  CO_TRY(wanted, read_filter(context.query_parameters));
  const std::string typed{trimmed(context.query_parameters.text_value("q").value_or(""))};
  if (list == subject::orders && is_payment_reference(typed)) {
    CO_TRY_VOID(co_await search_by_payment(context, typed, wanted));
  } else if (!wanted.words.empty() && (list == subject::orders || list == subject::payouts)) {
    CO_TRY(people, co_await find_people(context, wanted));
    // The indexes of a few people reach their old orders at once, but have no titles.
    wanted.searches_names = list == subject::orders;
    if (wanted.searches_names && !people.empty() && people.size() <= merged_people_max) {
      CO_TRY(has_title, co_await has_order_with_title(context, wanted));
      wanted.searches_names = has_title;
    }
    wanted.people = std::move(people);
  }
  co_return reader{list, std::move(wanted)};
}

}  // namespace resalehub::staff_list
