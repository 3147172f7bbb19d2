#include "gateway/routing/request_context.hpp"

#include "actors/runtime/feed/audit_log.hpp"
#include "actors/runtime/host/request_gate.hpp"
#include "base/data_format.hpp"
#include "gateway/routing/cursor.hpp"
#include "gateway/routing/list_page.hpp"

namespace resalehub {
namespace {

/// A cursor is valid only for the list, filters, order and caller that it was issued for.
std::string cursor_scope(const request_context& context) {
  return context.request.path + "?" + context.query_parameters.canonical_filters() + "#" +
         to_text(context.caller_id());
}

std::string staff_request_of(const request_context& context) {
  const auto& row = context.row;
  audit_log::staff_request sent;
  if (context.rights.support) sent.by = context.rights.support->user;
  else if (row.is_for_staff()) sent.by = context.user();
  else if (row.served_on != listener::admin || row.is_routine) return {};
  sent.route.append(name_of(row.at.method)).append(" ").append(row.at.pattern);
  return packed(sent);
}

task<result<answer>> note_replay(task<result<answer>> sent, bool& is_replay) {
  auto response = co_await std::move(sent);
  is_replay = response && response->replayed;
  co_return response;
}

task<result<answer>> query_one_nearest(loop_state& loop, request_envelope query, data_age* age) {
  std::vector<request_envelope> queries;
  queries.push_back(std::move(query));
  auto responses = co_await query_nearest(loop, std::move(queries), age);
  co_return std::move(responses.front());
}

}  // namespace

void request_context::add_caller(request_envelope& to) const {
  if (row.served_on == listener::admin) to.by = operator_caller;
  else to.by = row.is_for_staff() ? staff_caller : caller_id();
  to.trace = request.trace;
  if (to.mode == request_mode::query) return;
  to.staff_request = staff_request_of(*this);
  to.expected_version = expected_version;
  if (to.mode != request_mode::command || idempotent_request.is_none()) return;
  add_key(to, idempotent_request, in_format9);
}

/// The id leaves out the command's fields, because a retry may have read other values for them.
void request_context::add_optional_key(request_envelope& to) const {
  if (to.mode != request_mode::command || optional_key_id.is_none() || to.to.is_none()) return;
  const auto of_command = [&](const request_id& whole) {
    return derive_request_id(packed(whole), to_text(to.to), type_in(to.body));
  };
  add_key(to, of_command(optional_key_id), {.id = of_command(in_format9.id)});
}

void request_context::add_key(request_envelope& to, const request_id& id,
                              const request_identity& former) const {
  to.mode = request_mode::keyed;
  if (!has_format<10>(services().ports.entities.cluster_format())) {
    to.id = former.id.is_none() ? id : former.id;
    to.fingerprint = former.fingerprint;
    return;
  }
  to.id = id;
  to.fingerprint = fingerprint;
  to.second_identity = former;  // the first attempt may have come before the gate opened
}

task<result<answer>> request_context::send_envelope(request_envelope sent) const {
  if (reads_nearest && sent.mode == request_mode::query)
    return query_one_nearest(loop, std::move(sent), &age);
  if (sent.mode != request_mode::keyed || optional_key_id.is_none())
    return loop.entities->send(std::move(sent));
  return note_replay(loop.entities->send(std::move(sent)), is_replay);
}

handler_result request_context::replay_or_refuse(const problem& refusal) const {
  if (refusal.status() == 401 || refusal.status() >= 500) co_return refusal;
  auto lookup = lookup_after_refusal->request;
  auto stored = co_await relay_reply(std::move(lookup), lookup_after_refusal->read);
  if (stored || stored.problem().retryable() ||
      stored.problem().code == code::idempotency_key_reused)
    co_return stored;
  co_return refusal;
}

request_envelope request_context::make_request(entity_id to, request_mode mode,
                                               std::string body) const {
  request_envelope out{.to = to, .mode = mode, .body = std::move(body), .deadline = deadline};
  add_caller(out);
  return out;
}

ulid request_context::ulid_from_idempotency_key(std::string_view purpose) const {
  const auto& bytes = idempotent_request.bytes;
  return derive_ulid(purpose, {reinterpret_cast<const char*>(bytes.data()), bytes.size()});
}

entity_id request_context::addressed_entity(kind_prefix kind) const {
  if (row.addresses_caller) return caller_id();
  const auto named = entity_id_from_text(path_parameters.at(0));
  return named && named->kind == kind ? *named : entity_id{};
}

handler_result request_context::relay_reply(request_envelope sent, document_of_answer read) const {
  if (sent.to.is_none()) co_return no_resource_problem();
  CO_TRY(response, co_await send(std::move(sent)));
  CO_TRY(document, read(response));
  if (!document) co_return no_content();
  const auto shown = document->version().value_or(response.version);
  if (std::exchange(response.version, shown) != shown) is_version_exact = false;
  co_return to_http_response(response, std::move(document));
}

http_response to_http_response(const answer& from, document_ptr body) {
  auto out = json_response(from.created ? 201 : 200, std::move(body));
  if (from.version > 0)
    out.fields.emplace_back("ETag", "\"v" + std::to_string(from.version) + "\"");
  if (from.replayed) out.fields.emplace_back("Idempotent-Replayed", "true");
  if (from.commit)
    out.fields.emplace_back("Commit-Token", std::to_string(from.commit->partition) + ':' +
                                                std::to_string(from.commit->index));
  return out;
}

result<page_request> page_request_of(const request_context& context) {
  page_request out;
  out.limit =
      static_cast<std::size_t>(context.query_parameters.integer_value("limit").value_or(20));
  if (const auto cursor = context.query_parameters.text_value("cursor")) {
    TRY(last_key, read_cursor(context.services().keys.cursor, cursor_scope(context), *cursor,
                              context.services().now()));
    out.after = std::move(last_key);
  }
  return out;
}

page_position link_next_page(const request_context& context, std::string_view last_key,
                             http_response& response) {
  if (last_key.empty()) return {.next_cursor = {}, .has_more = false};
  const auto& shared = context.services();
  auto cursor = issue_cursor(shared.keys.cursor, cursor_scope(context), last_key,
                             shared.now() + milliseconds{shared.options.cursor_lifetime_ms});
  const auto query = context.query_parameters.query_with_cursor(cursor);
  response.fields.emplace_back("Link",
                               "<" + context.request.path + "?" + query + ">; rel=\"next\"");
  return {.next_cursor = std::move(cursor), .has_more = true};
}

http_response list_response(const request_context& context, std::vector<document_ptr> items,
                            std::string_view last_key) {
  return page_response(context, list_page{.data = std::move(items), .page = {}}, last_key);
}

}  // namespace resalehub
