#include "search/listing_index.hpp"

#include <algorithm>
#include <forward_list>
#include <numeric>
#include <queue>
#include <span>

#include "actors/entity/row_key.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/promotion/auction.hpp"
#include "base/json.hpp"
#include "search/field_query.hpp"

namespace resalehub::search {
namespace {

constexpr std::size_t block_entries = 64;
constexpr std::size_t completed_bytes_min = 2;
/// Enough to finish before the next renumbering, with up to 10 different words for each listing.
constexpr std::size_t words_renumbered_per_change = 32;

/// Postings of which an entry must be in at least one. Those with the highest points come first.
using alternatives = std::vector<dictionary::occurrences>;

std::size_t count_postings(const alternatives& lists) {
  std::size_t sum = 0;
  for (const auto& list : lists) sum += list.entries->size();
  return sum;
}

}  // namespace

std::vector<std::pair<std::string, std::uint64_t>> most_frequent(const counts& words,
                                                                 std::size_t limit) {
  std::vector<std::pair<std::string, std::uint64_t>> sorted(words.begin(), words.end());
  std::stable_sort(sorted.begin(), sorted.end(),
                   [](const auto& a, const auto& b) { return a.second > b.second; });
  sorted.resize(std::min(limit, sorted.size()));
  return sorted;
}

// -- changes --------------------------------------------------------------------------------------

void listing_index::put(keys::partition_number partition, const document& listing) {
  const listing_key key{partition, listing.card.id};
  erase(partition, listing.card.id);
  auto category = std::ranges::find(categories_, listing.card.category, &category_entries::id);
  if (category == categories_.end())
    category = categories_.insert(category, {.id = listing.card.category, .entries = {}});
  const auto number = static_cast<std::uint32_t>(entries_.size());
  numbers_.emplace(key, number);
  words_.add(number, listing);
  fields_.append(listing);
  category->entries.append(number);
  sellers_[listing.card.seller_id].append(number);
  attributes_.push_back(attributes_of(listing.card, listing.created_at));
  entries_.push_back({.category = static_cast<std::uint16_t>(category - categories_.begin()),
                      .partition = partition,
                      .slot = listing.card.id.slot,
                      .condition = static_cast<std::uint8_t>(listing.card.condition),
                      .is_dead = false,
                      .has_bids = bids_.contains(key)});
  add_to_last_block(number);
}

void listing_index::add_to_last_block(std::uint32_t number) {
  latest_in_block_.resize(number / block_entries + 1);
  latest_in_block_.back() = std::max(latest_in_block_.back(), attributes_[number].published_at);
}

void listing_index::erase(keys::partition_number partition, const listing_id& id) {
  const auto found = numbers_.find({partition, id});
  if (found == numbers_.end()) return;
  entries_[found->second].is_dead = true;
  numbers_.erase(found);
  words_.continue_renumbering(words_renumbered_per_change);
  if (4 * dead_entries() > entries_.size()) drop_dead_entries();
}

void listing_index::drop_dead_entries() {
  std::vector<std::uint32_t> new_numbers;
  std::uint32_t alive = 0;
  for (const auto& one : entries_) {
    attributes_[alive] = attributes_[new_numbers.size()];
    new_numbers.push_back(one.is_dead ? no_entry : alive++);
  }
  attributes_.resize(alive);
  std::erase_if(entries_, [](const entry& one) { return one.is_dead; });
  latest_in_block_.clear();
  for (std::uint32_t number = 0; number < alive; ++number) add_to_last_block(number);
  for (auto& [key, number] : numbers_) number = new_numbers[number];
  for (auto& category : categories_) category.entries.renumber(new_numbers);
  for (auto& [seller, entries] : sellers_) entries.renumber(new_numbers);
  std::erase_if(sellers_, [](const auto& seller) { return seller.second.empty(); });
  fields_.renumber(new_numbers);
  words_.start_renumbering(std::move(new_numbers));
}

void listing_index::put_bid(keys::partition_number partition, const auction::bid& offered) {
  erase_bid(partition, offered.campaign, offered.listing);
  auto& bids = bids_[{partition, offered.listing}];
  const auto rank = [](const auction::bid& one) { return std::pair{-one.amount, one.campaign}; };
  bids.insert(std::ranges::lower_bound(bids, rank(offered), {}, rank), offered);
  update_has_bids({partition, offered.listing});
}

void listing_index::erase_bid(keys::partition_number partition, const campaign_id& campaign,
                              const listing_id& listing) {
  const listing_key key{partition, listing};
  auto& bids = bids_[key];
  std::erase_if(bids, [&](const auction::bid& one) { return one.campaign == campaign; });
  if (bids.empty()) bids_.erase(key);
  update_has_bids(key);
}

void listing_index::update_has_bids(const listing_key& key) {
  if (const auto found = numbers_.find(key); found != numbers_.end())
    entries_[found->second].has_bids = bids_.contains(key);
}

// -- verification ---------------------------------------------------------------------------------

bool listing_index::contains(keys::partition_number partition, const document& listing) {
  const auto found = numbers_.find({partition, listing.card.id});
  if (found == numbers_.end()) return false;
  const auto& one = entries_[found->second];
  return !one.is_dead &&
         attributes_[found->second] == attributes_of(listing.card, listing.created_at) &&
         categories_[one.category].id == listing.card.category &&
         words_.has_all_words(found->second, listing) && fields_.contains(found->second, listing);
}

std::vector<listing_id> listing_index::ids_in(keys::partition_number partition) const {
  std::vector<listing_id> ids;
  for (std::size_t number = 0; number < entries_.size(); ++number)
    if (!entries_[number].is_dead && entries_[number].partition == partition)
      ids.push_back(attributes_[number].id);
  return ids;
}

// -- searching ------------------------------------------------------------------------------------

/// One search. The shortest postings that all matches must be in give the candidates, the words
/// give them points, and the filters decide.
class listing_index::query_run {
 public:
  query_run(listing_index& index, const request& wanted, const partition_list& partitions,
            const std::vector<slot_range>& slots)
      : index_(index),
        wanted_(wanted),
        matcher_(wanted),
        fields_(
            index.fields_, matcher_.field_filters(),
            wanted.with_counts ? std::span{wanted.counted_fields} : std::span<const std::string>{}),
        counts_(index.categories_.size()) {
    if (!partitions.empty()) wanted_slots_.resize(std::ranges::max(partitions) + 1);
    for (std::size_t i = 0; i < partitions.size(); ++i)
      wanted_slots_[partitions[i]] =
          slots.empty() ? slot_range{.first = 0, .end = slots_max} : slots[i];
    for (const auto& one : index.categories_)
      is_wanted_category_.push_back(matcher_.accepts_category(one.id));
    for (const auto& terms : matcher_.words()) words_.push_back(find_word(terms));
    if (const auto id = row_key::id_at_end<listing_id>(wanted.after))
      after_ = {*row_key::leading_number(wanted.after), *id};
  }

