#include "gateway/messages/message_catalog.hpp"

#include <algorithm>

#include "base/encoding/json.hpp"
#include "gateway/messages/message_format.hpp"

namespace resalehub {

/// Returns the JSON of each language. gateway/CMakeLists.txt generates this function.
std::map<std::string, std::string_view> built_in_message_files();

std::string template_key(std::string_view name, std::string_view part) {
  return "mail." + std::string{name} + "." + std::string{part};
}

const std::map<std::string, messages_by_key>& built_in_messages() {
  static const auto all = [] {
    std::map<std::string, messages_by_key> read;
    for (const auto& [language, json] : built_in_message_files())
      read.emplace(language, *from_json<messages_by_key>(json));
    return read;
  }();
  return all;
}

const messages_by_key& english_messages() { return built_in_messages().at("en"); }

bool is_security_text(std::string_view key) {
  constexpr std::string_view prefixes[] = {"mail.code.",
                                           "mail.contact.",
                                           "mail.origin.",
                                           "mail.room.fraud_warning.",
                                           "mail.payout_account.link_created.",
                                           "mail.user.accessed_by_support.",
                                           "mail.user.api_key_created.",
                                           "mail.user.deletion_requested.",
                                           "mail.user.password_",
                                           "mail.user.second_factor_",
                                           "mail.user.sign_in_changed.",
                                           "mail.staff.connection_",
                                           "mail.staff.roles_changed.",
                                           "mail.staff.trial_ending.",
                                           "mail.staff.coupon_changed.",
                                           "mail.staff.data_exported.",
                                           "mail.staff.legal_page_published.",
                                           "mail.staff.safeguards_began.",
                                           "mail.staff.second_factor_",
                                           "mail.staff.settings_changed."};
  return std::ranges::any_of(prefixes, [&](std::string_view one) { return key.starts_with(one); });
}

std::set<std::string> placeholders_of_key(const std::string& key) {
  std::set<std::string> names;
  if (const auto found = english_messages().find(key); found != english_messages().end())
    names = parse_message(found->second)->placeholders;
  names.insert("market");
  return names;
}

}  // namespace resalehub
