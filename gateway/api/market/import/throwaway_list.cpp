// The owner's list of throwaway mail domains: its file and its routes.

#include "actors/accounts/email_claim.hpp"
#include "actors/market/market.hpp"
#include "base/text.hpp"
#include "gateway/api/accounts/throwaway_domains.hpp"
#include "gateway/api/catalog/imports/csv.hpp"
#include "gateway/api/catalog/imports/text_encoding.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// The whole list is one command.
constexpr std::size_t throwaway_file_bytes_max = 512 << 10;

struct throwaway_domain_count {
  std::int64_t count = 0;
};
RESALEHUB_DESCRIBE(throwaway_domain_count, count)

/// Removes the text up to the first of the separators from `rest`, and returns it.
std::string_view take_until_any_of(std::string_view& rest, std::string_view separators) {
  const auto part = rest.substr(0, rest.find_first_of(separators));
  rest.remove_prefix(std::min(part.size() + 1, rest.size()));
  return part;
}

/// Reads domains as lists, spreadsheets and JSON arrays have them. Fails for any other word.
result<std::set<std::string>> read_domain_file(std::string_view bytes) {
  // Domains are ASCII, so the code page matters only to comments.
  TRY(decoded, decode_text(bytes, {.code_page = "windows-1252"}));
  std::set<std::string> domains;
  std::string_view rest = decoded.text;
  for (std::int64_t number = 1; !rest.empty(); ++number) {
    auto line = take_until_any_of(rest, "\n");
    line = line.substr(0, line.find('#'));
    const bool is_heading = domains.empty() && line.find('.') == std::string_view::npos;
    while (!is_heading && !line.empty()) {
      const auto word = csv::trim(take_until_any_of(line, " \t,;|\"'[]"));
      if (word.empty()) continue;
      const auto address = email_claim::normalize_email("a@" + std::string{trimmed(word, "@*.")});
      if (!address)
        return problem{code::validation_failed, "Line " + std::to_string(number) +
                                                    " has something other than a domain such as "
                                                    "mail.example. Correct it, or start it with #."}
            .with("line", number);
      domains.insert(address->substr(2));
    }
  }
  if (domains.empty()) return problem{code::validation_failed, "The file has no domain."};
  return domains;
}

handler_result load_throwaway_domains(request_context& context) {
  if (context.request.body.size() > throwaway_file_bytes_max)
    co_return problem{code::payload_too_large, "The file may have 512 KiB."};
  CO_TRY(domains, read_domain_file(context.request.body));
  market::set_throwaway_domains command;
  command.buckets.resize(market::throwaway_buckets);
  for (const auto& domain : domains) command.buckets[bucket_of_domain(domain)] += domain + '\n';
  CO_TRY_VOID(co_await context.call(market::derive_id(context.parts()), command));
  co_return json_response(200, throwaway_domain_count{std::ssize(domains)});
}

handler_result count_throwaway_domains(request_context& context) {
  CO_TRY(rows, co_await context.read_rows(scan_of_throwaway_domains(context)));
  throwaway_domain_count view;
  for (const auto& row : rows) view.count += std::ranges::count(row.value, '\n');
  co_return json_response(200, view);
}

handler_result remove_throwaway_domains(request_context& context) {
  return context.relay(market::derive_id(context.parts()), market::set_throwaway_domains{});
}

}  // namespace

api_resource throwaway_domain_routes() {
  using enum http_method;
  return {.name = "Throwaway domains",
          .description =
              "No account can take an e-mail address at these domains or "
              "their subdomains. Existing accounts keep theirs.",
          .example_values = R"({"count": 8335})",
          .routes = {
              {.at = {get, "/v1/admin/throwaway-domains"},
               .summary = "Returns the number of throwaway mail domains.",
               .caller = access::administrator,
               .handler = count_throwaway_domains,
               .responses = {json_response_spec<throwaway_domain_count>()}},
              {.at = {put, "/v1/admin/throwaway-domains"},
               .summary = "Replaces the list of throwaway mail domains.",
               .description =
                   "The body is a text file of at most 512 KiB with a domain in each line. `#` "
                   "starts a comment. A wrong file changes nothing; `meta` has the `line`.",
               .caller = access::administrator,
               .handler = load_throwaway_domains,
               .responses = {json_response_spec<throwaway_domain_count>()},
               .problems = {code::validation_failed, code::payload_too_large},
               .raw_body = file_body({"text/plain"}),
               .since_format = 8},
              {.at = {del, "/v1/admin/throwaway-domains"},
               .summary = "Empties the list of throwaway mail domains.",
               .caller = access::administrator,
               .handler = remove_throwaway_domains,
               .since_format = 8},
          }};
}

}  // namespace resalehub
