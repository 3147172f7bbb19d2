#include "gateway/api/shared/message_renderer.hpp"

#include "config/options.hpp"
#include "gateway/api/shared/html.hpp"

namespace resalehub {
namespace {

std::string html_paragraph(std::string_view text) { return "<p>" + escape_html(text) + "</p>\n"; }

std::string html_link(std::string_view url, std::string_view text) {
  return "<a href=\"" + escape_html(url) + "\">" + escape_html(text) + "</a>";
}

std::string html_in_layout(const message_renderer& renderer, const language_texts& words,
                           std::string_view subject, std::string content, std::string footer) {
  footer += html_link(renderer.site_url + "/notifications/settings", words.word("settings"));
  return fill_placeholders(renderer.texts.layout(), {{"language", words.language},
                                                     {"shop", escape_html(words.word("shop"))},
                                                     {"subject", escape_html(subject)},
                                                     {"content", std::move(content)},
                                                     {"footer", std::move(footer)}});
}

bool is_digest(const messaging::outgoing_message& message) {
  return message.notices.size() + message.unlisted > 1;
}

/// Sets the text, the HTML and the header fields of an e-mail.
void render_mail_body(const message_renderer& renderer, const messaging::outgoing_message& message,
                      const secret_key& unsubscribe_key, rendered_message& out) {
  const auto& words = renderer.texts.for_locale(message.locale);
  std::string content, footer;
  for (const auto& notice : message.notices) {
    const auto one = words.render(notice);
    out.text += one.subject + "\n" + one.text + "\n";
    if (is_digest(message)) content += "<h2>" + escape_html(one.subject) + "</h2>\n";
    content += html_paragraph(one.text);
    if (!notice.link.empty()) {
      out.text += renderer.site_url + notice.link + "\n";
      content += "<p>" + html_link(renderer.site_url + notice.link, words.word("open")) + "</p>\n";
    }
    out.text += "\n";
  }
  if (message.unlisted > 0) {
    const auto more = words.word("more", {{"count", std::to_string(message.unlisted)}});
    out.text += more + "\n" + out.url + "\n\n";
    content += "<p>" + html_link(out.url, more) + "</p>\n";
  }
  if (message.mailing) {
    const auto url = renderer.site_url + "/v1/unsubscribe/" +
                     to_signed_text(unsubscribe_key, packed(*message.mailing));
    out.headers = {{"List-Unsubscribe", "<" + url + ">"},
                   {"List-Unsubscribe-Post", "List-Unsubscribe=One-Click"}};
    out.text += "-- \n" + words.word("unsubscribe") + ": " + url + "\n";
    footer = html_link(url, words.word("unsubscribe")) + " · ";
  }
  out.html = html_in_layout(renderer, words, out.subject, std::move(content), std::move(footer));
}

std::string public_listener_url(const options& set) {
  const auto& address = *set.http_address;
  const auto host = address.find(':') == std::string::npos ? address : "[" + address + "]";
  return (set.http_certificate->empty() ? "http://" : "https://") + host + ":" +
         set.http_port.text();
}

}  // namespace

result<message_renderer> message_renderer::from_options(const options& set) {
  TRY(loaded, message_texts::load(*set.messaging_texts));
  auto url = set.messaging_site_url->empty() ? public_listener_url(set) : *set.messaging_site_url;
  if (!url.starts_with("https://") && !url.starts_with("http://"))
    return problem{code::validation_failed,
                   "messaging.site_url must start with https:// or http://"};
  if (url.ends_with('/')) url.pop_back();
  return message_renderer{.texts = std::move(loaded), .site_url = std::move(url)};
}

rendered_message message_renderer::render(messaging::outgoing_message message,
                                          const secrets& keys) const {
  const auto& words = texts.for_locale(message.locale);
  const auto& first = message.notices.at(0);
  placeholder_values secret;
  if (first.name.starts_with("code.")) secret["code"] = code_in_message(keys, message.id);
  auto shown = words.render(first, secret);
  auto link = first.link;
  if (is_digest(message)) {
    const auto count = message.notices.size() + message.unlisted;
    shown = {
        .subject = words.word("digest", {{"count", std::to_string(count)}}),
        .text = shown.subject + " " + words.word("more", {{"count", std::to_string(count - 1)}})};
    link = "/notifications";
  }
  rendered_message out{.id = message.id,
                       .type = is_digest(message) ? "digest" : first.name,
                       .sender_name = words.word("shop"),
                       .to = message.to,
                       .subject = shown.subject,
                       .text = {},
                       .url = site_url + link,
                       .created_at = message.at};
  if (message.channel == messaging::channel::email)
    render_mail_body(*this, message, keys.unsubscribe, out);
  else if (message.channel == messaging::channel::sms)
    out.text = out.sender_name + ": " + out.subject + (link.empty() ? "" : " " + out.url);
  else out.text = shown.text;
  return out;
}

std::string message_renderer::unsubscribe_page(std::string_view locale,
                                               const messaging::mailing& mailing,
                                               bool is_done) const {
  const auto& words = texts.for_locale(locale);
  const auto topic = words.word("topic." + (mailing.topic.empty() ? "all" : mailing.topic));
  const auto label = words.word("unsubscribe");
  auto content = html_paragraph(
      words.word(is_done ? "unsubscribe.done" : "unsubscribe.question", {{"topic", topic}}));
  if (!is_done)
    content += "<form method=\"post\"><button>" + escape_html(label) + "</button></form>";
  return html_in_layout(*this, words, label, std::move(content), {});
}

std::string code_in_message(const secrets& keys, const messaging::outgoing_id& message) {
  constexpr std::uint64_t codes = 1'000'000;
  return std::to_string(codes + u64_at(mac_of(keys.code, to_text(message)), 0) % codes).substr(1);
}

std::optional<messaging::mailing> read_unsubscribe_token(const secret_key& key,
                                                         std::string_view token) {
  std::string bytes;
  messaging::mailing mailing;
  if (!verify_signed_text(key, token, bytes) || !unpack(bytes, mailing)) return std::nullopt;
  return mailing;
}

}  // namespace resalehub
