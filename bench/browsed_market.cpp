#include "bench/browsed_market.hpp"

#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t seller_count = 240;
/// More than the connections of any load, so that a buyer seldom makes two purchases at once.
constexpr std::size_t buyer_count = 1'000;
constexpr std::size_t filling_connections = 48;
constexpr std::size_t photo_side = 480;
constexpr double changes_per_s = 20;

/// The requests of a visit, as tests/browser/shop/test_visit_requests.py finds them. `ask_visit`
/// replaces the names in braces.
struct visit_step {
  std::string_view path;
  std::size_t times = 1;
};
constexpr visit_step visit_steps[] = {
    {"/"},
    {"/v1/media/{picture}?width=480", 24},
    {"/v1/search?q={words}&facets=true&limit=24&facet_fields=all&sponsored=true"},
    {"/v1/places/countries"},
    {"/v1/media/{picture}?width=480", 24},
    {"/v1/listings/{listing}"},
    {"/v1/quote?quantity=1&listing_id={listing}"},
    {"/v1/users/{seller}"},
    {"/v1/users/{seller}/bundle-discounts"},
    {"/v1/listings/{listing}/delivery?country=GB"},
    {"/v1/listings/{listing}/reviews?limit=3"},
    {"/v1/listings/{listing}/questions"},
    {"/v1/media/{picture}?width=960"},
};

void append_from_browser(std::string& out, std::string_view path) {
  out.append("GET ").append(path).append(
      " HTTP/1.1\r\nHost: localhost\r\nAccept: text/html,image/webp,*/*\r\n"
      "Accept-Encoding: gzip\r\n\r\n");
}

/// Sends `count` requests, spread over the nodes.
void send_spread(const std::vector<endpoint>& to, const request_list& what) {
  std::size_t next = 0;
  std::vector<std::size_t> running(filling_connections);
  run_load(to, {.connections = filling_connections},
           {.ask =
                [&](std::size_t connection, std::string& out) {
                  if (next == what.count) return false;
                  append(out, what.at(running[connection] = next++));
                  return true;
                },
            .take = [&](std::size_t connection,
                        const reply& answer) { what.take(running[connection], answer); }});
}

}  // namespace

const std::size_t browsed_market::visit_requests = [] {
  std::size_t sum = 0;
  for (const auto& step : visit_steps) sum += step.times;
  return sum;
}();

browsed_market::browsed_market(const std::vector<endpoint>& to, std::size_t listings,
                               const std::function<void()>& on_sellers_ready)
    : people_(sign_up_sellers(to.front(), seller_count)),
      buyers_(sign_up(to.front(), buyer_count)),
      listings_(listings) {
  std::vector<double> weights;
  for (const std::string start : {"ba", "ko", "mi", "ru", "te", "lo", "sa", "vi"})
    for (const auto* middle : {"nd", "rk", "lm", "st", "mp"})
      for (const auto* end : {"or", "ix", "um", "et", "al", "on", "ik"}) {
        weights.push_back(1.0 / static_cast<double>(vocabulary_.size() + 3));  // Zipf's law
        vocabulary_.push_back(start + middle + end);
      }
  frequencies_ = {weights.begin(), weights.end()};
  for (const auto& seller : people_)
    photos_.push_back(upload_photo(to.front(), seller, photo_side));
  on_sellers_ready();

  const auto create = [this](std::size_t number) {
    auto body = R"({"title":")" + words(5, ' ');
    body += R"(","description":")" + words(30, ' ') + R"(","images":[")" +
            photos_[number % seller_count] +
            R"("],"category":"bikes.city","condition":"good","quantity":1000000,"price":)" +
            std::string(listing_price) + "}";
    return request{.method = "POST",
                   .path = "/v1/listings",
                   .token = people_[number % seller_count].token,
                   .body = body,
                   .keyed = true};
  };
  send_spread(
      to,
      {.count = listings, .at = create, .take = [this](std::size_t number, const reply& answer) {
         expect(answer, 201);
         listings_[number] = text_in(answer.body, "id");
       }});
  const auto publish = [this](std::size_t number) {
    return request{.method = "POST",
                   .path = "/v1/listings/" + listings_[number] + "/publish",
                   .token = people_[number % seller_count].token};
  };
  send_spread(to, {.count = listings, .at = publish, .take = [](std::size_t, const reply& answer) {
                     expect(answer, 200);
                   }});
}

std::string browsed_market::words(std::size_t count, char between) {
  auto text = vocabulary_[frequencies_(random_)];
  while (--count > 0) (text += between) += vocabulary_[frequencies_(random_)];
  return text;
}

void browsed_market::ask_front_page(std::string& out) { append_from_browser(out, "/"); }

void browsed_market::ask_popular_page(std::string& out) {
  append_from_browser(out, "/listings/" + listings_.front());
}

void browsed_market::ask_any_page(std::string& out) {
  append_from_browser(out, "/listings/" + listings_[any_listing()]);
}

void browsed_market::ask_search(std::string& out) {
  append(out, {.method = "GET", .path = "/v1/search?limit=24&q=" + words(2, '+')});
}

void browsed_market::ask_read(std::string& out) {
  append(out, {.method = "GET", .path = "/v1/listings/" + listings_[any_listing()]});
}

void browsed_market::ask_purchase(std::string& out) {
  append(out, purchase_at_once(buyers_[purchases_++ % buyer_count], listings_[any_listing()]));
}

void browsed_market::ask_visit(std::string& out) {
  auto left = visit_step_++ % visit_requests;
  const auto* step = visit_steps;
  for (; left >= step->times; ++step) left -= step->times;
  std::string path{step->path};
  const auto listing = any_listing();
  const auto fill = [&path](std::string_view name, const std::string& value) {
    if (const auto at = path.find(name); at != path.npos) path.replace(at, name.size(), value);
  };
  if (path.find("{words}") != path.npos) fill("{words}", words(1, '+'));
  fill("{listing}", listings_[listing]);
  fill("{seller}", people_[listing % seller_count].id);
  fill("{picture}", photos_[listing % seller_count]);
  append_from_browser(out, path);
}

request browsed_market::retitle(std::size_t number, const std::string& title) const {
  return {.method = "PATCH",
          .path = "/v1/listings/" + listings_[number % listings_.size()],
          .token = people_[number % listings_.size() % seller_count].token,
          .body = R"({"title":")" + title + R"("})"};
}

listing_editors::listing_editors(const browsed_market& market, const std::vector<endpoint>& to)
    : running_(std::async(std::launch::async, [this, &market, to] {
        constexpr std::size_t newest = 24;
        std::size_t changes = 0;
        auto editors = repeat_requests({});
        editors.ask = [&](std::size_t, std::string& out) {
          append(out, market.retitle(market.listing_count() - 1 - ++changes % newest,
                                     "Number " + std::to_string(fresh_number())));
          return !is_stopped_;
        };
        run_load(to, {.connections = to.size(), .per_s = changes_per_s}, editors);
      })) {}

void listing_editors::stop() {
  is_stopped_ = true;
  running_.get();
}

script repeat_requests(std::function<void(std::string&)> ask) {
  return {.ask =
              [ask = std::move(ask)](std::size_t, std::string& out) {
                ask(out);
                return true;
              },
          .take =
              [](std::size_t, const reply& answer) {
                if (answer.status != 201) expect(answer, 200);
              }};
}

}  // namespace resalehub::bench
