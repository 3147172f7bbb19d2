#pragma once
/// The parts that the server reads from the build of the shop, which declares them once: routes,
/// texts, icons, drawings, and the frame of index.html. web/server_manifest.ts writes them into a
/// file, which is read at the first use. Any thread.

#include <map>
#include <string>
#include <string_view>

#include "gateway/pages/html.hpp"

namespace resalehub {

inline constexpr std::string_view server_manifest_path = "/server_manifest.json";

/// Returns true if the shop's router has a page for this path.
bool is_shop_route(std::string_view path);

/// Returns the built-in ICU messages by key, or null for a language that is not built in.
const std::map<std::string, std::string>* find_shop_texts(const std::string& language);

/// Returns an icon of web/src/ui/icon_paths.ts.
const html& shop_icon(const std::string& name);

/// Returns the address of a category's drawing: its own, else one with the same last word, else
/// that of its parent.
const std::string& drawing_path(std::string_view category);

/// index.html, cut where the server writes into it.
struct document_frame {
  html before_title;  ///< from the end of the tag <html>
  html before_root;   ///< from the end of the title
  html after_root;
};
const document_frame& shop_document_frame();

}  // namespace resalehub
