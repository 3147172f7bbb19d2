#include "gateway/routing/people.hpp"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <utility>
#include <vector>

#include "actors/accounts/user/user.hpp"
#include "actors/entity/channels.hpp"
#include "gateway/routing/loop_state.hpp"
#include "gateway/routing/nearest_reads.hpp"

namespace resalehub {
namespace {

/// Timeout for looking up display names. After it, the response is sent without the names.
constexpr milliseconds wait_max{1'000};

/// Gives each person the name `*find_name(id)`, unless that pointer is null.
template <class FindName>
void set_names(document_reader& found, FindName find_name) {
  for (auto* one : found.people)
    if (const auto* known = one->id.is_none() ? nullptr : find_name(one->id))
      one->display_name = known->name;
  for (auto* one : found.sellers)
    if (const auto* known = one->id.is_none() ? nullptr : find_name(one->id))
      *one = {.id = one->id, .display_name = known->name, .rating = known->rating};
}

}  // namespace

const rated_name* name_cache::find(const user_id& user, instant now) const {
  const auto found = names_.find(user);
  return found != names_.end() && now < found->second.until ? &found->second.name : nullptr;
}

rated_name name_cache::last_known(const user_id& user) const {
  const auto found = names_.find(user);
  return found != names_.end() ? found->second.name : rated_name{};
}

void name_cache::insert(const user_id& user, rated_name name, instant until) {
  if (names_.size() >= names_max && !names_.contains(user)) names_.clear();
  names_.insert_or_assign(user, known_name{.name = std::move(name), .until = until});
}

void name_cache::expire_all() {
  for (auto& [user, known] : names_) known.until = {};
  ++changes_;
}

std::vector<user_id> fill_in_cached_names(loop_state& loop, document_reader& found) {
  std::vector<user_id> missing;
  if (found.people.empty() && found.sellers.empty()) return missing;
  const auto now = loop.shared.now();
  set_names(found, [&](const user_id& id) {
    const auto* name = loop.names.find(id, now);
    if (name == nullptr && std::find(missing.begin(), missing.end(), id) == missing.end())
      missing.push_back(id);
    return name;
  });
  return missing;
}

task<void> fill_in_missing_names(loop_state& loop, const std::vector<user_id>& missing,
                                 document_reader& found, data_age* age) {
  const auto deadline = loop.shared.ports.clock.steady_now() + wait_max;
  using query = user::read_public_profile;
  std::vector<request_envelope> requests;
  // A new leader expires all names, so a deposed one may answer.
  for (const auto& id : missing)
    requests.emplace_back(request_to(id, query{}, gateway_caller, deadline)).needs_proof = false;
  const auto changes_before = loop.names.changes();
  auto profiles = co_await await_replies<user::protocol::reply_to<query>>(
      query_nearest(loop, std::move(requests), age));
  const bool gets_pushes =
      loop.names.changes() == changes_before && !loop.shared.options.has_homes();
  std::unordered_map<user_id, rated_name> names;
  for (std::size_t i = 0; i < missing.size(); ++i) {
    auto& known = profiles[i];
    if (known)
      names[missing[i]] = {.name = std::move(known->display_name), .rating = known->rating};
    else if (known.problem().code != code::not_found)
      names[missing[i]] = loop.names.last_known(missing[i]);
    // A failed lookup is cached, too, so that not every response waits for an unreachable node.
    const auto lifetime = known && gets_pushes ? name_cache::lifetime : name_cache::short_lifetime;
    loop.names.insert(missing[i], names[missing[i]], loop.shared.now() + lifetime);
  }
  set_names(found, [&](const user_id& id) { return names.contains(id) ? &names[id] : nullptr; });
}

void forget_name_on_all_loops(gateway_services& shared, const user_id& user) {
  for (const auto& loop : shared.loops)
    boost::asio::post(loop->executor, [state = loop.get(), user] { state->names.remove(user); });
}

}  // namespace resalehub
