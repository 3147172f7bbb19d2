#pragma once
/// The inverted index of the published listings of all partitions on one node, in memory. It holds
/// no texts. A change appends a new entry and marks the old one as dead; dead entries are dropped
/// when they are a quarter of all. Results do not depend on the order of the changes. Several
/// threads may call the const functions at the same time; any other call must run alone.
///
/// During a split or merge, two partitions have rows of the same listing. Each gets its own entry.

#include <boost/unordered/unordered_flat_map.hpp>
#include <deque>
#include <functional>
#include <map>
#include <vector>

#include "actors/runtime/partition_map.hpp"
#include "search/dictionary.hpp"
#include "search/field_index.hpp"
#include "search/field_vocabulary.hpp"
#include "search/matcher.hpp"
#include "search/title_table.hpp"
#include "storage/keys.hpp"

namespace resalehub::search {

using partition_list = std::vector<keys::partition_number>;
using listing_key = std::pair<keys::partition_number, listing_id>;
struct listing_key_hash {
  std::size_t operator()(const listing_key& key) const {
    return std::hash<listing_id>{}(key.second);
  }
};
using document_reader =
    std::function<std::optional<document>(keys::partition_number, const listing_id&)>;

/// Returns the `limit` words with the highest counts, the highest first.
std::vector<std::pair<std::string, std::uint64_t>> most_frequent(const counts& words,
                                                                 std::size_t limit);

class listing_index {
 public:
  void put(keys::partition_number partition, const document& listing);
  void erase(keys::partition_number partition, const listing_id& id);
  /// A bid counts only while the index has its listing.
  void put_bid(keys::partition_number partition, const auction::bid& offered);
  void erase_bid(keys::partition_number partition, const campaign_id& campaign,
                 const listing_id& listing);

  /// The settings give the following searches their languages, synonyms and names. It costs nothing
  /// to pass the same settings again; another language stems all words again.
  void use_settings(settings_pointer settings);
  const settings_pointer& settings() const { return field_words_.settings(); }
  /// Searches the listings of these partitions. Calls `read` for each hit that needs JSON.
  /// `slots` may limit each of the partitions to a range. `postings_read` gets a measure of the
  /// work that the words have caused.
  results search(const request& wanted, const partition_list& partitions,
                 const document_reader& read, const std::vector<slot_range>& slots = {},
                 std::size_t* postings_read = nullptr) const;

  /// Returns true if the index has this listing with its attributes, its fields and all its words.
  bool contains(keys::partition_number partition, const document& listing);
  std::vector<listing_id> ids_in(keys::partition_number partition) const;
  std::size_t size() const { return numbers_.size(); }
  std::size_t dead_entries() const { return entries_.size() - size(); }

 private:
  /// The data needed to count a match. It is apart from the attributes, so that it fits into
  /// the processor's cache.
  struct entry {
    std::uint16_t category;  ///< position in `categories_`
    keys::partition_number partition;
    slot_number slot;
    std::uint8_t title_words;
    std::uint8_t condition : 4;
    bool is_dead : 1;
    bool has_bids : 1;
    bool is_featured : 1;
  };
  struct category_entries {
    std::string id;
    postings entries;
  };
  static constexpr std::size_t block_entries = 64;
  class query_run;  // in query_run.cpp

  void add_to_last_block(std::uint32_t number);
  void drop_dead_entries();
  void update_has_bids(const listing_key& key);

  std::vector<entry> entries_;
  /// One for each entry. A vector would need twice the memory while it grows.
  std::deque<attributes> attributes_;
  /// The latest `ranked_at` in each block of entries. Ranking skips blocks that are too old.
  std::vector<instant> latest_in_block_;
  boost::unordered_flat_map<listing_key, std::uint32_t, listing_key_hash> numbers_;
  dictionary words_;
  title_table titles_;
  field_index fields_;
  field_vocabulary field_words_;
  std::vector<category_entries> categories_;
  std::map<user_id, postings> sellers_;
  postings featured_;
  /// The bids for each listing, the highest first. No list is empty.
  boost::unordered_flat_map<listing_key, std::vector<auction::bid>, listing_key_hash> bids_;
};

}  // namespace resalehub::search
