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
constexpr std::size_t watched_max = 512;  ///< for all clusters that exist at the same time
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
    listener_.on_decided(ctx, type, made);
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
  std::uint64_t shown_version(std::uint64_t events) const override {
    return inner_->shown_version(events);
  }
  std::string view_json(const entity_id& viewer) const override {
    return inner_->view_json(viewer);
  }
  std::string encode_view(const entity_id& viewer) const override {
    return inner_->encode_view(viewer);
  }
  inspected_view inspect_view(std::span<const std::string> parts) const override {
    return inner_->inspect_view(parts);
  }
  figure_list figures() const override { return inner_->figures(); }
  std::vector<command_description> commands() const override { return inner_->commands(); }
  bool takes(const std::type_info& type) const override { return inner_->takes(type); }
  bool has_personal_fields() const override { return inner_->has_personal_fields(); }
  std::unique_ptr<personal_data_holder> personal_data() override { return inner_->personal_data(); }

 private:
  std::unique_ptr<loaded_entity> inner_;
  decision_listener& listener_;
};

[[gnu::noinline]] std::unique_ptr<loaded_entity> make_watched_entity(const watched_slot& at) {
  return std::make_unique<watched_entity>(at.inner->make_entity(), *at.listener);
}

template <std::size_t Slot>
std::unique_ptr<loaded_entity> make_entity() {
  return make_watched_entity(table[Slot]);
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
  slots_.insert(slots_.begin(), free);
}

const entity_kind* watched_kinds::find(kind_prefix prefix) const {
  for (const auto slot : slots_)
    if (table[slot].watched.prefix == prefix) return &table[slot].watched;
  return nullptr;
}

std::vector<const entity_kind*> watched_kinds::all() const {
  std::vector<const entity_kind*> kinds;
  for (const auto slot : slots_) kinds.push_back(&table[slot].watched);
  return kinds;
}

}  // namespace resalehub::simulation
