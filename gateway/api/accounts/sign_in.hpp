#pragma once
/// The steps that the ways to sign up and in have in common (docs/api/sign-in.md). Call them from a
/// request's coroutine, and await them at once: they keep references to their arguments.

#include "actors/accounts/user/user.hpp"
#include "actors/ports/messaging.hpp"
#include "gateway/auth/signed_value.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

using email_text = text<1, 254, text_form::secret>;
using new_password_text = text<8, 200, text_form::secret>;
using code_text = text<1, 16, text_form::printable_ascii>;

// -- sessions.cpp ---------------------------------------------------------------------------------

/// The fields of every request body that starts a session.
struct session_choices {
  //! If true, the tokens are sent as cookies that pages cannot read, and not in the body.
  std::optional<bool> cookie;
  //! The access token of a guest. The items of its cart move to the account's cart.
  std::optional<user::guest_token_text> guest_token;
};
RESALEHUB_DESCRIBE_GROUP(session_choices, cookie, guest_token)

success_response_spec session_response_spec(int status, std::string_view description);
user::client client_info_of_request(const request_context& context);
handler_result start_session(const request_context& context, const user_id& account,
                             const user::sign_in_evidence& evidence,
                             const session_choices& choices);
/// Completes and sends `command`. A retry with the same `key` gets the same response.
handler_result start_first_session(const request_context& context, const user_id& account,
                                   std::string_view key, user::sign_up& command,
                                   const session_choices& choices,
                                   const std::optional<signed_value_text>& invitation);

// -- sign_in.cpp ----------------------------------------------------------------------------------

/// Returns the credentials of the account with this normalised e-mail address or this identity at
/// the provider. They are empty if there is no such account.
task<result<user::credentials>> find_account(const request_context& context,
                                             const std::string& identifier);
/// Sends a request to another server. The time that it takes is added to the deadline of `context`.
task<result<client_response>> fetch_from_server(request_context& context,
                                                const request_sender& send,
                                                const client_request& request);
std::vector<route> sign_in_routes();

// -- sign_up.cpp ----------------------------------------------------------------------------------

/// Returns true if a sign-up by password needs a code. Only the reader of an address's mail can
/// then learn that the address has an account.
bool sign_up_needs_code(const gateway_services& shared);
/// Checks a sign-up against the safeguards and the hooks, and sets the screening of its name.
/// Returns the id for the new account.
task<result<user_id>> admit_account(request_context& context, std::string_view key,
                                    user::sign_up& command,
                                    const std::optional<signed_value_text>& invitation);
/// Returns a token that admits one account to a market that requires invitations. With the id of
/// one of the caller's staff invitations, the token works only while that is open.
std::string make_signup_invitation(const request_context& context, instant expires_at,
                                   std::optional<std::string> staff_invitation_id = {});
std::vector<route> sign_up_routes();

// -- one_time_codes.cpp ---------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(code_purpose, sign_up, sign_in, reset_password, verify_email,
                        reauthenticate, change_email, change_phone)
BOOST_DEFINE_ENUM_CLASS(code_channel, email, sms)

/// The content of an `otp_id`, which binds a code to its purpose and its request.
struct code_request {
  code_purpose purpose;
  std::string address;
  user_id user = {};  ///< empty if the client must not learn whether the address has an account
  std::uint64_t session = 0;
  std::uint64_t epoch = 0;
  messaging::outgoing_id id = {};
  instant expires_at = {};
};
RESALEHUB_DESCRIBE(code_request, purpose, address, user, session, epoch, id, expires_at)

struct code_entry {
  signed_value_text otp_id;  //!< From the response that announced the code.
  code_text code;            //!< The six digits that the person received.
};
RESALEHUB_DESCRIBE_GROUP(code_entry, otp_id, code)

success_response_spec code_sent_response_spec();
/// Sends a code to the e-mail address or the phone of the account, and responds with 202.
handler_result send_code_to_owner(const request_context& context, code_purpose purpose,
                                  code_channel channel, const user::credentials& account);
/// Mails the link that verifies the address of a new account. A failure
/// is only logged, because the person can also request a code.
task<void> send_verification_link(const request_context& context, const user_id& account,
                                  const user::profile& profile);
/// Uses up a code, or one of its tries. Fails with invalid_otp or otp_locked.
task<result<code_request>> redeem_code(const request_context& context, const code_entry& entry,
                                       code_purpose purpose);
std::vector<route> one_time_code_routes();

// -- second_factor.cpp ----------------------------------------------------------------------------

/// Refuses with last_second_factor if the caller's role needs a factor, and none would be left
/// without this passkey. An empty `removed` stands for the authenticator app.
task<std::optional<problem>> check_factor_remains(const request_context& context,
                                                  std::optional<user::passkey_id> removed);
std::vector<route> second_factor_routes();

// -- passkeys.cpp, openid_connect.cpp -------------------------------------------------------------

std::vector<route> passkey_routes();
std::vector<route> openid_connect_routes();

}  // namespace resalehub
