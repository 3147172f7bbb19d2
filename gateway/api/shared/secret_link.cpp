#include "gateway/api/shared/secret_link.hpp"

#include "actors/staff/restriction.hpp"
#include "base/text.hpp"
#include "gateway/auth/base64url.hpp"

namespace resalehub {
namespace {

/// `expiry` is empty, or a time in milliseconds with a dot after it.
std::string sign_link(const secrets& keys, const entity_id& id, const std::string& expiry) {
  return expiry + to_base64url(mac_of(keys.code, "link " + expiry + to_text(id)));
}

}  // namespace

std::string link_secret_of(const secrets& keys, const entity_id& id, instant issued_at) {
  auto expires_at = issued_at + secret_link_lifetime;
  // A banned person can appeal only through the link.
  if (restriction::restriction_id::has_same_kind(id))
    expires_at = expires_at + restriction::complaint_period;
  return sign_link(keys, id, std::to_string(expires_at.unix_ms) + '.');
}

std::string with_link_secret(const secrets& keys, const std::string& path, instant issued_at) {
  for (const std::string_view page : {"/notices/", "/restrictions/", "/tickets/", "/verify-email/"})
    if (path.starts_with(page))
      if (const auto id = entity_id_from_text(std::string_view{path}.substr(page.size())))
        return path + '#' + link_secret_of(keys, *id, issued_at);
  return path;
}

link_validity check_link_secret(const secrets& keys, const entity_id& id, std::string_view given,
                                instant now) {
  const auto dot = given.find('.');
  const std::string expiry{given.substr(0, dot == std::string_view::npos ? 0 : dot + 1)};
  if (!equals_in_constant_time(given, sign_link(keys, id, expiry))) return link_validity::forged;
  const bool is_current =
      !expiry.empty() && now.unix_ms < parse_number<std::int64_t>(given.substr(0, dot)).value_or(0);
  return is_current ? link_validity::valid : link_validity::expired;
}

}  // namespace resalehub
