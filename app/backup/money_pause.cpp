#include "app/backup/money_pause.hpp"

#include "actors/ports/payout.hpp"
#include "actors/ports/psp.hpp"

namespace resalehub {
namespace {

/// Pauses the calls whose request is one of the `Paused` alternatives of the variant `Request`.
template <class Request, class... Paused>
class pausing_port final : public external_port {
 public:
  pausing_port(std::unique_ptr<external_port> driver, const cluster_admin& cluster)
      : driver_(std::move(driver)), cluster_(cluster) {}

  void perform(const std::string& key, const std::string& request, steady_instant deadline,
               callback done) override {
    if (is_paused(request)) done(paused_problem());
    else driver_->perform(key, request, deadline, std::move(done));
  }

  void repeat(const std::string& key, const std::string& request, steady_instant deadline,
              callback done) override {
    if (is_paused(request)) done(paused_problem());
    else driver_->repeat(key, request, deadline, std::move(done));
  }

  std::optional<request_envelope> as_entity_request(const std::string& key,
                                                    const std::string& request) override {
    return is_paused(request) ? std::nullopt : driver_->as_entity_request(key, request);
  }

 private:
  static problem paused_problem() { return {code::provider_error, "money waits after a restore"}; }

  bool is_paused(const std::string& bytes) const {
    Request request;
    return cluster_.local_view()->is_money_paused() && unpack(bytes, request) &&
           (std::holds_alternative<Paused>(request) || ...);
  }

  const std::unique_ptr<external_port> driver_;
  const cluster_admin& cluster_;
};

}  // namespace

std::unique_ptr<external_port> pause_refunds_after_restore(std::unique_ptr<external_port> payments,
                                                           const cluster_admin& cluster) {
  return std::make_unique<pausing_port<psp::request, psp::refund>>(std::move(payments), cluster);
}

std::unique_ptr<external_port> pause_payouts_after_restore(std::unique_ptr<external_port> payouts,
                                                           const cluster_admin& cluster) {
  using namespace payout_port;
  return std::make_unique<pausing_port<request, create_transfer, reverse_transfer, create_payout>>(
      std::move(payouts), cluster);
}

}  // namespace resalehub
