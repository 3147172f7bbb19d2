#pragma once
/// Knows whether a suspended or banned person has used a bank account for payouts, so that they
/// cannot be paid through a new account. Its id is derived from a keyed hash of the provider's
/// fingerprint; no bank details are stored. Only payout accounts send it commands.

#include <string_view>
#include <variant>
#include <vector>

#include "actors/accounts/access_rights.hpp"
#include "actors/entity/entity.hpp"

namespace resalehub::bank_account {

using bank_account_id = id<kind_prefix{"bnk"}.packed>;
inline bank_account_id derive_id(std::string_view hash, market_parts parts) {
  return {parts.trade_slot(derive_slot("bank account", hash)), derive_ulid("bank account", hash)};
}

BOOST_DEFINE_ENUM_CLASS(phase, active)

struct state {
  std::vector<standing_notice> standings;  ///< the latest notice about each person
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, standings, version)

/// Asks whether the sender may start to use this bank account. Refused with account_suspended while
/// another person who has used it is suspended or banned.
struct check_seller {};

using event = std::variant<standing_notice>;

RESALEHUB_PROTOCOL(bank_account_id, void, command_list<no_reply<check_seller, standing_notice>>)

}  // namespace resalehub::bank_account
