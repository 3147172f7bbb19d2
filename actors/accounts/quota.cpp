#include "actors/accounts/quota.hpp"

#include <algorithm>
#include "actors/entity/retention_rule.hpp"
#include "actors/entity/typed_entity.hpp"

namespace resalehub::quota {

constexpr auto table = make_state_machine<phase>({
    {phase::active, action<take>, role::anyone, phase::active},
});

RESALEHUB_SENDERS(sent<take>{sent_by::gateway})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  const auto& rule = std::get<take>(c);
  const bool is_open = ctx.now < s.window_end;
  if (is_open && rule.subject && s.subjects && std::ranges::count(*s.subjects, *rule.subject) > 0)
    return decision<event>{};
  const taken next{.window_end = is_open ? s.window_end : ctx.now + rule.window_ms,
                   .used = is_open ? s.used + 1 : 1,
                   .subject = rule.subject};
  if (next.used <= rule.permits) return decision<event>{.events = {next}};
  problem refusal{code::rate_limited, "the limit for this kind of request is reached"};
  refusal.retry_after_ms = (next.window_end - ctx.now).count();
  return refusal;
}

void apply(state& s, const event& e) {
  const auto& now = std::get<taken>(e);
  if (now.window_end != s.window_end) s.subjects.reset();
  s.window_end = now.window_end;
  s.used = now.used;
  ++s.version;
  if (!now.subject) return;
  if (!s.subjects) s.subjects.emplace();
  if (s.subjects->size() == subjects_max) s.subjects->erase(s.subjects->begin());
  s.subjects->push_back(*now.subject);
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
