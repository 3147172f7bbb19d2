#include "search/matcher.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "actors/market/active_settings.hpp"
#include "base/utf8.hpp"
#include "search/words.hpp"

namespace resalehub::search {
namespace {

constexpr std::ptrdiff_t snippet_lead_bytes = 40;
constexpr std::size_t snippet_bytes = 160;

/// Uses the haversine formula.
std::int64_t distance_m(const coordinates& from, const attributes& to) {
  constexpr double earth_radius_m = 6'371'000;
  const auto radians = [](std::int64_t e6) {
    return static_cast<double>(e6) * std::numbers::pi / 180e6;
  };
  const auto north = std::sin(radians(to.latitude_e6 - from.latitude_e6.value) / 2);
  const auto east = std::sin(radians(to.longitude_e6 - from.longitude_e6.value) / 2);
  const auto shrink = std::cos(radians(to.latitude_e6)) * std::cos(radians(from.latitude_e6.value));
  const auto half_chord = std::sqrt(std::clamp(north * north + shrink * east * east, 0.0, 1.0));
  return std::llround(2 * earth_radius_m * std::asin(half_chord));
}

/// Returns false if no term of `word` shares its first `letters` with `term`, without the cost of
/// stemming. Stems keep the first two letters, except a y: "dying" becomes "die".
bool may_begin_alike(std::string_view word, std::string_view term, std::size_t letters) {
  for (std::size_t i = 0; i < std::min({letters, word.size(), term.size()}); ++i) {
    const auto lower = static_cast<unsigned char>(word[i]) | 0x20;
    if (lower >= 0x80 || lower == 'y') return true;
    if (lower != term[i]) return false;
  }
  return true;
}

void add_texts_of_field(const document& listing, const market::category_field& field,
                        const market::active_settings& settings,
                        std::vector<searched_text>& texts) {
  const auto& values = fields_of(listing.card);
  const auto stored = values.find(field.id.value);
  if (stored == values.end()) return;
  if (field.kind == market::field_kind::text)
    if (auto string = field_string_of(stored->second))
      texts.push_back({.content = *std::move(string), .language = listing.language});
  const auto chosen = facet_values_of(stored->second);
  for (const auto& option : field.options)
    if (std::ranges::count(chosen, facet_value{option.id.value}) > 0)
      std::ranges::move(names_of(option, settings), std::back_inserter(texts));
}

/// A listing whose category was deleted still has the fields of the parents.
std::vector<searched_text> texts_of_fields(const document& listing,
                                           const market::active_settings& settings) {
  std::vector<searched_text> texts;
  for (const auto& [id, category] : settings.categories())
    if (market::is_within_category(listing.card.category, id))
      for (const auto& field : category.own->fields)
        add_texts_of_field(listing, field, settings, texts);
  return texts;
}

}  // namespace

std::vector<searched_text> names_of(const market::field_option& option,
                                    const market::active_settings& settings) {
  std::vector<searched_text> names;
  for (const auto& language : settings.document().languages) {
    const std::string_view tag = language.code.value;
    names.push_back({.content = std::string{settings.translate(option.names, tag)},
                     .language = enum_from_name<listing::language>(tag.substr(0, tag.find('-')))});
  }
  return names;
}

attributes attributes_of(const card& listing, instant created_at) {
  const bool has_coordinates = listing.location && listing.location->coordinates;
  const auto at = has_coordinates ? *listing.location->coordinates : coordinates{0, 0};
  return {.published_at = listing.published_at,
          .created_at = created_at,
          .amount = listing.price.amount,
          .latitude_e6 = static_cast<std::int32_t>(at.latitude_e6.value),
          .longitude_e6 = static_cast<std::int32_t>(at.longitude_e6.value),
          .condition = listing.condition,
          .id = listing.id,
          .seller = listing.seller_id,
          .currency = listing.price.currency,
          .has_coordinates = has_coordinates};
}

matcher::matcher(request wanted) : request_(std::move(wanted)) {
  if (const auto& q = request_.criteria.q)
    for (const auto word : split_words(q->value, query_words_max))
      words_.push_back(terms_of(word, std::nullopt));
  if (const auto& filters = request_.criteria.fields)
    for (const auto& written : *filters) {
      auto filter = parse_field_filter(written.value);
      field_filters_.push_back(filter ? *std::move(filter) : field_filter{});  // accepts nothing
    }
}

bool matcher::accepts_category(std::string_view category) const {
  if (!request_.criteria.category) return true;
  const auto& wanted = request_.criteria.category->value;
  return category.starts_with(wanted) && (category == wanted || category[wanted.size()] == '.');
}

bool matcher::filters_attributes() const {
  const auto& only = request_.criteria;
  return only.condition || only.seller_id || only.currency || only.price_min || only.price_max ||
         request_.except_seller || request_.published_after || request_.published_until ||
         only.near;
}

bool matcher::accepts(const attributes& listing) const {
  const auto& only = request_.criteria;
  if (only.condition && listing.condition != *only.condition) return false;
  if (only.seller_id && listing.seller != *only.seller_id) return false;
  if (only.currency && listing.currency != *only.currency) return false;
  if (only.price_min && listing.amount < only.price_min->value) return false;
  if (only.price_max && listing.amount > only.price_max->value) return false;
  if (request_.except_seller == listing.seller) return false;
  if (request_.published_after && listing.published_at <= *request_.published_after) return false;
  if (request_.published_until && listing.published_at > *request_.published_until) return false;
  if (!only.near) return true;
  return listing.has_coordinates &&
         (!only.radius_km || distance_m(*only.near, listing) <= 1000 * only.radius_km->value);
}

bool matcher::passes_filters(const card& listing) const {
  return accepts_category(listing.category) && accepts(attributes_of(listing, {})) &&
         std::ranges::all_of(field_filters_, [&](const field_filter& filter) {
           return filter.accepts(fields_of(listing));
         });
}

int matcher::points_for(const std::vector<std::string>& wanted, std::string_view word,
                        std::optional<listing::language> language) const {
  const bool is_approximate = request_.words == word_mode::approximate;
  const auto is_possible = [&](const auto& term) {
    return may_begin_alike(word, term, is_approximate ? 1 : 2);
  };
  if (std::none_of(wanted.begin(), wanted.end(), is_possible)) return 0;
  if (word == wanted.front()) return same_word_points;
  const auto terms = terms_of(word, language);
  if (terms.front() == wanted.front()) return same_word_points;
  if (std::find_first_of(terms.begin(), terms.end(), wanted.begin(), wanted.end()) != terms.end())
    return same_stem_points;
  const auto is_close = [&](const auto& term) { return approximates(wanted.front(), term); };
  return is_approximate && std::any_of(terms.begin(), terms.end(), is_close) ? approximate_points
                                                                             : 0;
}

std::optional<int> matcher::score(const document& listing,
                                  const market::active_settings* settings) const {
  if (!passes_filters(listing.card)) return std::nullopt;
  std::vector<searched_text> field_texts;
  if (settings != nullptr && !words_.empty()) field_texts = texts_of_fields(listing, *settings);
  int sum = 0;
  for (const auto& wanted : words_) {
    int best = 0;
    for (const auto word : split_words(listing.card.title))
      best = std::max(best, title_factor * points_for(wanted, word, listing.language));
    for (const auto word : split_words(listing.description))
      best = std::max(best, points_for(wanted, word, listing.language));
    for (const auto& one : field_texts)
      for (const auto word : split_words(one.content))
        best = std::max(best, points_for(wanted, word, one.language));
    if (best == 0 && request_.words != word_mode::optional) return std::nullopt;
    sum += best;
  }
  return sum;
}

std::uint64_t matcher::rank(const attributes& listing, int score) const {
  const auto highest_first = [](std::int64_t value) { return ~static_cast<std::uint64_t>(value); };
  const auto& near = request_.criteria.near;
  switch (request_.sort) {
    case sort_order::relevance:
    case sort_order::last_published: return *rank_by_publication(listing.published_at, score);
    case sort_order::last_created: return highest_first(listing.created_at.unix_ms);
    case sort_order::cheapest: return listing.amount;
    case sort_order::dearest: return highest_first(listing.amount);
    case sort_order::nearest: return near ? distance_m(*near, listing) : 0;
  }
  return 0;
}

/// Returns the text around the first word that matches, or nothing if none does.
std::vector<snippet_part> matcher::make_snippet(std::string_view text,
                                                std::optional<listing::language> language) const {
  if (words_.empty()) return {};
  const auto is_wanted = [&](std::string_view word) {
    return std::any_of(words_.begin(), words_.end(),
                       [&](const auto& wanted) { return points_for(wanted, word, language) > 0; });
  };
  const auto words = split_words(text);
  const auto found = std::find_if(words.begin(), words.end(), is_wanted);
  if (found == words.end()) return {};
  const auto first = std::find_if(words.begin(), found, [&](std::string_view word) {
    return found->data() - word.data() <= snippet_lead_bytes;
  });
  std::size_t at = text.size() <= snippet_bytes ? 0 : first->data() - text.data();
  const auto end = utf8_prefix(text, at + snippet_bytes).size();
  std::vector<snippet_part> parts;
  const auto add_until = [&](std::size_t until, bool highlighted) {
    if (until > at)
      parts.push_back(
          {.text = std::string{text.substr(at, until - at)}, .highlighted = highlighted});
    at = until;
  };
  if (at > 0) parts.push_back({.text = "…", .highlighted = false});
  for (auto word = found; word != words.end(); ++word) {
    const std::size_t begin = word->data() - text.data();
    if (begin + word->size() > end) break;
    if (word != found && !is_wanted(*word)) continue;
    add_until(begin, false);
    add_until(begin + word->size(), true);
  }
  add_until(end, false);
  if (end < text.size()) parts.push_back({.text = "…", .highlighted = false});
  return parts;
}

hit_view matcher::make_view(document listing) const {
  auto snippet = make_snippet(listing.description, listing.language);
  if (snippet.empty()) snippet = make_snippet(listing.card.title, listing.language);
  hit_view view{.card = std::move(listing.card),
                .seller = {},
                .snippet = std::move(snippet),
                .distance_m = {}};
  view.seller.id = view.card.seller_id;
  // A gateway of format 6 does not call `show_by_settings`. Its market has no buyer's fees.
  view.buyer_price = view.card.price;
  if (const auto& near = request_.criteria.near)
    view.distance_m = distance_m(*near, attributes_of(view.card, {}));
  return view;
}

}  // namespace resalehub::search
