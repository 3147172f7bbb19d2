#include <algorithm>

#include "actors/community/inbox.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "gateway/api/community/notice_lookup.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/auth/web_push_crypto.hpp"
#include "gateway/messages/message_renderer.hpp"
#include "gateway/messages/message_texts.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

//! A notice to one person, in their language.
struct notification_view {
  inbox::notification_id id;  //!< Names the notification.
  //! Its number among the person's notifications. Send it as `up_to` to mark it as read.
  std::uint64_t seq;
  std::string type;     //!< The kind of notification, for programs.
  std::string subject;  //!< Its headline.
  std::string text;     //!< Its body, as plain text.
  std::string link;     //!< The page of the shop to which it leads.
  //! The values from which the text was made. They depend on `type`.
  raw_json data;
  std::vector<messaging::channel> channels;  //!< The ways on which it is sent.
  instant created_at;                        //!< When it was made.
  //! When the person marked it as read. Null while it is unread.
  std::optional<instant> seen_at;
  std::optional<picture_id> image;  //!< A picture of the listing that it is about.
};
struct notification_page {
  std::vector<notification_view> data;  //!< The notifications, newest first.
  page_position page;                   //!< Leads to the next page.
  std::uint64_t unread;                 //!< The number of all your unread notifications.
};
struct notifications_read_body {
  //! Marks all notifications up to this `seq` as read.
  bounded_integer<0, (std::int64_t{1} << 48)> up_to;
};
struct seen_page_body {
  //! The `link` of the page that the person sees.
  text<1, 200, text_form::printable_ascii> link;
};
struct device_list {
  //! Your devices that get push messages, at most 10.
  std::vector<inbox::device_view> data;
  //! The market's public VAPID key, which a push subscription needs.
  std::string application_server_key;
};
RESALEHUB_DESCRIBE(notification_view, id, seq, type, subject, text, link, data, channels,
                   created_at, seen_at, image)
RESALEHUB_DESCRIBE(notification_page, data, page, unread)
RESALEHUB_DESCRIBE(notifications_read_body, up_to)
RESALEHUB_DESCRIBE(seen_page_body, link)
RESALEHUB_DESCRIBE(device_list, data, application_server_key)

task<result<inbox::overview>> read_inbox(const request_context& context, const user_id& owner) {
  auto request = context.request_to(messaging::inbox_of(owner), inbox::read{});
  request.by = owner;
  return context.call(std::move(request));
}

handler_result without_etag(handler_result responding) {
  CO_TRY(response, co_await std::move(responding));
  std::erase_if(response.fields, [](const auto& field) { return field.first == "ETag"; });
  co_return response;
}

/// Responds without an ETag, because the version of an inbox changes with every notification.
template <class Command>
handler_result send_to_inbox(const request_context& context, const Command& command) {
  return without_etag(context.relay(messaging::inbox_of(context.user()), command));
}

// -- notifications --------------------------------------------------------------------------------

notification_view view_of_notification(const inbox::notification& one, const notice_facts& facts,
                                       message_texts& texts, const inbox::read_status& status) {
  auto rendered = texts.render(one.notice, facts);
  return {.id = one.id,
          .seq = one.seq,
          .type = one.notice.name,
          .subject = std::move(rendered.subject),
          .text = std::move(rendered.text),
          .link = one.notice.link,
          .data = json_of_any_format<messaging::notice_fields>(one.notice.values),
          .channels = one.channels,
          .created_at = one.created_at,
          .seen_at = status.seen_at(one.seq),
          .image = facts.picture};
}

