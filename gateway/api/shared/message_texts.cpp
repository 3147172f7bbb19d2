#include "gateway/api/shared/message_texts.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <numeric>

#include "base/json.hpp"
#include "base/text.hpp"

namespace resalehub {

// gateway/CMakeLists.txt generates these from config/messages/.
extern const std::string_view built_in_english, built_in_german, built_in_mail_layout;

// -- placeholders ---------------------------------------------------------------------------------

namespace {

/// Returns the name of the placeholder with which the text starts, or an empty one.
std::string_view leading_placeholder(std::string_view text) {
  if (!text.starts_with('{')) return {};
  const auto end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz_", 1);
  return end != std::string_view::npos && text[end] == '}' ? text.substr(1, end - 1) : "";
}

}  // namespace

std::vector<std::string> placeholders_in(std::string_view text) {
  std::vector<std::string> names;
  for (; !text.empty(); text.remove_prefix(1))
    if (const auto name = leading_placeholder(text); !name.empty()) names.emplace_back(name);
  return names;
}

std::string fill_placeholders(std::string_view text, const placeholder_values& values) {
  std::string out;
  while (!text.empty()) {
    const auto name = leading_placeholder(text);
    if (name.empty()) out += text.front();
    else if (const auto found = values.find(name); found != values.end()) out += found->second;
    text.remove_prefix(name.empty() ? 1 : name.size() + 2);
  }
  return out;
}

// -- one language ---------------------------------------------------------------------------------

namespace {

std::string format_notice_value(const language_texts&, const std::string& text) { return text; }

std::string format_notice_value(const language_texts& texts, const money& amount) {
  return to_text(amount, texts.word("decimal_separator"));
}

std::string format_notice_value(const language_texts& texts, instant at) {
  const auto text = to_rfc3339(at);
  return texts.word("time", {{"year", text.substr(0, 4)},
                             {"month", text.substr(5, 2)},
                             {"day", text.substr(8, 2)},
                             {"time", text.substr(11, 5)}});
}

}  // namespace

std::string language_texts::word(const std::string& name, const placeholder_values& values) const {
  const auto found = words.find(name);
  return found != words.end() ? fill_placeholders(found->second, values) : name;
}

rendered_notice language_texts::render(const messaging::notice& notice,
                                       placeholder_values values) const {
  const auto found = templates.find(notice.name);
  const auto fields = decode_any_format<messaging::notice_fields>(notice.values);
  // A newer version of the program may have stored the notice.
  if (found == templates.end() || !fields) return {.subject = notice.name, .text = {}};
  members_of<messaging::notice_fields>.for_each([&](auto member) {
    const auto& field = member.of(&*fields);
    if (auto value = field ? format_notice_value(*this, *field) : ""; !value.empty())
      values.emplace(member.name, std::move(value));
  });
  const auto has_value = [&](const std::string& name) { return values.contains(name); };
  const auto& lines = found->second;
  rendered_notice out{.subject = fill_placeholders(lines.front(), values), .text = {}};
  for (auto line = lines.begin() + 1; line != lines.end(); ++line)
    if (std::ranges::all_of(placeholders_in(*line), has_value))
      out.text += (out.text.empty() ? "" : " ") + fill_placeholders(*line, values);
  return out;
}

// -- loading --------------------------------------------------------------------------------------

namespace {

struct language_file {
  std::optional<std::map<std::string, std::string>> words;
  std::optional<std::map<std::string, std::vector<std::string>>> templates;
};
RESALEHUB_DESCRIBE(language_file, words, templates)

problem invalid_texts(const std::string& sentence) {
  return {code::validation_failed, "messaging.texts: " + sentence};
}

/// Copies the words or templates of a file to `texts`. Returns what is wrong with the first invalid
/// one, or an empty text.
template <class Texts>
std::string replace_texts(Texts& texts, const std::optional<Texts>& file, const Texts& original) {
  const auto joined = [](const auto& parts) {
    return std::accumulate(parts.begin(), parts.end(), std::string{});
  };
  for (const auto& [name, text] : file.value_or(Texts{})) {
    if (!original.contains(name) || text.empty()) return name + " is unknown or empty";
    const auto known = placeholders_in(joined(original.at(name)));
    for (const auto& used : placeholders_in(joined(text)))
      if (std::ranges::count(known, used) == 0) return name + " has no value for {" + used + "}";
    texts[name] = text;
  }
  return {};
}

}  // namespace

result<message_texts> message_texts::load(const std::string& folder) {
  const auto built_in = *from_json<language_file>(built_in_english);
  const language_texts english{.language = "en",
                               .words = *built_in.words,
                               .templates = *built_in.templates};
  message_texts texts;
  texts.languages_.emplace("en", english);
  texts.layout_ = built_in_mail_layout;
  TRY_VOID(texts.add_language("de", built_in_german, english));
  if (folder.empty()) return texts;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator{folder, error}) {
    const auto& path = entry.path();
    const bool is_layout = path.filename() == "layout.html";
    if (!entry.is_regular_file() || (!is_layout && path.extension() != ".json")) continue;
    std::ifstream file{path, std::ios::binary};
    if (!file) return invalid_texts(path.string() + " cannot be read");
    const std::string content{std::istreambuf_iterator<char>{file}, {}};
    if (is_layout) texts.layout_ = content;
    else TRY_VOID(texts.add_language(path.stem(), content, english));
  }
  if (error) return invalid_texts(folder + " cannot be read");
  for (const std::string needed : {"{content}", "{footer}"})
    if (texts.layout_.find(needed) == std::string::npos)
      return invalid_texts("layout.html has no " + needed);
  return texts;
}

result<done> message_texts::add_language(const std::string& language, std::string_view json,
                                         const language_texts& original) {
  const auto file = from_json<language_file>(json);
  if (!file) return invalid_texts(language + ".json: " + file.problem().detail);
  auto& texts = languages_.try_emplace(language, original).first->second;
  texts.language = language;
  auto error = replace_texts(texts.words, file->words, original.words);
  if (error.empty()) error = replace_texts(texts.templates, file->templates, original.templates);
  if (!error.empty()) return invalid_texts(language + ".json: " + error);
  return done{};
}

const language_texts& message_texts::for_locale(std::string_view locale) const {
  const auto language = lowercased(locale.substr(0, locale.find('-')));
  const auto found = languages_.find(language);
  return found != languages_.end() ? found->second : languages_.at("en");
}

}  // namespace resalehub
