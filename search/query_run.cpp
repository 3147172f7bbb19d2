// Answers the searches of a listing_index.

#include <algorithm>
#include <boost/container/static_vector.hpp>
#include <numeric>
#include <queue>
#include <span>

#include "actors/entity/row_key.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/promotion/auction.hpp"
#include "base/encoding/json.hpp"
#include "search/field_query.hpp"
#include "search/listing_index.hpp"
#include "search/word_query.hpp"

namespace resalehub::search {

/// One search. The shortest postings that all matches must be in give the candidates, the words
/// give them points, and the filters decide.
class listing_index::query_run {
 public:
  query_run(const listing_index& index, const request& wanted, std::string_view text,
            const partition_list& partitions, const std::vector<slot_range>& slots)
      : index_(index),
        wanted_(wanted),
        partitions_(partitions),
        matcher_(wanted),
        query_(parse_query(text, index.field_words_.lexicon(), takes_related_words(wanted.words))),
        words_(query_, wanted, index.words_, index.titles_, index.entries_.size()),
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
    for (const auto& one : query_.readings)
      if (one.words.size() == 1) find_in_settings(one);
    if (wanted.after_by_seller)
      for (const auto& [seller, key] : *wanted.after_by_seller)
        after_by_seller_.emplace_back(seller, position_of(key));
  }

  results find_hits(const document_reader& read) {
    std::optional<std::vector<candidate>> candidates;
    if (const auto blocks = blocks_per_window()) collect_from_newest_windows(*blocks);
    else candidates = collect_from_window();
    results found;
    if (wanted_.words == word_mode::approximate) {
      found.word_counts = words_.count_words();
      found.listing_count = index_.entries_.size();
    }
    found.has_more = is_page_full();
    if (found.has_more) best_.pop();
    for (; !best_.empty(); best_.pop()) found.hits.push_back(make_hit(best_.top(), read));
    std::reverse(found.hits.begin(), found.hits.end());
    if (wanted_.with_counts) add_counts(found);
    if (wanted_.auction_seed && !index_.featured_.empty())
      found.featured = draw_featured(candidates, read);
    if (wanted_.auction_seed && !index_.bids_.empty())
      for (const auto& bid : rank_bids(candidates)) {
        auto hit = make_hit({0, bid.listing}, read);
        found.bids.push_back({.bid = bid, .view = std::move(hit.view)});
      }
    return found;
  }

  results find_completions(const std::string& folded_prefix) {
    const auto candidates = find_candidates();
    std::vector<bool> is_candidate(index_.entries_.size(), !candidates);
    if (candidates)
      for (const auto& one : *candidates) is_candidate[one.number] = true;
    counts all;
    for (const auto* word : index_.words_.complete(folded_prefix)) {
      std::uint64_t count = 0;
      word->titles.for_each([&](std::uint32_t number) {
        if (is_candidate[number] && passes_filters(number)) ++count;
      });
      if (count > 0) all[std::string{word->text()}] += count;
    }
    results found;
    for (auto& word : most_frequent(all, wanted_.limit)) found.completions.insert(std::move(word));
    return found;
  }

  std::size_t postings_read() const { return words_.postings_read(); }

 private:
  static constexpr std::ptrdiff_t prefetch_distance = 32;
  using position = std::pair<std::uint64_t, listing_id>;  ///< rank and id
  using counts_by_condition = std::array<std::uint32_t, enum_names<listing::condition>.size()>;

  static std::optional<position> position_of(std::string_view key) {
    const auto id = row_key::id_at_end<listing_id>(key);
    if (!id) return std::nullopt;
    return position{*row_key::leading_number(key), *id};
  }

  bool is_before_page(const position& at, const user_id& seller) const {
    for (const auto& [named, after] : after_by_seller_)
      if (named == seller) return !after || at <= *after;
    return after_ && at <= *after_;
  }

  /// Adds the entries that have the word in a field or in the name of their category.
  void find_in_settings(const reading& one) {
    for (const auto& found : index_.field_words_.find(
             one.words.front(), least_closeness(one, wanted_.words), index_.fields_)) {
      if (found.entries != nullptr) {
        words_.add_postings(one.covered | words_naming(*found.label),
                            {&within_category(*found.entries, found.category),
                             points_of(one.from, found.how, text_place::field)});
      } else if (is_tolerant(wanted_.words)) {
        for (const auto& category : index_.categories_)
          if (market::is_within_category(category.id, found.category))
            words_.add_postings(one.covered, {&category.entries, points_for_category(found.how)});
      }
    }
  }

