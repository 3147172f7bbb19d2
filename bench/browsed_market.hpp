#pragma once
/// A market with 240 sellers, whose listings have a photo and words of natural frequencies, and the
/// requests of people who browse it. Each function appends one request. All listings of a seller
/// have one photo, so publishing and editing them needs a market `without_spam_holds`.

#include <atomic>
#include <future>
#include <random>
#include <string>
#include <vector>

#include "bench/test_data.hpp"

namespace resalehub::bench {

class browsed_market {
 public:
  /// The number of requests of one visit: see `ask_visit`.
  static const std::size_t visit_requests;

  /// Calls `on_sellers_ready` before it creates the first listing.
  browsed_market(
      const std::vector<endpoint>& to, std::size_t listings,
      const std::function<void()>& on_sellers_ready = [] {});

  void ask_front_page(std::string& out);
  void ask_popular_page(std::string& out);
  void ask_any_page(std::string& out);
  void ask_search(std::string& out);
  void ask_read(std::string& out);
  void ask_purchase(std::string& out);
  /// A visitor opens the front page, searches, and opens a listing. The browser has the shop's own
  /// files already. Successive calls give the requests of such visits, with their pictures.
  void ask_visit(std::string& out);

  /// Returns a request that gives a listing a new title. Any thread.
  request retitle(std::size_t number, const std::string& title) const;
  std::size_t listing_count() const { return listings_.size(); }

 private:
  std::string words(std::size_t count, char between);
  std::size_t any_listing() { return random_() % listings_.size(); }

  std::mt19937 random_{1};
  std::vector<std::string> vocabulary_;
  std::discrete_distribution<std::size_t> frequencies_;
  std::vector<person> people_;
  std::vector<person> buyers_;
  std::vector<std::string> photos_;
  std::vector<std::string> listings_;  ///< number n belongs to seller n % 240
  std::size_t visit_step_ = 0;
  std::size_t purchases_ = 0;
};

/// Changes 20 of the newest listings each second, on a thread of its own.
class listing_editors {
 public:
  listing_editors(const browsed_market& market, const std::vector<endpoint>& to);
  ~listing_editors() { is_stopped_ = true; }
  /// Throws if a change has failed.
  void stop();

 private:
  std::atomic<bool> is_stopped_{false};
  std::future<void> running_;
};

/// Returns a script that sends these requests, and accepts only 200 and 201.
script repeat_requests(std::function<void(std::string&)> ask);

}  // namespace resalehub::bench
