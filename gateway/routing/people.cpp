#include "gateway/routing/people.hpp"

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>
#include <utility>
#include <vector>

#include "actors/accounts/user.hpp"
#include "base/json.hpp"
#include "base/message_pack.hpp"
#include "gateway/routing/loop_state.hpp"

namespace resalehub {
namespace {

// How write_json() writes a person without a name. In a text that a user has written, quotation
// marks are escaped, so this cannot occur there.
constexpr std::string_view before_id = R"({"id":")";
constexpr std::string_view after_id = R"(","display_name":")";
constexpr std::string_view unnamed = R"(","display_name":""})";
constexpr std::size_t id_size = 33;  ///< length of a user id: "usr_" and 29 characters

/// Timeout for looking up display names. After it, the response is sent without the names.
constexpr milliseconds wait_max{1'000};

struct unnamed_person {
  std::size_t name_at;  ///< offset in the JSON at which the display name is inserted
  user_id id;
};

std::vector<unnamed_person> find_unnamed_people(std::string_view json) {
  std::vector<unnamed_person> found;
  for (auto at = json.find(unnamed); at != std::string_view::npos;
       at = json.find(unnamed, at + unnamed.size())) {
    if (at < id_size + before_id.size()) continue;
    const auto id_at = at - id_size;
    const auto id = id_from_text<user_id>(json.substr(id_at, id_size));
    if (id && json.substr(id_at - before_id.size(), before_id.size()) == before_id)
      found.push_back({.name_at = at + after_id.size(), .id = *id});
  }
  return found;
}

/// Reads the names that the cache does not have, all at once, and adds them to it.
task<void> look_up_names(loop_state& loop, std::vector<user_id> missing) {
  static const std::string query = packed(user::query{user::read_public_profile{}});
  std::vector<request_envelope> requests;
  for (const auto& id : missing) {
    request_envelope request;
    request.to = id;
    request.mode = request_mode::query;
    request.body = query;
    request.deadline = loop.shared.ports.clock.steady_now() + wait_max;
    requests.push_back(std::move(request));
  }
  const auto responses = co_await loop.entities->send_all(std::move(requests));
  for (std::size_t i = 0; i < missing.size(); ++i) {
    std::string name;
    if (responses[i])
      if (auto known = from_own_json<user::public_profile>(responses[i]->bytes))
        name = std::move(known->display_name);
    // An unknown name is remembered, too, so that not every response waits for an unreachable node.
    loop.names.insert(missing[i], std::move(name), loop.shared.now());
  }
}

task<void> publish_waiting_pushes(loop_state& loop) {
  while (!loop.waiting_pushes.empty()) {
    auto batch = *loop.waiting_pushes.front();
    for (auto& push : batch) {
      if (!loop.channels.has_subscribers(push.channel) || !has_unnamed_people(*push.text)) continue;
      auto text = co_await fill_in_names(loop, *push.text);
      push.text = std::make_shared<const std::string>(std::move(text));
    }
    loop.channels.publish(batch);
    loop.waiting_pushes.pop_front();
  }
}

}  // namespace

const std::string* name_cache::find(const user_id& user, instant now) const {
  const auto found = names_.find(user);
  return found != names_.end() && now < found->second.until ? &found->second.name : nullptr;
}

void name_cache::insert(const user_id& user, std::string name, instant now) {
  if (names_.size() >= names_max) names_.clear();
  names_.insert_or_assign(user, known_name{.name = std::move(name), .until = now + lifetime});
}

bool has_unnamed_people(std::string_view json) {
  return json.find(unnamed) != std::string_view::npos;
}

task<std::string> fill_in_names(loop_state& loop, std::string json) {
  const auto people = find_unnamed_people(json);
  std::vector<user_id> missing;
  for (const auto& one : people)
    if (loop.names.find(one.id, loop.shared.now()) == nullptr &&
        std::find(missing.begin(), missing.end(), one.id) == missing.end())
      missing.push_back(one.id);
  if (!missing.empty()) co_await look_up_names(loop, missing);
  std::string out;
  out.reserve(json.size() + 24 * people.size());
  std::size_t copied = 0;
  for (const auto& one : people) {
    const auto* name = loop.names.find(one.id, loop.shared.now());
    if (name == nullptr) continue;
    // Copy the JSON up to the opening quotation mark of the empty display name.
    out.append(json, copied, one.name_at - 1 - copied);
    write_json(out, *name);
    copied = one.name_at + 1;
  }
  out.append(json, copied);
  co_return out;
}

void forget_name_on_all_loops(gateway_services& shared, const user_id& user) {
  for (const auto& loop : shared.loops)
    boost::asio::post(loop->executor, [state = loop.get(), user] { state->names.remove(user); });
}

void publish_pushes(loop_state& loop, std::shared_ptr<const encoded_pushes> batch) {
  const bool is_idle = loop.waiting_pushes.empty();
  const bool has_people = std::any_of(batch->begin(), batch->end(), [&](const encoded_push& one) {
    return loop.channels.has_subscribers(one.channel) && has_unnamed_people(*one.text);
  });
  if (is_idle && !has_people) return loop.channels.publish(*batch);
  loop.waiting_pushes.push_back(std::move(batch));
  if (is_idle)
    boost::asio::co_spawn(loop.executor, publish_waiting_pushes(loop), boost::asio::detached);
}

}  // namespace resalehub
