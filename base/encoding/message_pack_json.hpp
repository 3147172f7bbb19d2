#pragma once
/// Converts stored MessagePack to JSON for operators, without knowing the C++ type. Ids are written
/// as text, other bytes in hexadecimal. An id of one kind has no prefix there, because the prefix
/// is not stored. These are pure functions; any thread may call them.

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace resalehub {

/// Converts MessagePack to JSON. Returns nothing when the bytes are not one MessagePack value.
/// Members named in `hidden` are shown as "(hidden)", at every depth.
std::optional<std::string> message_pack_as_json(std::string_view bytes,
                                                std::span<const std::string_view> hidden = {});

/// Splits a packed variant into the alternative's name and its packed members. Returns nothing for
/// other values.
std::optional<std::pair<std::string_view, std::string_view>> split_packed_variant(
    std::string_view bytes);

}  // namespace resalehub
