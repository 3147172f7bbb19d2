#pragma once
/// A shop or locker at which a buyer collects a parcel. The carrier lists such points, a client
/// passes the chosen one to the checkout unchanged, and the order keeps it. Values, any thread.

#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/personal.hpp"

namespace resalehub {

/// The fields that reveal where the buyer lives are personal.
struct pickup_point {
  personal<text<1, 64>> id;  ///< the provider's; it alone decides where the parcel goes
  text<1, 64> carrier;       ///< the provider's code of the carrier that serves the point
  personal<text<1, 120>> name;
  personal<text<0, 160>> street;
  personal<text<0, 16>> postal_code;
  personal<text<0, 80>> city;
  text<2, 2> country;  ///< ISO 3166-1 alpha-2
};
RESALEHUB_DESCRIBE(pickup_point, id, carrier, name, street, postal_code, city, country)

}  // namespace resalehub
