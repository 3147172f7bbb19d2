#include "actors/market/fields.hpp"

#include <algorithm>
#include <cstdlib>

#include "actors/market/settings.hpp"

namespace resalehub::market {
namespace {

bool has_only_digits(std::string_view part) {
  return !part.empty() && std::ranges::all_of(part, [](char c) { return c >= '0' && c <= '9'; });
}

template <class T>
std::optional<field_value> field_value_as(std::string_view json) {
  auto value = from_json<T>(json);
  if (!value) return std::nullopt;
  return field_value{*std::move(value)};
}

}  // namespace

std::optional<field_number> parse_field_number(std::string_view written) {
  const bool is_negative = written.starts_with('-');
  if (is_negative) written.remove_prefix(1);
  const auto point = written.find('.');
  const auto whole = written.substr(0, point);
  const auto decimals = point == std::string_view::npos ? "0" : written.substr(point + 1);
  if (!has_only_digits(whole) || !has_only_digits(decimals) || whole.size() > 12 ||
      decimals.find_first_not_of('0', 3) != std::string_view::npos)
    return std::nullopt;
  std::int64_t amount = 0;
  for (const char digit : whole) amount = amount * 10 + (digit - '0');
  for (std::size_t n = 0; n < 3; ++n)
    amount = amount * 10 + (n < decimals.size() ? decimals[n] - '0' : 0);
  if (amount > field_number_max * 1000) return std::nullopt;
  return field_number{is_negative ? -amount : amount};
}

std::string field_number_text(field_number number) {
  const auto amount = std::abs(number.thousandths);
  auto out = (number.thousandths < 0 ? "-" : "") + std::to_string(amount / 1000);
  if (amount % 1000 == 0) return out;
  out += '.' + std::to_string(1000 + amount % 1000).substr(1);
  out.erase(out.find_last_not_of('0') + 1);
  return out;
}

std::optional<field_value> parse_field_value(const raw_json& value) {
  const std::string_view json = value.text;
  if (json == "true" || json == "false") return field_value{json == "true"};
  if (json.starts_with('"')) return field_value_as<std::string>(json);
  if (json.starts_with('[')) return field_value_as<std::vector<std::string>>(json);
  if (const auto number = parse_field_number(json)) return field_value{*number};
  return std::nullopt;
}

raw_json field_value_json(const field_value& value) {
  if (const auto* number = std::get_if<field_number>(&value)) return {field_number_text(*number)};
  raw_json out{""};
  if (const auto* one = std::get_if<std::string>(&value)) write_json(out.text, *one);
  else if (const auto* flag = std::get_if<bool>(&value)) write_json(out.text, *flag);
  else write_json(out.text, std::get<std::vector<std::string>>(value));
  return out;
}

std::string field_texts(const field_values& values) {
  std::string all;
  for (const auto& [id, json] : values)
    if (const auto value = parse_field_value(json))
      if (const auto* one = std::get_if<std::string>(&*value)) all += '\n' + *one;
  return all;
}

}  // namespace resalehub::market
