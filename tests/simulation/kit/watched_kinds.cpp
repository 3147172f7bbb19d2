#include "tests/simulation/kit/watched_kinds.hpp"

#include <array>
#include <utility>

#include "base/check.hpp"

namespace resalehub::simulation {
namespace {

/// `entity_kind::make_entity` is a plain function pointer without context. So each watched kind
/// gets a slot in a global table, and each slot has a function of its own, made from a template.
struct watched_slot {
  const entity_kind* inner = nullptr;
  decision_listener* listener = nullptr;
  entity_kind watched;
};
constexpr std::size_t watched_max = 32;
std::array<watched_slot, watched_max> table;

class watched_entity final : public loaded_entity {
 public:
  watched_entity(std::unique_ptr<loaded_entity> inner, decision_listener& listener)
      : inner_(std::move(inner)), listener_(listener) {}

  result<packed_decision> decide(std::string_view command, const context& ctx) override {
    const auto type = type_in(command);
    listener_.on_decision(ctx.self, type, decision_listener::stage::before);
    auto made = inner_->decide(command, ctx);
    listener_.on_decision(ctx.self, type, decision_listener::stage::after);
    return made;
  }
  result<answer> ask(std::string_view query, const context& ctx) const override {
    const auto type = type_in(query);
    listener_.on_decision(ctx.self, type, decision_listener::stage::before);
    auto response = inner_->ask(query, ctx);
    listener_.on_decision(ctx.self, type, decision_listener::stage::after);
    return response;
  }
  std::uint32_t needed_format(std::string_view message, bool is_query) const override {
    return inner_->needed_format(message, is_query);
  }
  void apply_event(std::string_view event) override { inner_->apply_event(event); }
  void restore(std::string_view snapshot) override { inner_->restore(snapshot); }
  std::string snapshot() const override { return inner_->snapshot(); }
  std::vector<index_row> index_rows() const override { return inner_->index_rows(); }
  std::unique_ptr<personal_data_holder> personal_data() override { return inner_->personal_data(); }

 private:
  std::unique_ptr<loaded_entity> inner_;
  decision_listener& listener_;
};

template <std::size_t Slot>
std::unique_ptr<loaded_entity> make_entity() {
  auto& at = table[Slot];
  return std::make_unique<watched_entity>(at.inner->make_entity(), *at.listener);
}

template <std::size_t... Slot>
constexpr auto make_entity_functions(std::index_sequence<Slot...>) {
  return std::array{&make_entity<Slot>...};
}

}  // namespace

watched_kinds::~watched_kinds() {
  for (const auto slot : slots_) table[slot] = {};
}

void watched_kinds::add(const entity_kind& kind) {
  constexpr auto all = make_entity_functions(std::make_index_sequence<watched_max>{});
  std::size_t free = 0;
  while (free < watched_max && table[free].inner != nullptr) ++free;
  check(free < watched_max, "a slot is free for another watched kind");
  auto watched = kind;
  watched.make_entity = all[free];
  table[free] = {.inner = &kind, .listener = &listener_, .watched = std::move(watched)};
  slots_.push_back(free);
}

const entity_kind* watched_kinds::find(kind_prefix prefix) const {
  for (const auto slot : slots_)
    if (table[slot].watched.prefix == prefix) return &table[slot].watched;
  return nullptr;
}

}  // namespace resalehub::simulation
