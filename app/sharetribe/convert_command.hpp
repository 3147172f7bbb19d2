#pragma once
/// `resalehub market convert sharetribe` writes a market file from Sharetribe's exports
/// (docs/rules/moving-in.md). It needs no running market. Runs on the main thread.

#include <string>
#include <vector>

namespace resalehub::sharetribe {

struct convert_options {
  std::vector<std::string> paths{};  ///< of exports, or of folders that have them
  std::string output{};
  /// A file of `market export`, to which the missing categories, fields and currencies are added.
  /// Empty: they are only printed.
  std::string settings{};
  /// The ids of Sharetribe's user types whose people sell privately, and as a business.
  std::vector<std::string> private_types{};
  std::vector<std::string> business_types{};
};

/// Prints what is left out, and returns the exit code. A mistake in an export changes no file.
int convert_exports(const convert_options& options);

}  // namespace resalehub::sharetribe