  /// Returns the words of the query that are in the label of a field. They count only together with
  /// a value: "size M" finds a size, but "battery" does not find all bicycles that state one.
  word_set words_naming(const term_list& label) const {
    word_set words = 0;
    for (const auto& one : query_.readings)
      if (one.words.size() == 1 && share_form(one.words.front(), label)) words |= one.covered;
    return words;
  }

  /// Returns the entries in the category. Others may stay if the search filters them out anyway.
  const postings& within_category(const postings& entries, std::string_view category) {
    const auto& searched = wanted_.criteria.category;
    if (searched && market::is_within_category(searched->value, category)) return entries;
    auto& is_within = categories_within_[category];
    if (is_within.empty())
      for (const auto& one : index_.categories_)
        is_within.push_back(market::is_within_category(one.id, category));
    auto& kept = words_.make_postings();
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

  /// Returns the numbers of the query's words, sorted by `key`.
  std::vector<std::size_t> words_sorted_by(const auto& key) const {
    std::vector<std::size_t> order(query_.word_count);
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, {}, key);
    return order;
  }

  /// Returns false if the mode or the words rule out that any entry has all words.
  bool may_have_candidates() const {
    if (wanted_.words == word_mode::optional) return true;
    if (wanted_.words == word_mode::partial || query_.finds_nothing) return false;
    if (wanted_.words != word_mode::approximate) return true;
    for (std::size_t word = 0; word < query_.word_count; ++word)
      if (const auto& lists = words_.postings_of(word);
          !lists.empty() && lists.back().points <= approximate_points_max)
        return true;
    return false;
  }

  /// Returns nothing if every entry is a candidate.
  std::optional<std::vector<candidate>> find_candidates() {
    if (!may_have_candidates()) return std::vector<candidate>{};
    const auto filter = filter_postings();
    if (!filter && query_.word_count == 0) return std::nullopt;
    const auto size_of = [&](std::size_t word) { return count_postings(words_.postings_of(word)); };
    const auto order = words_sorted_by(size_of);
    const bool needs_words = wanted_.words != word_mode::optional;
    const bool starts_with_word = needs_words && !order.empty() &&
                                  (!filter || size_of(order.front()) < count_postings(*filter));
    auto candidates = starts_with_word
                          ? words_.take_candidates(words_.postings_of(order.front()), order.front())
                          : words_.take_candidates(*filter, std::nullopt);
    if (order.size() > 1) keep_accepted_by_fields(candidates);
    for (const auto word : std::span{order}.subspan(starts_with_word ? 1 : 0))
      words_.add_word(word, needs_words, candidates);
    if (wanted_.words == word_mode::approximate)
      std::erase_if(candidates, [](const candidate& one) { return !one.has_approximate_word(); });
    return candidates;
  }

  /// Saves looking for further words in entries that the field filters reject. The counts of a
  /// field need those entries.
  void keep_accepted_by_fields(std::vector<candidate>& candidates) {
    if (wanted_.with_counts || !fields_.is_needed()) return;
    auto* kept = candidates.data();
    const auto* end = std::to_address(candidates.end());
    for (const auto* found = kept; found != end; ++found) {
      if (end - found > prefetch_distance) fields_.prefetch(found[prefetch_distance].number);
      *kept = *found;
      kept += static_cast<std::size_t>(fields_.accepts(found->number));
    }
    candidates.resize(kept - candidates.data());
  }

  /// Returns the result of `find_candidates`.
  std::optional<std::vector<candidate>> collect_from_window() {
    auto candidates = find_candidates();
    if (wanted_.words == word_mode::partial) {
      if (wanted_.sort == sort_order::relevance) collect_partial_matches();
      else collect_partial_matches_without_scores();
    } else if (candidates) {
      collect_matches(*candidates);
    } else {
      collect_from_all_entries();
    }
    return candidates;
  }