  results find_hits(const document_reader& read) {
    const auto candidates = find_candidates();
    if (candidates) collect_matches(*candidates);
    else collect_from_all_entries();
    results found;
    found.has_more = is_page_full();
    if (found.has_more) best_.pop();
    for (; !best_.empty(); best_.pop()) found.hits.push_back(make_hit(best_.top(), read));
    std::reverse(found.hits.begin(), found.hits.end());
    if (wanted_.with_counts) add_counts(found);
    if (wanted_.auction_seed && !index_.bids_.empty())
      for (const auto& bid : rank_bids(candidates)) {
        auto hit = make_hit({0, bid.listing}, read);
        found.bids.push_back(
            {.bid = bid, .view = std::move(hit.view), .json = std::move(hit.json)});
      }
    return found;
  }

  results find_completions() {
    if (words_.empty() || matcher_.words().back().front().size() < completed_bytes_min) return {};
    words_.pop_back();
    const auto candidates = find_candidates();
    std::vector<bool> is_candidate(index_.entries_.size(), !candidates);
    if (candidates)
      for (const auto& one : *candidates) is_candidate[one.number] = true;
    counts all;
    for (const auto& [word, titles] : index_.words_.complete(matcher_.words().back().front())) {
      std::uint64_t count = 0;
      titles->for_each([&](std::uint32_t number) {
        if (is_candidate[number] && passes_filters(number)) ++count;
      });
      if (count > 0) all[std::string{word}] += count;
    }
    results found;
    for (auto& word : most_frequent(all, wanted_.limit)) found.completions.insert(std::move(word));
    return found;
  }

