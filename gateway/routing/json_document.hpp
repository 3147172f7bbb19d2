#pragma once
/// The body of a response as a typed value. A handler returns it; the dispatcher fills in the names
/// of people, removes what support may not see, and then writes the JSON, once. Used by the
/// request's coroutine only.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/accounts/person.hpp"
#include "actors/accounts/rating.hpp"
#include "base/described_parts.hpp"
#include "base/json.hpp"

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

/// Collects the people of a document. If support acts as a user, it calls `hide_from_support` for
/// each part whose type has such a function.
struct document_reader {
  bool is_support = false;
  std::vector<person*> people = {};
  std::vector<rated_seller*> sellers = {};

  void visit(person& one) { people.push_back(&one); }
  void visit(rated_seller& one) { sellers.push_back(&one); }
  void visit(document_ptr& part) { part->prepare_for(*this); }
  template <class T>
  auto visit(T& part) const -> decltype(hide_from_support(part)) {
    if (is_support) hide_from_support(part);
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
template <class T>
document_ptr to_document(T value) {
  if constexpr (std::is_same_v<T, document_ptr>) return value;
  else return document_ptr{static_cast<json_document*>(new typed_document<T>{std::move(value)})};
}

}  // namespace resalehub
