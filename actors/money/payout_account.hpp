#pragma once
/// A seller's connected account at the payout provider. The seller enters their identity and bank
/// details in the provider's own form, so this entity stores only the provider's verdict, and
/// reports it to the seller's balance. The verdict is recorded only after checking that no
/// suspended or banned person has used the seller's bank accounts (bank_account.hpp). After a
/// password reset the details may be an intruder's, so the seller must confirm or discard them.

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/restriction_commands.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/bank_account.hpp"
#include "actors/ports/payout.hpp"

namespace resalehub::payout_account {

inline payout_account_id derive_id(const user_id& seller) { return {seller.slot, seller.unique}; }

/// Returns the name of the index whose only row has the id of this account as its key, as text.
inline std::string provider_index(std::string_view account_ref) {
  return "provider_accounts/" + std::string{account_ref};
}

/// The only requirement of an account whose bank account has refused the seller.
inline constexpr std::string_view other_bank_requirement = "other_bank_account";

/// The requirement of an account whose details are older than the seller's latest password reset.
inline constexpr std::string_view confirmation_requirement = "owner_confirmation";

/// A bank account that has refused the seller, with the statement of reasons for that.
struct bank_refused {
  bank_account::bank_account_id bank;
  restriction::restriction_id statement;
};
RESALEHUB_DESCRIBE(bank_refused, bank, statement)

// -- state ----------------------------------------------------------------------------------------

/// `closed`: the connected account is gone, and the next onboarding creates another one.
BOOST_DEFINE_ENUM_CLASS(phase, absent, pending, active, restricted, rejected, closed)

struct state {
  user_id seller;
  payout_account::phase phase = phase::absent;
  balance::payout_schedule schedule;
  std::string account_ref;
  std::vector<std::string> requirements;
  std::vector<request_id> waiting;  ///< requests that wait for an onboarding link
  std::uint64_t onboardings = 0;    ///< number of answered or refused rounds of such requests
  std::uint64_t reads = 0;          ///< only the answer to the latest read counts
  std::uint64_t version = 0;
  /// All bank accounts that have passed the check, also those that are no longer in use.
  std::vector<bank_account::bank_account_id> banks = {};
  standing_notice standing = {};
  std::optional<money> minimum = {};  ///< the provider's smallest payout
  std::optional<bank_refused> refusal = {};
  since_format<10, bool> awaits_confirmation = {};  ///< no payout goes to the account meanwhile
  static constexpr std::string_view packed_only_if_set[] = {"minimum", "refusal"};
};
RESALEHUB_DESCRIBE(state, seller, phase, schedule, account_ref, requirements, waiting, onboardings,
                   reads, version, banks, standing, minimum, refusal, awaits_confirmation)

// -- commands -------------------------------------------------------------------------------------

/// Sent by the seller. Creates the connected account if there is none. The deferred reply is the
/// `view` with a new onboarding link.
struct onboard {
  std::string country;
  balance::payout_schedule schedule;
  std::string email = {};  ///< only passed on to the provider, like the next one
  since_format<8, bool> is_private = {};
};
struct read_again {};  ///< Sent by the seller. The reply does not wait for the provider.
/// Sent by the user entity after a password reset. The reply is empty.
struct request_confirmation {
  static constexpr std::uint32_t since_format = 10;
};
/// Sent by the seller: the details from before the password reset are their own.
struct confirm_details {
  static constexpr std::uint32_t since_format = 10;
};
/// Sent by the seller instead. The next onboarding creates another connected account, because an
/// intruder could still sign in to this one at the provider.
struct discard_details {
  static constexpr std::uint32_t since_format = 10;
};
RESALEHUB_DESCRIBE(onboard, country, schedule, email, is_private)

// -- events ---------------------------------------------------------------------------------------

struct link_requested {
  user_id seller;
  request_id request;
  balance::payout_schedule schedule;
};
struct link_answered {
  bool is_announced = false;  ///< the seller has got a link, and the feed says so
};
struct connected {
  std::string account_ref;
};
struct read_requested {};
struct requirements_changed {
  std::vector<std::string> requirements;
  bool changes_phase;  ///< an event that changes the phase follows in the same decision
};
struct activated {};
struct restricted {};
struct rejected {};
struct closed {};
struct minimum_changed {
  std::optional<money> minimum;
};
struct bank_added {
  bank_account::bank_account_id bank;
};
struct refusal_ended {};
struct confirmation_requested {};
struct details_confirmed {};
using event = std::variant<link_requested, link_answered, connected, read_requested,
                           requirements_changed, activated, restricted, rejected, bank_added,
                           standing_notice, closed, minimum_changed, bank_refused, refusal_ended,
                           confirmation_requested, details_confirmed>;
RESALEHUB_DESCRIBE(link_requested, seller, request, schedule)
RESALEHUB_DESCRIBE(link_answered, is_announced)
RESALEHUB_DESCRIBE(minimum_changed, minimum)
RESALEHUB_DESCRIBE(connected, account_ref)
RESALEHUB_DESCRIBE(requirements_changed, requirements, changes_phase)
RESALEHUB_DESCRIBE(bank_added, bank)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< Sent by the seller. The reply is the `view`, also in the phase `absent`.

//! A seller's account at the payout provider. Payouts need an `active` one.
struct view {
  //! `absent` before the first onboarding, `pending` until the provider enables payouts, and
  //! `restricted` if they are disabled again. `rejected` can be undone only at the provider; after
  //! `closed`, an onboarding creates a new account.
  phase status;
  //! The provider's names of the missing details, such as `external_account`. `other_bank_account`
  //! means that the market refuses the bank account. `owner_confirmation` means that the details
  //! are from before a password reset.
  std::vector<std::string> requirements;
  /// Never stored in the state.
  //! A link to the provider's form. Null except in the response to `POST
  //! /v1/me/seller/payout-account`.
  std::optional<payout_port::onboarding_link> onboarding = {};
  std::uint64_t version;  //!< Grows with each change of the account.
  //! Has `onboard` if the seller can get a link to the form, and `confirm` and `discard` for
  //! details from before a password reset.
  std::vector<std::string> allowed_actions;
  //! True if the next onboarding creates the account, which fixes its country.
  bool needs_country = false;
};
struct event_data {
  user_id seller_id;
  phase status;
  std::vector<std::string> requirements;
};
RESALEHUB_DESCRIBE(view, status, requirements, onboarding, version, allowed_actions, needs_country)
RESALEHUB_DESCRIBE(event_data, seller_id, status, requirements)

RESALEHUB_PROTOCOL(
    payout_account_id, view,
    command_list<client_reply<view, onboard, read_again, confirm_details, discard_details>,
                 no_reply<psp::refresh, receive_answer, standing_notice, restriction::lift,
                          request_confirmation>>,
    query_list<client_reply<view, read>>)

}  // namespace resalehub::payout_account
