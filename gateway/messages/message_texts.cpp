#include "gateway/messages/message_texts.hpp"

#include <algorithm>

#include "base/encoding/format_codec.hpp"
#include "base/text.hpp"

namespace resalehub {
namespace {

template <class Map>
const typename Map::mapped_type* find_text_entry(const Map& map, const std::string& key) {
  const auto found = map.find(key);
  return found != map.end() ? &found->second : nullptr;
}

template <class Names>
bool has_arguments_for(const Names& placeholders, const message_arguments& arguments) {
  return std::ranges::all_of(placeholders,
                             [&](const std::string& name) { return arguments.contains(name); });
}

constexpr std::size_t listed_items_max = 5;

std::string fill_operator_text(std::string_view text, const message_arguments& arguments) {
  placeholder_values values;
  for (const auto& [name, value] : arguments) {
    const auto* number = std::get_if<std::int64_t>(&value);
    values[name] = number != nullptr ? std::to_string(*number) : std::get<std::string>(value);
  }
  return fill_placeholders(text, values);
}

std::string fill_utc_time(std::string_view pattern, instant at) {
  const auto utc = to_rfc3339(at);
  return fill_placeholders(pattern, {{"year", utc.substr(0, 4)},
                                     {"month", utc.substr(5, 2)},
                                     {"day", utc.substr(8, 2)},
                                     {"time", utc.substr(11, 5)}});
}

std::string template_name_of(const messaging::notice& notice,
                             const messaging::notice_fields& fields) {
  const auto variant = notice.name + "." + fields.variant.value_or("");
  return english_messages().contains(template_key(variant, "subject")) ? variant : notice.name;
}

/// Returns false for a part that is untrue for this notice, or newer than it.
bool has_template_part(const messaging::notice_fields& fields, std::string_view part) {
  if (part == "balance") return !fields.holds_until_completed.value_or(false);
  if (part == "held_balance") return fields.holds_until_completed.value_or(false);
  // The notice of a sale before version 0.4.0 lacks this field, and keeps its wording.
  if (part == "postage") return fields.holds_until_completed.has_value();
  if (part == "cause") return !fields.is_partial_withdrawal;
  if (part == "withdrawal") return fields.is_partial_withdrawal.has_value();
  return part != "outlook" || fields.has_later_parts.has_value();
}

}  // namespace

message_texts::message_texts(const message_files& files, const market::active_settings& settings,
                             const message_reader& reader)
    : settings_(settings),
      reader_zone_(reader.time_zone),
      reader_locale_(reader.locale),
      market_name_(settings.document().name.value) {
  add_language(files, reader.locale);
  if (const auto& offered = settings.document().languages; !offered.empty())
    add_language(files, offered.front().code.value);
  add_language(files, "en");
}

void message_texts::add_language(const message_files& files, std::string_view tag) {
  const auto base = lowercased(tag.substr(0, tag.find('-')));
  sources found{.code = base,
                .of_owner = tag.empty() ? nullptr : settings_.find_language(tag),
                .of_operator = find_text_entry(files.languages, base),
                .built_in = find_text_entry(built_in_messages(), base)};
  if (found.of_owner != nullptr) found.code = found.of_owner->code.value;
  else if (found.of_operator == nullptr && found.built_in == nullptr) return;
  languages_.push_back(std::move(found));
}

// -- texts ----------------------------------------------------------------------------------------

bool message_texts::has_owner_text(const sources& from, const std::string& key) const {
  if (from.of_owner == nullptr || !from.of_owner->texts.contains(key)) return false;
  // The words around a security notice could mislead its reader as well.
  const bool is_frame = key == "mail.open" || key == "mail.settings" || key == "mail.digest" ||
                        key == "mail.more" || key == "mail.unsubscribe.label";
  return !(is_security_text(key) || (is_frame && has_security_notice_));
}

std::optional<std::string> message_texts::format(const std::string& key,
                                                 const message_arguments& arguments,
                                                 if_value_missing missing) const {
  const auto format_icu = [&](std::string_view message, const std::string& language) {
    const auto outline = parse_message(message);
    if (outline && missing == if_value_missing::drop_text &&
        !has_arguments_for(outline->placeholders, arguments))
      return std::optional{std::string{}};
    return format_message(message, language, arguments);
  };
  for (const auto& one : languages_) {
    // The owner's text was checked when it was saved, but perhaps by another version.
    if (has_owner_text(one, key))
      if (auto text = format_icu(one.of_owner->texts.at(key).value, one.code)) return text;
    if (one.of_operator != nullptr && one.of_operator->texts.contains(key))
      return fill_operator_text(one.of_operator->texts.at(key), arguments);
    if (one.built_in != nullptr && one.built_in->contains(key))
      if (auto text = format_icu(one.built_in->at(key), one.code)) return text;
  }
  return std::nullopt;
}

std::string message_texts::text(const std::string& key, message_arguments arguments) const {
  arguments.emplace("market", market_name_);
  return format(key, arguments, if_value_missing::leave_gap).value_or(key);
}

std::string message_texts::line(const std::string& key, message_arguments arguments) const {
  auto out = text(key, std::move(arguments));
  std::ranges::replace_if(
      out, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
  return out;
}

// -- values ---------------------------------------------------------------------------------------

/// Looks only in the first language, because a format does not suit another one.
const std::string* message_texts::find_operator_word(const std::string& key) const {
  const auto* file = languages_.front().of_operator;
  return file != nullptr ? find_text_entry(file->texts, key) : nullptr;
}

std::string message_texts::format_value(const money& amount) const {
  if (const auto* separator = find_operator_word(decimal_separator_key))
    return to_text(amount, *separator);
  return format_money(amount, language());
}

/// Rounds up to whole hours, so that no text promises money too early.
std::string message_texts::format_value(milliseconds period) const {
  const std::int64_t hours = std::chrono::ceil<std::chrono::hours>(period).count();
  return hours % 24 == 0 ? line("mail.days", {{"count", hours / 24}})
                         : line("mail.hours", {{"count", hours}});
}

std::string message_texts::format_value(const std::map<std::string, std::int64_t>& counts) const {
  std::string listed;
  for (const auto& [kind, count] : counts)
    listed += (listed.empty() ? "" : ", ") + line("mail.work." + kind, {{"count", count}});
  return listed;
}

std::string message_texts::format_value(instant at) {
  // The operator's pattern gets UTC, which it may name.
  if (const auto* pattern = find_operator_word(time_pattern_key))
    return fill_utc_time(*pattern, at);
  if (!times_) {
    // The reader may live elsewhere than the market, so the market's zone is named.
    const bool has_own_zone = is_time_zone(reader_zone_);
    const bool has_own_region = reader_locale_.starts_with(language() + '-');
    times_.emplace(has_own_region ? reader_locale_ : language(),
                   has_own_zone ? reader_zone_ : settings_.document().time_zone.value,
                   !has_own_zone);
  }
  return times_->format(at);
}

// -- notices --------------------------------------------------------------------------------------

/// An operator's template has no parts. So it counts as a whole, unless a source before it has any
/// part of the text.
const std::vector<std::string>* message_texts::find_operator_sentences(
    const std::string& name) const {
  const auto has_part = [&](const auto& messages) {
    return std::ranges::any_of(template_text_parts, [&](std::string_view part) {
      return messages.contains(template_key(name, part));
    });
  };
  for (const auto& one : languages_) {
    const auto is_of_owner = [&](std::string_view part) {
      return has_owner_text(one, template_key(name, part));
    };
    if (std::ranges::any_of(template_text_parts, is_of_owner)) break;
    if (one.of_operator != nullptr && one.of_operator->sentences.contains(name))
      return &one.of_operator->sentences.at(name);
    if (one.built_in != nullptr && has_part(*one.built_in)) break;
  }
  return nullptr;
}

/// Returns the key of the full form of a subject or text if its values are there, unless a source
/// before the first one with that form has the short form: its writer wants that wording.
std::string message_texts::choose_form(const std::string& name, const std::string& part,
                                       const message_arguments& arguments) const {
  auto short_key = template_key(name, part);
  auto full_key = template_key(name, "full_" + part);
  if (!english_messages().contains(full_key) ||
      !has_arguments_for(placeholders_of_key(full_key), arguments))
    return short_key;
  for (const auto& one : languages_) {
    if (has_owner_text(one, full_key)) return full_key;
    if (has_owner_text(one, short_key)) break;
    if (one.of_operator != nullptr &&
        one.of_operator->texts.contains(template_key(name, "subject")))
      break;
    if (one.built_in != nullptr) return full_key;
  }
  return short_key;
}

std::string message_texts::list_items(const std::vector<notice_item>& items) const {
  std::string listed;
  for (std::size_t i = 0; i < std::min(items.size(), listed_items_max); ++i) {
    const auto& [title, quantity] = items[i];
    listed += (i > 0 ? ", " : "") + (quantity > 1 ? std::to_string(quantity) + " × " : "") + title;
  }
  const std::int64_t unlisted = std::ssize(items) - static_cast<std::int64_t>(listed_items_max);
  if (unlisted <= 0) return listed;
  return line("mail.title_and_more", {{"title", listed}, {"count", unlisted}});
}

message_arguments message_texts::arguments_of(const notice_facts& facts) const {
  message_arguments found;
  if (!facts.name.empty()) found["name"] = facts.name;
  if (!facts.town.empty())
    found["destination"] = facts.town + ", " + country_name(facts.country, language());
  if (facts.postage) found["postage"] = format_value(*facts.postage);
  if (facts.withheld) found["withheld"] = format_value(*facts.withheld);
  if (facts.label_price) found["label_price"] = format_value(*facts.label_price);
  if (!facts.postage_paid_by.empty()) found["postage_paid_by"] = facts.postage_paid_by;
  found["return_kind"] = facts.return_kind.empty() ? "unstated" : facts.return_kind;
  if (facts.is_leading) found["bid"] = *facts.is_leading ? "leading" : "outbid";
  if (!facts.buyer_name.empty()) found["buyer_name"] = facts.buyer_name;
  if (!facts.unsent_items.empty()) found["unsent_items"] = list_items(facts.unsent_items);
  if (facts.items.size() > 1 || (!facts.items.empty() && facts.items.front().quantity > 1))
    found["items"] = list_items(facts.items);
  return found;
}

rendered_notice message_texts::render(const messaging::notice& notice, const notice_facts& facts,
                                      message_arguments arguments) {
  if (is_security_text(template_key(notice.name, "subject"))) has_security_notice_ = true;
  auto fields = decode_any_format<messaging::notice_fields>(notice.values);
  // A newer version of the program may have stored the notice.
  if (!english_messages().contains(template_key(notice.name, "subject")) || !fields)
    return {.subject = notice.name, .text = {}};
  const auto name = template_name_of(notice, *fields);
  if (fields->buyer_price) fields->amount = fields->buyer_price;
  if (!facts.items.empty()) fields->title = facts.items.front().title;
  members_of<messaging::notice_fields>.for_each([&](auto member) {
    const auto& field = member.of(&*fields);
    if (auto value = field ? format_value(*field) : ""; !value.empty())
      arguments.emplace(member.name, std::move(value));
  });
  arguments.emplace("market", market_name_);

  rendered_notice out{.subject = {}, .text = {}};
  if (arguments.contains("title")) {
    const std::int64_t others = fields->bundle_size.value_or(std::ssize(facts.items)) - 1;
    if (others > 0)
      arguments["title"] =
          line("mail.title_and_more", {{"title", arguments["title"]}, {"count", others}});
    out.title = std::get<std::string>(arguments["title"]);
  }
  auto with_facts = arguments;
  with_facts.merge(arguments_of(facts));
  out.subject = line(choose_form(name, "subject", with_facts), with_facts);
  // The sentences about looked-up facts continue the full text, so they need it.
  const auto text_key = choose_form(name, "text", with_facts);
  if (text_key != template_key(name, "text")) arguments = std::move(with_facts);
  const auto append = [&](const std::string& sentence) {
    if (sentence.empty()) return;
    out.text += (out.text.empty() || sentence.starts_with('\n') ? "" : " ") + sentence;
  };
  if (const auto* sentences = find_operator_sentences(name)) {
    for (const auto& one : *sentences)
      if (has_arguments_for(placeholders_in(one), arguments))
        append(fill_operator_text(one, arguments));
    return out;
  }
  for (const auto part : template_text_parts) {
    if (!has_template_part(*fields, part)) continue;
    const auto key = part == "text" ? text_key : template_key(name, part);
    // A part such as the deadline needs its value even if the owner's text does not show it.
    if (part != "text" && !has_arguments_for(placeholders_of_key(key), arguments)) continue;
    append(format(key, arguments, if_value_missing::drop_text).value_or(""));
  }
  return out;
}

}  // namespace resalehub
