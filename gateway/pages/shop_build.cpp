#include "gateway/pages/shop_build.hpp"

#include <algorithm>
#include <vector>

#include "base/check.hpp"
#include "base/encoding/json.hpp"
#include "gateway/pages/addresses.hpp"
#include "gateway/pages/web_files.hpp"

namespace resalehub {
namespace {

using texts_by_name = std::map<std::string, std::string>;

struct server_manifest {
  std::vector<std::string> routes;  ///< in the syntax of React Router: /orders/:id
  std::map<std::string, texts_by_name> texts;
  texts_by_name icons;
  texts_by_name drawings;
};
RESALEHUB_DESCRIBE(server_manifest, routes, texts, icons, drawings)

std::string_view built_file(std::string_view path) {
  const auto* file = find_web_file(path);
  check(file != nullptr, "the build of the shop has the files that the server reads");
  return file->content;
}

const server_manifest& built_manifest() {
  static const auto manifest = *from_json<server_manifest>(built_file(server_manifest_path));
  return manifest;
}

bool matches_shop_route(std::string_view pattern, std::string_view path) {
  while (!pattern.empty()) {
    const auto expected = take_path_segment(pattern);
    const auto given = take_path_segment(path);
    const bool fits =
        expected.starts_with(':') ? !given.empty() || expected.ends_with('?') : expected == given;
    if (!fits) return false;
  }
  return path.empty() || path == "/";
}

}  // namespace

bool is_shop_route(std::string_view path) {
  return std::ranges::any_of(built_manifest().routes, [&](const std::string& pattern) {
    return matches_shop_route(pattern, path);
  });
}

const texts_by_name* find_shop_texts(const std::string& language) {
  const auto& texts = built_manifest().texts;
  const auto found = texts.find(language);
  return found == texts.end() ? nullptr : &found->second;
}

const html& shop_icon(const std::string& name) {
  static const auto icons = [] {
    std::map<std::string, html> all;
    for (const auto& [key, path] : built_manifest().icons)
      all[key].add(R"(<svg class="icon" viewBox="0 0 24 24" aria-hidden="true">)"
                   R"(<path d="{}"/></svg>)",
                   path);
    return all;
  }();
  return icons.at(name);
}

const std::string& drawing_path(std::string_view category) {
  const auto& drawings = built_manifest().drawings;
  if (const auto own = drawings.find(std::string{category}); own != drawings.end())
    return own->second;
  const auto dot = category.rfind('.');
  const bool is_top = dot == std::string_view::npos;
  const auto last_word = '.' + std::string{is_top ? category : category.substr(dot + 1)};
  for (const auto& [name, path] : drawings)
    if (name.ends_with(last_word)) return path;
  return is_top ? drawings.at("other") : drawing_path(category.substr(0, dot));
}

const document_frame& shop_document_frame() {
  static const auto frame = [] {
    auto rest = built_file("/index.html");
    const auto take_until = [&](std::string_view mark) {
      const auto at = rest.find(mark);
      check(at != std::string_view::npos, "index.html has the elements that the server replaces");
      auto before = html::trusted(rest.substr(0, at));
      rest.remove_prefix(at + mark.size());
      return before;
    };
    take_until(R"(<html lang="en">)");
    return document_frame{.before_title = take_until("<title></title>"),
                          .before_root = take_until(R"(<div id="root"></div>)"),
                          .after_root = html::trusted(rest)};
  }();
  return frame;
}

}  // namespace resalehub
