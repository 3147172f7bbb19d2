#include "gateway/routing/early_reads.hpp"

#include <utility>

namespace resalehub {

task<std::vector<result<answer>>> early_reads::read(std::vector<request_envelope> queries) {
  for (auto& one : queries) one.needs_proof = !were_current_;
  auto responses = co_await entities_.send_all(queries);
  for (std::size_t i = 0; i < responses.size() && were_current_; ++i) {
    const auto leadership = responses[i] ? responses[i]->leadership : 0;
    if (!first_leadership_) first_leadership_ = leadership;
    if (leadership != 0 && leadership != first_leadership_)
      query_by_leadership_.try_emplace(leadership, std::move(queries[i]));
  }
  co_return responses;
}

/// A leader that still leads in the same term has led all the time. The commit proves that for the
/// command's partition, and one repeated query for each of the others.
task<result<answer>> early_reads::send(request_envelope command) {
  command.expected_leadership = std::exchange(first_leadership_, {}).value_or(0);
  const bool is_conditional = command.expected_leadership != 0;
  std::vector<request_envelope> requests;
  requests.push_back(std::move(command));
  for (auto& [leadership, query] : query_by_leadership_)
    requests.emplace_back(std::move(query)).needs_proof = true;
  auto responses = co_await entities_.send_all(std::move(requests));
  auto& outcome = responses.front();
  were_current_ = !is_conditional || outcome || outcome.problem().code != code::version_conflict;
  std::size_t next = 1;
  for (const auto& [leadership, query] : query_by_leadership_)
    if (const auto& proof = responses[next++]; !proof || proof->leadership != leadership)
      were_current_ = false;
  query_by_leadership_.clear();
  co_return std::move(outcome);
}

}  // namespace resalehub
