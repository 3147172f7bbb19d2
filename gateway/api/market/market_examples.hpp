#pragma once
/// Values for the examples of the market's settings in the API document.

#include <string_view>

namespace resalehub {

inline constexpr std::string_view market_example_values = R"({
  "name": "Second Gear", "slogan": {"en": "Good bicycles, once more"}, "colour": "#1d4ed8",
  "logo": null, "icon": null, "front_page": [], "footer_links": [], "pages": [],
  "accent_colour": null, "dark_logo": null, "logo_has_name": false, "sticker": "#ffd83d",
  "on_sticker": "#000000", "formatted": {}, "formatted_sections": [], "source": "Welcome",
  "elements": [{"tag": "p", "value": "",
                "children": [{"tag": "text", "value": "Welcome", "children": []}]}],
  "code": "en", "id": "general", "display_name": "Mara", "next_fees": null,
  "time_zone": "Europe/Paris", "countries": ["FR"], "currency": "EUR", "currencies": ["EUR"],
  "categories": [{"id": "bikes", "names": {"en": "Bicycles"}, "children": [], "picture": null,
                  "fields": [], "way_to_sell": null, "retired": false, "weight_g": null}],
  "classified_days": 60, "fees": [], "delivery": {"sizes": [], "zones": [], "pickup_categories": []},
  "duties": {"seller_kinds": {"on": true, "withdrawal_days": 14, "private_return_days": 14},
             "notices": {"on": true, "clauses": {"spam": "Section 7"}},
             "vat_records": {"on": true, "needs_vat_number": false},
             "seller_report": {"on": true, "keep_years": 5, "limits": [], "includes_limit": null},
             "invoices": {"on": false, "vat_bp": 0, "issuer_name": null, "issuer_address": null,
                          "vat_number": null, "note": null, "declined": null}},
  "safeguards": {"on": true, "credit": 5000, "postage_without_fee": 2000, "coupon_budget": 50000,
                 "payout_checks": true, "bundle_recount": true, "staff_second_factor": true,
                 "reserved_names": true, "spam_holds": true, "mixed_pages": true,
                 "contacts_per_day": 30, "unpaid_pieces": 10, "forms_per_hour": 30,
                 "declines_per_hour": 50, "currency": "EUR"},
  "changed": ["/name"], "restored": null, "recommended": ["no_first_sales_hold"],
  "action": "#1d4ed8", "action_hover": "#1840b1", "on_action": "#ffffff", "action_soft": "#e8edfb",
  "language": "en", "texts": {"nav.sell": "List a bicycle"}, "title": {"en": "About us"},
  "text": {"en": "We ride what others have ridden."}, "missing": [], "synonyms": null,
  "hash": "9f86d081884c7d659a2feaa0c55ad015", "token": "gapzZXR1cF9saW5r"
})";

}  // namespace resalehub
