#include "gateway/api/accounts/throwaway_domains.hpp"

#include "actors/entity/row_key.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/market/market.hpp"

namespace resalehub {

std::size_t bucket_of_domain(std::string_view domain) {
  const auto last_labels = domain.substr(domain.rfind('.', domain.rfind('.') - 1) + 1);
  return derive_slot("domain", last_labels) % market::throwaway_buckets;
}

scan scan_of_throwaway_domains(const request_context& context) {
  return {.index = std::string{market::throwaway_index},
          .limit = market::throwaway_buckets,
          .slot = market::derive_id(context.parts()).slot};
}

task<std::optional<problem>> check_not_throwaway(const request_context& context,
                                                 std::string_view email) {
  auto domain = email.substr(email.find('@') + 1);
  auto bucket = scan_of_throwaway_domains(context);
  bucket.from = row_key::ascending(bucket_of_domain(domain));
  bucket.to = row_key::ascending(bucket_of_domain(domain) + 1);
  CO_TRY(rows, co_await context.read_rows(std::move(bucket)));
  if (rows.empty()) co_return std::nullopt;
  const auto listed = '\n' + rows.front().value;
  for (; !domain.empty(); domain.remove_prefix(std::min(domain.find('.'), domain.size() - 1) + 1))
    if (listed.find('\n' + std::string{domain} + '\n') != std::string::npos)
      co_return problem{code::email_domain_refused, "Use an e-mail address of another domain."};
  co_return std::nullopt;
}

}  // namespace resalehub
