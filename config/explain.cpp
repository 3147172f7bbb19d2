#include "config/explain.hpp"

#include <algorithm>

#include "base/encoding/json.hpp"

namespace resalehub {
namespace {

/// Hides the user, the password and the query, where providers often want their key.
std::string redact_url(std::string url) {
  const auto scheme_end = url.find("://");
  const auto user = scheme_end == url.npos ? 0 : scheme_end + 3;
  if (const auto query = url.find('?'); query != url.npos)
    url.replace(query + 1, url.npos, "(set)");
  if (const auto at = url.rfind('@'); at != url.npos && at > user)
    url.replace(user, at - user, "(set)");
  return url;
}

std::string redacted_text(const any_option& one) {
  auto text = one.text();
  if (text.empty()) return "(none)";
  if (one.name().ends_with("url")) return redact_url(text);
  return one.is_secret() ? "(set)" : text;
}

std::string redacted_json(const any_option& one) {
  if (one.name().ends_with("url")) return to_json(redact_url(one.text()));
  return one.is_secret() ? to_json(one.text().empty() ? std::string{} : std::string{"(set)"})
                         : one.json();
}

void append_padded(std::string& out, std::string_view text, std::size_t width) {
  out.append(text).append(width - std::min(width, text.size()) + 2, ' ');
}

struct explained_option {
  std::string name;
  raw_json value;
  std::string source;
  std::string accepted;
  std::string sentence;
};
RESALEHUB_DESCRIBE(explained_option, name, value, source, accepted, sentence)

}  // namespace

std::string options_as_table(const options& all) {
  std::size_t name_width = 0;
  std::size_t value_width = 0;
  std::size_t source_width = 0;
  for (const auto* one : all.all) {
    name_width = std::max(name_width, one->name().size());
    value_width = std::max(value_width, redacted_text(*one).size());
    source_width = std::max(source_width, one->source().size());
  }
  std::string out;
  for (const auto* one : all.all) {
    append_padded(out, one->name(), name_width);
    append_padded(out, redacted_text(*one), value_width);
    append_padded(out, one->source(), source_width);
    out.append(one->allowed_values()).append("\n    ").append(one->help_text()).append("\n");
  }
  return out;
}

std::string options_as_json(const options& all) {
  std::vector<explained_option> rows;
  for (const auto* one : all.all)
    rows.push_back({.name = std::string{one->name()},
                    .value = {redacted_json(*one)},
                    .source = one->source(),
                    .accepted = one->allowed_values(),
                    .sentence = std::string{one->help_text()}});
  return to_json(rows);
}

}  // namespace resalehub
