#pragma once
/// Reads single members of a JSON object that another program has written. Unlike a request body,
/// such an object may have any further members. Values, any thread.

#include <map>

#include "base/encoding/json.hpp"

namespace resalehub {

class json_members {
 public:
  /// A text that is no JSON object has no members.
  explicit json_members(std::string_view json) {
    if (auto read = from_json<decltype(members_)>(json)) members_ = *std::move(read);
  }

  /// Returns `missing` if there is no such member of this type.
  template <class T = std::string>
  T get(const std::string& name, T missing = {}) const {
    const auto found = members_.find(name);
    if (found == members_.end()) return missing;
    auto value = from_json<T>(found->second.text);
    return value ? *std::move(value) : missing;
  }

 private:
  std::map<std::string, raw_json> members_;
};

}  // namespace resalehub
