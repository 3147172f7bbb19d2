#include "actors/market/restriction_commands.hpp"

#include "actors/market/active_settings.hpp"
#include "actors/staff/restriction.hpp"

namespace resalehub::restriction {

static statement with_owners_clause(statement reasons, const market::active_settings& settings) {
  const auto& clauses = settings.duties().notices.clauses;
  const std::string name{name_of(reasons.category)};
  if (!reasons.reference && reasons.ground == ground::terms && clauses && clauses->contains(name))
    reasons.reference = reference_text{clauses->at(name)};
  return reasons;
}

restriction_id impose(const user_id& person, const statement& reasons, const context& ctx,
                      std::vector<effect>& effects) {
  const restriction_id id{
      person.slot, derive_ulid("restriction", to_text(ctx.self), std::to_string(ctx.version))};
  const auto whole = ctx.settings ? with_owners_clause(reasons, *ctx.settings) : reasons;
  effects.emplace_back(send_to(id, issue{.person = person, .statement = whole}));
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

std::optional<problem> check_clause(const statement& reasons,
                                    const market::active_settings& settings) {
  if (with_owners_clause(reasons, settings).reference) return std::nullopt;
  return invalid_field("/reference", code::validation_failed, "must name the clause of the terms");
}

}  // namespace resalehub::restriction
