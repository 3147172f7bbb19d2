#pragma once
/// The data with which the yearly report identifies a seller (Directive (EU) 2021/514, Annex V,
/// Section II B), and its checks. Values and pure functions, any thread.

#include <optional>
#include <string>
#include <vector>

#include "base/bounded.hpp"
#include "base/time.hpp"

namespace resalehub::tax_record {

inline constexpr std::size_t tax_numbers_max = 5;
inline constexpr std::size_t establishments_max = 27;

BOOST_DEFINE_ENUM_CLASS(taxpayer_type, individual, entity)

using country_text = text<2, 2, text_form::printable_ascii>;

struct tax_number {
  country_text country;  ///< that has issued it
  text<1, 32> number;
};
RESALEHUB_DESCRIBE(tax_number, country, number)

struct tax_identity {
  taxpayer_type type = taxpayer_type::individual;
  text<1, 200> name = {};  ///< the last name, or the legal name of an entity
  std::optional<text<1, 200>> first_name = {};
  std::optional<text<1, 32>> birth_date = {};    ///< such as 1990-12-31
  std::optional<text<1, 120>> birth_place = {};  ///< of an individual without a tax number
  text<1, 200> street = {};
  text<0, 16> postal_code = {};
  text<1, 80> city = {};
  country_text country = {};
  std::vector<tax_number> tax_numbers = {};
  std::optional<text<1, 32>> vat_number = {};
  std::optional<text<1, 60>> registration_number = {};  ///< of an entity
  /// The member states in which an entity sells through a permanent establishment.
  std::optional<std::vector<country_text>> establishments = {};
  std::optional<text<1, 50>> iban = {};
};
RESALEHUB_DESCRIBE(tax_identity, type, name, first_name, birth_date, birth_place, street,
                   postal_code, city, country, tax_numbers, vat_number, registration_number,
                   establishments, iban)

/// Refuses data that lacks what its type needs, or that has a malformed value. The problem names
/// the field, never its value.
std::optional<problem> check_identity(const tax_identity& checked, instant now);

/// Returns the member states of the EU in which the seller counts as resident, sorted: those of the
/// address, of the tax numbers and of the establishments.
std::vector<std::string> member_states_of(const tax_identity& seller);

}  // namespace resalehub::tax_record
