#include "gateway/api/shared/message_renderer.hpp"

#include "base/format_codec.hpp"
#include "config/options.hpp"
#include "gateway/api/shared/html.hpp"
#include "gateway/api/shared/message_texts.hpp"
#include "gateway/api/shared/sms_text.hpp"

namespace resalehub {
namespace {

std::string html_paragraph(std::string_view text) {
  std::string out = "<p>";
  for (const char c : escape_html(text)) out += c == '\n' ? "<br>\n" : std::string{c};
  return out + "</p>\n";
}

std::string html_link(std::string_view url, std::string_view text) {
  return "<a href=\"" + escape_html(url) + "\">" + escape_html(text) + "</a>";
}

/// Returns nothing without a logo. The name follows it, so it needs no alternative text.
std::string html_logo(const std::string& site_url, const market::market_settings& settings) {
  if (!settings.logo) return {};
  return "<img src=\"" + escape_html(site_url + "/v1/market/pictures/" + settings.logo->value) +
         R"(" alt="" height="40" style="margin-right: 8px; vertical-align: middle">)";
}

struct mail_page {
  std::string subject;  ///< plain text
  std::string content;
  std::string footer = {};
};

std::string html_in_layout(const message_renderer& renderer,
                           const market::active_settings& settings, const message_texts& texts,
                           const mail_page& page) {
  const auto& colours = settings.palette().light;
  // The name stands on yellow until the owner has chosen a colour.
  const auto tint = settings.revision() == 0 ? std::string{"#ffd83d"} : colours.action_soft;
  const auto to_settings =
      html_link(renderer.site_url + "/notifications/settings", texts.line("mail.settings"));
  return fill_placeholders(renderer.files.layout,
                           {{"language", escape_html(texts.language())},
                            {"shop", escape_html(texts.market_name())},
                            {"logo", html_logo(renderer.site_url, settings.document())},
                            {"action", colours.action},
                            {"tint", tint},
                            {"subject", escape_html(page.subject)},
                            {"content", page.content},
                            {"footer", page.footer + to_settings}});
}

bool is_digest(const messaging::outgoing_message& message) {
  return message.notices.size() + message.unlisted > 1;
}

message_arguments count_argument(std::uint64_t count) {
  return {{"count", static_cast<std::int64_t>(count)}};
}

message_arguments secret_arguments(const secrets& keys, const messaging::outgoing_message& message,
                                   const messaging::notice& notice) {
  if (!notice.name.starts_with("code.")) return {};
  return {{"code", code_in_message(keys, message.id)}};
}

/// Sets the text and the header fields of an e-mail, and returns its HTML without the layout.
mail_page render_mail_body(const std::string& site_url, const messaging::outgoing_message& message,
                           const secrets& keys, message_texts& texts, rendered_message& out) {
  mail_page page{.subject = out.subject, .content = {}};
  for (const auto& notice : message.notices) {
    const auto one = texts.render(notice, secret_arguments(keys, message, notice));
    out.text += one.subject + "\n" + one.text + "\n";
    if (is_digest(message)) page.content += "<h2>" + escape_html(one.subject) + "</h2>\n";
    page.content += html_paragraph(one.text);
    if (!notice.link.empty()) {
      out.text += site_url + notice.link + "\n";
      page.content += "<p>" + html_link(site_url + notice.link, texts.line("mail.open")) + "</p>\n";
    }
    out.text += "\n";
  }
  if (message.unlisted > 0) {
    const auto more = texts.line("mail.more", count_argument(message.unlisted));
    out.text += more + "\n" + out.url + "\n\n";
    page.content += "<p>" + html_link(out.url, more) + "</p>\n";
  }
  if (message.mailing) {
    const auto url =
        site_url + "/v1/unsubscribe/" + to_signed_text(keys.unsubscribe, packed(*message.mailing));
    const auto label = texts.line("mail.unsubscribe.label");
    out.headers = {{"List-Unsubscribe", "<" + url + ">"},
                   {"List-Unsubscribe-Post", "List-Unsubscribe=One-Click"}};
    out.text += "-- \n" + label + ": " + url + "\n";
    page.footer = html_link(url, label) + " · ";
  }
  return page;
}

/// `link` is empty or a space and a URL.
std::string render_sms(const messaging::outgoing_message& message, const std::string& subject,
                       const std::string& link, message_texts& texts) {
  const auto frame = [&](const std::string& line) {
    return texts.market_name() + ": " + line + link;
  };
  const auto& notice = message.notices.at(0);
  const auto fields = decode_any_format<messaging::notice_fields>(notice.values);
  if (is_digest(message) || !fields || !fields->title) return in_sms_alphabet(frame(subject));
  const auto title = title_for_sms(*fields->title, frame(subject));
  return in_sms_alphabet(frame(texts.render(notice, {{"title", title}}).subject));
}

std::string public_listener_url(const options& set) {
  const auto& address = *set.http_address;
  const auto host = address.find(':') == std::string::npos ? address : "[" + address + "]";
  return (set.http_certificate->empty() ? "http://" : "https://") + host + ":" +
         set.http_port.text();
}

}  // namespace