handler_result list_notifications(request_context& context) {
  CO_TRY(overview, co_await read_inbox(context, context.user()));
  // Newer rows than the overview are left out, so that the page agrees with `unread`.
  const list_query list{.index = inbox::notifications_index(context.user()),
                        .to = row_key::ascending(overview.status.last_seq + 1),
                        .descending = true,
                        .slot = context.user().slot};
  CO_TRY(page, co_await read_index_page(context, list));
  std::vector<inbox::notification> stored;
  std::vector<addressed_notice> notices;
  for (const auto& row : page.rows) {
    CO_TRY(one, decode_packed<inbox::notification>(row.value));
    notices.push_back({.reader = context.user(), .notice = one.notice, .at = one.created_at});
    stored.push_back(std::move(one));
  }
  const auto facts = co_await look_up_facts(context.loop, std::move(notices));
  const auto settings = context.services().settings();
  const message_reader reader{
      .locale = context.query_parameters.text_value("locale").value_or(overview.locale),
      .time_zone = overview.time_zone};
  message_texts texts{context.services().options.messages->files, *settings, reader};
  notification_page shown{.data = {}, .page = {}, .unread = overview.status.unread()};
  for (std::size_t i = 0; i < stored.size(); ++i)
    shown.data.push_back(view_of_notification(stored[i], facts[i], texts, overview.status));
  co_return page_response(context, std::move(shown), page.last_key);
}

handler_result mark_notifications_read(request_context& context,
                                       const notifications_read_body& body) {
  const auto up_to = body.up_to.value;
  return send_to_inbox(context, inbox::mark_read{static_cast<std::uint64_t>(up_to)});
}

/// The linked page does not show these warnings, or not where its reader must see them.
constexpr std::string_view notices_beyond_their_page[] = {
    "room.fraud_warning", "order.inquiry_opened", "order.cancelled_label_used", "order.restored"};

handler_result mark_notifications_of_page_read(request_context& context,
                                               const seen_page_body& body) {
  CO_TRY(overview, co_await read_inbox(context, context.user()));
  const list_query latest{.index = inbox::notifications_index(context.user()),
                          .from = row_key::ascending(overview.status.read_seq() + 1),
                          .descending = true,
                          .slot = context.user().slot};
  const auto wanted = make_scan_after_key(context, latest, std::nullopt, inbox::read_ahead_max);
  CO_TRY(rows, co_await context.read_rows(wanted));
  inbox::mark_some_read command;
  for (const auto& row : rows) {
    CO_TRY(one, decode_packed<inbox::notification>(row.value));
    if (one.notice.link == body.link.value &&
        std::ranges::count(notices_beyond_their_page, one.notice.name) == 0)
      command.seqs.push_back(one.seq);
  }
  co_return co_await send_to_inbox(context, command);
}

// -- preferences and devices ----------------------------------------------------------------------

handler_result get_notification_preferences(request_context& context) {
  CO_TRY(overview, co_await read_inbox(context, context.user()));
  co_return json_response(200, inbox::with_all_topics(overview.preferences));
}

handler_result put_notification_preferences(request_context& context,
                                            const inbox::preferences& body) {
  return send_to_inbox(context, inbox::set_preferences{body});
}

handler_result list_push_devices(request_context& context) {
  CO_TRY(overview, co_await read_inbox(context, context.user()));
  const device_list list{
      .data = overview.devices,
      .application_server_key = to_base64url(p256_public_key(context.services().keys.web_push))};
  co_return json_response(200, list);
}

handler_result add_push_device(request_context& context, const inbox::push_subscription& body) {
  inbox::add_device command{.subscription = body};
  if (has_format<10>(context.services().ports.entities.cluster_format()))
    command.session = context.caller->session;
  return send_to_inbox(context, command);
}

handler_result remove_push_device(request_context& context) {
  const auto id = context.path_id<inbox::device_id>();
  return send_to_inbox(context, inbox::remove_device{id ? *id : inbox::device_id{}});
}

/// Only POST unsubscribes, because virus scanners fetch the links of e-mails (RFC 8058).
handler_result follow_unsubscribe_link(request_context& context) {
  const auto& services = context.services();
  const auto mailing =
      read_unsubscribe_token(services.keys.unsubscribe, context.path_parameters.at(0));
  if (!mailing) co_return entity_not_found();
  CO_TRY(overview, co_await read_inbox(context, mailing->user));
  const bool is_post = context.row.at.method == http_method::post;
  if (is_post) {
    auto request =
        context.request_to(messaging::inbox_of(mailing->user), inbox::stop_emails{mailing->topic});
    request.by = mailing->user;
    CO_TRY_VOID(co_await context.call(std::move(request)));
  }
  http_response out{.content_type = "text/html; charset=utf-8"};
  out.fields.emplace_back(
      "Content-Security-Policy",
      "default-src 'none'; style-src 'unsafe-inline'; img-src 'self'; frame-ancestors 'none'");
  out.body = services.options.messages->unsubscribe_page(*services.settings(), overview.locale,
                                                         *mailing, is_post);
  co_return out;
}

}  // namespace