 private:
  struct candidate {
    std::uint32_t number;
    int score;
  };
  using position = std::pair<std::uint64_t, listing_id>;  ///< rank and id
  using counts_by_condition = std::array<std::uint32_t, enum_names<listing::condition>.size()>;

  alternatives find_word(const std::vector<std::string>& terms) {
    auto lists = index_.words_.find(terms, wanted_.words);
    const auto in_fields = index_.field_words_.find(terms, wanted_.words, index_.fields_);
    if (in_fields.empty()) return lists;
    for (const auto& list : in_fields)
      lists.push_back(
          {.entries = &within_category(*list.entries, list.category), .points = list.points});
    std::ranges::sort(lists, std::greater{}, &dictionary::occurrences::points);
    return lists;
  }

  /// Returns the entries in the category. Others may stay if the search filters them out anyway.
  const postings& within_category(const postings& entries, std::string_view category) {
    const auto& searched = wanted_.criteria.category;
    if (searched && market::is_within_category(searched->value, category)) return entries;
    auto& is_within = categories_within_[category];
    if (is_within.empty())
      for (const auto& one : index_.categories_)
        is_within.push_back(market::is_within_category(one.id, category));
    auto& kept = narrowed_postings_.emplace_front();
    entries.for_each([&](std::uint32_t number) {
      if (is_within[index_.entries_[number].category]) kept.append(number);
    });
    return kept;
  }

  /// Returns the postings of the wanted seller, or else of the wanted categories.
  std::optional<alternatives> filter_postings() const {
    if (const auto& seller = wanted_.criteria.seller_id) {
      const auto found = index_.sellers_.find(*seller);
      if (found == index_.sellers_.end()) return alternatives{};
      return alternatives{{.entries = &found->second, .points = 0}};
    }
    // Optional words need candidates, too, if only those of all categories.
    if (!wanted_.criteria.category && wanted_.words != word_mode::optional) return std::nullopt;
    alternatives lists;
    for (std::size_t i = 0; i < is_wanted_category_.size(); ++i)
      if (is_wanted_category_[i])
        lists.push_back({.entries = &index_.categories_[i].entries, .points = 0});
    return lists;
  }

  /// Returns nothing if every entry is a candidate.
  std::optional<std::vector<candidate>> find_candidates() {
    const auto filter = filter_postings();
    if (!filter && words_.empty()) return std::nullopt;
    std::ranges::sort(words_, {}, count_postings);
    const bool needs_words = wanted_.words != word_mode::optional;
    const bool starts_with_word =
        needs_words && !words_.empty() &&
        (!filter || count_postings(words_.front()) < count_postings(*filter));
    std::vector<std::uint8_t> points(index_.entries_.size());
    auto candidates = unite(starts_with_word ? words_.front() : *filter, points);
    for (const auto& word : std::span{words_}.subspan(starts_with_word ? 1 : 0)) {
      for (const auto& one : candidates) points[one.number] = 0;
      for (auto list = word.rbegin(); list != word.rend(); ++list)
        set_points(*list, candidates, points);
      std::size_t kept = 0;
      for (const auto [number, score] : candidates) {
        candidates[kept] = {.number = number, .score = score + points[number]};
        kept += static_cast<std::size_t>(points[number] > 0 || !needs_words);
      }
      candidates.resize(kept);
    }
    return candidates;
  }

