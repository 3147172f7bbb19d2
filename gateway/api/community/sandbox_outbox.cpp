#include "actors/sandbox/sandbox_outbox.hpp"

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

handler_result list_sandbox_messages(request_context& context, messaging::channel channel) {
  const auto list = sandbox_messages_query(channel, context.query_parameters.text_value("to"));
  CO_TRY(page, co_await read_index_page(context, list));
  const auto& services = context.services();
  const auto settings = services.settings();
  std::vector<document_ptr> items;
  for (const auto& row : page.rows) {
    CO_TRY(message, decode_packed<messaging::outgoing_message>(row.value));
    auto notices = notices_of(message);
    auto facts = co_await look_up_facts(context.loop, std::move(notices));
    items.push_back(to_document(
        services.options.messages->render(message, *settings, services.keys, std::move(facts))));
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

}  // namespace

api_resource sandbox_outbox_routes() {
  return {.name = "Sandbox outbox",
          .description = "The messages that the sandbox has kept instead of sending them.",
          .example_values = R"({
            "type": "order.shipped", "sender_name": "Second Wheel", "to": "mara@example.org",
            "subject": "On its way: City bicycle", "text": "Your order was shipped with DHL.",
            "url": "https://shop.example/orders"
          })",
          .routes = {sandbox_outbox_route<messaging::channel::email>("/sandbox/outbox/mail"),
                     sandbox_outbox_route<messaging::channel::sms>("/sandbox/outbox/sms"),
                     sandbox_outbox_route<messaging::channel::push>("/sandbox/outbox/push")}};
}

}  // namespace resalehub