api_resource notification_routes() {
  using enum http_method;
  const auto html_page = text_response_spec("text/html", "<!doctype html>");
  return {
      .name = "Notifications",
      .description = "News that concern you, and how you want to get them.",
      .path_parameters = {{"id", "The id of the device."},
                          {"token", "The token from the unsubscribe link of an e-mail."}},
      .example_values = R"({
        "type": "order.shipped", "subject": "On its way: City bicycle",
        "text": "Your order was shipped with DHL.", "link": "/orders",
        "endpoint": "https://push.example/send/1", "auth": "BTBZMqHH6r4Tts7J_aSIgg",
        "p256dh":
        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
        "application_server_key":
        "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8",
        "quiet_hours": {"from": "22:00", "until": "07:00"}, "utc_offset_minutes": 60
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {get, "/v1/notifications"},
           .summary = "Lists your notifications, newest first.",
           .parameters = {{.name = "locale",
                           .description =
                               "The language of the texts. The default is that of your account."},
                          limit_parameter,
                          cursor_parameter},
           .handler = list_notifications,
           .responses = {json_response_spec<notification_page>()}},
          {.at = {put, "/v1/notifications/read"},
           .summary = "Marks your notifications as read, up to the one whose `seq` is `up_to`.",
           .handler = with_body<mark_notifications_read>,
           .responses = {json_response_spec<inbox::unread_view>()},
           .allows_suspended = true},
          {.at = {put, "/v1/notifications/read-page"},
           .summary = "Marks your notifications with this `link` as read.",
           .description = "Send it when the person sees that page. It covers the latest 200 "
                          "notifications, and leaves warnings unread.",
           .handler = with_body<mark_notifications_of_page_read>,
           .responses = {json_response_spec<inbox::unread_view>()},
           .problems = {code::invalid_transition},
           .allows_suspended = true},
          {.at = {get, "/v1/me/notification-preferences"},
           .summary = "Returns your channels for each topic, your quiet hours and your digest.",
           .handler = get_notification_preferences,
           .responses = {json_response_spec<inbox::preferences>()},
           .example_values = R"({"channels": {"orders": ["inbox", "email", "push"]}})"},
          {.at = {put, "/v1/me/notification-preferences"},
           .summary = "Replaces your notification preferences.",
           .description = "A field or a topic that is left out gets its default.",
           .handler = with_body<put_notification_preferences>,
           .responses = {json_response_spec<inbox::preferences>()},
           .example_values = R"({"channels": {"chat": ["inbox", "push"]}})"},
          {.at = {get, "/v1/devices"},
           .summary =
               "Lists your devices for web push, with the key that a browser subscribes with.",
           .handler = list_push_devices,
           .responses = {json_response_spec<device_list>()}},
          {.at = {post, "/v1/devices"},
           .summary = "Adds the push subscription of a browser.",
           .description = "The device is removed when this session ends. Adding it again moves it "
                          "to the present session. The eleventh device replaces the oldest.",
           .handler = with_body<add_push_device>,
           .responses = {json_response_spec<inbox::device_view>(201),
                         json_response_spec<inbox::device_view>(200, "The device is known.")}},
          {.at = {del, "/v1/devices/{id}"},
           .summary = "Stops web push to one of your devices.",
           .handler = remove_push_device},
          {.at = {get, "/v1/unsubscribe/{token}"},
           .summary = "Returns a page with a button that unsubscribes.",
           .caller = access::anonymous,
           .handler = follow_unsubscribe_link,
           .responses = {html_page}},
          {.at = {post, "/v1/unsubscribe/{token}"},
           .summary = "Turns off the e-mails of one topic; after a digest, those of all topics.",
           .description = "Mail programs send this request (RFC 8058). Its body is ignored.",
           .caller = access::anonymous,
           .handler = follow_unsubscribe_link,
           .responses = {html_page},
           .raw_body = form_body({"List-Unsubscribe"})},
      }};
}

}  // namespace resalehub