  /// Returns each entry of the lists once, with its highest points. The best and newest entries
  /// come first: they fill the page, so most others need no rank. `is_seen` must be all 0.
  static std::vector<candidate> unite(const alternatives& lists, std::span<std::uint8_t> is_seen) {
    std::vector<candidate> united(std::min(count_postings(lists), is_seen.size()) + 1);
    auto end = united.begin();
    for (const auto& list : lists) {
      const auto first = end;
      // Write every entry and advance only for a new one, which avoids an unpredictable branch.
      // The extra element of `united` takes the last write.
      list.entries->for_each([&end, is_seen, points = list.points](std::uint32_t number) {
        *end = {.number = number, .score = points};
        end += 1 - std::exchange(is_seen[number], 1);
      });
      std::reverse(first, end);
    }
    united.erase(end, united.end());
    return united;
  }

  /// Gives the candidates that are in the list its points. Other entries may get them too.
  static void set_points(const dictionary::occurrences& list,
                         const std::vector<candidate>& candidates, std::span<std::uint8_t> points) {
    constexpr std::size_t postings_per_binary_search = 64;  // about the same time
    const auto set = [points, value = static_cast<std::uint8_t>(list.points)](
                         std::uint32_t number) { points[number] = value; };
    if (list.entries->size() < postings_per_binary_search * candidates.size()) {
      list.entries->for_each(set);
    } else {
      for (const auto& one : candidates)
        if (list.entries->contains(one.number)) set(one.number);
    }
  }

  void collect_from_all_entries() {
    std::vector<candidate> candidates;
    for (auto block = index_.latest_in_block_.size(); block-- > 0;) {
      if (!wanted_.with_counts && is_after_page(block, 0)) continue;
      candidates.resize(std::min(block_entries, index_.entries_.size() - block * block_entries));
      auto number = static_cast<std::uint32_t>(block * block_entries + candidates.size());
      for (auto& one : candidates) one.number = --number;
      collect_matches(candidates);
    }
  }

  /// Returns true if no entry of the block can get onto the page with this score.
  bool is_after_page(std::size_t block, int score) const {
    return matcher_.rank_by_publication(index_.latest_in_block_[block], score).value_or(0) >
           page_rank_max_;
  }

  bool passes_filters(std::uint32_t number) {
    return passes_fixed_filters(number) && fields_.accepts(number);
  }

  /// Checks all filters but those of the fields.
  [[gnu::always_inline]] bool passes_fixed_filters(std::uint32_t number) const {
    const auto& one = index_.entries_[number];
    return !one.is_dead && one.partition < wanted_slots_.size() &&
           wanted_slots_[one.partition].contains(one.slot) && is_wanted_category_[one.category] &&
           (!filters_attributes_ || matcher_.accepts(index_.attributes_[number]));
  }

  void collect_matches(std::span<const candidate> candidates) {
    constexpr std::size_t prefetch_distance = 32;
    const bool has_fields = fields_.is_needed();
    for (std::size_t i = 0; i < candidates.size(); ++i) {
      if (i + prefetch_distance < candidates.size()) {
        const auto ahead = candidates[i + prefetch_distance].number;
        __builtin_prefetch(&index_.entries_[ahead]);
        if (has_fields) fields_.prefetch(ahead);
      }
      const auto& found = candidates[i];
      if (!passes_fixed_filters(found.number)) continue;
      if (has_fields && !fields_.count(found.number)) continue;
      const auto& one = index_.entries_[found.number];
      ++counts_[one.category][one.condition];
      if (!is_after_page(found.number / block_entries, found.score)) offer_for_page(found);
    }
  }

  void offer_for_page(const candidate& found) {
    const auto& listing = index_.attributes_[found.number];
    const auto rank = matcher_.rank(listing, found.score);
    if (rank > page_rank_max_) return;
    const position at{rank, listing.id};
    if ((after_ && at <= *after_) || (is_page_full() && at > best_.top())) return;
    if (is_page_full()) best_.pop();
    best_.push(at);
    if (is_page_full()) page_rank_max_ = best_.top().first;
  }

