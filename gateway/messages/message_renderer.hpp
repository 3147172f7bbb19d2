#pragma once
/// Turns a message of the messaging ports into what its recipient reads. The drivers and the
/// sandbox's routes share it, so the sandbox shows what a driver would send. Any thread.

#include "actors/market/active_settings.hpp"
#include "actors/ports/messaging.hpp"
#include "gateway/auth/secrets.hpp"
#include "gateway/messages/message_facts.hpp"
#include "gateway/messages/message_files.hpp"

namespace resalehub {

struct options;

struct rendered_message {
  messaging::outgoing_id id;
  std::string type;  ///< the name of the template, or "digest"
  std::string sender_name;
  std::string to;
  std::string subject;
  std::string text;
  std::string url;
  std::optional<std::string> html = {};             ///< e-mails only
  std::map<std::string, std::string> headers = {};  ///< further header fields of an e-mail
  instant created_at;
  std::optional<std::string> image_url = {};  ///< of the listing that it is about
};
RESALEHUB_DESCRIBE(rendered_message, id, type, sender_name, to, subject, text, url, html, headers,
                   created_at, image_url)

struct message_renderer {
  message_files files;
  std::string site_url;  ///< without a slash at its end

  /// The detail of an error is a sentence for the operator.
  static result<message_renderer> from_options(const options& set);

  /// `facts` has those of each notice, or is empty.
  rendered_message render(const messaging::outgoing_message& message,
                          const market::active_settings& settings, const secrets& keys,
                          std::vector<notice_facts> facts = {}) const;
  /// Returns the HTML page behind an unsubscribe link: the question, or the confirmation.
  std::string unsubscribe_page(const market::active_settings& settings, std::string_view locale,
                               const messaging::mailing& mailing, bool is_done) const;
};

/// Returns the six digits in a message whose template is named "code.*". They are derived when they
/// are needed, so no log entry or row contains them.
std::string code_in_message(const secrets& keys, const messaging::outgoing_id& message);

/// Returns what the token of an unsubscribe link turns off, or nothing if it is forged.
std::optional<messaging::mailing> read_unsubscribe_token(const secret_key& key,
                                                         std::string_view token);

}  // namespace resalehub
