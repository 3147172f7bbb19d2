#pragma once
/// The ids of the market's entities. An id contains the slot that decides its partition: an entity
/// that belongs to a person gets that person's slot, so that they are stored together. Values, any
/// thread.

#include <string>

#include "base/bounded.hpp"
#include "base/id.hpp"
#include "base/result.hpp"

namespace resalehub {

using user_id = id<kind_prefix{"usr"}.packed>;
using email_claim_id = id<kind_prefix{"eml"}.packed>;
using deletion_id = id<kind_prefix{"del"}.packed>;
using listing_id = id<kind_prefix{"lst"}.packed>;
using picture_id = id<kind_prefix{"pic"}.packed>;
using offer_id = id<kind_prefix{"off"}.packed>;
using cart_id = id<kind_prefix{"crt"}.packed>;
using checkout_id = id<kind_prefix{"chk"}.packed>;
using order_group_id = id<kind_prefix{"grp"}.packed>;
using order_id = id<kind_prefix{"ord"}.packed>;
using dispute_id = id<kind_prefix{"dsp"}.packed>;
using shipment_id = id<kind_prefix{"shp"}.packed>;
using earning_id = id<kind_prefix{"ern"}.packed>;
using balance_id = id<kind_prefix{"bal"}.packed>;
using payout_account_id = id<kind_prefix{"pacc"}.packed>;
using payout_id = id<kind_prefix{"pout"}.packed>;
using campaign_id = id<kind_prefix{"cmp"}.packed>;
using extra_id = id<kind_prefix{"ext"}.packed>;
using job_id = id<kind_prefix{"job"}.packed>;
using approval_id = id<kind_prefix{"apr"}.packed>;
using room_id = id<kind_prefix{"room"}.packed>;
using message_id = id<kind_prefix{"msg"}.packed>;
using payment_id = id<kind_prefix{"pay"}.packed>;
using refund_id = id<kind_prefix{"rfd"}.packed>;
using provider_event_id = id<kind_prefix{"pev"}.packed>;
using books_id = id<kind_prefix{"bks"}.packed>;
using reconciliation_id = id<kind_prefix{"rcn"}.packed>;
using charge_id = id<kind_prefix{"sch"}.packed>;  ///< a payment inside the sandbox

/// The text of an id in a request body. It accepts any text, so that a malformed id is refused by
/// `parse_id` with not_found, like an unknown id, and not with validation_failed.
using id_text = text<0, 200, text_form::secret>;

/// Converts text to an id. Returns not_found if the text is malformed or is the id of another kind
/// of entity.
template <class Id>
result<Id> parse_id(const id_text& written) {
  if (const auto found = id_from_text<Id>(written.value)) return *found;
  return problem{code::not_found, "there is nothing with this id, or you may not see it"};
}

/// Returns the number by which people know an order, such as "XS31-Z5N3".
inline std::string order_number_of(const order_id& order) {
  const auto whole = to_text(order);
  return whole.substr(whole.size() - 8, 4) + '-' + whole.substr(whole.size() - 4);
}

}  // namespace resalehub
