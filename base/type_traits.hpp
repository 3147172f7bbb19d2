#pragma once
/// Classifies types for the encoders (JSON, MessagePack) and the API schema: containers, optionals,
/// ids, bounded values, partial structs.

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/id.hpp"
#include "base/partial.hpp"
#include "base/personal.hpp"

namespace resalehub {

template <class T>
struct container_tag {};
struct sequence_tag {};
struct map_tag {};

template <class T>
struct container_tag<std::vector<T>> : sequence_tag {};
template <class T>
struct container_tag<std::set<T>> : sequence_tag {};
template <class K, class V>
struct container_tag<std::map<K, V>> : map_tag {};

template <class T>
inline constexpr bool is_sequence = std::is_base_of_v<sequence_tag, container_tag<T>>;
/// True if a decoder can append an empty element and then fill it, as in a vector but not a set.
template <class T>
concept is_filled_in_place = std::is_reference_v<decltype(std::declval<T&>().emplace_back())>;
template <class T>
inline constexpr bool is_map = std::is_base_of_v<map_tag, container_tag<T>>;
template <class T>
inline constexpr bool is_optional = false;
template <class T>
inline constexpr bool is_optional<std::optional<T>> = true;
template <class T>
inline constexpr bool is_pair = false;
template <class A, class B>
inline constexpr bool is_pair<std::pair<A, B>> = true;
template <class T>
inline constexpr bool is_typed_id = false;
template <std::uint32_t Prefix>
inline constexpr bool is_typed_id<id<Prefix>> = true;
template <class T>
inline constexpr bool is_bytes = false;
template <std::size_t Size>
inline constexpr bool is_bytes<std::array<std::uint8_t, Size>> = true;
template <class T>
inline constexpr bool is_text = false;
template <std::size_t Min, std::size_t Max, text_form Form>
inline constexpr bool is_text<text<Min, Max, Form>> = true;
template <class T>
inline constexpr bool is_bounded_integer = false;
template <std::int64_t Low, std::int64_t High>
inline constexpr bool is_bounded_integer<bounded_integer<Low, High>> = true;
template <class T>
inline constexpr bool is_bounded = is_text<T> || is_bounded_integer<T> || std::is_same_v<T, price>;

/// True for a partial<T>, and for a struct that inherits from one to have a name of its own.
template <class T>
inline constexpr bool is_partial = requires {
  requires std::is_base_of_v<partial<typename T::full_struct>, T>;
};

template <class T>
inline constexpr bool always_false = false;

}  // namespace resalehub
