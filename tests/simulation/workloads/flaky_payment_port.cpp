#include "tests/simulation/workloads/flaky_payment_port.hpp"

#include <utility>

namespace resalehub::simulation {
namespace {

constexpr std::int64_t late_ms_max = 8'000;

problem failure() { return {code::provider_error, "the provider failed"}; }

}  // namespace

flaky_payment_port::flaky_payment_port(std::unique_ptr<external_port> inner, timeline& time,
                                       random_stream random)
    : inner_(std::move(inner)), time_(time), random_(random) {}

flaky_payment_port::behaviour flaky_payment_port::draw() {
  const auto dice = random_.below(100);
  if (dice < 10) return behaviour::fails_before;
  if (dice < 20) return behaviour::fails_after;
  if (dice < 45) return behaviour::late;
  return behaviour::normal;
}

void flaky_payment_port::pass_on(decltype(&external_port::perform) attempt, const std::string& key,
                                 const std::string& request, steady_instant deadline,
                                 callback done) {
  switch (draw()) {
    case behaviour::normal:
      return std::invoke(attempt, inner_, key, request, deadline, std::move(done));
    case behaviour::fails_before: return respond_later(std::move(done), failure());
    case behaviour::fails_after:
      return std::invoke(attempt, inner_, key, request, deadline,
                         [done = std::move(done)](result<std::string>) { done(failure()); });
    case behaviour::late:
      return std::invoke(attempt, inner_, key, request, deadline,
                         [this, alive = std::weak_ptr(late_),
                          done = std::move(done)](result<std::string> outcome) {
                           if (alive.lock()) respond_later(done, std::move(outcome));
                         });
  }
}

void flaky_payment_port::respond_later(callback done, result<std::string> outcome) {
  const auto number = ++late_->last_number;
  late_->waiting.emplace(number, std::pair{std::move(done), std::move(outcome)});
  const auto delay = random_.between(1, late_ms_max) * millisecond_ns;
  time_.after(delay, [number, still = std::weak_ptr(late_)] {
    const auto later = still.lock();
    if (!later) return;
    auto one = later->waiting.extract(number);
    if (!one.empty()) one.mapped().first(std::move(one.mapped().second));
  });
}

}  // namespace resalehub::simulation
