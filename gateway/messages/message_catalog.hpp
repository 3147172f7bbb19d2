#pragma once
/// The built-in texts of messages: config/texts/<language>/messages.json. They are read at the
/// first use. Any thread.
///
/// The template of a notice has the key `mail.<name>.subject`, and a key for each part of its text.
/// `.full_subject` and `.full_text` replace the subject and the first part if all their
/// placeholders have values.

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace resalehub {

/// The parts of a template's text, in their order. Each but the first is a sentence about a value
/// that a notice may lack.
inline constexpr std::string_view template_text_parts[] = {
    "text",     "items",       "pieces",      "bundle",   "cause",   "withdrawal",   "unsent",
    "refund",   "seller_gets", "label_costs", "postage",  "balance", "held_balance", "hold",
    "recall",   "first_sales", "destination", "tracking", "content", "excerpt",      "category",
    "facts",    "ground",      "reference",   "origin",   "amount",  "deadline",     "label",
    "withheld", "outlook",     "redress",     "number"};
std::string template_key(std::string_view name, std::string_view part);

using messages_by_key = std::map<std::string, std::string>;
const std::map<std::string, messages_by_key>& built_in_messages();  ///< by language
const messages_by_key& english_messages();

/// Returns true for the texts of messages with a code or a security warning. The owner cannot
/// reword them: a stolen session could make them ask for the code.
bool is_security_text(std::string_view key);

/// Returns the placeholders that a text for this key may use: those of the English one, and
/// `market`.
std::set<std::string> placeholders_of_key(const std::string& key);

}  // namespace resalehub
