#include "gateway/api/catalog/listing_files.hpp"

#include <algorithm>
#include <map>

#include "base/json.hpp"
#include "base/utf8.hpp"
#include "gateway/api/catalog/csv.hpp"

namespace resalehub::listing_files {
namespace {

constexpr std::string_view columns[] = {"id",
                                        "title",
                                        "description",
                                        "category",
                                        "condition",
                                        "price",
                                        "currency",
                                        "quantity",
                                        "shipping_standard",
                                        "shipping_express",
                                        "shipping_pickup",
                                        "allow_offers",
                                        "language",
                                        "place",
                                        "latitude",
                                        "longitude",
                                        "available",
                                        "status"};
constexpr int degree_decimals = 6;
constexpr std::uint32_t header_line_max = 20;
constexpr std::size_t columns_max = 1024;
constexpr std::size_t ignored_columns_max = 20;
constexpr std::size_t column_name_bytes_max = 60;

using cells = std::map<std::string, std::string, std::less<>>;  ///< by column; none is empty
using json_fields = std::map<std::string, raw_json>;

struct exported_listing {
  listing_id id;
  listing::details details;
  std::int64_t quantity;
  std::int64_t available;
  listing::phase status;
};
RESALEHUB_DESCRIBE(exported_listing, id, details, quantity, available, status)

/// The fields of a change that a `listing::edit_body` lacks.
struct change_target {
  listing_id id;
  std::optional<bounded_integer<0, listing::quantity_max>> quantity;
};
RESALEHUB_DESCRIBE(change_target, id, quantity)

bool is_column(std::string_view name) { return std::ranges::count(columns, name) > 0; }

std::string shipping_column(shipping_method method) {
  return "shipping_" + std::string{name_of(method)};
}

/// Turns "Like new" into "like_new".
std::string to_identifier(std::string_view text) {
  std::string out;
  for (const unsigned char c : text) out += c == ' ' ? '_' : static_cast<char>(std::tolower(c));
  return out;
}

/// Removes the code or the sign of this currency from an amount.
std::string_view without_currency(std::string_view amount, const currency& unit) {
  const auto name = unit.text();
  std::string_view sign = name.ends_with('D') ? "$" : "";
  if (name == "EUR") sign = "\u20ac";
  if (name == "GBP") sign = "\u00a3";
  for (const auto label : {std::string_view{name}, sign}) {
    if (amount.starts_with(label)) amount.remove_prefix(label.size());
    else if (amount.ends_with(label)) amount.remove_suffix(label.size());
  }
  return csv::trim(amount);
}

/// Converts the cells of one line to the fields of a listing, and collects their problems.
class cell_converter {
 public:
  cell_converter(cells given, currency unit) : cells_(std::move(given)), unit_(unit) {}

  result<json_fields> convert() {
    for (const auto* name : {"id", "title", "description"})
      if (cells_.contains(name)) put(name, cells_.at(name));
    for (const auto* name : {"category", "condition", "language"})
      if (cells_.contains(name)) put(name, to_identifier(cells_.at(name)));
    if (const auto quantity = number("quantity", 0)) put("quantity", *quantity);
    convert_prices();
    convert_location();
    if (cells_.contains("allow_offers")) put("allow_offers", is_yes("allow_offers"));
    if (!refusal_.errors.empty()) return refusal_;
    return fields_;
  }

 private:
  template <class T>
  void put(const std::string& name, const T& value) {
    fields_[name].text = to_json(value);
  }
  void refuse(const std::string& column, const std::string& why) {
    refusal_.errors.push_back({'/' + column, code::validation_failed, why});
  }

  std::optional<std::int64_t> number(const std::string& column, int decimals) {
    if (!cells_.contains(column)) return std::nullopt;
    const auto read = csv::read_decimal(without_currency(cells_.at(column), unit_), decimals);
    if (!read) refuse(column, read.problem().detail);
    return read ? *read : 0;
  }

  bool is_yes(const std::string& column) {
    const auto word = to_identifier(cells_.at(column));
    for (const auto* yes : {"true", "yes", "1", "wahr", "ja"})
      if (word == yes) return true;
    for (const auto* no : {"false", "no", "0", "falsch", "nein"})
      if (word == no) return false;
    refuse(column, "must be yes or no");
    return false;
  }

  void convert_prices() {
    if (cells_.contains("currency")) {
      std::string name;
      for (const unsigned char c : cells_.at("currency"))
        name += static_cast<char>(std::toupper(c));
      const auto named = currency::from_text(name);
      if (!named) return refuse("currency", "must be a currency such as EUR");
      unit_ = *named;
    }
    if (const auto amount = number("price", unit_.decimal_places()))
      put("price", money{*amount, unit_});
    shipping_options options;
    for (const auto method : enum_values<shipping_method>)
      if (const auto amount = number(shipping_column(method), unit_.decimal_places()))
        options.push_back({.method = method, .price = money{*amount, unit_}});
    if (!options.empty()) put("shipping_options", options);
  }

  void convert_location() {
    const auto latitude = number("latitude", degree_decimals);
    const auto longitude = number("longitude", degree_decimals);
    if (latitude.has_value() != longitude.has_value())
      return refuse(latitude ? "longitude" : "latitude", "is missing");
    if (!latitude && !cells_.contains("place")) return;
    item_location location{};
    location.place.value = cells_["place"];
    if (latitude) location.coordinates = coordinates{*latitude, *longitude};
    put("location", location);
  }