  /// Returns nothing if the search needs all its matches, or has so few candidates that dividing
  /// the entries into windows would cost more than it saves.
  std::optional<std::size_t> blocks_per_window() const {
    constexpr std::size_t postings_per_window = 1024;
    const bool has_paid_places =
        wanted_.auction_seed && (!index_.featured_.empty() || !index_.bids_.empty());
    if (wanted_.sort != sort_order::last_published || wanted_.with_counts || has_paid_places ||
        wanted_.words == word_mode::optional || query_.word_count == 0)
      return std::nullopt;
    const bool is_partial = wanted_.words == word_mode::partial;
    std::size_t read = is_partial ? 0 : SIZE_MAX;
    for (std::size_t word = 0; word < query_.word_count; ++word) {
      const auto count = count_postings(words_.postings_of(word));
      read = is_partial ? read + count : std::min(read, count);
    }
    const auto windows = std::min(read, index_.entries_.size()) / postings_per_window;
    if (windows < 2) return std::nullopt;
    return (index_.latest_in_block_.size() + windows - 1) / windows;
  }

  /// Searches one window of entries after the other, beginning with the one that has the newest
  /// listing, until the rest is too old for the page.
  void collect_from_newest_windows(std::size_t blocks) {
    const auto& latest = index_.latest_in_block_;
    std::vector<std::size_t> newest_blocks;  // one of each window
    for (std::size_t first = 0; first < latest.size(); first += blocks) {
      const auto part = std::span{latest}.subspan(first, std::min(blocks, latest.size() - first));
      newest_blocks.push_back(first + (std::ranges::max_element(part) - part.begin()));
    }
    std::ranges::sort(newest_blocks, std::greater{},
                      [&](std::size_t block) { return latest[block].unix_ms; });
    for (const auto block : newest_blocks) {
      if (is_after_page(block, 0)) return;
      const auto first = block / blocks * blocks * block_entries;
      const auto end = std::min(first + blocks * block_entries, index_.entries_.size());
      words_.move_window(
          {.first = static_cast<std::uint32_t>(first), .end = static_cast<std::uint32_t>(end)});
      // A mixed page repeats its search without the sellers who have had their share.
      for (const auto& [seller, after] : after_by_seller_)
        if (const auto own = index_.sellers_.find(seller); !after && own != index_.sellers_.end())
          words_.leave_out(own->second);
      if (words_.has_entries_left()) collect_from_window();
    }
  }

  /// Without scores, no word's postings can be skipped, so all candidates are taken at once. Each
  /// match has one of the heaviest words.
  void collect_partial_matches_without_scores() {
    const auto& scores = words_.scores();
    alternatives heaviest;
    auto left = query_.all_words();
    for (const auto word : words_sorted_by([&](std::size_t n) { return -scores.share_of(n); })) {
      if (!scores.is_most_of_query(left)) break;
      std::ranges::copy(words_.postings_of(word), std::back_inserter(heaviest));
      left &= static_cast<word_set>(~(1U << word));
    }
    auto candidates = words_.take_candidates(heaviest, std::nullopt);
    keep_accepted_by_fields(candidates);
    words_.mark_words(candidates);
    keep_partial_matches(candidates);
    collect_matches(candidates);
  }

  void keep_partial_matches(std::vector<candidate>& candidates) const {
    std::erase_if(candidates, [&](const candidate& one) {
      return one.words() == query_.all_words() || !words_.scores().is_most_of_query(one.words());
    });
  }

  /// Takes the entries of one word after the other, beginning with the heaviest, and the titles
  /// before the descriptions. An entry of a later word thus lacks the earlier ones. Usually the
  /// page is soon so good that the long postings of the common words need not be read.
  void collect_partial_matches() {
    const auto& scores = words_.scores();
    const auto order = words_sorted_by([&](std::size_t word) { return -scores.share_of(word); });
    auto left = query_.all_words();
    for (auto word = order.begin(); word != order.end() && scores.is_most_of_query(left); ++word) {
      const std::span later_words{word + 1, order.end()};
      const auto& lists = words_.postings_of(*word);
      const auto weaker = std::ranges::find_if(
          lists, [](const auto& list) { return list.points <= description_points_max; });
      for (const auto group : {std::span{lists.begin(), weaker}, std::span{weaker, lists.end()}}) {
        if (group.empty()) continue;
        auto points_max = scores.share_of(*word) * group.front().points;
        for (const auto later : later_words)
          if (const auto& best = words_.postings_of(later); !best.empty())
            points_max += scores.share_of(later) * best.front().points;
        // A skipped entry may return with a later word. Its score is then too low, as it is now.
        if (!can_reach_page(points_max, 1 + static_cast<int>(later_words.size()))) break;
        auto candidates = words_.take_candidates(group, *word);
        keep_accepted_by_fields(candidates);
        for (const auto later : later_words) words_.add_word(later, false, candidates);
        keep_partial_matches(candidates);
        collect_matches(candidates);
      }
      left &= static_cast<word_set>(~(1U << *word));
    }
  }

