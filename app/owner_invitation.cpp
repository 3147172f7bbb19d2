#include "app/owner_invitation.hpp"

#include <atomic>

#include "actors/accounts/user/user_access.hpp"
#include "app/console.hpp"

namespace resalehub {

constexpr milliseconds staff_search_interval{200};
constexpr milliseconds staff_search_timeout{2000};

struct owner_invitation::staff_search final : scan_sink {
  enum class step { due, running, found_nobody, finished };

  void deliver_scan(scan_response response) override {
    if (!response.outcome) at = step::due;
    else at = response.outcome->empty() ? step::found_nobody : step::finished;
  }

  std::atomic<step> at{step::due};
};

owner_invitation::owner_invitation(entity_router& entities, const clock_port& clock,
                                   std::string link)
    : entities_(entities),
      clock_(clock),
      link_(std::move(link)),
      search_(std::make_shared<staff_search>()),
      ticker_("owner link", staff_search_interval, [this] { tick(); }) {}

void owner_invitation::tick() {
  using enum staff_search::step;
  if (search_->at == found_nobody) {
    search_->at = finished;
    print(std::string{invitation_start} + link_);
  } else if (search_->at == due) {
    search_->at = running;
    entities_.list({.index = std::string{user::staff_index},
                    .limit = 1,
                    .deadline = clock_.steady_now() + staff_search_timeout,
                    .sink = search_});
  }
}

}  // namespace resalehub
