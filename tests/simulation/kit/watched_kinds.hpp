#pragma once
/// Wraps entity kinds so that a listener is called before and after each decision and query of
/// their entities. The listener may throw an exception, which then looks like one of the entity's
/// handler. The rules of the entity do not change. One thread.

#include <string_view>
#include <vector>

#include "actors/entity/entity_kind.hpp"
#include "actors/runtime/host/request_gate.hpp"

namespace resalehub::simulation {

class decision_listener {
 public:
  enum class stage : std::uint8_t { before, after };

  virtual ~decision_listener() = default;
  /// `type` is the name of the command or query.
  virtual void on_decision(const entity_id& who, std::string_view type, stage at) = 0;
  virtual void on_decided(const context&, std::string_view, const result<packed_decision>&) {}
};

class watched_kinds {
 public:
  explicit watched_kinds(decision_listener& listener) : listener_(listener) {}
  ~watched_kinds();
  watched_kinds(const watched_kinds&) = delete;
  watched_kinds& operator=(const watched_kinds&) = delete;

  /// Replaces an earlier kind with the same prefix.
  void add(const entity_kind& kind);
  /// Returns the wrapped kind, or null if none with this prefix was added.
  const entity_kind* find(kind_prefix prefix) const;
  std::vector<const entity_kind*> all() const;

 private:
  decision_listener& listener_;
  std::vector<std::size_t> slots_;
};

using resalehub::type_in;

}  // namespace resalehub::simulation
