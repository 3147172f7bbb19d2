#pragma once
/// The options in force: those of the operator, and the values of the services that the owner has
/// connected in the browser. An option that the operator has set always wins. Drivers read these,
/// so one code path serves both ways to configure a service. One thread installs; any thread reads.

#include <atomic>
#include <map>
#include <memory>

#include "base/result.hpp"
#include "config/options.hpp"

namespace resalehub {

using option_values = std::map<std::string, std::string>;  ///< the text by the option's name

/// The source of a value that a node with live payments has supplied (app/live_defaults.hpp).
inline constexpr std::string_view live_default_source = "default with live payments";

bool is_set_by_operator(const any_option& one);
bool is_live_default(const any_option& one);
/// An address for which this holds must pass the guard against private networks.
bool is_set_in_browser(const any_option& one);
/// Returns true if an option whose name starts with one of the prefixes has two values.
bool options_differ(const options& one, const options& other,
                    std::initializer_list<std::string_view> prefixes);

/// Returns the operator's options and the live defaults of `base`, with the values. The prefix
/// "file:" has no meaning in a value. Fails for an unknown name or an invalid text.
result<std::unique_ptr<const options>> with_browser_values(const options& base,
                                                           const option_values& values);

class current_options {
 public:
  /// `at_start` must outlive this object.
  explicit current_options(const options& at_start) : current_(&at_start) {}

  /// The result never changes, and lives as long as this object, so a driver may keep it. Its
  /// address differs after each `install`.
  const options& get() const { return *current_; }
  /// Replaces all values from the browser. Call it only when they have changed.
  result<done> install(const option_values& values);

 private:
  std::atomic<const options*> current_;
  std::vector<std::unique_ptr<const options>> installed_;
};

}  // namespace resalehub
