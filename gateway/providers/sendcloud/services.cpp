// The calls of the port "carrier" that find out what can be bought: rates and pick-up points.

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/text.hpp"
#include "gateway/providers/sendcloud/api.hpp"
#include "gateway/routing/parameters.hpp"

namespace resalehub::sendcloud {
namespace {

/// Ends the id of a pick-up point that is a locker, which some services do not deliver to.
constexpr std::string_view locker_suffix = "/locker";
constexpr std::size_t postal_code_bytes_max = 12;
constexpr auto search_radius_m = "10000";

bool is_wanted_carrier(const options& set, const std::string& carrier) {
  const auto& named = *set.sendcloud_carriers;
  // The carrier "sendcloud" has only the unstamped letter, which no one delivers.
  return named.empty() ? carrier != "sendcloud" : std::ranges::count(named, carrier) > 0;
}

// -- rates ----------------------------------------------------------------------------------------

/// Reads a price such as {"value": "6.15", "currency": "EUR"}, and rounds it up.
std::optional<std::int64_t> read_price(const foreign_json& price, const currency& unit) {
  if (price.text("/currency") != unit.text()) return std::nullopt;
  const auto written = price.text("/value");
  const auto point = std::min(written.find('.'), written.size());
  const auto places = static_cast<std::size_t>(unit.decimal_places());
  const auto fraction = written.substr(std::min(point + 1, written.size())) + "0000";
  const auto minor =
      parse_number<std::uint32_t>(written.substr(0, point) + fraction.substr(0, places));
  if (point == 0 || !minor) return std::nullopt;
  const bool has_rest = fraction.find_first_not_of('0', places) != std::string::npos;
  return std::int64_t{*minor} + (has_rest ? 1 : 0);
}

bool reaches_destination(const foreign_json& option, const carrier_port::parcel& parcel) {
  const auto last_mile = option.text("/functionalities/last_mile");
  const auto& point = parcel.pickup_point;
  if (!point)
    return option.flag("/requirements/is_service_point_required") != true &&
           (last_mile == "home_delivery" || last_mile == "mailbox");
  return option.text("/carrier/code") == point->carrier.value &&
         (last_mile == "service_point" || last_mile == "locker_or_service_point" ||
          (last_mile == "locker" && point->id.value.ends_with(locker_suffix)));
}

/// The sender prints a label and takes the parcel to the carrier, without customs documents.
bool is_suitable(const foreign_json& option, const carrier_port::parcel& parcel) {
  for (const auto& field : option.items("/requirements/fields"))
    if ((field.text("") == "to_email" && parcel.to.email.empty()) ||
        (field.text("") == "to_telephone" && parcel.to.phone.empty()))
      return false;
  const auto first_mile = option.text("/functionalities/first_mile");
  return first_mile != "pickup" && first_mile != "fulfilment" &&
         option.flag("/functionalities/labelless") != true &&
         option.flag("/requirements/export_documents") != true &&
         reaches_destination(option, parcel);
}

carrier_port::outcome choose_rate(const std::vector<foreign_json>& offered,
                                  const carrier_port::find_rate& c, const options& set) {
  // A contract of the owner's own has the price 0 if Sendcloud does not know it, and comes last.
  const auto rank = [](std::int64_t cost) { return std::pair{cost == 0, cost}; };
  std::optional<carrier_port::rate> best;
  for (const auto& option : offered) {
    const auto cost = read_price(option.member("/quotes/0/price/total"), c.currency);
    if (!cost || !is_suitable(option, c.parcel) ||
        !is_wanted_carrier(set, option.text("/carrier/code")) ||
        (best && rank(best->cost.amount) <= rank(*cost)))
      continue;
    auto name = option.text("/carrier/name");
    if (validate_text(name, 1, 60, text_form::line)) continue;
    best = {.service_code = option.text("/contract/id") + ' ' + option.text("/code"),
            .carrier_name = name,
            .cost = {*cost, c.currency}};
  }
  if (best) return *best;
  return carrier_port::refused{carrier_port::refusal_reason::no_service};
}

// -- pick-up points -------------------------------------------------------------------------------

/// Returns false if the text does not fit the field, so that a checkout would refuse it.
template <class Text>
bool assign(Text& field, std::string value) {
  field.value = std::move(value);
  return !validate_text(field.value, Text::min, Text::max, Text::form);
}

std::optional<carrier_port::nearby_point> read_point(const foreign_json& found) {
  carrier_port::nearby_point out{.point = {},
                                 .is_locker = found.text("/general_shop_type") == "locker"};
  auto& point = out.point;
  const bool is_valid =
      assign(point.id, found.text("/id") + std::string{out.is_locker ? locker_suffix : ""}) &&
      assign(point.carrier, found.text("/carrier")) && assign(point.name, found.text("/name")) &&
      assign(point.street, found.text("/street") + ' ' + found.text("/house_number")) &&
      assign(point.postal_code, found.text("/postal_code")) &&
      assign(point.city, found.text("/city")) && assign(point.country, found.text("/country"));
  if (!is_valid || found.flag("/is_active") == false || found.flag("/open_upcoming_week") == false)
    return std::nullopt;
  if (const auto distance = found.number("/distance"))
    out.distance_m = static_cast<std::int64_t>(std::clamp(*distance, 0.0, 1e8));
  for (int day = 0; day < 7; ++day) {
    auto& hours = out.opening_hours.emplace_back();
    for (const auto& period : found.items("/formatted_opening_times/" + std::to_string(day))) {
      auto written = period.text("");
      std::erase(written, ' ');
      if (hours.size() + written.size() < 60) hours += (hours.empty() ? "" : ", ") + written;
    }
  }
  return out;
}

}  // namespace

void perform(const port_call& call, const carrier_port::find_rate& c) {
  auto body = nlohmann::json::parse(measures_of(c.parcel));
  body["functionalities"] = {{"tracked", true}, {"returns", false}};
  for (const auto& [side, party] : {std::pair{"from", &c.parcel.from}, {"to", &c.parcel.to}}) {
    body[std::string{side} + "_country_code"] = party->country;
    if (!party->postal_code.empty() && party->postal_code.size() <= postal_code_bytes_max)
      body[std::string{side} + "_postal_code"] = party->postal_code;
  }
  if (c.parcel.pickup_point) body["carrier_code"] = c.parcel.pickup_point->carrier.value;
  call.send({.method = "POST",
             .url = call.url("/fetch-shipping-options"),
             .body = body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)},
            [call, c](const api_response& response) {
              if (response.is_refusal())
                call.finish(refusal_in(response.body, carrier_port::refusal_reason::no_service));
              else if (!response.body.has("/data")) call.fail("the response has no data");
              else call.finish(choose_rate(response.body.items("/data"), c, call.set()));
            });
}

void perform(const port_call& call, const carrier_port::find_pickup_points& c) {
  const auto address = c.street + ' ' + c.postal_code + ' ' + c.city;
  const auto url = *call.set().sendcloud_points_url +
                   "/service-points?country=" + percent_encode(c.country) +
                   "&address=" + percent_encode(trimmed(address)) + "&radius=" + search_radius_m;
  call.send({.method = "GET", .url = url}, [call](const api_response& response) {
    if (response.is_refusal())
      return call.finish(refusal_in(response.body, carrier_port::refusal_reason::no_service));
    if (!response.body.is_array("")) return call.fail("the response is no list");
    std::vector<carrier_port::nearby_point> points;
    for (const auto& found : response.body.items(""))
      if (auto one = read_point(found);
          one && is_wanted_carrier(call.set(), one->point.carrier.value))
        points.push_back(*std::move(one));
    std::ranges::stable_sort(points, {},
                             [](const auto& one) { return one.distance_m.value_or(INT64_MAX); });
    points.resize(std::min(points.size(), carrier_port::pickup_points_max));
    call.finish(carrier_port::pickup_points{std::move(points)});
  });
}

}  // namespace resalehub::sendcloud
