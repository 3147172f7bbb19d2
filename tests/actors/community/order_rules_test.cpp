// The rules of reviews and evidence that start from the view of an order.
#include <catch2/catch.hpp>

#include "actors/community/dispute_evidence.hpp"
#include "actors/community/review.hpp"

namespace resalehub::order_rules_test {

const user_id buyer{1, ulid{1}};
const user_id seller{2, ulid{2}};

order::view sold_order(order::phase status, std::uint8_t lines = 1) {
  order::view sold{.id = {1, ulid{3}}, .buyer_id = buyer, .seller_id = seller, .status = status};
  for (std::uint8_t n = 1; n <= lines; ++n)
    sold.lines.emplace_back().item.listing_id = {2, ulid{n}};
  return sold;
}

TEST_CASE("each side of a received order reviews the other one", "[reviews]") {
  const auto of_buyer = review::review_of_order(sold_order(order::phase::received), buyer);
  CHECK(of_buyer.details.subject.id == seller);
  CHECK(of_buyer.listings.size() == 1);
  CHECK(review::can_submit(of_buyer, {review::phase::absent}));
  CHECK_FALSE(review::can_submit(of_buyer, {review::phase::submitted_hidden}));

  const auto of_seller = review::review_of_order(sold_order(order::phase::shipped), seller);
  CHECK(of_seller.details.subject_role == trade_side::buyer);
  CHECK(of_seller.listings.empty());
  CHECK_FALSE(review::can_submit(of_seller, {review::phase::absent}));
  CHECK(review::can_submit(of_seller, {review::phase::awaited}));
}

TEST_CASE("the evidence of a dispute has the latest messages within its limits", "[orders]") {
  const auto sold = sold_order(order::phase::shipped, 20);
  CHECK(dispute::evidence_rooms(sold, {}).size() == dispute::evidence_rooms_max);
  const auto evidence = [&](std::size_t bytes_each) {
    std::vector<room::message> all{{.sender_id = buyer, .created_at = {1000}}};  // deleted
    for (std::int64_t at = 1; at <= 300; ++at)
      all.push_back(
          {.sender_id = seller, .text = std::string(bytes_each, 'a'), .created_at = {at}});
    return dispute::evidence_of(sold, all).conversation;
  };
  const auto short_ones = evidence(1);
  REQUIRE(short_ones.size() == dispute::evidence_messages_max);
  CHECK(short_ones.front().created_at == instant{101});
  CHECK(short_ones.back().created_at == instant{300});
  CHECK(short_ones.back().by == role::seller);
  CHECK(evidence(dispute::evidence_bytes_max / 8).size() == 8);
}

TEST_CASE("the evidence of a dispute has the latest photos of the chat", "[orders]") {
  const auto sold = sold_order(order::phase::shipped);
  std::vector<room::message> all{{.sender_id = seller, .text = "Sorry", .created_at = {100}}};
  for (std::int64_t at = 1; at <= 30; ++at)
    all.push_back({.sender_id = buyer,
                   .created_at = {at},
                   .image = picture_id{0, derive_ulid(std::to_string(at))}});
  const auto [conversation, photos] = dispute::evidence_of(sold, all);
  REQUIRE(photos.size() == dispute::evidence_photos_max);
  CHECK(conversation.size() == photos.size() + 1);
  CHECK(photos.front().picture == all.back().image);
  CHECK(conversation.at(*photos.front().statement).created_at == instant{30});
}

}  // namespace resalehub::order_rules_test
