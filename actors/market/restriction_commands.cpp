#include "actors/market/restriction_commands.hpp"
#include "actors/staff/restriction.hpp"

namespace resalehub::restriction {

restriction_id impose(const user_id& person, const statement& reasons, const context& ctx,
                      std::vector<effect>& effects) {
  const restriction_id id{
      person.slot, derive_ulid("restriction", to_text(ctx.self), std::to_string(ctx.version))};
  effects.emplace_back(send_to(id, issue{.person = person, .statement = reasons}));
  return id;
}

send report_phase(const restriction_id& id, const user_id& person, phase to,
                  const std::optional<reasons_text>& text) {
  return send_to(id, advance{.person = person, .to = to, .text = text});
}

std::optional<problem> check_ground(const std::optional<ground>& chosen,
                                    const std::optional<reference_text>& reference) {
  if (chosen != ground::law || reference) return std::nullopt;
  return invalid_field("/reference", code::validation_failed,
                       "must name the provision if the ground is the law");
}

}  // namespace resalehub::restriction
