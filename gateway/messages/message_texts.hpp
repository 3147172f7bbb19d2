#pragma once
/// The texts of messages for one reader. Each text comes from the reader's language, else from the
/// market's first language, else from English. Within a language, the owner's text goes before the
/// operator's, and that before the built-in one.
///
/// An object serves one message or one request on one thread. The files and the settings must
/// outlive it.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/active_settings.hpp"
#include "actors/ports/messaging.hpp"
#include "gateway/messages/message_catalog.hpp"
#include "gateway/messages/message_facts.hpp"
#include "gateway/messages/message_files.hpp"
#include "gateway/messages/message_format.hpp"
#include "gateway/messages/message_values.hpp"

namespace resalehub {

/// The language and time zone of an account. Each may be empty or unknown.
struct message_reader {
  std::string_view locale;
  std::string_view time_zone = {};
};

struct rendered_notice {
  std::string subject;
  std::string text;
  std::string title = {};  ///< of the item, or of the first one with the number of the others
};

class message_texts {
 public:
  message_texts(const message_files& files, const market::active_settings& settings,
                const message_reader& reader);

  /// Returns the language of sums and times: the reader's if the market, the operator or the
  /// program has it, else the market's first one.
  const std::string& language() const { return languages_.front().code; }
  const std::string& market_name() const { return market_name_; }
  const market::active_settings& settings() const { return settings_; }
  std::string time(instant at) { return format_value(at); }

  /// Returns the text of a key such as "mail.open", or the key if it is unknown.
  std::string text(const std::string& key, message_arguments arguments = {}) const;
  /// Like `text`, but without line breaks.
  std::string line(const std::string& key, message_arguments arguments = {}) const;
  /// Leaves out each part of the text that has a placeholder without a value.
  rendered_notice render(const messaging::notice& notice, const notice_facts& facts = {},
                         message_arguments arguments = {});

 private:
  /// The sources of one language. Each may be null.
  struct sources {
    std::string code;
    const market::market_language* of_owner;
    const operator_texts* of_operator;
    const messages_by_key* built_in;
  };
  enum class if_value_missing { leave_gap, drop_text };

  void add_language(const message_files& files, std::string_view tag);
  bool has_owner_text(const sources& from, const std::string& key) const;
  const std::string* find_operator_word(const std::string& key) const;
  std::optional<std::string> format(const std::string& key, const message_arguments& arguments,
                                    if_value_missing missing) const;
  const std::vector<std::string>* find_operator_sentences(const std::string& name) const;
  std::string choose_form(const std::string& name, const std::string& part,
                          const message_arguments& arguments) const;
  std::string list_items(const std::vector<notice_item>& items) const;
  message_arguments arguments_of(const notice_facts& facts) const;
  std::string format_value(const std::string& text) const { return text; }
  std::string format_value(std::int64_t number) const { return std::to_string(number); }
  std::string format_value(const entity_id&) const { return {}; }
  std::string format_value(const money& amount) const;
  std::string format_value(milliseconds period) const;
  std::string format_value(instant at);
  /// Lists the rows of the staff's list "To do" by their kinds.
  std::string format_value(const std::map<std::string, std::int64_t>& counts) const;

  const market::active_settings& settings_;
  std::string reader_zone_;
  std::string reader_locale_;
  std::vector<sources> languages_;  ///< in the order of the fallback
  std::string market_name_;
  bool has_security_notice_ = false;  ///< `render` has got one
  std::optional<time_format> times_;  ///< created for the first time, because that is slow
};

}  // namespace resalehub
