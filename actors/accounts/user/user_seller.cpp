#include "actors/accounts/user/user_seller.hpp"

#include "actors/accounts/email_claim.hpp"
#include "actors/entity/personal_fields.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"

namespace resalehub::user {

std::optional<problem> check_declaration(const declaration_body& body) {
  if (body.business.has_value() != (body.kind == seller_kind::business))
    return invalid_field("/business", code::validation_failed,
                         body.business ? "is only for the kind business" : "is required");
  if (!body.business) return std::nullopt;
  TRY_VOID(check_address(body.business->address, "/business"));
  if (!body.business->address.phone)
    return invalid_field("/business/phone", code::validation_failed, "is required of a business");
  if (!email_claim::normalize_email(body.business->email.value))
    return invalid_field("/business/email", code::validation_failed, "must be an e-mail address");
  return std::nullopt;
}

store_row declaration_row(const user_id& seller, const seller_declaration& of_business) {
  return {.index = declarations_index(seller),
          .key = row_key::ascending(of_business.number),
          .value = packed(*of_business.declared.business)};
}

namespace {

customer customer_at(const address& at) {
  auto lines = at.line1.value + '\n';
  if (at.line2) lines += at.line2->value + '\n';
  if (!at.postal_code.value.empty()) lines += at.postal_code.value + ' ';
  lines += at.city.value;
  if (at.region) lines += '\n' + at.region->value;
  return {.name = at.name.value, .address = std::move(lines), .country = at.country.value};
}

customer customer_of_account(const state& s) {
  if (s.declaration && s.declaration->declared.business) {
    const auto& business = *s.declaration->declared.business;
    auto named = customer_at(business.address);
    if (business.vat_number) named.vat_number = business.vat_number->value;
    return named;
  }
  if (!s.addresses.empty()) return customer_at(s.addresses.begin()->second);
  return {.name = s.profile.display_name.value};
}

}  // namespace

result<decision<event>> handle(const state& s, const declare_kind& c, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  TRY_VOID(check_declaration(c.body));
  if (s.declaration && s.declaration->declared == c.body)
    return decision<event>{.reply = {.content = reply_value{*s.declaration}}};
  const seller_declaration next{.number = s.declaration ? s.declaration->number + 1 : 1,
                                .declared = c.body};
  if (next.number > declarations_max)
    return problem{code::limit_exceeded, "you have changed these details too often"}.with(
        "max", std::int64_t{declarations_max});
  decision<event> d{.events = {kind_declared{next}}, .reply = {.content = reply_value{next}}};
  if (c.body.business) d.effects.emplace_back(declaration_row(s.id, next));
  return d;
}

result<decision<event>> handle(const state& s, const name_customer&, const context&) {
  return decision<event>{.reply = {.content = reply_value{customer_of_account(s)}}};
}

/// An erased account no longer knows whether it had a declaration.
std::vector<personal_rows> personal_rows_of(const state&, const user_id& owner) {
  return {owned_rows<business_details>(owner, declarations_index(owner))};
}

}  // namespace resalehub::user
