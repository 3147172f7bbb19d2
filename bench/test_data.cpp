#include "bench/test_data.hpp"

#include <sodium.h>
#include <zlib.h>

#include <random>
#include <utility>

#include "base/text.hpp"
#include "bench/market_settings.hpp"

namespace resalehub::bench {
namespace {

/// A buyer's further reservations would also count for the network address that all buyers share.
constexpr std::size_t reservations_per_buyer = 3;

Bytef* bytes_of(std::string& text) { return reinterpret_cast<Bytef*>(text.data()); }

std::string big_endian(std::size_t number) {
  std::string out;
  for (int shift = 24; shift >= 0; shift -= 8) out += static_cast<char>(number >> shift);
  return out;
}

std::string png_chunk(const char* type, const std::string& data) {
  auto checked = type + data;
  return big_endian(data.size()) + checked +
         big_endian(crc32_z(0, bytes_of(checked), checked.size()));
}

/// Returns a grey PNG file, with so much noise that it compresses about as well as a photo.
std::string make_photo(std::size_t side) {
  std::mt19937 random{1};
  std::string rows((side + 1) * side, '\0');  // each row starts with the filter 0
  for (std::size_t at = 0; at < rows.size(); ++at)
    if (at % (side + 1) != 0) rows[at] = static_cast<char>(100 + random() % 16);
  auto size = compressBound(rows.size());
  std::string packed(size, '\0');
  compress(bytes_of(packed), &size, bytes_of(rows), rows.size());
  packed.resize(size);
  const std::string eight_bits_of_grey{"\x08\0\0\0\0", 5};
  return "\x89PNG\r\n\x1a\n" +
         png_chunk("IHDR", big_endian(side) + big_endian(side) + eight_bits_of_grey) +
         png_chunk("IDAT", packed) + png_chunk("IEND", "");
}

}  // namespace

std::string upload_photo(const endpoint& to, const person& seller, std::size_t side) {
  auto photo = make_photo(side);
  std::string hash(crypto_hash_sha256_BYTES, '\0');
  crypto_hash_sha256(bytes_of(hash), bytes_of(photo), photo.size());
  const auto size = std::to_string(photo.size());
  const auto started = send_once(to, {.method = "POST",
                                      .path = "/v1/uploads",
                                      .token = seller.token,
                                      .body = R"({"content_type":"image/png","bytes":)" + size +
                                              R"(,"sha256":")" + to_hex(hash) + R"("})",
                                      .keyed = true});
  bool is_sent = false;
  run_load(to, {},
           {.ask =
                [&](std::size_t, std::string& out) {
                  out = "PUT " + std::string{text_in(started, "url")} +
                        " HTTP/1.1\r\nHost: localhost\r\nContent-Type: image/png\r\n"
                        "Content-Length: " +
                        size + "\r\n\r\n" + photo;
                  return !std::exchange(is_sent, true);
                },
            .take = [](std::size_t, const reply& answer) { expect(answer, 200); }});
  const auto completed = send_once(
      to, {.method = "POST",
           .path = "/v1/uploads/" + std::string{text_in(started, "upload_id")} + "/complete",
           .token = seller.token});
  return std::string{text_in(completed, "id")};
}

std::vector<person> sign_up(const endpoint& to, std::size_t count) {
  std::vector<person> people(count);
  send_all(to, {.count = count,
                .at =
                    [](std::size_t) {
                      return request{.method = "POST",
                                     .path = "/v1/auth/signup",
                                     .body = R"({"email":"p)" + std::to_string(fresh_number()) +
                                             R"(@example.com","password":"correct horse battery",)"
                                             R"("display_name":"Pat"})",
                                     .keyed = true};
                    },
                .take =
                    [&](std::size_t which, const reply& answer) {
                      expect(answer, 201);
                      people[which] = {.id = std::string(text_in(answer.body, "id")),
                                       .token = std::string(text_in(answer.body, "access_token"))};
                    },
                .connections = 4});
  return people;
}

std::vector<person> sign_up_sellers(const endpoint& to, std::size_t count) {
  auto sellers = sign_up(to, count);
  send_all(to, {.count = count,
                .at =
                    [&](std::size_t which) {
                      return request{.method = "POST",
                                     .path = "/v1/me/seller",
                                     .token = sellers[which].token,
                                     .body = "{}"};
                    },
                .take = [](std::size_t, const reply& answer) { expect(answer, 200); }});
  return sellers;
}

person sign_up_seller(const endpoint& to) { return sign_up_sellers(to, 1).front(); }

person sign_up_staff(const endpoint& admin, const std::vector<endpoint>& nodes,
                     const std::string& role) {
  change_settings(admin, nodes, without_second_factor);
  auto hired = sign_up(nodes.front(), 1).front();
  send_accepted(admin, {.method = "PUT",
                        .path = "/admin/users/" + hired.id + "/roles",
                        .body = R"({"roles":[")" + role + R"("]})"});
  return hired;
}

void prove_identity(const endpoint& to, const person& who) {
  send_accepted(to, {.method = "POST",
                     .path = "/v1/auth/reauthenticate",
                     .token = who.token,
                     .body = R"({"current_password":"correct horse battery"})"});
}

