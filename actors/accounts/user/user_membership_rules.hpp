#pragma once
/// The rules for the types of user_membership.hpp. Only the user entity calls them.

#include "actors/accounts/user/user.hpp"
#include "actors/entity/feed.hpp"

namespace resalehub::user {

struct membership_event_data {
  user_id person_id;
};
RESALEHUB_DESCRIBE(membership_event_data, person_id)

inline constexpr auto membership_events = make_event_types<membership_event_data>({
    {"membership.invited", "A person used an invitation to a closed market."},
    {"membership.requested", "A person asked the staff of a closed market for approval."},
    {"membership.approved", "Staff approved a person."},
    {"membership.declined", "Staff declined a person's request for approval."},
    {"membership.removed", "Staff removed a person from a closed market."},
    {"staff.membership_requested", "For moderators, at most hourly: people wait for approval."},
});

closed_market::account_facts membership_facts_of(const state& s);
/// Returns true if the event may give or take the rights of a mail domain.
bool changes_member_domain(const event& e, const context& ctx);

/// The tag of the permit that a request for membership needs for a notice to the moderators.
inline constexpr std::string_view membership_notice_tag = "membership_notice";

result<decision<event>> handle(const state& s, const request_membership& c, const context& ctx);
result<decision<event>> notify_moderators(const state& s, const receive_answer& permit,
                                          const context& ctx);
result<decision<event>> handle(const state& s, const join_by_invitation& c, const context& ctx);
result<decision<event>> handle(const state& s, const decide_membership& c, const context& ctx);
result<decision<event>> handle(const state& s, const confirm_viewer& c, const context& ctx);
void apply_event(state& s, const membership_changed& e);
result<reply_value> answer_query(const state& s, const read_membership& q, const context& ctx);
void add_membership_row(const state& s, std::vector<index_row>& rows);
void add_membership_events(const state& s, const event& e, feed_writer& feed);

}  // namespace resalehub::user
