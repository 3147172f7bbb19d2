#include "gateway/providers/foreign_json.hpp"

#include <nlohmann/json.hpp>

namespace resalehub {
namespace {

const nlohmann::json& missing_value() {
  static const nlohmann::json null;
  return null;
}

const nlohmann::json& value_at(const void* value, const std::string& pointer) {
  if (value == nullptr) return missing_value();
  const auto& root = *static_cast<const nlohmann::json*>(value);
  const nlohmann::json::json_pointer path{pointer};
  return root.contains(path) ? root[path] : missing_value();
}

}  // namespace

foreign_json foreign_json::parse(std::string_view json) {
  return foreign_json{
      std::make_shared<nlohmann::json>(nlohmann::json::parse(json, nullptr, false))};
}

foreign_json foreign_json::member(const std::string& pointer) const {
  return foreign_json{std::shared_ptr<const void>{value_, &value_at(value_.get(), pointer)}};
}

bool foreign_json::has(const std::string& pointer) const {
  return &value_at(value_.get(), pointer) != &missing_value();
}

std::string foreign_json::text(const std::string& pointer) const {
  const auto& value = value_at(value_.get(), pointer);
  if (value.is_string()) return value.get<std::string>();
  return value.is_number_integer() ? value.dump() : "";
}

std::optional<double> foreign_json::number(const std::string& pointer) const {
  const auto& value = value_at(value_.get(), pointer);
  return value.is_number() ? std::optional{value.get<double>()} : std::nullopt;
}

std::optional<bool> foreign_json::flag(const std::string& pointer) const {
  const auto& value = value_at(value_.get(), pointer);
  return value.is_boolean() ? std::optional{value.get<bool>()} : std::nullopt;
}

bool foreign_json::is_array(const std::string& pointer) const {
  return value_at(value_.get(), pointer).is_array();
}

std::vector<foreign_json> foreign_json::items(const std::string& pointer) const {
  std::vector<foreign_json> found;
  if (!is_array(pointer)) return found;
  for (const auto& one : value_at(value_.get(), pointer))
    found.push_back(foreign_json{std::shared_ptr<const void>{value_, &one}});
  return found;
}

}  // namespace resalehub
