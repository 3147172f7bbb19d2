#pragma once
/// The settings of a closed market (docs/rules/membership.md). Values, any thread.

#include <cstddef>
#include <vector>

#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub::market {

inline constexpr std::size_t mail_domains_max = 100;

/// Each group contains the later ones.
enum class admission {
  everybody,
  invited,   ///< people with an invitation or a verified address in one of the mail domains
  approved,  ///< people whom staff have approved
};
BOOST_DESCRIBE_ENUM(admission, everybody, invited, approved)

/// Listing and buying also need the rights to look and to join.
struct membership_settings {
  bool on = false;
  admission look = admission::everybody;
  admission join = admission::everybody;
  admission list = admission::everybody;
  admission buy = admission::everybody;
  /// In lower case, such as `example.edu`.
  std::vector<text<3, 253, text_form::printable_ascii>> mail_domains = {};
  std::optional<instant> members_before = {};  ///< older accounts count as approved
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(membership_settings, on, look, join, list, buy, mail_domains, members_before)

}  // namespace resalehub::market
