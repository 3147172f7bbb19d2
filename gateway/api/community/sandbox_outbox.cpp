#include "actors/sandbox/sandbox_outbox.hpp"

#include "actors/community/notification_rules.hpp"
#include "cluster/node/node_settings.hpp"
#include "gateway/api/community/notice_lookup.hpp"
#include "gateway/messages/message_renderer.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

list_query sandbox_messages_query(messaging::channel channel, std::optional<std::string_view> to) {
  return {.index = sandbox_outbox::messages_index(channel),
          .matches_row = [to](std::string_view row) {
            messaging::outgoing_message message{};
            return !to || (unpack(row, message) && message.to == *to);
          }};
}

task<rendered_message> render_sandbox_message(const request_context& context,
                                              const messaging::outgoing_message& message) {
  const auto& services = context.services();
  auto notices = notices_of(message);
  auto facts = co_await look_up_facts(context.loop, std::move(notices));
  co_return services.options.messages->render(message, *services.settings(), services.keys,
                                              std::move(facts));
}

handler_result list_sandbox_messages(request_context& context, messaging::channel channel) {
  const auto list = sandbox_messages_query(channel, context.query_parameters.text_value("to"));
  CO_TRY(page, co_await read_index_page(context, list));
  std::vector<document_ptr> items;
  for (const auto& row : page.rows) {
    CO_TRY(message, decode_packed<messaging::outgoing_message>(row.value));
    auto rendered = co_await render_sandbox_message(context, message);
    items.push_back(to_document(std::move(rendered)));
  }
  co_return list_response(context, items, page.last_key);
}

template <messaging::channel Channel>
route sandbox_outbox_route(std::string_view pattern) {
  return admin_route(list_route<rendered_message>(
      {.at = {http_method::get, pattern},
       .summary = "Lists the latest messages of this kind in the sandbox, newest first.",
       .parameters = {{.name = "to", .description = "Only the messages to this recipient."}},
       .handler = [](request_context& context) {
         return list_sandbox_messages(context, Channel);
       }}));
}

// -- the mails of a trial, for its owner ----------------------------------------------------------

struct trial_mail {
  messaging::outgoing_id id;
  std::string to;
  instant created_at;
  std::optional<std::string> subject = {};
  std::optional<std::string> text = {};
};
RESALEHUB_DESCRIBE(trial_mail, id, to, created_at, subject, text)

/// Other mails may have a code or a link that opens an account, or that gives a stolen session a
/// fresh proof. The code that verifies an address needs a session of its account.
bool is_shown_in_trial(const messaging::outgoing_message& message) {
  return std::ranges::all_of(message.notices, [](const messaging::notice& one) {
    return find_notification_rule(one.name) != nullptr || one.name == "code.verify_email";
  });
}

handler_result list_trial_mails(request_context& context) {
  if (!payment_mode_of(context.services().current()).is_trial())
    co_return problem{code::gone, "The trial has ended, so the mails of people are not shown."};
  const auto list = sandbox_messages_query(messaging::channel::email, std::nullopt);
  CO_TRY(page, co_await read_index_page(context, list));
  std::vector<document_ptr> items;
  for (const auto& row : page.rows) {
    CO_TRY(message, decode_packed<messaging::outgoing_message>(row.value));
    trial_mail shown{.id = message.id, .to = message.to, .created_at = message.at};
    if (is_shown_in_trial(message)) {
      message.mailing.reset();  // its link would unsubscribe the recipient
      auto rendered = co_await render_sandbox_message(context, message);
      shown.subject = std::move(rendered.subject);
      shown.text = std::move(rendered.text);
    }
    items.push_back(to_document(std::move(shown)));
  }
  co_return list_response(context, items, page.last_key);
}

route trial_mails_route() {
  return list_route<trial_mail>(
      {.at = {http_method::get, "/v1/admin/market/trial-mails"},
       .summary = "Lists the mails that a trial has kept in the sandbox, newest first.",
       .description = "A mail that could give access to an account has no `subject` and no `text`.",
       .caller = access::administrator,
       .handler = list_trial_mails,
       .problems = {code::gone},
       .is_owner_only = true});
}

}  // namespace

api_resource sandbox_outbox_routes() {
  return {.name = "Sandbox outbox",
          .description = "The messages that the sandbox has kept instead of sending them.",
          .example_values = R"({
            "type": "order.shipped", "sender_name": "Second Wheel", "to": "mara@example.org",
            "subject": "On its way: City bicycle", "text": "Your order was shipped with DHL.",
            "url": "https://shop.example/orders"
          })",
          .open_to = circle::everybody,
          .routes = {sandbox_outbox_route<messaging::channel::email>("/sandbox/outbox/mail"),
                     sandbox_outbox_route<messaging::channel::sms>("/sandbox/outbox/sms"),
                     sandbox_outbox_route<messaging::channel::push>("/sandbox/outbox/push"),
                     trial_mails_route()}};
}

}  // namespace resalehub
