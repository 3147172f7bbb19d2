#include "gateway/api/catalog/listing_files.hpp"

#include <algorithm>
#include <map>

#include "base/json.hpp"
#include "base/utf8.hpp"
#include "gateway/api/catalog/csv.hpp"

namespace resalehub::listing_files {
namespace {

/// Every export has these columns.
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
constexpr std::size_t column_name_bytes_max = field_column_prefix.size() + market::identifier::max;

using json_fields = std::map<std::string, raw_json>;

struct location_without_country {
  std::string place;
  std::optional<resalehub::coordinates> coordinates;
};
RESALEHUB_DESCRIBE(location_without_country, place, coordinates)

/// The fields of a change that a `listing::edit_body` lacks.
struct change_target {
  listing_id id;
  std::optional<bounded_integer<0, listing::quantity_max>> quantity;
};
RESALEHUB_DESCRIBE(change_target, id, quantity)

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
  cell_converter(cells given, currency unit, const field_cells& category_fields)
      : cells_(std::move(given)), unit_(unit), category_fields_(category_fields) {}

  result<json_fields> convert() {
    for (const auto* name : {"id", "title", "description"})
      if (cells_.contains(name)) put(name, cells_.at(name));
    for (const auto* name : {"category", "condition", "language"})
      if (cells_.contains(name)) put(name, to_identifier(cells_.at(name)));
    if (const auto quantity = number("quantity", 0)) put("quantity", *quantity);
    convert_prices();
    convert_location();
    convert_category_fields();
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
    const auto read = csv::read_yes_or_no(cells_.at(column));
    if (!read) refuse(column, read.problem().detail);
    return read && *read;
  }

  std::string upper_case(const std::string& column) const {
    std::string out;
    for (const unsigned char c : cells_.at(column)) out += static_cast<char>(std::toupper(c));
    return out;
  }

  void convert_prices() {
    if (cells_.contains("currency")) {
      const auto named = currency::from_text(upper_case("currency"));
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
    if (!latitude && !cells_.contains("place") && !cells_.contains("country")) return;
    item_location location{};
    location.place.value = cells_["place"];
    if (latitude) location.coordinates = coordinates{*latitude, *longitude};
    if (cells_.contains("country")) location.country = upper_case("country");
    put("location", location);
  }

  void convert_category_fields() {
    const auto category = cells_.contains("category") ? to_identifier(cells_.at("category")) : "";
    market::field_values values;
    for (const auto& [column, cell] : cells_) {
      if (!category_fields_.has_column(column)) continue;
      auto value = category_fields_.read(column, category, cell);
      if (value) values[column.substr(field_column_prefix.size())] = *std::move(value);
      else refuse(column, value.problem().detail);
    }
    if (!values.empty()) put("fields", values);
  }

  cells cells_;
  currency unit_;
  const field_cells& category_fields_;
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

result<reader> reader::open(std::string_view text, format kind, const settings_pointer& settings) {
  if (kind == format::ndjson) return reader{text, settings};
  for (const char separator : {',', ';', '\t', '|'}) {
    reader out{text, settings};
    if (!out.find_header(separator)) continue;
    for (const auto& name : out.header_)
      if (out.is_column(name) && std::ranges::count(out.header_, name) > 1)
        return problem{code::validation_failed, "The file has the column " + name + " twice."};
    return out;
  }
  return problem{code::validation_failed,
                 "The file needs a header with the columns title, category, condition and price."};
}

bool reader::is_column(std::string_view name) const {
  return std::ranges::count(columns, name) > 0 || name == "country" ||
         field_cells_.has_column(name);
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
    const auto is_known = [this](const std::string& name) { return is_column(name); };
    if (std::ranges::count_if(header_, is_known) >= 2) return true;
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
  return entry_of(cell_converter{std::move(given), main_currency_, field_cells_}.convert());
}

std::vector<std::string> reader::ignored_columns() const {
  std::vector<std::string> out;
  for (const auto& name : header_)
    if (!name.empty() && !is_column(name) && out.size() < ignored_columns_max) out.push_back(name);
  return out;
}

// -- writing --------------------------------------------------------------------------------------

namespace {

std::string json_line_of(const listing::view& one) {
  std::string line = "{";
  write_json_member(line, "id", one.id);
  const auto& location = one.details.location;
  members_of<listing::details>.for_each([&](auto member) {
    if (member.name == "location" && location && !location->country)
      write_json_member(line, member.name,
                        location_without_country{location->place.value, location->coordinates});
    else if (member.name != "fields" || one.details.fields)
      write_json_member(line, member.name, member.of(&one.details));
  });
  write_json_member(line, "quantity", one.quantity);
  write_json_member(line, "available", one.available);
  write_json_member(line, "status", one.status);
  return line + "}\n";
}

}  // namespace

writer::writer(format kind, const settings_pointer& settings)
    : kind_(kind), field_cells_(settings) {}

bool writer::add_listing(const listing::view& one, std::size_t file_bytes_max) {
  if (kind_ == format::ndjson) {
    const auto line = json_line_of(one);
    if (json_lines_.size() + line.size() > file_bytes_max) return false;
    json_lines_ += line;
    return true;
  }
  auto row = cells_of(one);
  std::set<std::string> own_columns;
  for (const auto& [name, cell] : row)
    if (!cell.empty() && std::ranges::count(columns, name) == 0) own_columns.insert(name);
  const auto row_bytes = record_of(row, own_columns).size();
  own_columns.insert(further_columns_.begin(), further_columns_.end());
  // Each further column costs every other row at most a separator.
  const auto separators = own_columns.size() * (rows_.size() + 1);
  if (head_of(own_columns).size() + rows_bytes_ + row_bytes + separators > file_bytes_max)
    return false;
  further_columns_ = std::move(own_columns);
  rows_bytes_ += row_bytes;
  rows_.push_back(std::move(row));
  return true;
}

std::string writer::file() const {
  if (kind_ == format::ndjson) return json_lines_;
  auto out = head_of(further_columns_);
  for (const auto& row : rows_) out += record_of(row, further_columns_);
  return out;
}

std::string writer::head_of(const std::set<std::string>& further) const {
  std::vector<std::string> names{std::begin(columns), std::end(columns)};
  names.insert(names.end(), further.begin(), further.end());
  std::string head{csv::byte_order_mark};
  csv::append_record(head, names, kind_ == format::csv ? ',' : ';');
  return head;
}

std::string writer::record_of(const cells& row, const std::set<std::string>& further) const {
  std::vector<std::string> record;
  const auto add = [&](std::string_view column) {
    const auto found = row.find(column);
    record.push_back(found != row.end() ? found->second : "");
  };
  for (const auto name : columns) add(name);
  for (const auto& name : further) add(name);
  std::string out;
  csv::append_record(out, record, kind_ == format::csv ? ',' : ';');
  return out;
}

cells writer::cells_of(const listing::view& one) const {
  const auto& details = one.details;
  const char mark = kind_ == format::csv ? '.' : ',';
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
  if (details.location && details.location->country)
    out["country"] = details.location->country->value;
  if (details.fields)
    for (const auto& [id, value] : *details.fields) {
      const auto column = std::string{field_column_prefix} + id;
      out[column] = field_cells_.write(column, value, mark);
    }
  return out;
}

}  // namespace resalehub::listing_files
