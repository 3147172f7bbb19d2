#pragma once
/// A person's account: registration, profile, addresses, sessions, the seller account and the open
/// cart. Passwords are stored as hashes, which no view contains. The gateway sends the commands
/// that need no access token (sign-up, login, refresh) as `gateway_caller`.
///
/// Registration waits for the e-mail address: the user entity claims it from the entity
/// email_claim, and the reply to `sign_up` is deferred until that has answered.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "actors/accounts/customer.hpp"
#include "actors/accounts/rating.hpp"
#include "actors/accounts/seller_kind.hpp"
#include "actors/accounts/staff_alert.hpp"
#include "actors/accounts/user/user_access.hpp"
#include "actors/accounts/user/user_factor.hpp"
#include "actors/accounts/user/user_sign_in.hpp"
#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/market/moderation.hpp"
#include "base/bounded.hpp"

namespace resalehub::user {

/// Maximum number of sessions of one account. At the limit, a new session replaces the oldest.
inline constexpr std::size_t sessions_max = 20;
inline constexpr std::size_t addresses_max = 10;
inline constexpr std::uint32_t declarations_max = 1000;
/// Number of devices that an account remembers; a further one replaces the least recently used.
inline constexpr std::size_t devices_max = 10;
/// How long a refresh token can be used again after it was exchanged. Two tabs of a browser may
/// send the same token at the same moment, and a response may be lost.
inline constexpr milliseconds refresh_repeat_time{30'000};

/// Derives the id of a new account from the idempotency key and the normalised e-mail address, so
/// that a retried sign-up reaches the same entity. Two people may choose the same key.
user_id id_for_signup(std::string_view idempotency_key, std::string_view email);

/// A language tag (BCP 47) such as "de" or "en-GB".
using language_tag = text<2, 35, text_form::printable_ascii>;
/// A name from the IANA database, such as "Europe/Paris". The gateway checks that it exists.
using time_zone_name = text<1, 64, text_form::printable_ascii>;

/// The data that a person enters about themselves. Add new fields of the account here.
struct profile {
  //! The address for signing in and for mails. Other people do not see it.
  personal<text<1, 254, text_form::secret>> email;
  personal<text<1, 80>> display_name;  //!< The name that other people see.
  //! The language of mails and notifications, such as `de`. Null: the market's default.
  std::optional<language_tag> locale = {};
  //! The zone of the times in mails, such as `Europe/Berlin`. Null: the market's zone.
  std::optional<personal<time_zone_name>> time_zone = {};
};
RESALEHUB_DESCRIBE_GROUP(profile, email, display_name, locale, time_zone)

/// Refuses a text that is no language tag. Tags of unknown languages are accepted.
std::optional<problem> check_locale(const std::optional<language_tag>& locale);

//! A postal address to which orders can be sent.
struct address {
  personal<text<1, 80>> name;    //!< The name of the recipient.
  personal<text<1, 120>> line1;  //!< The street and the house number.
  //! The floor, the company or a similar addition.
  std::optional<personal<text<1, 120>>> line2 = {};
  personal<text<0, 16>> postal_code;  //!< It may be empty in a country that needs none.
  personal<text<1, 80>> city;         //!< The town or city.
  text<2, 2> country;                 //!< A code of ISO 3166-1 alpha-2, such as `DE`.
  //! The recipient's phone number. Some carriers need one.
  std::optional<personal<text<3, 32>>> phone = {};
  //! The state, province or prefecture.
  std::optional<personal<text<1, 80>>> region = {};
  //! The recipient's customer number at a carrier, which some of its lockers need.
  since_format<8, personal<text<1, 20, text_form::printable_ascii>>> post_number = {};
};
RESALEHUB_DESCRIBE_GROUP(address, name, line1, line2, postal_code, city, country, phone, region,
                         post_number)

/// Refuses an address with a malformed country, or without the postal code that its country needs.
/// `pointer` is its place in the request body.
std::optional<problem> check_address(const address& checked, const std::string& pointer);

//! Everybody can read these details of a business. The address has its name and a phone number.
struct business_details {
  user::address address;  ///< with the name of the business, and a phone number
  //! The address at which buyers can reach the business.
  personal<text<1, 254>> email;
  //! The trade register, and the number of the business in it.
  std::optional<personal<text<1, 120>>> registration = {};
  //! The VAT identification number, if the business has one.
  std::optional<personal<text<1, 40>>> vat_number = {};
};
struct declaration_body {
  //! Buyers have consumer rights against a `business`, but not against a `private` seller.
  seller_kind kind;
  //! Set if, and only if, `kind` is `business`.
  std::optional<business_details> business = {};
};
struct seller_declaration {
  std::uint32_t number;  //!< Counts the seller's declarations, from 1.
  declaration_body declared;
};
RESALEHUB_DESCRIBE(business_details, address, email, registration, vat_number)
RESALEHUB_DESCRIBE_GROUP(declaration_body, kind, business)
RESALEHUB_DESCRIBE(seller_declaration, number, declared)

std::optional<problem> check_declaration(const declaration_body& body);

/// Returns the name of the index with all details that a business has declared. The key of a row is
/// `row_key::ascending(number)`, its value the packed `business_details`.
inline std::string declarations_index(const user_id& id) { return "declarations/" + to_text(id); }

/// The program with which a person signs in, as the gateway sees it.
struct client {
  personal<std::string> user_agent;    ///< printable ASCII
  personal<std::uint64_t> device = 0;  ///< keyed hash of the network address; 0: unknown
};
RESALEHUB_DESCRIBE_GROUP(client, user_agent, device)

/// Sent by the account to its open cart when a guest signs in, so that the cart takes the guest's
/// items. A cart that is completed by then sends the command back.
struct merge_guest_cart {
  cart_id guest_cart;
  currency main_currency;  ///< see `cart::open`
};
RESALEHUB_DESCRIBE(merge_guest_cart, guest_cart, main_currency)

using guest_token_text = text<1, 512, text_form::secret>;

// -- request bodies -------------------------------------------------------------------------------

/// If the body has no refresh token, the gateway takes the token from the cookies.
struct refresh_body {
  //! The newest refresh token of the session. Without it, the one in the cookies is used.
  std::optional<text<1, 4096, text_form::secret>> refresh_token = {};
};
struct password_body {
  //! The password that is replaced.
  text<1, 200, text_form::secret> current_password;
  //! It is refused if it is easy to guess.
  text<8, 200, text_form::secret> new_password;
};
//! Changes to the profile. A field that is left out or null keeps its value.
struct edit_body {
  //! The name that other people see.
  std::optional<personal<text<1, 80>>> display_name = {};
  //! The language of mails and notifications, such as `de`.
  std::optional<language_tag> locale = {};
  //! The zone of the times in mails, such as `Europe/Berlin`.
  std::optional<personal<time_zone_name>> time_zone = {};
};
struct address_body {
  user::address address;
};
RESALEHUB_DESCRIBE(refresh_body, refresh_token)
RESALEHUB_DESCRIBE(password_body, current_password, new_password)
RESALEHUB_DESCRIBE(edit_body, display_name, locale, time_zone)
RESALEHUB_DESCRIBE(address_body, address)

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, absent, registering, active, anonymized)

struct session {
  std::uint64_t generation;  ///< increased by every refresh: older refresh tokens are invalid
  instant started_at;
  instant refreshed_at;
  personal<std::string> user_agent;
  instant proved_at = {};  ///< time of the last proof of identity; 1970 if there was none
  since_format<8, instant> factor_proved_at = {};
  since_format<8, instant> enrolment_allowed_at = {};
  since_format<9, std::uint64_t> refresh_key_hash = {};  ///< the `key_hash` of the last refresh
};
RESALEHUB_DESCRIBE(session, generation, started_at, refreshed_at, user_agent, proved_at,
                   factor_proved_at, enrolment_allowed_at, refresh_key_hash)

/// The `sign_up` or `adopt` request whose reply waits until the e-mail address is claimed.
struct deferred_request {
  request_id request;
  entity_id by;
  /// Tag of the claim of the e-mail address; answers to earlier claims have another tag and are
  /// ignored.
  std::string tag;
  user::client client = {};
  std::optional<merge_guest_cart> merge = {};
  moderation::screening name_screening = {};
  since_format<9, member_invitation_id> invitation = {};
};
RESALEHUB_DESCRIBE(deferred_request, request, by, tag, client, merge, name_screening, invitation)

struct state {
  user_id id;
  user::phase phase = phase::absent;
  user::profile profile;
  personal<std::string> password_hash;
  access_state access;
  bool is_seller = false;
  instant created_at;
  deferred_request waiting;  ///< the deferred sign-up; used only in the phase `registering`
  std::map<std::uint64_t, session> sessions;  ///< key: the number of the session
  std::uint64_t sessions_started = 0;
  /// Hashes of the network addresses from which the person has signed in, most recent last.
  std::vector<std::uint64_t> devices;
  std::map<std::string, address> addresses;  ///< The key is the address id that the client chose.
  review_counts reviews;
  std::optional<cart_id> cart;  ///< the open cart, if there is one
  std::uint64_t version = 0;
  std::optional<picture_id> avatar = {};
  sign_in_state sign_in = {};
  moderation::standing name_standing = {};
  std::optional<seller_declaration> declaration = {};
  std::optional<user_id> merged_into = {};  ///< see `adopt_into`
  since_format<8, bool> has_completed_order = {};
  since_format<8, instant> vat_confirmed_at = {};
  static constexpr std::string_view packed_only_if_set[] = {"declaration", "merged_into"};
};
RESALEHUB_DESCRIBE(state, id, phase, profile, password_hash, is_seller, created_at, waiting,
                   sessions, sessions_started, devices, addresses, cart, version, avatar, sign_in,
                   access, reviews, name_standing, declaration, has_completed_order, merged_into,
                   vat_confirmed_at)
/// Defined in actors/office/totals.cpp.
void add_figures(const state& s, figure_list& figures);

// -- commands of an import ------------------------------------------------------------------------

/// An account of another market.
struct old_account {
  user::profile profile;                     ///< with a normalised `email`
  personal<std::string> password_hash = {};  ///< empty: see `awaits_first_password`
  instant created_at = {};
  bool is_email_verified = false;
  bool is_seller = false;
  account_standing standing = account_standing::good;
  std::map<std::string, address> addresses = {};
  std::optional<declaration_body> declaration = {};
  std::optional<picture_id> avatar = {};
  /// Only a migration, which keeps the cluster's secret and all ids, has these three.
  std::map<std::uint64_t, session> sessions = {};
  std::uint64_t sessions_started = 0;
  std::optional<cart_id> cart = {};
};
RESALEHUB_DESCRIBE(old_account, profile, password_hash, created_at, is_email_verified, is_seller,
                   standing, addresses, declaration, avatar, sessions, sessions_started, cart)

/// Sent by the operator, like the next three. Their replies are empty, and `created` unless the
/// id was adopted before. This one is deferred until the e-mail address is claimed, and refused
/// with already_exists if another account has it.
struct adopt {
  old_account account;
  std::uint64_t version = 0;  ///< that the account has afterwards; 0: its number of events
};
/// Adopts a deleted account, which orders and messages still name.
struct adopt_deleted {};
/// Notes that the person already had an account here, so that later imports find that account
/// whatever has become of its address. This entity stays absent.
struct adopt_into {
  user_id account;
};
/// Opens the seller account without a public event. It changes nothing in a deleted account.
struct adopt_seller {};
/// Sent by an adopted cart, which becomes the open one unless the account has one or is deleted.
struct adopt_cart {
  cart_id cart;
};
RESALEHUB_DESCRIBE(adopt_cart, cart)
RESALEHUB_DESCRIBE(adopt, account, version)
RESALEHUB_DESCRIBE(adopt_into, account)

// -- commands of the gateway ----------------------------------------------------------------------

/// Sent by staff to their own account before a download. It changes nothing, but like every command
/// of staff it enters the audit log with its route.
struct note_export {};

/// Sent by the gateway with a normalised `email`. The reply is the `session_grant`, or
/// already_exists. It is deferred until the e-mail address is claimed.
struct sign_up {
  user::profile profile;
  std::string password_hash;
  user::client client = {};
  std::optional<merge_guest_cart> merge = {};
  sign_in_state sign_in = {};
  moderation::screening name_screening = {};
  since_format<9, member_invitation_id> invitation = {};  ///< the new account redeems it
};
/// Sent by the gateway for a sign-in.
struct open_session {
  user::client client = {};
  std::optional<merge_guest_cart> merge = {};
  sign_in_evidence evidence = {};
};
/// Sent by the gateway to exchange a refresh token. The reply is the `session_grant` with the next
/// generation. While that generation is unused, a repetition gets the same grant if it comes within
/// `refresh_repeat_time` or has the same `key_hash`. Any other repetition means that the token was
/// stolen: the session is ended, and the request refused with session_revoked.
struct refresh {
  std::uint64_t session;
  std::uint64_t generation;
  std::uint64_t device = 0;
  since_format<9, std::uint64_t> key_hash = {};  ///< keyed hash of the Idempotency-Key
};
/// Ends a session. Sent by the gateway or the user. The reply is empty, even if the session is
/// unknown.
struct end_session {
  std::uint64_t session;
};
/// Sent by the gateway when a client connects with a WebSocket ticket. The ticket is the
/// idempotency key, so it is accepted only once. Refused with session_revoked if the session has
/// ended.
struct use_ticket {
  std::uint64_t session;  ///< the session in which the ticket was issued
};

// -- commands of the user -------------------------------------------------------------------------

/// Sent by the user to change the profile.
struct edit {
  edit_body body;
  moderation::screening name_screening = {};
};
/// Sent by the gateway for the user, after it has checked the current password and hashed the new
/// one. Ends all sessions but `session`, and whatever they may have set up. The reply is the
/// `ended_sessions`. Refused with validation_failed if the password no longer has `checked_hash`.
struct change_password {
  std::string checked_hash;
  std::string password_hash;
  std::uint64_t session;
  std::optional<std::uint64_t> device = {};  ///< the caller's; see `client`
  milliseconds payout_hold_ms = {};
  since_format<8, bool> keeps_staff_factors = {};  ///< see `reset_password`
};
/// Sent by the user to choose or remove the profile picture.
struct set_avatar {
  //! The id of a picture that you have uploaded. Null removes the profile picture.
  std::optional<picture_id> image = {};
};
/// Sent by the user to add or replace a postal address. Refused with limit_exceeded if the account
/// has `addresses_max` other addresses.
struct save_address {
  std::string id;
  user::address address;
};
/// Sent by the user to delete a postal address. Refused with not_found if there is no such address.
struct remove_address {
  std::string id;
};
/// Sent by the user to become a seller.
struct open_seller {};
/// Sent by the user, from data format 7 on. The reply is the `seller_declaration`.
struct declare_kind {
  declaration_body body;
};
/// Sent by the user to get the id of the open cart, or of a new one. The reply is the
/// `open_cart_response`. The cart exists once it has got `cart::open`.
struct open_cart {
  std::optional<currency> main_currency =
      {};  ///< if set, the account sends that command to a new cart
};
RESALEHUB_DESCRIBE(open_cart, main_currency)

// -- commands of other entities: the reply is empty -----------------------------------------------

/// Sent by the checkout that has bought everything in the cart.
struct close_cart {
  resalehub::cart_id cart_id;
};
/// Sent by a webhook endpoint that was activated with the credentials of this `epoch`. Refused with
/// session_revoked if they have changed since.
struct confirm_epoch {
  std::uint64_t epoch;
  static constexpr std::uint32_t since_format = 10;
};
RESALEHUB_DESCRIBE(confirm_epoch, epoch)
RESALEHUB_DESCRIBE(sign_up, profile, password_hash, client, merge, sign_in, name_screening,
                   invitation)
RESALEHUB_DESCRIBE(open_session, client, merge, evidence)
RESALEHUB_DESCRIBE(refresh, session, generation, device, key_hash)
RESALEHUB_DESCRIBE(edit, body, name_screening)
RESALEHUB_DESCRIBE(change_password, checked_hash, password_hash, session, device, payout_hold_ms,
                   keeps_staff_factors)
RESALEHUB_DESCRIBE(set_avatar, image)
RESALEHUB_DESCRIBE(declare_kind, body)
RESALEHUB_DESCRIBE(save_address, id, address)
RESALEHUB_DESCRIBE(remove_address, id)
RESALEHUB_DESCRIBE(end_session, session)
RESALEHUB_DESCRIBE(use_ticket, session)
RESALEHUB_DESCRIBE(close_cart, cart_id)

// -- events ---------------------------------------------------------------------------------------

struct registration_started {
  user_id id;
  user::profile profile;
  personal<std::string> password_hash;
  deferred_request waiting;
  sign_in_state sign_in = {};
};
struct registered {
  instant at;
};
struct registration_refused {};
struct session_opened {
  std::uint64_t session;
  instant at;
  user::client client = {};
  bool is_proof = true;  ///< the sign-in counts as a fresh proof of identity
  static constexpr std::string_view audit_action = "session.opened";
};
struct session_refreshed {
  std::uint64_t session;
  instant at;
  personal<std::uint64_t> device = 0;
  since_format<9, std::uint64_t> key_hash = {};
};
struct session_ended {
  std::uint64_t session;
  static constexpr bool changes_access = true;
  static constexpr std::string_view audit_action = "session.ended";
};
struct session_revoked {  ///< the session was ended because an old refresh token was used
  std::uint64_t session;
  static constexpr bool changes_access = true;
  static constexpr std::string_view audit_action = "session.revoked";
};
struct edited {
  edit_body changes;
};
struct password_changed {
  personal<std::string> password_hash;
  std::uint64_t session;  ///< the session that changed the password; all other sessions end
  std::optional<personal<std::uint64_t>> device = {};  ///< if set, all other devices are forgotten
  since_format<8, bool> keeps_factors = {};            ///< see `password_reset`
  static constexpr bool changes_access = true;
  static constexpr std::string_view audit_action = "user.password_changed";
};
struct name_moderated {
  moderation::standing standing;
};
struct avatar_set {
  std::optional<picture_id> image;
};
struct address_saved {
  personal<std::string> id;
  user::address address;
};
struct address_removed {
  personal<std::string> id;
};
struct review_counted {
  count_review review;
};
struct seller_opened {};
struct first_order_completed {};
struct trial_orders_forgotten {
  static constexpr bool changes_access = true;
};
struct kind_declared {
  seller_declaration declaration;
};
struct cart_opened {
  resalehub::cart_id cart_id;
};
struct cart_closed {};
struct anonymized {
  static constexpr bool changes_access = true;
};
struct adopted {
  user_id id;
  old_account account;
  deferred_request waiting;
  std::uint64_t first_version = 0;
};
struct adoption_completed {};
struct adopted_as_deleted {
  user_id id;
};
struct merged {
  user_id into;
};
struct seller_adopted {};
using event = boost::mp11::mp_push_front<
    boost::mp11::mp_append<sign_in_event, factor_event>, registration_started, registered,
    registration_refused, session_opened, session_refreshed, session_ended, session_revoked,
    seller_opened, cart_opened, cart_closed, edited, password_changed, address_saved,
    address_removed, avatar_set, roles_set, standing_set, key_saved, key_revoked, key_used,
    suspension_repeated, review_counted, anonymized, name_moderated, alerted, kind_declared,
    adopted, adoption_completed, adopted_as_deleted, merged, seller_adopted, first_order_completed,
    invitations_set, vat_confirmation_set, membership_changed, trial_orders_forgotten>;
RESALEHUB_DESCRIBE(adopted, id, account, waiting, first_version)
RESALEHUB_DESCRIBE(adopted_as_deleted, id)
RESALEHUB_DESCRIBE(merged, into)
RESALEHUB_DESCRIBE(kind_declared, declaration)
RESALEHUB_DESCRIBE(registration_started, id, profile, password_hash, waiting, sign_in)
RESALEHUB_DESCRIBE(registered, at)
RESALEHUB_DESCRIBE(session_opened, session, at, client, is_proof)
RESALEHUB_DESCRIBE(session_refreshed, session, at, device, key_hash)
RESALEHUB_DESCRIBE(edited, changes)
RESALEHUB_DESCRIBE(password_changed, password_hash, session, device, keeps_factors)
RESALEHUB_DESCRIBE(name_moderated, standing)
RESALEHUB_DESCRIBE(avatar_set, image)
RESALEHUB_DESCRIBE(address_saved, id, address)
RESALEHUB_DESCRIBE(address_removed, id)
RESALEHUB_DESCRIBE(session_ended, session)
RESALEHUB_DESCRIBE(session_revoked, session)
RESALEHUB_DESCRIBE(review_counted, review)
RESALEHUB_DESCRIBE(cart_opened, cart_id)

// -- public events --------------------------------------------------------------------------------

struct event_data {
  bool is_seller;
  std::optional<restriction::restriction_id> restriction_id = {};  ///< of a suspension or a ban
  static constexpr std::string_view packed_only_if_set[] = {"restriction_id"};
};
RESALEHUB_DESCRIBE(event_data, is_seller, restriction_id)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< Sent by the user.
/// Sent by the gateway.
struct read_credentials {
  std::uint64_t device = 0;  ///< hash of the network address of the client that signs in
  std::uint64_t session = 0;
};
/// Sent by the gateway or the user.
struct read_session {
  std::uint64_t session;         ///< or the number of an API key
  std::uint64_t generation = 0;  ///< matters only for an API key
};
/// Sent by the gateway or the user.
struct read_seller_status {};
/// Sent by the gateway. The reply is true if the person is suspended or banned for fraud.
struct read_fraud_status {
  static constexpr std::uint32_t since_format = 10;
};
struct read_public_profile {};  ///< Sent by anybody.
/// Sent by the user. The reply is the `session_list`, newest first.
struct list_sessions {
  std::uint64_t current;  ///< number of the session that sends this query
};
struct list_addresses {};  ///< Sent by the user.
struct read_adoption {};   ///< Sent by the operator, also to an absent or a deleted account.
RESALEHUB_DESCRIBE(read_credentials, device, session)
RESALEHUB_DESCRIBE(list_sessions, current)
RESALEHUB_DESCRIBE(read_session, session, generation)

// -- answers --------------------------------------------------------------------------------------

//! An account, as its owner sees it.
struct view {
  user_id id;  //!< Names the person in `/v1/users/{id}`.
  user::profile profile;
  //! `buyer`, and also `seller` after `POST /v1/me/seller`.
  std::vector<std::string> capabilities;
  user::phase status;  //!< `active`, or `anonymized` after the erasure.
  user::privileges privileges;
  instant created_at;                        //!< When the person signed up.
  std::uint64_t version;                     //!< Grows with each change. It is the `ETag`.
  std::vector<std::string> allowed_actions;  //!< The actions that you can take now.
  std::optional<picture_id> avatar = {};     //!< The profile picture, for `/v1/media/{hash}`.
  //! The ways of contact that the person has confirmed.
  user::verification verification = {};
  //! Other people see the name only while this is `approved`.
  moderation::content_status display_name_status = {};
};
//! The fields of a person that everybody can read.
struct public_profile {
  user_id id;                //!< Names the person in `/v1/users/{id}`.
  std::string display_name;  //!< The name to show.
  instant created_at;        //!< When the person signed up.
  bool seller;               //!< The person has a seller account.
  //! The rating as a seller. Null without reviews.
  std::optional<resalehub::rating> rating = {};
  //! The rating as a buyer. Null without reviews.
  std::optional<resalehub::rating> buyer_rating = {};
  std::optional<picture_id> avatar = {};  //!< The profile picture, for `/v1/media/{hash}`.
  //! The ways of contact that the person has confirmed.
  user::verification verification = {};
  //! Says whether the person sells privately or as a business. Null if they have not declared it.
  std::optional<user::seller_declaration> seller_declaration = {};
  //! The account is less than a day old, or has at most one of these: a week's age, a verified
  //! address, a completed order.
  bool is_newcomer = false;
  bool is_staff = false;  //!< The person works for the market.
};
//! A device or browser that is signed in.
struct session_view {
  std::string id;          //!< Names the session in `/v1/auth/sessions/{id}`.
  instant created_at;      //!< The time of the sign-in.
  instant last_used_at;    //!< When the session's tokens were last refreshed.
  std::string user_agent;  //!< The header `User-Agent` of the sign-in.
  bool current;            //!< This request was made with this session.
};
struct session_list {
  std::vector<session_view> data;  //!< Your sessions, at most 20.
};
struct address_view {
  std::string id;  //!< You choose it when you save the address.
  user::address address;
};
struct address_list {
  std::vector<address_view> data;  //!< Your saved addresses, at most 10.
};
struct seller_view {
  std::string status;          //!< Always `open`.
  resalehub::user_id user_id;  //!< The owner of the seller account.
};
struct session_grant {
  std::string user_json;  ///< replaces `user` in a response that format 6 has stored
  resalehub::user_id user_id;
  std::uint64_t session;
  std::uint64_t generation;
  instant issued_at;
  std::optional<view> user = {};
};
struct credentials {
  resalehub::user_id user_id;
  std::string email;
  std::string password_hash;
  /// True if the person has signed in from the client's network address before.
  bool is_known_device = false;
  sign_in_state sign_in = {};
  std::string locale = {};
  instant proved_at = {};  ///< of the session in the query
  bool has_role = false;
  since_format<8, instant> factor_proved_at = {};  ///< like the next one: of that session
  since_format<8, instant> enrolment_allowed_at = {};
};
struct ended_sessions {
  std::vector<std::uint64_t> sessions;
};
struct session_validity {
  bool alive;
  std::uint64_t generation;
  access_rights rights = {};
  std::optional<instant> expires_at = {};
  bool is_last_use_outdated = false;  ///< the gateway should send `note_key_use`
  /// When the session or key was made. A restore can give its number to another one.
  since_format<8, instant> created_at = {};
};
/// Says whether a user may sell. The gateway passes this status on in `listing::create`.
struct seller_status {
  resalehub::user_id user_id;
  bool is_seller;
};
struct open_cart_response {
  resalehub::cart_id cart_id;
  bool created;
};
struct adoption_status {
  user::phase phase = phase::absent;
  std::optional<user_id> merged_into = {};
  bool is_email_verified = false;
  bool is_seller = false;
  account_standing standing = account_standing::good;
};
RESALEHUB_DESCRIBE(adoption_status, phase, merged_into, is_email_verified, is_seller, standing)
RESALEHUB_DESCRIBE(view, id, profile, capabilities, status, created_at, version, allowed_actions,
                   avatar, verification, privileges, display_name_status)
RESALEHUB_DESCRIBE(public_profile, id, display_name, created_at, seller, avatar, verification,
                   rating, buyer_rating, seller_declaration, is_newcomer, is_staff)
RESALEHUB_DESCRIBE(session_view, id, created_at, last_used_at, user_agent, current)
RESALEHUB_DESCRIBE(session_list, data)
RESALEHUB_DESCRIBE(address_view, id, address)
RESALEHUB_DESCRIBE(address_list, data)
RESALEHUB_DESCRIBE(seller_view, status, user_id)
RESALEHUB_DESCRIBE(ended_sessions, sessions)
RESALEHUB_DESCRIBE(session_grant, user_json, user_id, session, generation, issued_at, user)
RESALEHUB_DESCRIBE(credentials, user_id, email, password_hash, is_known_device, sign_in, locale,
                   proved_at, has_role, factor_proved_at, enrolment_allowed_at)
RESALEHUB_DESCRIBE(session_validity, alive, generation, rights, expires_at, is_last_use_outdated,
                   created_at)
RESALEHUB_DESCRIBE(seller_status, user_id, is_seller)
RESALEHUB_DESCRIBE(open_cart_response, cart_id, created)

RESALEHUB_PROTOCOL(
    user_id, view,
    command_list<
        client_reply<view, edit, set_avatar, set_roles, set_standing, set_identifier,
                     prove_identity>,
        client_reply<seller_view, open_seller>, client_reply<address_view, save_address>,
        client_reply<seller_declaration, declare_kind>, internal_reply<customer, name_customer>,
        internal_reply<supplier, name_supplier>, client_reply<listed_business, confirm_vat_number>,
        client_reply<passkey_view, add_passkey>, client_reply<key_summary, edit_key>,
        internal_reply<session_grant, sign_up, open_session, refresh>,
        internal_reply<key_grant, create_key, rotate_key, open_support_access>,
        internal_reply<open_cart_response, open_cart>,
        internal_reply<ended_sessions, change_password>,
        no_reply<end_session, close_cart, receive_answer, use_ticket, remove_address,
                 merge_guest_cart, revoke_key, note_key_use, count_review, erase_person,
                 moderation::verdict, check_standing, check_verified_email, remove_identifier,
                 set_two_steps, remove_passkey, reset_password, rehash_password, note_export, alert,
                 adopt, adopt_deleted, adopt_into, adopt_seller, adopt_cart, add_app, remove_app,
                 prove_app_code, prove_passkey, reset_factors, allow_enrolment, report_change,
                 note_completed_order, end_invitation, confirm_viewer, redeem_invitation,
                 confirm_epoch, take_role>,
        internal_reply<staff_invitation, invite_staff>,
        internal_reply<member_profile, request_membership, join_by_invitation, decide_membership>>,
    query_list<
        client_reply<view, read, read_as_staff>, client_reply<public_profile, read_public_profile>,
        client_reply<session_list, list_sessions>, client_reply<address_list, list_addresses>,
        internal_reply<credentials, read_credentials>,
        internal_reply<adoption_status, read_adoption>,
        internal_reply<session_validity, read_session>,
        internal_reply<seller_status, read_seller_status>, internal_reply<bool, read_fraud_status>,
        internal_reply<std::vector<key_summary>, list_keys>,
        internal_reply<moderation::submission, moderation::read_reported>,
        client_reply<staff_invitation_list, list_invitations>,
        internal_reply<member_profile, read_membership>>)

}  // namespace resalehub::user