  /// Returns false if entries with these points and words affect neither the page nor the counts.
  bool can_reach_page(int word_points, int word_count) const {
    return wanted_.with_counts || score_max(word_points, word_count) >= page_score_min_;
  }

  /// Needs nothing of the entry, which would have to be fetched from memory.
  [[gnu::always_inline]] int score_max(int word_points, int title_count) const {
    return word_points + scorer::points_for_brevity(word_points, 0) +
           words_.scores().points_for_order_max(title_count);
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
  [[gnu::always_inline]] bool is_after_page(std::size_t block, int score) const {
    return matcher_.rank_by_publication(index_.latest_in_block_[block], score).value_or(0) >
           page_rank_max_;
  }

  bool passes_filters(std::uint32_t number) {
    return fields_.accepts(number) && passes_fixed_filters(number);
  }

  /// Checks all filters but those of the fields.
  [[gnu::always_inline]] bool passes_fixed_filters(std::uint32_t number) const {
    const auto& one = index_.entries_[number];
    return !one.is_dead && one.partition < wanted_slots_.size() &&
           wanted_slots_[one.partition].contains(one.slot) && is_wanted_category_[one.category] &&
           (!filters_attributes_ || matcher_.accepts(index_.attributes_[number]));
  }

  void collect_matches(std::span<const candidate> candidates) {
    if (wanted_.with_counts) return count_and_rank(candidates);
    const bool has_fields = fields_.is_needed();
    const auto* end = std::to_address(candidates.end());
    for (const auto* found = candidates.data(); found != end; ++found) {
      if (has_fields && end - found > prefetch_distance)
        fields_.prefetch(found[prefetch_distance].number);
      if (may_be_on_page(*found) && passes_filters(found->number)) rank_soon(*found);
    }
    rank_batch();
  }

  void count_and_rank(std::span<const candidate> candidates) {
    const bool has_fields = fields_.is_needed();
    const auto* entries = index_.entries_.data();
    auto* counts = counts_.data();
    const auto* end = std::to_address(candidates.end());
    for (const auto* found = candidates.data(); found != end; ++found) {
      if (end - found > prefetch_distance) {
        const auto ahead = found[prefetch_distance].number;
        __builtin_prefetch(entries + ahead);
        if (has_fields) fields_.prefetch(ahead);
      }
      if (!passes_fixed_filters(found->number)) continue;
      // A branch on the field filters alone would be unpredictable.
      const bool is_match = !has_fields || fields_.count(found->number);
      const auto& one = entries[found->number];
      counts[one.category][one.condition] += static_cast<std::uint32_t>(is_match);
      if (may_be_on_page(*found) && is_match) rank_soon(*found);
    }
    rank_batch();
  }

  [[gnu::always_inline]] bool may_be_on_page(const candidate& found) const {
    return score_max(found.word_points, found.title_count()) >= page_score_min_;
  }

  /// Ranking reads attributes and titles from all over the memory. So the candidates that may get
  /// onto the page wait in a batch while those are loaded.
  [[gnu::always_inline]] void rank_soon(const candidate& found) {
    if (is_after_page(found.number / block_entries, short_score(found) + order_max(found))) return;
    __builtin_prefetch(&index_.attributes_[found.number]);
    if (needs_order(found)) index_.titles_.prefetch_start(found.number);
    batch_.push_back(found);
    if (batch_.size() == batch_.capacity()) rank_batch();
  }

  void rank_batch() {
    for (const auto& found : batch_)
      if (needs_order(found)) __builtin_prefetch(index_.titles_.words_of(found.number).data());
    for (const auto& found : batch_)
      offer_for_page(found.number, short_score(found) +
                                       (needs_order(found) ? words_.points_for_order(found) : 0));
    batch_.clear();
  }

  /// Returns the score without the points for the order of the words.
  [[gnu::always_inline]] int short_score(const candidate& found) const {
    return found.word_points +
           scorer::points_for_brevity(found.word_points, index_.entries_[found.number].title_words);
  }

  [[gnu::always_inline]] int order_max(const candidate& found) const {
    return words_.scores().points_for_order_max(found.title_count());
  }

  bool needs_order(const candidate& found) const {
    return order_max(found) > 0 && wanted_.sort == sort_order::relevance;
  }

  void offer_for_page(std::uint32_t number, int score) {
    const auto& listing = index_.attributes_[number];
    const auto rank = matcher_.rank(listing, score);
    if (rank > page_rank_max_) return;
    const position at{rank, listing.id};
    if (is_before_page(at, listing.seller) || (is_page_full() && at > best_.top())) return;
    if (is_page_full()) best_.pop();
    best_.push(at);
    if (!is_page_full()) return;
    page_rank_max_ = best_.top().first;
    page_score_min_ = matcher_.score_of_rank(page_rank_max_);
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

  /// Every featured match has the same chance, whichever node has it.
  std::vector<hit> draw_featured(const std::optional<std::vector<candidate>>& candidates,
                                 const document_reader& read) {
    std::priority_queue<position> drawn;
    const auto offer = [&](std::uint32_t number) {
      if (!index_.entries_[number].is_featured || !passes_filters(number)) return;
      const auto& id = index_.attributes_[number].id;
      drawn.emplace(auction::tie_breaker(id, *wanted_.auction_seed), id);
      if (std::ssize(drawn) > market::featured_per_page_max) drawn.pop();
    };
    if (!candidates) index_.featured_.for_each(offer);
    else
      for (const auto& one : *candidates) offer(one.number);
    std::vector<hit> hits;
    for (; !drawn.empty(); drawn.pop()) hits.push_back(make_hit(drawn.top(), read));
    return hits;
  }

  /// One hit beyond the limit shows that there is a next page.
  bool is_page_full() const { return best_.size() > wanted_.limit; }

  keys::partition_number partition_of_hit(const listing_id& id) const {
    return *std::ranges::find_if(partitions_, [&](keys::partition_number partition) {
      return wanted_slots_[partition].contains(id.slot) &&
             index_.numbers_.contains({partition, id});
    });
  }

  hit make_hit(const position& at, const document_reader& read) const {
    const auto& [rank, id] = at;
    hit made{.key = row_key::ascending(rank) + row_key::of_id(id), .id = id};
    if (wanted_.after_by_seller)
      made.seller = index_.attributes_[index_.numbers_.at({partition_of_hit(id), id})].seller;
    if (!wanted_.with_json) return made;
    // The stored listing may be newer than its entry.
    auto listing = read(partition_of_hit(id), id);
    if (!listing || !matcher_.passes_filters(listing->card)) return made;
    auto snippet = make_snippet(*listing, words_.found_words());
    auto view = matcher_.make_view(*std::move(listing), std::move(snippet));
    made.view = std::move(view);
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

  const listing_index& index_;
  const request& wanted_;
  const partition_list& partitions_;
  const matcher matcher_;
  const bool filters_attributes_ = matcher_.filters_attributes();
  const query query_;
  word_query words_;
  field_query fields_;
  std::vector<slot_range> wanted_slots_;  ///< by partition
  std::vector<std::uint8_t> is_wanted_category_;
  /// For a category that defines a field: which of the index's categories inherit the field.
  std::map<std::string_view, std::vector<bool>> categories_within_;
  const std::optional<position> after_ = position_of(wanted_.after);
  std::vector<std::pair<user_id, std::optional<position>>> after_by_seller_;
  boost::container::static_vector<candidate, 16> batch_;
  std::priority_queue<position> best_;        ///< the worst one is on top
  std::uint64_t page_rank_max_ = UINT64_MAX;  ///< the rank of that one, once the page is full
  int page_score_min_ = 0;                    ///< its score, if that decides the order
  std::vector<counts_by_condition> counts_;   ///< by category
};

results listing_index::search(const request& wanted, const partition_list& partitions,
                              const document_reader& read, const std::vector<slot_range>& slots,
                              std::size_t* postings_read) const {
  constexpr std::size_t completed_bytes_min = 2;
  const auto& typed = wanted.criteria.q;
  const std::string_view text = typed ? std::string_view{typed->value} : "";
  if (wanted.words != word_mode::complete) {
    query_run run{*this, wanted, text, partitions, slots};
    auto found = run.find_hits(read);
    if (postings_read != nullptr) *postings_read = run.postings_read();
    return found;
  }
  const auto words = split_words(text, query_words_max);
  if (words.empty()) return {};
  const auto prefix = spelling_of(words.back());
  if (prefix.size() < completed_bytes_min) return {};
  const auto before = words.size() > 1 ? std::string_view{text.data(), words.back().data()} : "";
  return query_run{*this, wanted, before, partitions, slots}.find_completions(prefix);
}

}  // namespace resalehub::search
