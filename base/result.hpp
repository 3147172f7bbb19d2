#pragma once
/// The return type of a function that can fail for a reason that its caller has to handle: either a
/// value or a problem. Reading the value of a failed result, or the problem of a successful one,
/// aborts the process.

#include <new>
#include <optional>
#include <type_traits>
#include <utility>

#include "base/check.hpp"
#include "base/problem.hpp"

namespace resalehub {

struct done {  ///< for functions that return no value: result<done>
  friend bool operator==(done, done) { return true; }
};

/// A result holds a union, because a std::variant for each value type is slow to compile.
template <class T>
class [[nodiscard]] result {
 public:
  using value_type = T;

  result(T value) : value_(std::move(value)), is_ok_(true) {}
  result(resalehub::problem&& why) : problem_(std::move(why)) {}
  result(const resalehub::problem& why) : problem_(why) {}
  result(result&& other) noexcept : is_ok_(other.is_ok_) {
    if (is_ok_) new (&value_) T(std::move(other.value_));
    else new (&problem_) resalehub::problem(std::move(other.problem_));
  }
  result(const result& other) requires std::is_copy_constructible_v<T> : is_ok_(other.is_ok_) {
    if (is_ok_) new (&value_) T(other.value_);
    else new (&problem_) resalehub::problem(other.problem_);
  }
  result& operator=(result other) noexcept {
    this->~result();
    return *new (this) result(std::move(other));
  }
  ~result() { is_ok_ ? value_.~T() : problem_.~problem(); }

  bool ok() const { return is_ok_; }
  explicit operator bool() const { return is_ok_; }

  T& value() & { return check(is_ok_, "a failed result has no value"), value_; }
  const T& value() const& { return check(is_ok_, "a failed result has no value"), value_; }
  T&& value() && { return std::move(value()); }
  T& operator*() & { return value(); }
  const T& operator*() const& { return value(); }
  T&& operator*() && { return std::move(value()); }
  T* operator->() { return &value(); }
  const T* operator->() const { return &value(); }

  resalehub::problem& problem() & { return check(!is_ok_, "a success has no problem"), problem_; }
  const resalehub::problem& problem() const& {
    return check(!is_ok_, "a success has no problem"), problem_;
  }
  resalehub::problem&& problem() && { return std::move(problem()); }

 private:
  union {
    T value_;
    resalehub::problem problem_;
  };
  bool is_ok_ = false;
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
