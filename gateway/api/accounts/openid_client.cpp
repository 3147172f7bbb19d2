#include "gateway/api/accounts/openid_client.hpp"

#include "actors/accounts/email_claim.hpp"
#include "base/log.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/auth/id_token.hpp"
#include "gateway/auth/p256_key.hpp"
#include "gateway/messages/message_renderer.hpp"

namespace resalehub {
namespace {

struct oidc_flow {
  std::uint64_t nonce;
  std::string token_url;
  std::string keys_url;
  std::string userinfo_url;
  instant expires_at;
  std::optional<std::string> tenants_issuer = {};  ///< the provider's issuer with a placeholder
  bool posts_secret = false;                       ///< the provider takes no HTTP Basic
  std::string issuer = {};
};
struct apple_secret_header {
  std::string alg;
  std::string kid;
};
struct apple_secret_claims {
  std::string iss;
  std::string sub;
  std::string aud;
  std::int64_t iat;
  std::int64_t exp;
};
RESALEHUB_DESCRIBE(oidc_flow, nonce, token_url, keys_url, userinfo_url, expires_at, tenants_issuer,
                   posts_secret, issuer)
RESALEHUB_DESCRIBE(apple_secret_header, alg, kid)
RESALEHUB_DESCRIBE(apple_secret_claims, iss, sub, aud, iat, exp)

problem report_oidc_failure(const std::string& reason) {
  log_event(log_level::warning, "oidc_failed", {{"reason", reason}});
  return {code::provider_error, "The sign-in provider has failed. Try again later."};
}

/// For a sign-in that a person has cancelled, repeated or begun too long ago.
problem refuse_oidc_sign_in(const std::string& reason) {
  log_event(log_level::info, "oidc_refused", {{"reason", reason}});
  return {code::forbidden, "The provider has not confirmed this sign-in. Start again."};
}

std::string describe_oauth_error(const std::string& error, const std::string& description) {
  return description.empty() ? error : error + ": " + description;
}

std::string oidc_redirect_parameter(const gateway_options& settings, const oidc_options& provider) {
  const auto path = provider.apple ? oidc_form_path : oidc_page_path;
  return "redirect_uri=" + percent_encode(settings.messages->site_url + std::string{path});
}

client_request make_oidc_request(const std::string& url) {
  return {.method = "GET",
          .url = url,
          .fields = {"Accept: application/json"},
          .body = {},
          .timeout = std::chrono::seconds{5},
          .response_bytes_max = std::size_t{256} * 1024};
}

task<result<json_members>> call_oidc_provider(request_context& context,
                                              const client_request& request) {
  const auto& send = context.services().options.drivers().send_to_oidc;
  const auto response = co_await fetch_from_server(context, send, request);
  if (!response) co_return report_oidc_failure(request.url + ": " + response.problem().detail);
  json_members document{response->body};
  const auto error = document.get("error");
  if (response->status == 200 && error.empty()) co_return document;
  const auto reason = request.url + " responded with " + std::to_string(response->status) + ' ' +
                      describe_oauth_error(error, document.get("error_description"));
  co_return error == "invalid_grant" ? refuse_oidc_sign_in(reason) : report_oidc_failure(reason);
}

result<oidc_flow> read_oidc_flow(const gateway_services& shared, const signed_value_text& text,
                                 const oidc_state_text& state) {
  auto flow = read_signed_value<oidc_flow>(shared.keys, text.value, shared.now());
  if (!flow) return refuse_oidc_sign_in("the flow is not ours, or older than ten minutes");
  if (!equals_in_constant_time(state.value, derive_from_flow(shared, "state", text.value)))
    return refuse_oidc_sign_in("the state belongs to another flow");
  return *std::move(flow);
}

std::string oidc_client_secret_of(const oidc_options& provider, instant now) {
  if (!provider.apple) return provider.client_secret;
  const auto now_s = now.unix_ms / 1000;
  const apple_secret_header header{.alg = "ES256", .kid = provider.apple->key_id};
  const apple_secret_claims claims{.iss = provider.apple->team_id,
                                   .sub = provider.client_id,
                                   .aud = provider.issuer,
                                   .iat = now_s - 60,  // this node's clock may be ahead
                                   .exp = now_s + 600};
  return make_es256_token(provider.apple->private_key, to_json(header), to_json(claims));
}

client_request make_token_request(const gateway_services& shared, const oidc_options& provider,
                                  const oidc_flow& flow, const oidc_callback& callback) {
  auto request = make_oidc_request(flow.token_url);
  request.method = "POST";
  request.fields.emplace_back("Content-Type: application/x-www-form-urlencoded");
  request.body = oidc_redirect_parameter(shared.options, provider) +
                 "&grant_type=authorization_code&code=" + percent_encode(callback.code.value) +
                 "&code_verifier=" + derive_from_flow(shared, "verifier", callback.flow.value);
  add_oidc_client(request, provider.client_id, oidc_client_secret_of(provider, shared.now()),
                  flow.posts_secret);
  return request;
}

/// Apple and Cognito write a boolean as a text.
bool is_claim_true(const json_members& claims, const std::string& name) {
  return claims.get<bool>(name) || claims.get(name) == "true";
}

oidc_profile profile_in_claims(const json_members& claims) {
  const auto email = email_claim::normalize_email(claims.get("email"));
  // A tenant of Microsoft can give its people any address. The optional claim `xms_edov` says that
  // the tenant owns the domain.
  const bool is_verified =
      is_claim_true(claims, "email_verified") || is_claim_true(claims, "xms_edov");
  return {.name = claims.get<text<1, 80>>("name").value,
          .email = email ? *email : "",
          .is_email_verified = email && is_verified};
}

}  // namespace

std::string derive_from_flow(const gateway_services& shared, const std::string& use,
                             const std::string& flow) {
  return to_base64url(sha256_digest(mac_of(shared.keys.oidc, use + flow)));
}

task<result<oidc_start_view>> start_oidc_flow(request_context& context) {
  const auto& shared = context.services();
  const auto& provider = shared.options.drivers().oidc;
  if (!provider) co_return problem{code::not_found, "This marketplace has no sign-in provider."};
  const auto discovery = make_oidc_request(provider->discovery_url());
  CO_TRY(document, co_await call_oidc_provider(context, discovery));
  const auto methods =
      document.get<std::vector<std::string>>("token_endpoint_auth_methods_supported");
  oidc_flow flow{.nonce = shared.ports.entropy.next(),
                 .token_url = document.get("token_endpoint"),
                 .keys_url = document.get("jwks_uri"),
                 .userinfo_url = document.get("userinfo_endpoint"),
                 .expires_at = shared.now() + std::chrono::minutes{10},
                 .posts_secret = needs_posted_secret(methods),
                 .issuer = provider->issuer};
  if (const auto issuer = document.get("issuer"); issuer != provider->issuer) {
    if (!is_issuer_of(provider->issuer, issuer))
      co_return report_oidc_failure("the provider calls itself " + issuer + ": check oidc.issuer");
    flow.tenants_issuer = issuer;
  }
  oidc_start_view view{.url = document.get("authorization_endpoint"),
                       .flow = sign_value(shared.keys, flow)};
  if (!is_confidential_url(view.url) || !is_confidential_url(flow.token_url) ||
      !is_confidential_url(flow.keys_url))
    co_return report_oidc_failure("the discovery has a URL without HTTPS");
  view.url += view.url.find('?') == std::string::npos ? '?' : '&';
  view.url += "client_id=" + percent_encode(provider->client_id) + '&' +
              oidc_redirect_parameter(shared.options, *provider) + "&response_type=code";
  // Apple has no scope `profile`, and gives name and address only with a posted response.
  view.url += provider->apple ? "&scope=openid%20email%20name&response_mode=form_post"
                              : "&scope=openid%20email%20profile";
  view.url += "&state=" + derive_from_flow(shared, "state", view.flow);
  view.url += "&nonce=" + derive_from_flow(shared, "nonce", view.flow);
  view.url += "&code_challenge_method=S256&code_challenge=" +
              to_base64url(sha256_digest(derive_from_flow(shared, "verifier", view.flow)));
  co_return view;
}

task<result<oidc_person>> finish_oidc_flow(request_context& context,
                                           const oidc_callback& callback) {
  const auto& shared = context.services();
  CO_TRY(flow, read_oidc_flow(shared, callback.flow, callback.state));
  const auto& connected = shared.options.drivers().oidc;
  // The addresses of the flow must neither get another provider's secret nor vouch for its people.
  if (!connected || flow.issuer != connected->issuer)
    co_return refuse_oidc_sign_in("the provider has changed since the flow began");
  const auto& provider = *connected;
  const auto key_request = make_oidc_request(flow.keys_url);
  CO_TRY(key_set, co_await call_oidc_provider(context, key_request));
  const auto token_request = make_token_request(shared, provider, flow, callback);
  CO_TRY(tokens, co_await call_oidc_provider(context, token_request));
  const id_token_rules rules{.issuer = flow.tenants_issuer.value_or(provider.issuer),
                             .client_id = provider.client_id,
                             .nonce = derive_from_flow(shared, "nonce", callback.flow.value),
                             .keys = key_set.get<std::vector<raw_json>>("keys")};
  const auto claims = read_id_token(tokens.get("id_token"), rules, shared.now());
  if (!claims) co_return report_oidc_failure(claims.problem().detail);
  const auto token = tokens.get<text<1, 8000, text_form::printable_ascii>>("access_token");
  const oidc_person person{
      .identity = to_base64url(sha256_digest(claims->get("iss") + ' ' + claims->get("sub"))),
      .claims = *claims,
      .userinfo_url = flow.userinfo_url,
      .access_token = token.value};
  co_return person;
}

std::optional<problem> report_oidc_refusal(const request_context& context,
                                           const oidc_refusal& refusal) {
  TRY_VOID(read_oidc_flow(context.services(), refusal.flow, refusal.state));
  std::ignore = refuse_oidc_sign_in(
      "the browser came back with " +
      describe_oauth_error(refusal.error.value, refusal.error_description.value_or("").value));
  return std::nullopt;
}

task<result<oidc_profile>> fetch_oidc_profile(request_context& context, const oidc_person& person) {
  const auto known = profile_in_claims(person.claims);
  // Zitadel's ID token has no address, and Okta's does not say whether it is verified.
  if (known.is_email_verified || !is_confidential_url(person.userinfo_url)) co_return known;
  auto request = make_oidc_request(person.userinfo_url);
  request.fields.push_back("Authorization: Bearer " + person.access_token);
  const auto details = co_await call_oidc_provider(context, request);
  if (!details) co_return known;  // a one-time code can still verify an address
  if (details->get("sub") != person.claims.get("sub"))
    co_return report_oidc_failure("the user information has another sub");
  auto profile = profile_in_claims(*details);
  if (profile.name.empty()) profile.name = known.name;
  if (profile.email.empty()) profile.email = known.email;
  co_return profile;
}

}  // namespace resalehub
