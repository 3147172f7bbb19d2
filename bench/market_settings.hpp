#pragma once
/// Changes the settings of a running market as its operator. Every benchmark starts with the
/// default settings, and lifts only those safeguards that its load cannot keep to.
/// docs/internals/performance.md lists them.

#include <string_view>

#include "bench/harness.hpp"

namespace resalehub::bench {

/// All of a benchmark's people sign up from one address within minutes. Each would need a second of
/// processor time for the proof of work, and together they reserve more than one address may.
inline constexpr std::string_view for_one_address =
    R"({"safeguards":{"forms_per_hour":1000000,"unpaid_pieces":100000}})";
/// For sellers who publish hundreds of listings with one photo, or of random words.
inline constexpr std::string_view without_spam_holds = R"({"safeguards":{"spam_holds":false}})";
inline constexpr std::string_view with_spam_holds = R"({"safeguards":{"spam_holds":true}})";
/// The load generator has no authenticator app.
inline constexpr std::string_view without_second_factor =
    R"({"safeguards":{"staff_second_factor":false}})";

/// Applies a JSON merge patch to the settings, and waits until all `nodes` use them. `nodes` are
/// public listeners.
void change_settings(const endpoint& admin, const std::vector<endpoint>& nodes,
                     std::string_view patch);

/// `Nodes` is `server` or `local_nodes`.
template <typename Nodes>
void change_settings(const Nodes& nodes, std::string_view patch) {
  change_settings(nodes.admin(), nodes.endpoints(), patch);
}

}  // namespace resalehub::bench
