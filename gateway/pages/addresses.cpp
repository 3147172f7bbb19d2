#include "gateway/pages/addresses.hpp"

#include <unicode/normalizer2.h>
#include <unicode/uchar.h>

#include "actors/catalog/picture.hpp"
#include "base/check.hpp"
#include "gateway/messages/message_icu.hpp"
#include "gateway/routing/parameters.hpp"

namespace resalehub {
namespace {

constexpr std::int32_t slug_characters_max = 60;

/// Returns the words in lower case, without accents and joined by hyphens. Other scripts stay.
std::string slug_of(std::string_view title) {
  auto status = U_ZERO_ERROR;
  const auto* decomposer = icu::Normalizer2::getNFDInstance(status);
  const auto* composer = icu::Normalizer2::getNFCInstance(status);
  check(!has_failed(status), "ICU has its data");
  const auto text = decomposer->normalize(to_icu(title).toLower(icu::Locale::getRoot()), status);
  icu::UnicodeString words;
  for (std::int32_t at = 0; at < text.length(); at = text.moveIndex32(at, 1)) {
    const auto character = text.char32At(at);
    if (ublock_getCode(character) == UBLOCK_COMBINING_DIACRITICAL_MARKS) continue;
    if ((U_GET_GC_MASK(character) & (U_GC_L_MASK | U_GC_N_MASK | U_GC_M_MASK)) != 0)
      words.append(character);
    else if (words.length() > 0 && words[words.length() - 1] != u'-') words.append(u'-');
  }
  words = composer->normalize(words, status);
  words.truncate(words.moveIndex32(0, slug_characters_max));
  auto slug = from_icu(words);
  if (slug.ends_with('-')) slug.pop_back();
  return slug;
}

}  // namespace

std::string listing_page_path(const listing_id& id, std::string_view title) {
  const auto slug = slug_of(title);
  return "/listings/" + to_text(id) + (slug.empty() ? "" : '/' + percent_encode(slug));
}

std::string category_page_path(std::string_view category) {
  return "/categories/" + percent_encode(category);
}

std::string person_page_path(const user_id& id) { return "/people/" + to_text(id); }

std::string photo_path(const picture_id& id, std::uint32_t width) {
  return picture::media_path(id) + "?width=" + std::to_string(width);
}

std::string_view take_path_segment(std::string_view& path) {
  if (path.starts_with('/')) path.remove_prefix(1);
  const auto segment = path.substr(0, path.find('/'));
  path.remove_prefix(segment.size());
  return segment;
}

std::optional<std::string> find_query_value(std::string_view query, std::string_view name) {
  while (!query.empty()) {
    const auto pair = query.substr(0, query.find('&'));
    query.remove_prefix(std::min(pair.size() + 1, query.size()));
    if (pair.substr(0, pair.find('=')) == name)
      return percent_decode(pair.substr(std::min(name.size() + 1, pair.size())), url_part::query);
  }
  return std::nullopt;
}

std::string with_parameter(std::string address, std::string_view name, std::string_view value) {
  address += address.find('?') == std::string::npos ? '?' : '&';
  address.append(name).append("=").append(percent_encode(value));
  return address;
}

}  // namespace resalehub
