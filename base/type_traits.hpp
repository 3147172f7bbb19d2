#pragma once
/// Classifies types for the code that walks described values: containers, optionals, ids, partial
/// structs.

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

/// An optional field that this data format has added (data_format.hpp). Packed bytes leave it out
/// while it is empty.
template <std::uint32_t Format, class T>
struct since_format : std::optional<T> {
  using std::optional<T>::optional;
  friend bool operator==(const since_format& a, const since_format& b) {
    return a.has_value() == b.has_value() && (!a || *a == *b);
  }
};
template <std::uint32_t Format, class T>
inline constexpr bool is_optional<since_format<Format, T>> = true;
/// The format that a command or a query declares, or 0.
template <class T>
inline constexpr std::uint32_t declared_format = 0;
template <class T>
requires std::is_integral_v<decltype(T::since_format)>
inline constexpr std::uint32_t declared_format<T> = T::since_format;

template <class T>
inline constexpr bool is_pair = false;
template <class A, class B>
inline constexpr bool is_pair<std::pair<A, B>> = true;
template <class T>
inline constexpr bool is_typed_id = false;
template <std::uint32_t Prefix>
inline constexpr bool is_typed_id<id<Prefix>> = true;

/// True for a partial<T>, and for a struct that inherits from one to have a name of its own.
template <class T>
inline constexpr bool is_partial = requires {
  requires std::is_base_of_v<partial<typename T::full_struct>, T>;
};

}  // namespace resalehub
