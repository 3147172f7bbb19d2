#include "actors/accounts/quota.hpp"

#include "actors/entity/retention_rule.hpp"
#include "actors/entity/typed_entity.hpp"

namespace resalehub::quota {

constexpr auto table = make_state_machine<phase>({
    {phase::active, action<take>, role::anyone, phase::active},
});

RESALEHUB_SENDERS(sent<take>{sent_by::gateway})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  const auto& rule = std::get<take>(c);
  const auto next = ctx.now < s.window_end
                        ? taken{.window_end = s.window_end, .used = s.used + 1}
                        : taken{.window_end = ctx.now + rule.window_ms, .used = 1};
  if (next.used <= rule.permits) return decision<event>{.events = {next}};
  problem refusal{code::rate_limited, "the limit for this kind of request is reached"};
  refusal.retry_after_ms = (next.window_end - ctx.now).count();
  return refusal;
}

void apply(state& s, const event& e) {
  s.window_end = std::get<taken>(e).window_end;
  s.used = std::get<taken>(e).used;
  ++s.version;
}

namespace {

std::optional<disposable_entity> as_disposable_quota(std::string_view bytes, instant) {
  return disposable_entity{.not_before = unpack_trusted<state>(bytes).window_end};
}

}  // namespace

static const retention_rule retention{.time = &retention_times::sign_ins,
                                      .events = event_names<taken>(),
                                      .as_disposable = as_disposable_quota};
RESALEHUB_ENTITY_KIND("quota", .transitions = table.describe(),
                      .personal_data = personal_data_use::none, .retention = &retention)

}  // namespace resalehub::quota
