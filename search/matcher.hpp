#pragma once
/// Defines what a request means for one listing: whether it matches, its rank, and how it is shown.
/// The index must find exactly the listings that `score` accepts. A rank depends on no other
/// listing, so results of different nodes can be merged and cursors stay valid. Pure, any thread.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/catalog/search.hpp"
#include "search/field_filter.hpp"

namespace resalehub::search {

/// The points for a word of the query. Only its best occurrence in a listing counts.
inline constexpr int same_word_points = 3;
inline constexpr int same_stem_points = 2;
inline constexpr int approximate_points = 1;
inline constexpr int title_factor = 4;

/// The fields by which listings are filtered and sorted, except the category. The index holds one
/// for each listing, so it is compact.
struct attributes {
  instant published_at;
  instant created_at;
  std::int64_t amount;
  std::int32_t latitude_e6;
  std::int32_t longitude_e6;
  listing::condition condition;
  listing_id id;
  user_id seller;
  resalehub::currency currency;
  bool has_coordinates;
  friend bool operator==(const attributes&, const attributes&) = default;
};
attributes attributes_of(const card& listing, instant created_at);

/// A text from the fields of a listing. Its words count like those of the description.
struct searched_text {
  std::string content;
  std::optional<listing::language> language;
};
/// Returns the names under which the languages of the market show an option.
std::vector<searched_text> names_of(const market::field_option& option,
                                    const market::active_settings& settings);

class matcher {
 public:
  explicit matcher(request wanted);

  /// Returns terms_of() of each word of the query.
  const std::vector<std::vector<std::string>>& words() const { return words_; }
  const std::vector<field_filter>& field_filters() const { return field_filters_; }
  bool accepts_category(std::string_view category) const;
  /// Returns true if the request has a filter other than its words, category and fields.
  bool filters_attributes() const;
  bool accepts(const attributes& listing) const;
  /// Checks all filters, but not the words.
  bool passes_filters(const card& listing) const;

  /// Returns the points of a listing for all words, or nothing if it does not match the request.
  /// Without settings, the words are not looked for in its fields.
  std::optional<int> score(const document& listing,
                           const market::active_settings* settings = nullptr) const;
  /// Hits are sorted by this number, then by their id.
  std::uint64_t rank(const attributes& listing, int score) const;
  /// Returns the rank of a listing, or nothing if the order depends on other attributes.
  std::optional<std::uint64_t> rank_by_publication(instant published_at, int score) const {
    const auto time = static_cast<std::uint64_t>(published_at.unix_ms);  // at most 48 bits
    if (request_.sort == sort_order::last_published) return ~time;
    if (request_.sort != sort_order::relevance) return std::nullopt;
    return ~((static_cast<std::uint64_t>(score) << 48) + time);
  }
  hit_view make_view(document listing) const;

 private:
  int points_for(const std::vector<std::string>& wanted, std::string_view word,
                 std::optional<listing::language> language) const;
  std::vector<snippet_part> make_snippet(std::string_view text,
                                         std::optional<listing::language> language) const;

  request request_;
  std::vector<std::vector<std::string>> words_;
  std::vector<field_filter> field_filters_;
};

}  // namespace resalehub::search
