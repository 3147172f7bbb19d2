#pragma once
/// Reads the JSON of a provider, which may have any further members. A pointer is like "/data/id".
/// A value that is missing or has another type reads as empty. Values, any thread.

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace resalehub {

class foreign_json {
 public:
  foreign_json() = default;
  static foreign_json parse(std::string_view json);

  foreign_json member(const std::string& pointer) const;
  bool has(const std::string& pointer) const;
  /// Reads a string or an integer.
  std::string text(const std::string& pointer) const;
  std::optional<double> number(const std::string& pointer) const;
  std::optional<bool> flag(const std::string& pointer) const;
  bool is_array(const std::string& pointer) const;
  std::vector<foreign_json> items(const std::string& pointer) const;

 private:
  explicit foreign_json(std::shared_ptr<const void> value) : value_(std::move(value)) {}

  std::shared_ptr<const void> value_;  ///< a nlohmann::json, which keeps its document alive
};

}  // namespace resalehub
