#pragma once
/// Draws the sandbox's shipping label: one A6 page with both addresses and a Code 128 barcode. It
/// needs only the fonts that every PDF reader has. A pure function, any thread.

#include <string>

#include "actors/ports/carrier.hpp"

namespace resalehub::sandbox_post {

/// Latin letters keep their accents. Other scripts are printed in Latin letters, as on
/// international mail; the text that a reader copies or speaks is always the original.
/// `tracking_number` must be printable ASCII.
std::string draw_label(const carrier_port::parcel& parcel, const std::string& tracking_number);

}  // namespace resalehub::sandbox_post