  /// Returns the best bids for matching listings.
  std::vector<auction::bid> rank_bids(const std::optional<std::vector<candidate>>& candidates) {
    std::vector<auction::bid> ranking;
    const auto offer = [&](std::uint32_t number) {
      const auto& one = index_.entries_[number];
      if (one.has_bids && passes_filters(number))
        auction::add_bid(ranking,
                         index_.bids_.at({one.partition, index_.attributes_[number].id}).front(),
                         *wanted_.auction_seed);
    };
    if (candidates) {
      for (const auto& one : *candidates) offer(one.number);
      return ranking;
    }
    for (const auto& [key, bids] : index_.bids_) {
      if (auction::is_too_low(ranking, bids.front())) continue;
      if (const auto found = index_.numbers_.find(key); found != index_.numbers_.end())
        offer(found->second);
    }
    return ranking;
  }

  /// One hit beyond the limit shows that there is a next page.
  bool is_page_full() const { return best_.size() > wanted_.limit; }

  keys::partition_number partition_of_hit(const listing_id& id) const {
    keys::partition_number partition = 0;
    while (!wanted_slots_.at(partition).contains(id.slot) ||
           !index_.numbers_.contains({partition, id}))
      ++partition;
    return partition;
  }

  hit make_hit(const position& at, const document_reader& read) const {
    const auto& [rank, id] = at;
    hit made{.key = row_key::ascending(rank) + row_key::of_id(id), .id = id};
    if (!wanted_.with_json) return made;
    // The stored listing may be newer than its entry.
    auto listing = read(partition_of_hit(id), id);
    if (!listing || !matcher_.passes_filters(listing->card)) return made;
    auto view = matcher_.make_view(*std::move(listing));
    if (wanted_.reads_views) made.view = std::move(view);
    else made.json = to_json(view);
    return made;
  }

  void add_counts(results& found) const {
    counts_by_condition all{};
    for (std::size_t i = 0; i < counts_.size(); ++i) {
      const auto sum = std::reduce(counts_[i].begin(), counts_[i].end());
      if (sum == 0) continue;
      std::ranges::transform(all, counts_[i], all.begin(), std::plus{});
      found.total += sum;
      const auto& id = index_.categories_[i].id;
      found.facets.category[id] += sum;
      for (auto dot = id.find('.'); dot != std::string::npos; dot = id.find('.', dot + 1))
        found.facets.category[id.substr(0, dot)] += sum;
    }
    for (std::size_t i = 0; i < all.size(); ++i)
      if (all[i] > 0) found.facets.condition.emplace(enum_names<listing::condition>[i], all[i]);
    fields_.add_counts(found);
  }

  listing_index& index_;
  const request& wanted_;
  const matcher matcher_;
  const bool filters_attributes_ = matcher_.filters_attributes();
  field_query fields_;
  std::vector<slot_range> wanted_slots_;  ///< by partition
  std::vector<std::uint8_t> is_wanted_category_;
  std::vector<alternatives> words_;
  /// For a category that defines a field: which of the index's categories inherit the field.
  std::map<std::string_view, std::vector<bool>> categories_within_;
  std::forward_list<postings> narrowed_postings_;  ///< `words_` points to them
  std::optional<position> after_;
  std::priority_queue<position> best_;        ///< the worst one is on top
  std::uint64_t page_rank_max_ = UINT64_MAX;  ///< the rank of that one, once the page is full
  std::vector<counts_by_condition> counts_;   ///< by category
};

void listing_index::use_settings(settings_pointer settings) {
  if (settings != field_words_.settings()) field_words_ = field_vocabulary{std::move(settings)};
}

results listing_index::search(const request& wanted, const partition_list& partitions,
                              const document_reader& read, const std::vector<slot_range>& slots) {
  query_run run{*this, wanted, partitions, slots};
  return wanted.words == word_mode::complete ? run.find_completions() : run.find_hits(read);
}

}  // namespace resalehub::search
