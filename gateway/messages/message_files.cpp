#include "gateway/messages/message_files.hpp"

#include <filesystem>
#include <fstream>
#include <iterator>

#include "base/encoding/json.hpp"
#include "gateway/messages/message_catalog.hpp"

namespace resalehub {

// gateway/CMakeLists.txt generates it from config/messages/layout.html.
extern const std::string_view built_in_mail_layout;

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

result<done> check_operator_text(const std::string& name, std::string_view text,
                                 const std::set<std::string>& known) {
  for (const auto& used : placeholders_in(text))
    if (!known.contains(used))
      return problem{code::validation_failed, name + " has no value for {" + used + "}"};
  return done{};
}

result<done> add_operator_word(operator_texts& to, const std::string& name,
                               const std::string& text) {
  const auto key = "mail." + (name == "unsubscribe" ? "unsubscribe.label" : name);
  const bool is_known = english_messages().contains(key) || key == shop_name_key ||
                        key == decimal_separator_key || key == time_pattern_key;
  if (!is_known || text.empty())
    return problem{code::validation_failed, name + " is unknown or empty"};
  const std::set<std::string> of_time{"year", "month", "day", "time"};
  TRY_VOID(check_operator_text(name, text,
                               key == time_pattern_key ? of_time : placeholders_of_key(key)));
  to.texts[key] = text;
  return done{};
}

result<done> add_operator_template(operator_texts& to, const std::string& name,
                                   const std::vector<std::string>& lines) {
  const auto subject = template_key(name, "subject");
  if (!english_messages().contains(subject) || lines.empty())
    return problem{code::validation_failed, name + " is unknown or empty"};
  auto known = placeholders_of_key(subject);
  for (const auto part : template_text_parts)
    known.merge(placeholders_of_key(template_key(name, part)));
  for (const auto& line : lines) TRY_VOID(check_operator_text(name, line, known));
  to.texts[subject] = lines.front();
  to.sentences[name].assign(lines.begin() + 1, lines.end());
  return done{};
}

}  // namespace

result<operator_texts> read_operator_texts(std::string_view json) {
  TRY(file, from_json<language_file>(json));
  operator_texts read;
  if (file.words)
    for (const auto& [name, text] : *file.words) TRY_VOID(add_operator_word(read, name, text));
  if (file.templates)
    for (const auto& [name, lines] : *file.templates)
      TRY_VOID(add_operator_template(read, name, lines));
  return read;
}

std::optional<std::string> message_files::shop_name() const {
  std::optional<std::string> name;
  for (const auto& [language, file] : languages)
    if (file.texts.contains(shop_name_key) && (!name || language == "en"))
      name = file.texts.at(shop_name_key);
  return name;
}

result<message_files> message_files::load(const std::string& folder) {
  message_files files{.languages = {}, .layout = std::string{built_in_mail_layout}};
  if (folder.empty()) return files;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator{folder, error}) {
    const auto& path = entry.path();
    const bool is_layout = path.filename() == "layout.html";
    if (!entry.is_regular_file() || (!is_layout && path.extension() != ".json")) continue;
    std::ifstream file{path, std::ios::binary};
    if (!file) return invalid_texts(path.string() + " cannot be read");
    const std::string content{std::istreambuf_iterator<char>{file}, {}};
    if (is_layout) {
      files.layout = content;
      continue;
    }
    auto texts = read_operator_texts(content);
    if (!texts) return invalid_texts(path.filename().string() + ": " + texts.problem().detail);
    files.languages.emplace(path.stem(), *std::move(texts));
  }
  if (error) return invalid_texts(folder + " cannot be read");
  for (const std::string needed : {"{content}", "{footer}"})
    if (files.layout.find(needed) == std::string::npos)
      return invalid_texts("layout.html has no " + needed);
  return files;
}

}  // namespace resalehub
