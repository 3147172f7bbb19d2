#pragma once
/// The command by which a series of invoices (actors/accounting/invoice_series.hpp) asks an account
/// for the name and address that an invoice shows. Values, any thread.

#include <optional>
#include <string>

#include "actors/entity/ids.hpp"
#include "base/described.hpp"

namespace resalehub {

using invoice_series_id = id<kind_prefix{"inv"}.packed>;

namespace user {

/// Changes nothing. The reply is the `customer`; a deleted account refuses with not_found.
struct name_customer {};

struct customer {
  std::string name = {};
  std::string address = {};  ///< its lines; empty if the account has none
  std::string country = {};
  std::string vat_number = {};
};
RESALEHUB_DESCRIBE(customer, name, address, country, vat_number)

}  // namespace user
}  // namespace resalehub
