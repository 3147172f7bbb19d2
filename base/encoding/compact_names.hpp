#pragma once
/// The compact form with the well-known names that later data formats have added. It is for writers
/// that know the cluster's format; `to_compact_form` of message_pack.hpp uses only the names that
/// every format has. Any thread.

#include <cstdint>
#include <string>

namespace resalehub {

std::string to_compact_form(std::string packed_bytes, std::uint32_t format);

}  // namespace resalehub
