#pragma once
/// The rules by which an import creates accounts (docs/reference/market-file.md). They cause no
/// public event, and change no account that exists. Pure functions for user.cpp.

#include "actors/accounts/user/user.hpp"

namespace resalehub::user {

template <class Command>
inline constexpr bool is_adoption = boost::mp11::mp_contains<
    boost::mp11::mp_list<adopt, adopt_deleted, adopt_into, adopt_seller, adopt_cart>,
    Command>::value;

result<decision<event>> handle(const state& s, const adopt& c, const context& ctx);
result<decision<event>> handle(const state& s, const adopt_deleted&, const context& ctx);
result<decision<event>> handle(const state& s, const adopt_into& c, const context&);
result<decision<event>> handle(const state& s, const adopt_seller&, const context&);
result<decision<event>> handle(const state& s, const adopt_cart& c, const context&);

/// Returns true if the claim of the e-mail address belongs to an `adopt`.
bool is_being_adopted(const state& s);
/// Activates the account after it has got its address.
decision<event> complete_adoption(const state& s, const context& ctx);

void apply_event(state& s, const adopted& e);
void apply_event(state& s, const adoption_completed&);
void apply_event(state& s, const adopted_as_deleted& e);
void apply_event(state& s, const merged& e);
void apply_event(state& s, const seller_adopted&);

result<reply_value> answer_query(const state& s, const read_adoption&, const context& ctx);

}  // namespace resalehub::user
