#pragma once
/// The body of a response as a typed value. A handler returns it; the dispatcher fills in the names
/// of people and what follows from the market's settings, removes what support may not see, and
/// then writes the JSON, once. Used by the request's coroutine only.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/accounts/person.hpp"
#include "actors/accounts/rating.hpp"
#include "actors/entity/settings_source.hpp"
#include "base/described_parts.hpp"
#include "base/encoding/json.hpp"

namespace resalehub {

struct document_reader;

class json_document {
 public:
  virtual ~json_document() = default;
  virtual void prepare_for(document_reader& reader) = 0;
  virtual void write_to(std::string& out) const = 0;
  /// Returns the member `version` of the value, if it has one.
  virtual std::optional<std::uint64_t> version() const = 0;

  /// Lets a described struct have documents as members.
  friend void write(std::string& out, const std::shared_ptr<json_document>& part) {
    part->write_to(out);
  }
};
using document_ptr = std::shared_ptr<json_document>;

template <class T>
concept hidden_from_support = requires(T& part) {
  hide_from_support(part);
};
template <class T>
concept shown_by_settings = requires(T& part, const market::active_settings& settings) {
  show_by_settings(part, settings);
};
template <class T>
concept has_later_members = requires(T& part) {
  fill_later_members(part);
};

/// Collects the people of a document, and calls `show_by_settings` for each part whose type has
/// such a function. If support acts as a user, it calls `hide_from_support` in the same way.
/// `fill_later_members` completes a reply that an earlier version has made or stored.
struct document_reader {
  bool is_support = false;
  settings_pointer settings = {};
  bool has_used_settings = false;
  std::vector<person*> people = {};
  std::vector<rated_seller*> sellers = {};

  void visit(person& one) { people.push_back(&one); }
  void visit(rated_seller& one) { sellers.push_back(&one); }
  void visit(document_ptr& part) { part->prepare_for(*this); }
  template <class T>
  requires hidden_from_support<T> || shown_by_settings<T> || has_later_members<T>
  void visit(T& part) {
    if constexpr (has_later_members<T>) fill_later_members(part);
    if constexpr (hidden_from_support<T>)
      if (is_support) hide_from_support(part);
    if constexpr (shown_by_settings<T>) {
      if (settings) show_by_settings(part, *settings);
      has_used_settings = true;
    }
    if constexpr (shown_by_settings<T> || has_later_members<T>)
      declared_members_of<T>.for_each([&](auto member) { visit_parts(member.of(&part), *this); });
  }
};

template <class T>
class typed_document final : public json_document {
 public:
  explicit typed_document(T&& given) : value(std::move(given)) {}

  void prepare_for(document_reader& reader) override { visit_parts(value, reader); }
  void write_to(std::string& out) const override { write_json(out, value); }
  std::optional<std::uint64_t> version() const override {
    if constexpr (requires { value.version; }) return value.version;
    else return std::nullopt;
  }

  T value;
};

/// It avoids std::make_shared, which compiles a control block for each type.
template <class Value, class T = std::remove_cvref_t<Value>>
document_ptr to_document(Value&& value) {
  if constexpr (std::is_same_v<T, document_ptr>) return std::forward<Value>(value);
  else if constexpr (!std::is_same_v<Value, T>) return to_document(T(value));
  else
    return document_ptr{
        static_cast<json_document*>(new typed_document<T>{std::forward<Value>(value)})};
}

}  // namespace resalehub
