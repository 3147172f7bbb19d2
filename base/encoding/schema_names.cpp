#include "base/encoding/schema_names.hpp"

#include <cctype>
#include <vector>

namespace resalehub {
namespace {

struct pinned_name {
  std::string_view type;  ///< without the namespace `resalehub`
  std::string_view schema;
};

/// Add a row when you rename or move a published type, or when its C++ name would tell a client
/// too little. `./test compatibility` fails if a name of the latest release has changed.
constexpr pinned_name pinned_names[] = {
    {"books::book_side", "books_side"},
    {"connections::service", "connection_service"},
    {"default_terms", "default_seller_terms"},
    {"extras::extra_kind", "extra_kind"},
    {"listing::listing_outline", "listing_outline"},
    {"listing_files::file_origin", "import_file_origin"},
    {"order::payment_phase", "order_payment_status"},
    {"own_status", "own_listing_status"},
    {"payment::refund_phase", "payment_refund_status"},
    {"role", "party_role"},
    {"rule_book::rule_type", "moderation_rule_type"},
    {"sheet_body", "recovery_sheet_body"},
};

std::vector<std::string_view> split_at_scopes(std::string_view name) {
  std::vector<std::string_view> words;
  for (auto colons = name.find("::"); colons != name.npos; colons = name.find("::")) {
    words.push_back(name.substr(0, colons));
    name.remove_prefix(colons + 2);
  }
  words.push_back(name);
  return words;
}

}  // namespace

std::string qualified_type_name(std::string_view signature) {
  // g++: "... [with T = a::b::c]"; clang: "... [T = a::b::c]"
  signature.remove_prefix(signature.find("T = ") + 4);
  std::string out;
  for (const auto word : split_at_scopes(signature.substr(0, signature.find_first_of(";]")))) {
    // g++ writes "{anonymous}", and clang "(anonymous namespace)".
    if (word.starts_with('{') || word.starts_with('(')) continue;
    if (!out.empty()) out += "::";
    out += word;
  }
  return out;
}

std::string published_schema_name(std::string_view qualified_name) {
  constexpr std::string_view project = "resalehub::";
  if (qualified_name.starts_with(project)) qualified_name.remove_prefix(project.size());
  for (const auto& row : pinned_names)
    if (row.type == qualified_name) return std::string{row.schema};
  std::string out;
  for (const auto word : split_at_scopes(qualified_name)) {
    if (!out.empty()) out += '_';
    for (const char c : word == "phase" ? "status" : word)
      out += std::isalnum(static_cast<unsigned char>(c)) != 0 ? c : '_';
  }
  return out;
}

}  // namespace resalehub