  cells cells_;
  currency unit_;
  json_fields fields_;
  problem refusal_{code::validation_failed, "some cells are invalid"};
};

result<entry> entry_of(result<json_fields> read) {
  if (!read) return std::move(read).problem();
  auto& fields = *read;
  std::erase_if(fields, [](const auto& field) { return field.second.text == "null"; });
  for (const auto* only_exported : {"available", "status", "images"}) fields.erase(only_exported);
  entry out;
  if (!fields.contains("id")) {
    fields.try_emplace("description", raw_json{R"("")"});
    fields.try_emplace("quantity", raw_json{"1"});
    TRY(body, from_json<listing::create_body>(to_json(fields)));
    out.fields.values = std::move(body.details);
    out.fields.present = (std::uint64_t{1} << members_of<listing::details>.places.size()) - 1;
    out.quantity = body.quantity.value;
    return out;
  }
  json_fields others;
  for (const auto* name : {"id", "quantity"}) others.insert(fields.extract(name));
  TRY(target, from_json<change_target>(to_json(others)));
  TRY(changes, from_json<listing::edit_body>(to_json(fields)));
  out.id = target.id;
  out.fields = std::move(changes);
  if (target.quantity) out.quantity = target.quantity->value;
  return out;
}

}  // namespace

// -- reading --------------------------------------------------------------------------------------

result<reader> reader::open(std::string_view text, format kind, currency main_currency) {
  if (kind == format::ndjson) return reader{text, main_currency};
  for (const char separator : {',', ';', '\t', '|'}) {
    reader out{text, main_currency};
    if (!out.find_header(separator)) continue;
    for (const auto name : columns)
      if (std::ranges::count(out.header_, name) > 1)
        return problem{code::validation_failed,
                       "The file has the column " + std::string{name} + " twice."};
    return out;
  }
  return problem{code::validation_failed,
                 "The file needs a header with the columns title, category, condition and price."};
}

/// Skips titles and notes above the first line that names two known columns.
bool reader::find_header(char separator) {
  separator_ = separator;
  while (!is_at_end() && line_++ <= header_line_max) {
    const auto names = csv::take_record(rest_, separator);
    if (!names || names->size() > columns_max) return false;
    header_.clear();
    for (const auto& name : *names)
      header_.push_back(to_identifier(utf8_prefix(name, column_name_bytes_max)));
    if (std::ranges::count_if(header_, is_column) >= 2) return true;
  }
  return false;
}

std::optional<result<entry>> reader::next() {
  ++line_;
  if (header_.empty()) {
    const auto text = rest_.substr(0, rest_.find('\n'));
    rest_.remove_prefix(std::min(text.size() + 1, rest_.size()));
    if (csv::trim(text).empty()) return std::nullopt;
    return entry_of(from_json<json_fields>(text));
  }
  auto record = csv::take_record(rest_, separator_);
  is_broken_ = !record;
  if (!record) return std::move(record).problem();
  cells given;
  for (std::size_t at = 0; at < record->size(); ++at) {
    if ((*record)[at].empty()) continue;
    // An unquoted separator, as in the price 12,50, has moved the later cells.
    if (at >= header_.size())
      return problem{code::validation_failed, "the line has more cells than the header"};
    given[header_[at]] = std::move((*record)[at]);
  }
  if (given.empty()) return std::nullopt;
  return entry_of(cell_converter{std::move(given), main_currency_}.convert());
}

std::vector<std::string> reader::ignored_columns() const {
  std::vector<std::string> out;
  for (const auto& name : header_)
    if (!name.empty() && !is_column(name) && out.size() < ignored_columns_max) out.push_back(name);
  return out;
}

// -- writing --------------------------------------------------------------------------------------

std::string file_head(format kind) {
  if (kind == format::ndjson) return {};
  std::string head{csv::byte_order_mark};
  csv::append_record(head, {std::begin(columns), std::end(columns)},
                     kind == format::csv ? ',' : ';');
  return head;
}

void append_listing(std::string& file, format kind, const listing::view& one) {
  const auto& details = one.details;
  if (kind == format::ndjson) {
    write_json(file, exported_listing{.id = one.id,
                                      .details = details,
                                      .quantity = one.quantity,
                                      .available = one.available,
                                      .status = one.status});
    file += '\n';
    return;
  }
  const char mark = kind == format::csv ? '.' : ',';
  const auto amount = [&](const price& of) {
    return csv::decimal_text(of.value.amount, of.value.currency.decimal_places(), mark);
  };
  cells out{{"id", to_text(one.id)},
            {"title", details.title.value},
            {"description", details.description.value},
            {"category", details.category.value},
            {"condition", std::string{name_of(details.condition)}},
            {"price", amount(details.price)},
            {"currency", details.price.value.currency.text()},
            {"quantity", std::to_string(one.quantity)},
            {"available", std::to_string(one.available)},
            {"status", std::string{name_of(one.status)}}};
  for (const auto& option : details.shipping_options.value_or(shipping_options{}))
    out[shipping_column(option.method)] = amount(option.price);
  if (details.allow_offers) out["allow_offers"] = *details.allow_offers ? "yes" : "no";
  if (details.language) out["language"] = name_of(*details.language);
  if (details.location) out["place"] = details.location->place.value;
  if (details.location && details.location->coordinates) {
    const auto& point = *details.location->coordinates;
    out["latitude"] = csv::decimal_text(point.latitude_e6.value, degree_decimals, mark);
    out["longitude"] = csv::decimal_text(point.longitude_e6.value, degree_decimals, mark);
  }
  std::vector<std::string> record;
  for (const auto name : columns) record.push_back(std::move(out[std::string{name}]));
  csv::append_record(file, record, kind == format::csv ? ',' : ';');
}

}  // namespace resalehub::listing_files
