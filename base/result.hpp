#pragma once
/// The return type of a function that can fail for a reason that its caller has to handle: either a
/// value or a problem. Reading the value of a failed result, or the problem of a successful one,
/// aborts the process.

#include <optional>
#include <type_traits>
#include <utility>
#include <variant>

#include "base/check.hpp"
#include "base/problem.hpp"

namespace resalehub {

struct done {  ///< for functions that return no value: result<done>
  friend bool operator==(done, done) { return true; }
};

template <class T>
class [[nodiscard]] result {
 public:
  using value_type = T;

  result(T value) : content_(std::in_place_index<0>, std::move(value)) {}
  result(resalehub::problem why) : content_(std::in_place_index<1>, std::move(why)) {}

  bool ok() const { return content_.index() == 0; }
  explicit operator bool() const { return ok(); }

  T& value() & { return check(ok(), "a failed result has no value"), std::get<0>(content_); }
  const T& value() const& {
    return check(ok(), "a failed result has no value"), std::get<0>(content_);
  }
  T&& value() && {
    return check(ok(), "a failed result has no value"), std::get<0>(std::move(content_));
  }
  T& operator*() & { return value(); }
  const T& operator*() const& { return value(); }
  T&& operator*() && { return std::move(*this).value(); }
  T* operator->() { return &value(); }
  const T* operator->() const { return &value(); }

  resalehub::problem& problem() & {
    return check(!ok(), "a successful result has no problem"), std::get<1>(content_);
  }
  const resalehub::problem& problem() const& {
    return check(!ok(), "a successful result has no problem"), std::get<1>(content_);
  }
  resalehub::problem&& problem() && {
    return check(!ok(), "a successful result has no problem"), std::get<1>(std::move(content_));
  }

 private:
  std::variant<T, resalehub::problem> content_;
};

template <class T>
problem* problem_in(result<T>& outcome) {
  return outcome ? nullptr : &outcome.problem();
}
inline problem* problem_in(std::optional<problem>& refusal) {
  return refusal ? &*refusal : nullptr;
}

}  // namespace resalehub

// NOLINTBEGIN(bugprone-macro-parentheses): `name` is declared
#define RESALEHUB_TRY(leave, name, ...)                       \
  auto tried_##name = __VA_ARGS__;                            \
  if (!tried_##name) leave std::move(tried_##name).problem(); \
  auto& name = *tried_##name
#define RESALEHUB_TRY_VOID(leave, ...)                                                    \
  do {                                                                                    \
    if (auto tried = __VA_ARGS__; problem_in(tried)) leave std::move(*problem_in(tried)); \
  } while (false)
// NOLINTEND(bugprone-macro-parentheses)

/// `TRY(name, a_result)` returns the problem of a failed result, and else declares `name` as its
/// value. `TRY_VOID` drops the value, and also takes an optional problem. The forms with `CO_` are
/// for coroutines.
#define TRY(name, ...) RESALEHUB_TRY(return, name, __VA_ARGS__)
#define TRY_VOID(...) RESALEHUB_TRY_VOID(return, __VA_ARGS__)
#define CO_TRY(name, ...) RESALEHUB_TRY(co_return, name, __VA_ARGS__)
#define CO_TRY_VOID(...) RESALEHUB_TRY_VOID(co_return, __VA_ARGS__)
