#pragma once
/// The type of one option: a value with its name, default, bounds and description. Options are
/// members of `options` (options.hpp) and add themselves to its list. They are set at start, by one
/// thread (load.hpp); afterwards any thread may read them.

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/time.hpp"

namespace resalehub {

class any_option;

/// All options in the order of their declaration.
using option_list = std::vector<any_option*>;

struct option_bounds {
  std::int64_t low = 0;
  std::int64_t high = std::numeric_limits<std::int64_t>::max();
};

/// The base class of all options. Code that handles options of every type uses it: loading, flags
/// and `config explain`.
class any_option {
 public:
  any_option(option_list& all, std::string_view name, std::string_view sentence);
  any_option(const any_option&) = delete;
  any_option& operator=(const any_option&) = delete;
  virtual ~any_option() = default;

  /// Returns the option's name, such as "http.port".
  std::string_view name() const { return name_; }
  /// Returns the help text that tells the operator what the option does.
  std::string_view help_text() const { return sentence_; }
  /// Returns where the value was set, such as "default" or "flag --http.port".
  const std::string& source() const { return source_; }
  /// Returns the option's environment variable, such as "RESALEHUB_HTTP_PORT".
  std::string environment_name() const;
  /// Returns true if the name ends in ".token", ".password" or "secret". A secret is never printed,
  /// and no flag may contain it, because other users of the machine can read command lines.
  bool is_secret() const;

  /// Parses the text that an operator wrote and sets the value. Returns the reason if the text is
  /// not valid, such as "70000 is not within 0 to 65535".
  [[nodiscard]] std::optional<std::string> set(std::string_view text, std::string source);
  /// Takes the value and the source from the same option of another `options`.
  virtual void copy_from(const any_option& same) { source_ = same.source_; }

  virtual std::string text() const = 0;            ///< the value as text, which `set` accepts
  virtual std::string json() const = 0;            ///< the value as JSON
  virtual std::string allowed_values() const = 0;  ///< allowed values, e.g. "0 to 65535"

 protected:
  virtual std::optional<std::string> parse_and_set(std::string_view text) = 0;

 private:
  std::string_view name_;
  std::string_view sentence_;
  std::string source_ = "default";
};

/// T is std::int64_t, bool, std::string, milliseconds or std::vector<std::string>. A number may be
/// written with a unit if the option's name ends in one: `_bytes` accepts "1MiB", `_ms` "30s".
template <class T>
class option final : public any_option {
 public:
  static constexpr bool is_number = std::same_as<T, std::int64_t> || std::same_as<T, milliseconds>;

  // clang-format off: version 14 breaks `requires`
  option(option_list& all, std::string_view name, std::int64_t default_value, option_bounds bounds,
         std::string_view sentence) requires is_number : any_option(all, name, sentence),
                                                         value_(default_value),
                                                         bounds_(bounds) {}

  option(option_list& all, std::string_view name, T default_value,
         std::string_view sentence) requires(!is_number)
      : any_option(all, name, sentence), value_(std::move(default_value)) {}

  /// Creates an option whose value must be one of `words`.
  option(option_list& all, std::string_view name, T default_value,
         std::initializer_list<std::string_view> words,
         std::string_view sentence) requires std::same_as<T, std::string>
      : any_option(all, name, sentence), value_(std::move(default_value)), words_(words) {}

  const T& operator*() const { return value_; }
  const T* operator->() const { return &value_; }
  /// Converts to the integer type of the setting that is initialised with this option.
  template <std::integral Number>
  requires(std::same_as<T, std::int64_t> && !std::same_as<Number, bool>) operator Number()
      const {  // an implicit conversion, so that settings read like a table
    return static_cast<Number>(value_);
  }

  // clang-format on
  std::string text() const override;
  std::string json() const override;
  std::string allowed_values() const override;
  void copy_from(const any_option& same) override {
    any_option::copy_from(same);
    value_ = static_cast<const option&>(same).value_;
  }

 private:
  std::optional<std::string> parse_and_set(std::string_view text) override;

  T value_;
  option_bounds bounds_;
  std::vector<std::string_view> words_;
};

extern template class option<std::int64_t>;
extern template class option<bool>;
extern template class option<std::string>;
extern template class option<milliseconds>;
extern template class option<std::vector<std::string>>;

}  // namespace resalehub
