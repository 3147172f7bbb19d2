#include "actors/catalog/listing/listing_check.hpp"

#include "actors/catalog/listing/listing_delivery.hpp"
#include "actors/market/delivery_table.hpp"
#include "actors/market/field_check.hpp"

namespace resalehub::listing {
namespace {

using field_errors = std::vector<field_problem>;

std::optional<problem> refusal_for(field_errors errors) {
  if (errors.empty()) return std::nullopt;
  problem refusal{code::validation_failed, "some fields are wrong"};
  refusal.errors = std::move(errors);
  return refusal;
}

field_problem unknown_category_error() {
  return {"/category", code::validation_failed,
          "must be the id of a category: see GET /v1/categories"};
}

std::optional<problem> check_images(const details& of) {
  if (!of.images) return std::nullopt;
  if (of.images->size() > images_max)
    return invalid_field("/images", code::out_of_range, "must have at most 12 pictures");
  if (std::set(of.images->begin(), of.images->end()).size() != of.images->size())
    return invalid_field("/images", code::validation_failed, "must have each picture only once");
  return std::nullopt;
}

std::string_view country_of(const details& of) {
  if (!of.location || !of.location->country) return {};
  return of.location->country->value;
}

void check_currency_and_country(const details& wanted, const details* before,
                                const market::active_settings& settings, field_errors& errors) {
  const auto unit = wanted.price.value.currency;
  if ((before == nullptr || before->price.value.currency != unit) &&
      !settings.allows_currency(unit))
    errors.push_back(
        {"/price/currency", code::validation_failed, "must be a currency of this market"});
  const auto country = country_of(wanted);
  if (country.empty() || (before != nullptr && country_of(*before) == country)) return;
  if (!market::is_country_code(country) || !settings.allows_country(country))
    errors.push_back({"/location/country", code::validation_failed,
                      "must be the code of a country of this market"});
}

market::field_values values_of(const details* of) {
  return of != nullptr && of->fields ? of->fields->unmarked() : market::field_values{};
}

void check_category_and_fields(details& wanted, const details* before, const context& ctx,
                               field_errors& errors, bool is_by_seller = true) {
  const bool enters = before == nullptr || before->category != wanted.category;
  const auto* category = ctx.settings->find_category(wanted.category.value);
  if (enters && category == nullptr) return errors.push_back(unknown_category_error());
  if (enters && category->is_retired)
    return errors.push_back({"/category", code::validation_failed, "takes no new listings"});
  const market::resolved_category deleted;
  const auto old = values_of(before);
  auto stored = market::check_field_values({.category = category != nullptr ? *category : deleted,
                                            .before = old,
                                            .wanted = values_of(&wanted),
                                            .enters_category = enters,
                                            .needs_required = is_by_seller},
                                           errors);
  wanted.fields = std::move(stored);
}

}  // namespace

result<details> check_details(details wanted, const details* before, const context& ctx) {
  round_position(wanted.location);
  TRY_VOID(check_images(wanted));
  TRY_VOID(check_delivery(wanted, before, ctx));
  if (ctx.settings) {
    field_errors errors;
    check_category_and_fields(wanted, before, ctx, errors);
    check_currency_and_country(wanted, before, *ctx.settings, errors);
    TRY_VOID(refusal_for(std::move(errors)));
  }
  // An edit cannot store null, so a listing that had values keeps an empty object.
  if (wanted.fields && wanted.fields->empty() && (before == nullptr || !before->fields))
    wanted.fields.reset();
  return wanted;
}

result<details> check_correction(details wanted, const details& before, const context& ctx) {
  field_errors errors;
  if (ctx.settings) check_category_and_fields(wanted, &before, ctx, errors, false);
  TRY_VOID(refusal_for(std::move(errors)));
  if (!before.fields && values_of(&wanted).empty()) wanted.fields.reset();
  return wanted;
}

std::optional<problem> check_publication(const details& draft, const context& ctx) {
  field_errors errors;
  if (ctx.settings) check_currency_and_country(draft, nullptr, *ctx.settings, errors);
  return refusal_for(std::move(errors));
}

}  // namespace resalehub::listing