std::vector<std::string> make_tickets(const endpoint& to, const person& who, std::size_t count) {
  std::vector<std::string> tickets(count);
  send_all(to, {.count = count,
                .at =
                    [&](std::size_t) {
                      return request{.method = "POST",
                                     .path = "/v1/ws/tickets",
                                     .token = who.token,
                                     .body = "{}"};
                    },
                .take =
                    [&](std::size_t which, const reply& answer) {
                      expect(answer, 201);
                      tickets[which] = text_in(answer.body, "ticket");
                    }});
  return tickets;
}

request listing_creation(const person& seller, std::int64_t quantity) {
  static std::size_t created = 0;
  const auto model = std::to_string(++created);
  return {.method = "POST",
          .path = "/v1/listings",
          .token = seller.token,
          .body = R"({"title":"Blue bicycle )" + model + R"(","description":"Model )" + model +
                  R"( with seven gears and a basket. The bell rings, the lights shine, the tyres )"
                  R"(are new.","category":"bikes","condition":"good","price":)" +
                  std::string(listing_price) + R"(,"quantity":)" + std::to_string(quantity) + "}",
          .keyed = true};
}

std::vector<std::string> publish_listings(const endpoint& to, const person& seller,
                                          const stock& wanted) {
  return publish_listings(to, std::vector{seller}, wanted);
}

std::vector<std::string> publish_listings(const endpoint& to, const std::vector<person>& sellers,
                                          const stock& wanted) {
  const auto seller_of = [&](std::size_t which) -> const person& {
    return sellers[which % sellers.size()];
  };
  std::vector<std::string> ids(wanted.listings);
  send_all(to, {.count = ids.size(),
                .at =
                    [&](std::size_t which) {
                      auto creation = listing_creation(seller_of(which), wanted.quantity);
                      if (!wanted.photos.empty())
                        creation.body.insert(
                            1, R"("images":[")" + wanted.photos[which % sellers.size()] + R"("],)");
                      return creation;
                    },
                .take =
                    [&](std::size_t which, const reply& answer) {
                      expect(answer, 201);
                      ids[which] = text_in(answer.body, "id");
                    }});
  send_all(to, {.count = ids.size(),
                .at =
                    [&](std::size_t which) {
                      return request{.method = "POST",
                                     .path = "/v1/listings/" + ids[which] + "/publish",
                                     .token = seller_of(which).token,
                                     .body = "{}"};
                    },
                .take = [](std::size_t, const reply& answer) { expect(answer, 200); }});
  return ids;
}

namespace {

/// Sends `count` requests that create something, for the users in turn.
std::vector<owned> create_for_each(const endpoint& to, const std::vector<person>& people,
                                   std::size_t count,
                                   const std::function<request(std::size_t)>& creation) {
  std::vector<owned> made(count);
  send_all(to, {.count = count,
                .at =
                    [&](std::size_t which) {
                      made[which].owner = &people[which % people.size()];
                      auto asked = creation(which);
                      asked.token = made[which].owner->token;
                      return asked;
                    },
                .take =
                    [&](std::size_t which, const reply& answer) {
                      expect(answer, 201);
                      made[which].id = text_in(answer.body, "id");
                    }});
  return made;
}

}  // namespace

std::vector<owned> open_rooms(const endpoint& to, const std::vector<person>& buyers,
                              const std::vector<std::string>& listings) {
  return create_for_each(to, buyers, buyers.size() * listings.size(), [&](std::size_t which) {
    const auto& listing = listings[which / buyers.size()];
    return request{.method = "POST",
                   .path = "/v1/rooms",
                   .body = R"({"listing_id":")" + listing + R"("})",
                   .keyed = true};
  });
}

std::vector<owned> start_checkouts(const endpoint& to, std::size_t count,
                                   const std::vector<person>& buyers,
                                   const std::vector<std::string>& listings) {
  return create_for_each(to, buyers, count, [&](std::size_t which) {
    const auto& listing = listings[which % listings.size()];
    return request{.method = "POST",
                   .path = "/v1/checkouts",
                   .body = R"({"listing_id":")" + listing + R"(","quantity":1})",
                   .keyed = true};
  });
}

load_outcome reserve_all(const endpoint& to, const std::vector<owned>& checkouts) {
  return send_all(to, {.count = checkouts.size(),
                       .at =
                           [&](std::size_t which) {
                             const auto& one = checkouts[which];
                             return request{.method = "POST",
                                            .path = "/v1/checkouts/" + one.id + "/reserve",
                                            .token = one.owner->token,
                                            .body = "{}",
                                            .keyed = true};
                           },
                       .take = [](std::size_t, const reply& answer) { expect(answer, 200); }});
}

unpaid_checkouts::unpaid_checkouts(const endpoint& to, std::size_t count,
                                   const std::vector<std::string>& listings)
    : buyers(sign_up(to, count / reservations_per_buyer + 1)),
      checkouts(start_checkouts(to, count, buyers, listings)) {}

void unpaid_checkouts::cancel_all(const endpoint& to) const {
  send_all(to, {.count = checkouts.size(),
                .at =
                    [&](std::size_t which) {
                      return request{.method = "DELETE",
                                     .path = "/v1/checkouts/" + checkouts[which].id,
                                     .token = checkouts[which].owner->token};
                    },
                .take = [](std::size_t, const reply& answer) { expect(answer, 200); }});
}

}  // namespace resalehub::bench
