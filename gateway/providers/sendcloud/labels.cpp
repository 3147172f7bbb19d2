// The calls of the port "carrier" that concern one label. A label is a shipment with one parcel,
// and its ref is "<id of the parcel>/<id of the shipment>".
//
// The label of a return is an ordinary shipment from the buyer to the seller. Sendcloud's API for
// returns documents no way to find a return whose answer was lost, so a retry could buy a second.

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/text.hpp"
#include "gateway/providers/sendcloud/api.hpp"
#include "gateway/routing/parameters.hpp"

namespace resalehub::sendcloud {
namespace {

using carrier_port::label_status;
using carrier_port::refusal_reason;
using carrier_port::scan_kind;

constexpr std::size_t url_bytes_max = 1000;

/// The other statuses, such as ADDRESS_INVALID and DELAYED, do not prove that a parcel was sent.
constexpr std::pair<std::string_view, scan_kind> scanned_statuses[] = {
    {"PICKED_UP_BY_DRIVER", scan_kind::accepted},
    {"TO_SORTING", scan_kind::in_transit},
    {"AT_SORTING_CENTRE", scan_kind::in_transit},
    {"SORTING", scan_kind::in_transit},
    {"SORTED", scan_kind::in_transit},
    {"UNSORTED", scan_kind::in_transit},
    {"AT_CUSTOMS", scan_kind::in_transit},
    {"SHIPMENT_ON_ROUTE", scan_kind::in_transit},
    {"DRIVER_ON_ROUTE", scan_kind::out_for_delivery},
    {"AWAITING_CUSTOMER_PICKUP", scan_kind::ready_for_pickup},
    {"DELIVERY_FAILED", scan_kind::delivery_failed},
    {"UNDELIVERABLE", scan_kind::delivery_failed},
    {"REFUSED_BY_RECIPIENT", scan_kind::delivery_failed},
    {"DELIVERED", scan_kind::delivered},
    {"COLLECTED_BY_CUSTOMER", scan_kind::delivered},
    {"RETURNED_TO_SENDER", scan_kind::returned_to_sender}};

std::string status_of(const foreign_json& shipment) {
  return shipment.text("/parcels/0/status/code");
}

std::string shipment_path(const std::string& label_ref) {
  return "/shipments/" + percent_encode(label_ref.substr(label_ref.find('/') + 1));
}

/// Returns an empty text in place of one that must not be stored or shown.
std::string if_printable(std::string value, std::size_t bytes_max) {
  return validate_text(value, 1, bytes_max, text_form::printable_ascii) ? "" : value;
}

carrier_port::label_report report_of(const foreign_json& shipment, instant now) {
  const auto parcel = shipment.member("/parcels/0");
  carrier_port::label_report report{
      .label_ref = parcel.text("/id") + '/' + shipment.text("/id"),
      .tracking_number =
          if_printable(parcel.text("/tracking_number"), carrier_port::tracking_number_max),
      .tracking_url = if_printable(parcel.text("/tracking_url"), url_bytes_max)};
  if (!report.tracking_url.starts_with("https://")) report.tracking_url.clear();
  const auto status = status_of(shipment);
  if (status.starts_with("CANCELLING")) report.status = label_status::cancelling;
  if (status.starts_with("CANCELLED") || status == "ANNOUNCEMENT_FAILED")
    report.status = label_status::cancelled;
  const auto at = std::min(from_rfc3339(parcel.text("/updated_at")).value_or(now), now);
  for (const auto& [name, kind] : scanned_statuses)
    if (name == status) report.scans.push_back({kind, at});
  return report;
}

/// Ends the call if the label does not exist.
void read_report(const port_call& call, const std::string& label_ref,
                 std::function<void(const carrier_port::label_report&)> next) {
  call.send({.method = "GET", .url = call.url(shipment_path(label_ref))},
            [call, next = std::move(next)](const api_response& response) {
              const auto shipment = response.body.member("/data");
              if (response.status == 404)
                call.finish(carrier_port::refused{refusal_reason::unknown_label});
              else if (status_of(shipment).empty()) call.fail("the response has no parcel");
              else next(report_of(shipment, call.now()));
            });
}

nlohmann::json address_of(const carrier_port::party& party) {
  nlohmann::json out{{"name", party.name},
                     {"address_line_1", party.line1},
                     {"city", party.city},
                     {"country_code", party.country}};
  const auto add = [&](const char* name, const std::string& value) {
    if (!value.empty()) out[name] = value;
  };
  add("address_line_2", party.line2);
  add("postal_code", party.postal_code);
  add("phone_number", party.phone);
  add("email", party.email);
  // Sendcloud takes only a code of ISO 3166-2, but a person may have written a name.
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  if (party.region.size() / 2 == 1 && std::ranges::all_of(party.region, is_capital))
    out["state_province_code"] = party.country + '-' + party.region;
  return out;
}

std::string shipment_for(const carrier_port::create_label& c, const std::string& key) {
  const auto& service = c.rate.service_code;  // "<contract> <option>"
  const auto space = service.find(' ');
  nlohmann::json properties{{"shipping_option_code", service.substr(space + 1)}};
  if (const auto contract = parse_number<std::int64_t>(service.substr(0, space)))
    properties["contract_id"] = *contract;
  nlohmann::json out{
      {"external_reference_id", key},
      {"order_number", to_text(c.parcel.id)},  // the only reference that webhooks have
      {"from_address", address_of(c.parcel.from)},
      {"to_address", address_of(c.parcel.to)},
      {"ship_with", {{"type", "shipping_option_code"}, {"properties", properties}}},
      {"parcels", nlohmann::json::array({nlohmann::json::parse(measures_of(c.parcel))})}};
  if (const auto& point = c.parcel.pickup_point)
    out["to_service_point"]["id"] = point->id.value.substr(0, point->id.value.find('/'));
  return out.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

void finish_with_new_label(const port_call& call, const foreign_json& shipment) {
  const auto status = status_of(shipment);
  if (status == "ANNOUNCEMENT_FAILED") call.finish(refusal_in(shipment, refusal_reason::other));
  else if (status.empty() || status == "ANNOUNCING") call.fail("the label is not announced yet");
  else call.finish(report_of(shipment, call.now()));
}

}  // namespace

void perform(const port_call& call, const carrier_port::create_label& c) {
  const auto take_response = [call](const api_response& response) {
    if (!response.is_refusal()) return finish_with_new_label(call, response.body.member("/data"));
    // The status 409 means that the key has a shipment. It may also have one after another refusal,
    // for example if the pick-up point has closed since the first attempt.
    const auto take_list =
        [call, is_duplicate = response.status == 409,
         refusal = refusal_in(response.body, refusal_reason::other)](const api_response& list) {
          for (const auto& shipment : list.body.items("/data"))
            if (shipment.text("/external_reference_id") == call.key())
              return finish_with_new_label(call, shipment);
          if (is_duplicate || !list.body.is_array("/data"))
            call.fail("the shipment of an earlier attempt cannot be found");
          else call.finish(refusal);
        };
    call.send({.method = "GET",
               .url = call.url("/shipments?external_reference_id=" + percent_encode(call.key()))},
              take_list);
  };
  call.send({.method = "POST",
             .url = call.url("/shipments/announce"),
             .body = shipment_for(c, call.key())},
            take_response);
}

void perform(const port_call& call, const carrier_port::read_label& c) {
  read_report(call, c.label_ref, [call](const auto& report) { call.finish(report); });
}

void perform(const port_call& call, const carrier_port::cancel_label& c) {
  read_report(call, c.label_ref, [call, c](const carrier_port::label_report& before) {
    if (before.status != label_status::active || !before.scans.empty()) return call.finish(before);
    call.send({.method = "POST", .url = call.url(shipment_path(c.label_ref) + "/cancel")},
              [call, c, before](const api_response& response) {
                if (response.is_refusal())
                  return perform(call, carrier_port::read_label{c.id, c.label_ref});
                auto after = before;
                const bool is_done = response.body.text("/data/status") == "cancelled";
                after.status = is_done ? label_status::cancelled : label_status::cancelling;
                call.finish(after);
              });
  });
}

void perform(const port_call& call, const carrier_port::read_document& c) {
  const auto parcel = percent_encode(c.label_ref.substr(0, c.label_ref.find('/')));
  call.send({.method = "GET",
             .url = call.url("/parcels/" + parcel + "/documents/label"),
             .wants_pdf = true},
            [call](const api_response& response) {
              if (response.is_refusal())
                call.finish(carrier_port::refused{refusal_reason::unknown_label});
              else if (!response.bytes.starts_with("%PDF-")) call.fail("the label is no PDF");
              else call.finish(carrier_port::document{std::string{response.bytes}});
            });
}

}  // namespace resalehub::sendcloud
