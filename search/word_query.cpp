#include "search/word_query.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

namespace resalehub::search {
namespace {

/// Returns `candidate::marks` with a further word that has these points.
[[gnu::always_inline]] inline std::uint16_t add_marks(unsigned marks, std::size_t word,
                                                      int points) {
  marks += may_be_from_title(points) ? candidate::one_in_title : 0U;
  marks |= points > 0 ? 1U << word : 0U;
  marks |= points > 0 && points <= approximate_points_max ? candidate::approximate_mark : 0U;
  return static_cast<std::uint16_t>(marks);
}

std::size_t count_titles(const std::vector<dictionary::match>& matches) {
  std::size_t sum = 0;
  for (const auto& one : matches) sum += one.word->titles.size();
  return sum;
}

}  // namespace

std::size_t count_postings(std::span<const scored_postings> lists) {
  std::size_t sum = 0;
  for (const auto& list : lists) sum += list.entries->size();
  return sum;
}

// -- looking up -----------------------------------------------------------------------------------

word_query::word_query(const query& parsed, const request& wanted, const dictionary& words,
                       const title_table& titles, std::size_t entry_count)
    : titles_(titles),
      mode_(wanted.words),
      scorer_(parsed, wanted.word_weights),
      by_word_(parsed.word_count),
      entry_count_(entry_count) {
  for (const auto& one : parsed.readings) add_reading(one, words);
}

void word_query::add_reading(const reading& one, const dictionary& words) {
  found_reading found{.covered = one.covered, .words = {}};
  for (const auto& terms : one.words) {
    auto matches = words.find(terms, least_closeness(one, mode_));
    if (matches.empty()) return;
    found.words.push_back(std::move(matches));
  }
  if (one.from == reading::origin::compound) return add_compound(found);
  if (one.is_phrase()) {
    add_phrase(found, points_of(one.from, closeness::inflected, text_place::title));
  } else {
    for (const auto& [word, number, how] : found.words.front()) {
      found_words_.insert(word->text());
      add_postings(one.covered, {&word->titles, points_of(one.from, how, text_place::title)});
      add_postings(one.covered,
                   {&word->descriptions, points_of(one.from, how, text_place::description)});
    }
  }
  readings_.push_back(std::move(found));
}

void word_query::add_phrase(const found_reading& found, int points) {
  for (const auto& rarest : *std::ranges::min_element(found.words, {}, count_titles)) {
    auto& entries = make_postings();
    rarest.word->titles.for_each([&](std::uint32_t entry) {
      const auto title = titles_.words_of(entry);
      for (std::size_t position = 0; position < title.size(); ++position)
        if (found.is_at(title, position)) entries.append(entry);
    });
    add_postings(found.covered, {.entries = &entries, .points = points});
  }
}

/// The last part names the thing, so its place decides the points.
void word_query::add_compound(const found_reading& found) {
  std::vector<bool> has_head(entry_count_);
  for (const auto& head : found.words.front())
    for (const auto* list : {&head.word->titles, &head.word->descriptions})
      list->for_each([&](std::uint32_t entry) { has_head[entry] = true; });
  bool is_found = false;
  const auto add_with_head = [&](const postings& tails, text_place where) {
    auto& entries = make_postings();
    tails.for_each([&](std::uint32_t entry) {
      if (has_head[entry]) entries.append(entry);
    });
    is_found = is_found || !entries.empty();
    add_postings(found.covered,
                 {&entries, points_of(reading::origin::compound, closeness::approximate, where)});
  };
  for (const auto& tail : found.words.back()) {
    add_with_head(tail.word->titles, text_place::title);
    add_with_head(tail.word->descriptions, text_place::description);
  }
  if (is_found)
    for (const auto& part : found.words | std::views::join) found_words_.insert(part.word->text());
}

bool word_query::found_reading::is_at(const title_words& title, std::size_t position) const {
  return position + words.size() <= title.size() &&
         std::ranges::all_of(words, [&](const auto& matches) {
           return std::ranges::binary_search(matches, title[position++], {},
                                             &dictionary::match::number);
         });
}

void word_query::add_postings(word_set covered, scored_postings list) {
  if (list.entries->empty()) return;
  for (std::size_t word = 0; word < by_word_.size(); ++word) {
    if ((covered >> word & 1) == 0) continue;
    auto& lists = by_word_[word];
    lists.insert(
        std::ranges::upper_bound(lists, list.points, std::greater{}, &scored_postings::points),
        list);
  }
}

/// A word that is only found approximately is probably misspelt, and counts as very rare. That
/// makes up for its few points.
std::vector<std::uint64_t> word_query::count_words() const {
  std::vector<std::uint64_t> counts;
  for (const auto& lists : by_word_) {
    const auto approximate = std::ranges::find_if(
        lists, [](const auto& list) { return list.points <= approximate_points_max; });
    counts.push_back(std::max<std::uint64_t>(count_postings({lists.begin(), approximate}),
                                             lists.empty() ? 0 : 1));
  }
  return counts;
}

// -- scoring --------------------------------------------------------------------------------------

void word_query::leave_out(const postings& entries) {
  is_taken_.resize(entry_count_);
  entries.for_each_in(
      window_, [is_taken = is_taken_.data()](std::uint32_t number) { is_taken[number] = 1; });
}

bool word_query::has_entries_left() const {
  return is_taken_.empty() ||
         std::ranges::contains(std::span{is_taken_}.subspan(window_.first, window_.size()), 0);
}

std::vector<candidate> word_query::take_candidates(std::span<const scored_postings> lists,
                                                   std::optional<std::size_t> word) {
  if (lists.empty()) return {};
  is_taken_.resize(entry_count_);
  std::vector<candidate> taken(std::min(count_postings(lists), window_.size()) + 1);
  auto* end = taken.data();
  for (const auto& list : lists) {
    auto* first = end;
    const auto points =
        static_cast<std::uint16_t>(word ? scorer_.share_of(*word) * list.points : 0);
    const auto marks = add_marks(0, word.value_or(0), word ? list.points : 0);
    // Write every entry and advance only for a new one, which avoids an unpredictable branch.
    // The extra element of `taken` takes the last write.
    postings_read_ += list.entries->for_each_in(
        window_, [&end, is_taken = is_taken_.data(), points, marks](std::uint32_t number) {
          *end = {.number = number, .word_points = points, .marks = marks};
          end += 1 - std::exchange(is_taken[number], 1);
        });
    std::reverse(first, end);
  }
  taken.resize(end - taken.data());
  return taken;
}

void word_query::visit_candidates(const postings& list, std::span<const candidate> candidates,
                                  auto visit) {
  constexpr std::size_t postings_per_binary_search = 64;  // about the same time
  const auto searching = postings_per_binary_search * candidates.size();
  if (list.size() * window_.size() / entry_count_ < searching) {
    postings_read_ += list.for_each_in(window_, visit);
    return;
  }
  postings_read_ += searching;
  for (const auto& one : candidates)
    if (list.contains(one.number)) visit(one.number);
}

void word_query::add_word(std::size_t word, bool is_required, std::vector<candidate>& candidates) {
  if (candidates.empty()) return;
  if (!points_) points_ = std::make_unique_for_overwrite<std::uint8_t[]>(entry_count_);
  const std::span points{points_.get(), entry_count_};
  for (const auto& one : candidates) points[one.number] = 0;
  const auto& lists = by_word_[word];
  for (const auto& list : std::views::reverse(lists))
    visit_candidates(*list.entries, candidates,
                     [by_entry = points.data(), value = static_cast<std::uint8_t>(list.points)](
                         std::uint32_t number) { by_entry[number] = value; });
  const auto share = scorer_.share_of(word);
  std::size_t kept = 0;
  for (const auto one : candidates) {
    const int found = points[one.number];
    candidates[kept] = {.number = one.number,
                        .word_points = static_cast<std::uint16_t>(one.word_points + share * found),
                        .marks = add_marks(one.marks, word, found)};
    kept += static_cast<std::size_t>(found > 0 || !is_required);
  }
  candidates.resize(kept);
}

void word_query::mark_words(std::vector<candidate>& candidates) {
  if (candidates.empty()) return;
  std::vector<word_set> words(window_.size());
  for (std::size_t word = 0; word < by_word_.size(); ++word) {
    const auto mark = [in_window = words.data(), first = window_.first,
                       bit = static_cast<word_set>(1U << word)](std::uint32_t number) {
      in_window[number - first] |= bit;
    };
    for (const auto& list : by_word_[word]) visit_candidates(*list.entries, candidates, mark);
  }
  for (auto& one : candidates) one.marks = words[one.number - window_.first];
}

int word_query::points_for_order(const candidate& found) const {
  const auto title = titles_.words_of(found.number);
  std::array<word_set, title_words_max> covered{};
  for (const auto& one : readings_)
    for (std::size_t position = 0; position < title.size(); ++position) {
      if (!one.is_at(title, position)) continue;
      for (std::size_t n = 0; n < one.words.size(); ++n) covered[position + n] |= one.covered;
    }
  return scorer_.points_for_order(std::span{covered}.first(title.size()), found.title_count());
}

}  // namespace resalehub::search