result<message_renderer> message_renderer::from_options(const options& set) {
  TRY(loaded, message_files::load(*set.messaging_texts));
  auto url = set.messaging_site_url->empty() ? public_listener_url(set) : *set.messaging_site_url;
  if (!url.starts_with("https://") && !url.starts_with("http://"))
    return problem{code::validation_failed,
                   "messaging.site_url must start with https:// or http://"};
  if (url.ends_with('/')) url.pop_back();
  return message_renderer{.files = std::move(loaded), .site_url = std::move(url)};
}

rendered_message message_renderer::render(const messaging::outgoing_message& message,
                                          const market::active_settings& settings,
                                          const secrets& keys) const {
  message_texts texts{files, settings, {.locale = message.locale, .time_zone = message.time_zone}};
  const auto& first = message.notices.at(0);
  auto shown = texts.render(first, secret_arguments(keys, message, first));
  auto link = first.link;
  if (is_digest(message)) {
    const auto count = message.notices.size() + message.unlisted;
    shown = {.subject = texts.line("mail.digest", count_argument(count)),
             .text = shown.subject + " " + texts.line("mail.more", count_argument(count - 1))};
    link = "/notifications";
  }
  rendered_message out{.id = message.id,
                       .type = is_digest(message) ? "digest" : first.name,
                       .sender_name = texts.market_name(),
                       .to = message.to,
                       .subject = shown.subject,
                       .text = {},
                       .url = site_url + link,
                       .created_at = message.at};
  if (message.channel == messaging::channel::email) {
    const auto page = render_mail_body(site_url, message, keys, texts, out);
    out.html = html_in_layout(*this, settings, texts, page);
  } else if (message.channel == messaging::channel::sms) {
    out.text = render_sms(message, out.subject, link.empty() ? "" : " " + out.url, texts);
  } else {
    out.text = shown.text;
  }
  return out;
}

std::string message_renderer::unsubscribe_page(const market::active_settings& settings,
                                               std::string_view locale,
                                               const messaging::mailing& mailing,
                                               bool is_done) const {
  const message_texts texts{files, settings, {.locale = locale}};
  const auto topic = texts.line("mail.topic." + (mailing.topic.empty() ? "all" : mailing.topic));
  const auto label = texts.line("mail.unsubscribe.label");
  auto content = html_paragraph(texts.text(
      is_done ? "mail.unsubscribe.done" : "mail.unsubscribe.question", {{"topic", topic}}));
  if (!is_done)
    content += "<form method=\"post\"><button>" + escape_html(label) + "</button></form>";
  return html_in_layout(*this, settings, texts, {.subject = label, .content = content});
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
