#pragma once
/// Asks the carrier whether it would sell a label for a parcel to a buyer. The routes that pay a
/// checkout or change an order's address call it, from the request's coroutine. No verdict is
/// stored: the purchase of the label checks the parcel again.

#include "actors/ports/carrier.hpp"
#include "actors/shipping/label_terms.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct buyer_parcel {
  user_id buyer;
  user_id seller;
  user::address to;
  /// Empty: that of the seller's first saved address, else that of `to`.
  std::string from_country = {};
  label_terms terms;
  resalehub::currency currency;
};

/// `unchecked`: the carrier has not answered in time, or the caller has asked too often.
BOOST_DEFINE_ENUM_CLASS(parcel_check_status, accepted, refused, unchecked)
struct parcel_verdict {
  //! Says whether the carrier takes a parcel to this address. `unchecked`: it was not asked, or did
  //! not answer.
  parcel_check_status status = parcel_check_status::unchecked;
  //! The buyer has to add or correct this field. A refusal without it means that no service takes
  //! the parcel.
  std::optional<carrier_port::address_field> field = {};
};
RESALEHUB_DESCRIBE(parcel_verdict, status, field)

/// Returns an empty text if the account has no e-mail address. The other party must never see it.
task<result<std::string>> read_carrier_email(const request_context& context, user_id person);

/// Waits at most 4 s, and at most half of the request's remaining time.
task<parcel_verdict> check_buyer_parcel(const request_context& context, const buyer_parcel& parcel);

/// Returns delivery_unavailable with the reason `parcel_refused`.
problem refused_parcel_problem(const parcel_verdict& verdict, const user_id& seller);

/// Returns the caller's parcels that will get a label. There are none without an address.
std::vector<buyer_parcel> labelled_parcels(const request_context& context,
                                           const std::vector<pricing::shipment>& shipments,
                                           const std::optional<user::address>& to, currency unit);

/// Fails if the carrier refuses one of the parcels. They share the time of one check.
task<result<done>> check_buyer_parcels(const request_context& context,
                                       const std::vector<buyer_parcel>& parcels);

/// Sends the command. It first checks the parcels, if the checkout has any.
task<result<replied<checkout::view>>> complete_if_sendable(const request_context& context,
                                                           checkout_id id,
                                                           checkout::complete& command);

}  // namespace resalehub
