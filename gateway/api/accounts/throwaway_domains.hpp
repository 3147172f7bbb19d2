#pragma once
/// Looks up mail addresses in the owner's list of throwaway domains, which is stored in rows of the
/// market. Used by the request's coroutine only.

#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Depends on the last two labels only, so that a domain and its subdomains are in one row.
std::size_t bucket_of_domain(std::string_view domain);
scan scan_of_throwaway_domains(const request_context& context);

/// Refuses a normalised address with email_domain_refused if the owner has listed its domain.
task<std::optional<problem>> check_not_throwaway(const request_context& context,
                                                 std::string_view email);

}  // namespace resalehub
