#pragma once
/// Creates users, listings, chat rooms and checkouts over HTTP before a measurement starts.

#include <string>
#include <vector>

#include "bench/harness.hpp"

namespace resalehub::bench {

/// The price of every listing. No listing has postage, so this is also the total of one piece.
inline constexpr std::string_view listing_price = R"({"amount":4500,"currency":"EUR"})";

struct person {
  std::string id;
  std::string token;
};
std::vector<person> sign_up(const endpoint& to, std::size_t count);
/// Signs up users with a seller account.
std::vector<person> sign_up_sellers(const endpoint& to, std::size_t count);
person sign_up_seller(const endpoint& to);
/// Signs up a person with this role. From then on, the market's staff need no second factor.
person sign_up_staff(const endpoint& admin, const std::vector<endpoint>& nodes,
                     const std::string& role);
/// Gives the fresh proof that the download of a list needs.
void prove_identity(const endpoint& to, const person& who);
/// Returns tickets, each of which opens one WebSocket connection.
std::vector<std::string> make_tickets(const endpoint& to, const person& who, std::size_t count);

/// Uploads a square picture with `side` pixels in each direction, and returns its id.
std::string upload_photo(const endpoint& to, const person& seller, std::size_t side = 8);

struct stock {
  std::size_t listings = 0;
  std::int64_t quantity = 1'000'000;     ///< of each
  std::vector<std::string> photos = {};  ///< empty, or the id of a picture of each seller
};
/// Creates and publishes listings. Returns their ids.
std::vector<std::string> publish_listings(const endpoint& to, const person& seller,
                                          const stock& wanted);
/// The same for several sellers, in turn.
std::vector<std::string> publish_listings(const endpoint& to, const std::vector<person>& sellers,
                                          const stock& wanted);
/// Each listing has a title and a description of its own, because copies would wait for staff.
request listing_creation(const person& seller, std::int64_t quantity);

/// The id of a room or checkout, and the user it belongs to.
struct owned {
  std::string id;
  const person* owner = nullptr;
};
/// Opens a chat room for each pair of buyer and listing.
std::vector<owned> open_rooms(const endpoint& to, const std::vector<person>& buyers,
                              const std::vector<std::string>& listings);
/// Starts checkouts of one item each, for the buyers and listings in turn.
std::vector<owned> start_checkouts(const endpoint& to, std::size_t count,
                                   const std::vector<person>& buyers,
                                   const std::vector<std::string>& listings);
/// Reserves the items of the checkouts, on 64 connections.
load_outcome reserve_all(const endpoint& to, const std::vector<owned>& checkouts);

/// Checkouts of new buyers, who have so few each that they may reserve them all without paying.
struct unpaid_checkouts {
  unpaid_checkouts(const endpoint& to, std::size_t count, const std::vector<std::string>& listings);
  unpaid_checkouts(const unpaid_checkouts&) = delete;
  unpaid_checkouts& operator=(const unpaid_checkouts&) = delete;

  /// Call this after the measurement. Otherwise the market ends most of the reservations during a
  /// later round, because they all come from one address.
  void cancel_all(const endpoint& to) const;

  const std::vector<person> buyers;
  const std::vector<owned> checkouts;
};

}  // namespace resalehub::bench
