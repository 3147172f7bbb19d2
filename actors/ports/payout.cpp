#include "actors/ports/payout.hpp"

namespace resalehub::payout_port {

std::int64_t payout_limit::payable_part(std::int64_t amount) const {
  const auto whole = step > 1 ? amount - amount % step : amount;
  return whole > 0 && whole >= minimum.amount ? whole : 0;
}

call_port make_call(const entity_id& self, const std::string& step, const request& wanted) {
  return {.port = std::string{name},
          .key = to_text(self) + '/' + step,
          .request = packed(wanted),
          .tag = step};
}

outcome outcome_of(const receive_answer& answered) {
  if (answered.refused) return refused{std::string{code_row_of(answered.refused->code).name}};
  return unpack_trusted<outcome>(answered.value, "the payout port answers with an outcome");
}

}  // namespace resalehub::payout_port
