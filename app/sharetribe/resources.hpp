#pragma once
/// The users, listings and other resources of Sharetribe's exports, in one form for all kinds of
/// file, and the report about them. Resources wait in a scratch table, so their number does not
/// affect memory. Main thread only.

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bounded.hpp"
#include "base/encoding/json.hpp"
#include "storage/scratch_table.hpp"

namespace resalehub::sharetribe {

struct resource {
  std::string type{};  ///< as the Integration API names it
  std::string id{};
  std::string place{};  ///< such as "users.csv:7"
  /// Attributes and relationships by their path in the API, such as "price.amount". An array has
  /// its size, and its items have paths such as "images.0". Nulls are left out.
  std::map<std::string, std::string> values{};
  std::map<std::string, raw_json> public_data{};  ///< the members of a listing's `publicData`

  /// Returns an empty text for a value that is missing.
  std::string at(const std::string& path) const;
  bool is_true(const std::string& path) const { return at(path) == "true"; }
  std::optional<std::int64_t> number_at(const std::string& path) const;
  std::optional<instant> time_at(const std::string& path) const;
  /// Returns the paths of an array's items.
  std::vector<std::string> items_of(const std::string& path) const;
};
RESALEHUB_DESCRIBE(resource, type, id, place, values, public_data)

/// The most complete first. An included resource is one that another has brought along.
enum class resource_origin : std::uint8_t { queried, table, included };

class resource_store {
 public:
  explicit resource_store(scratch_table& table) : table_(table) {}

  /// Ignores a resource that it has from this origin already, because pages may overlap.
  void add(const resource& one, resource_origin origin);
  std::optional<resource> find(const std::string& type, const std::string& id);
  /// Returns the URL of the widest variant that is not cropped.
  std::optional<std::string> image_url(const std::string& id);
  /// These two leave out the resources that were only included. Numbers start at 0.
  std::uint64_t count(const std::string& type) { return counts_[type]; }
  resource get(const std::string& type, std::uint64_t number);

 private:
  scratch_table& table_;
  std::map<std::string, std::uint64_t> counts_;
};

class conversion_report {
 public:
  /// Prints a loss or a change that concerns one resource.
  void warn(const resource& about, const std::string& sentence);
  /// Counts a loss that concerns many. `what` is a plural, such as "deleted users".
  void count_loss(const std::string& what, std::uint64_t count = 1);
  /// Prints a mistake that the owner must correct. Only the first hundred are printed.
  void fail(const std::string& place, const std::string& sentence);

  bool has_failed() const { return errors_ > 0; }
  std::uint64_t warnings() const { return warnings_; }
  const std::map<std::string, std::uint64_t>& losses() const { return losses_; }

 private:
  std::uint64_t warnings_ = 0;
  std::uint64_t errors_ = 0;
  std::map<std::string, std::uint64_t> losses_;
};

/// Accepts RFC 3339, also with a space for the T, with an offset such as +0100, and without
/// seconds, time or zone (UTC).
std::optional<instant> read_time(std::string_view written);
/// Returns the text without the characters that `form` forbids, and cut to `max` characters. It is
/// empty if nothing valid remains.
std::string fitted_text(std::string_view written, std::size_t max, text_form form);
/// Like `fitted_text`, but warns if the text is cut. `name` is such as "the title".
std::string fitted_text(std::string_view written, std::size_t max, text_form form,
                        const std::string& name, const resource& of, conversion_report& report);
/// Turns "city-bikes" and "cityBikes" into "City bikes".
std::string readable_name(std::string_view key);

}  // namespace resalehub::sharetribe
