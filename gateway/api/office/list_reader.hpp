#pragma once
/// Finds the rows of a staff's list (actors/entity/staff_list.hpp) that match the filters of a
/// request. It reads the index that fits the filters best, and checks the others row by row. Pages
/// and exports use it, on the request's loop.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "actors/entity/staff_list.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub::staff_list {

/// A search for the name of a buyer or seller looks at this many of the newest accounts.
inline constexpr std::size_t searched_people_max = 100'000;
/// If a search names people, it finds titles only if one of this many of the newest orders has one.
inline constexpr std::size_t searched_titles_max = 20'000;

struct item {
  entity_id id;
  instant created_at;
  staff_list::entry entry;
};
result<item> item_of(subject list, const listed_row& row);

/// Empty members do not filter.
struct filter {
  std::string from_key = {};
  std::string to_key = {};
  std::string status = {};
  std::string mark = {};
  std::string category = {};
  std::string currency = {};
  std::optional<user_id> seller = {};
  std::optional<user_id> buyer = {};
  // An item must match `number`, or one of `people`, or all `words` in its name.
  std::vector<std::string> words = {};  ///< folded
  std::string number = {};              ///< the end of an id
  std::optional<std::set<user_id>> people = {};
  bool searches_names = true;
  std::optional<std::set<entity_id>> ids = {};  ///< replaces the search

  bool matches(const item& one) const;
};

/// Reads those of the lists' query parameters that the request has.
result<filter> read_filter(const parameters& given);

/// The parameters for the days that `read_filter` reads.
inline constexpr parameter_spec day_parameters[] = {
    {.name = "from", .description = "The first day of creation, such as 2026-01-31."},
    {.name = "to", .description = "The last day, which is included."},
    {.name = "time_zone",
     .description = "The zone of these days and of the times in an export, such as Europe/Paris. "
                    "The default is UTC."}};

inline constexpr std::size_t stretch_rows_max = 10'000;
/// The items that match among consecutive rows.
struct stretch {
  std::vector<item> items;
  std::string last_key;  ///< empty at the end of the list
};

class reader {
 public:
  reader(subject list, filter wanted);

  /// Returns the next `limit` rows after the key `after`, or fewer at the end of the list. The
  /// value of a row that does not match is empty. `deadline` applies to all scans.
  task<result<std::vector<listed_row>>> read(loop_state& loop, std::string after, std::size_t limit,
                                             steady_instant deadline) const;
  /// Reads up to `stretch_rows_max` rows after the key `after`, until `items_max` have matched.
  task<result<stretch>> read_stretch(const request_context& context, std::string after,
                                     std::size_t items_max = stretch_rows_max) const;

 private:
  /// An index of another feature, whose rows have the keys of the list and no `entry`.
  struct key_index {
    std::string name;
    std::optional<slot_number> slot = {};
  };

  void choose_key_indexes();
  void add_seller_index(const user_id& seller);
  void add_buyer_index(const user_id& buyer);
  task<result<done>> read_nearby_entries(loop_state& loop, std::vector<listed_row>& rows,
                                         steady_instant deadline) const;
  task<result<done>> look_up_entries(loop_state& loop, std::vector<listed_row>& rows,
                                     steady_instant deadline) const;

  subject list_;
  filter filter_;
  /// They are read one after the other, so that an order that leaves the first is in the second.
  std::vector<std::string> groups_;
  std::optional<std::vector<key_index>> key_indexes_;  ///< if set, they give the candidates
};

inline std::string_view zone_in(const parameters& given) {
  return given.text_value("time_zone").value_or("UTC");
}

/// Reads the query parameters, and looks for the people and the payment that `q` names.
task<result<reader>> open_reader(const request_context& context, subject list);

}  // namespace resalehub::staff_list
