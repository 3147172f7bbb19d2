#include "gateway/messages/message_renderer.hpp"

#include "actors/accounts/user/user_factor.hpp"
#include "actors/community/notification_rules.hpp"
#include "actors/staff/restriction.hpp"
#include "base/encoding/format_codec.hpp"
#include "config/options.hpp"
#include "gateway/api/shared/enrolment_link.hpp"
#include "gateway/api/shared/html.hpp"
#include "gateway/api/shared/secret_link.hpp"
#include "gateway/messages/legal_sections.hpp"
#include "gateway/messages/message_texts.hpp"
#include "gateway/messages/sms_text.hpp"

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

bool is_name_in_logo(const market::market_settings& settings) {
  return settings.logo && settings.logo_has_name.value_or(false);
}

/// Returns nothing without a logo. If the name follows it, it needs no alternative text.
std::string html_logo(const std::string& site_url, const market::market_settings& settings) {
  if (!settings.logo) return {};
  return "<img src=\"" + escape_html(site_url + "/v1/market/pictures/" + settings.logo->value) +
         R"(" alt=")" + (is_name_in_logo(settings) ? escape_html(settings.name.value) : "") +
         R"(" height="40" style="margin-right: 8px; vertical-align: middle">)";
}

struct mail_page {
  std::string subject;  ///< plain text
  std::string content;
  std::string footer = {};
  bool links_to_settings = true;
};

std::string html_in_layout(const message_renderer& renderer,
                           const market::active_settings& settings, const message_texts& texts,
                           const mail_page& page) {
  const auto& colours = settings.palette().light;
  const auto to_settings =
      html_link(renderer.site_url + "/notifications/settings", texts.line("mail.settings"));
  return fill_placeholders(
      renderer.files.layout,
      {{"language", escape_html(texts.language())},
       {"shop", escape_html(texts.market_name())},
       {"logo", html_logo(renderer.site_url, settings.document())},
       {"name_style", is_name_in_logo(settings.document()) ? "display: none; " : ""},
       {"action", colours.action},
       {"tint", colours.action_soft},
       {"subject", escape_html(page.subject)},
       {"content", page.content},
       {"footer", page.footer + (page.links_to_settings ? to_settings : "")}});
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

/// Only an e-mail has room for a statement of reasons.
message_arguments mail_arguments(const secrets& keys, const messaging::outgoing_message& message,
                                 const messaging::notice& notice) {
  auto arguments = secret_arguments(keys, message, notice);
  restriction::mail_values values{};
  if (notice.name.starts_with("restriction.") && unpack(notice.values, values))
    arguments.insert(values.details.begin(), values.details.end());
  return arguments;
}

std::string picture_url(const std::string& site_url, const picture_id& picture) {
  return site_url + "/v1/media/" + to_text(picture) + "?width=480";
}

/// Mail programs know tables better than any other layout. The title stands beside the picture, so
/// that needs no alternative text.
std::string html_item(const std::string& site_url, const notice_facts& facts,
                      const std::string& title) {
  if (!facts.picture) return {};
  return R"(<table role="presentation" style="width: 100%; margin: 16px 0; padding: 8px; )"
         R"(border-radius: 12px; background: #f3f5f0"><tr><td width="96"><img src=")" +
         escape_html(picture_url(site_url, *facts.picture)) +
         R"(" alt="" width="96" style="display: block; max-height: 128px; border-radius: 8px; )"
         R"(object-fit: cover"></td><td style="padding-left: 12px"><b>)" +
         escape_html(title) + "</b><br>" + escape_html(facts.name) + "</td></tr></table>\n";
}

std::string html_button(std::string_view url, std::string_view text, const std::string& colour) {
  return "<p><a href=\"" + escape_html(url) +
         R"(" style="display: inline-block; padding: 12px 24px; border-radius: 24px; )"
         "color: #fff; text-decoration: none; background: " +
         colour + "\">" + escape_html(text) + "</a></p>\n";
}

struct mail_sources {
  const std::string& site_url;
  const std::vector<notice_facts>& facts;
  const secrets& keys;
  const std::string& button_colour;
};

/// Returns the path with the secret that only the mailbox gets.
std::string mailed_path(const secrets& keys, const messaging::outgoing_message& message,
                        const std::string& path) {
  if (path != enrolment_page) return with_link_secret(keys, path, message.at);
  return enrolment_path(keys, {.account = user_id{message.recipient},
                               .number = user::mailed_enrolment_link,
                               .expires_at = message.at + secret_link_lifetime});
}

/// Only staff get the market's colour.
std::string html_origin(notice_origin origin, const std::string& sentence,
                        const std::string& colour) {
  const auto style = origin == notice_origin::staff
                         ? "color: #fff; font-weight: 600; background: " + colour
                         : "border: 1px dashed #5c665f";
  return R"(<p style="padding: 8px 12px; border-radius: 4px; )" + style + "\">" +
         escape_html(sentence) + "</p>\n";
}

/// Sets the text and the header fields of an e-mail, and returns its HTML without the layout.
mail_page render_mail_body(const messaging::outgoing_message& message, const mail_sources& from,
                           message_texts& texts, rendered_message& out) {
  const auto& [site_url, facts, keys, button_colour] = from;
  mail_page page{.subject = out.subject, .content = {}};
  // Codes aside, a message without an account goes to a visitor, who has no settings.
  page.links_to_settings = !message.recipient.is_none() || message.notices.front().link.empty();
  for (std::size_t i = 0; i < message.notices.size(); ++i) {
    const auto& notice = message.notices[i];
    auto arguments = mail_arguments(keys, message, notice);
    if (!facts[i].order_numbers.empty()) arguments["order_numbers"] = facts[i].order_numbers;
    const auto one = texts.render(notice, facts[i], std::move(arguments));
    out.text += one.subject + "\n";
    if (is_digest(message)) page.content += "<h2>" + escape_html(one.subject) + "</h2>\n";
    if (const auto origin = origin_of_notice(notice.name); origin != notice_origin::program) {
      const auto sentence =
          origin == notice_origin::staff
              ? texts.line("mail.origin.staff")
              : texts.line("mail.origin.member") + " " + texts.line("mail.origin.never");
      out.text += sentence + "\n";
      page.content += html_origin(origin, sentence, button_colour);
    }
    out.text += one.text + "\n";
    page.content += html_item(site_url, facts[i], one.title) + html_paragraph(one.text);
    if (!notice.link.empty()) {
      const auto url = site_url + mailed_path(keys, message, notice.link);
      const auto label = texts.line("mail.open");
      out.text += url + "\n";
      page.content += is_digest(message) ? "<p>" + html_link(url, label) + "</p>\n"
                                         : html_button(url, label, button_colour);
    }
    for (const auto& section : legal_sections(notice, facts[i], site_url, texts)) {
      out.text += "\n" + section.title + "\n" + section.text + "\n";
      page.content += R"(<div style="word-break: break-word"><h3>)" + escape_html(section.title) +
                      "</h3>\n" + html_paragraph(section.text) + "</div>\n";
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
std::string render_sms(const messaging::outgoing_message& message, const notice_facts& facts,
                       const std::string& subject, const std::string& link, message_texts& texts,
                       bool is_from_member) {
  const auto sender = is_from_member && !is_digest(message) ? texts.line("mail.origin.member_sms")
                                                            : texts.market_name();
  const bool adds_name =
      !is_digest(message) && !facts.name.empty() && subject.find(facts.name) == std::string::npos;
  const auto frame = [&](const std::string& line) {
    return sender + ": " + line + (adds_name ? " (" + facts.name + ")" : "") + link;
  };
  const auto& notice = message.notices.at(0);
  const auto fields = decode_any_format<messaging::notice_fields>(notice.values);
  auto title = fields ? fields->title : std::nullopt;
  if (!facts.items.empty()) title = facts.items.front().title;
  if (is_digest(message) || !title) return in_sms_alphabet(frame(subject));
  const auto shortened = title_for_sms(*title, frame(subject));
  return in_sms_alphabet(frame(texts.render(notice, facts, {{"title", shortened}}).subject));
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
                                          const secrets& keys,
                                          std::vector<notice_facts> facts) const {
  facts.resize(message.notices.size());
  // A mail program has no session, so a closed market would refuse it the picture.
  if (settings.hides_listings())
    for (auto& one : facts) one.picture.reset();
  message_texts texts{files, settings, {.locale = message.locale, .time_zone = message.time_zone}};
  const auto& first = message.notices.at(0);
  auto shown = texts.render(first, facts.front(), secret_arguments(keys, message, first));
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
  if (facts.front().picture) out.image_url = picture_url(site_url, *facts.front().picture);
  const bool is_from_member = origin_of_notice(first.name) == notice_origin::member;
  if (message.channel == messaging::channel::email) {
    const mail_sources from{.site_url = site_url,
                            .facts = facts,
                            .keys = keys,
                            .button_colour = settings.palette().light.action};
    const auto page = render_mail_body(message, from, texts, out);
    out.html = html_in_layout(*this, settings, texts, page);
  } else if (message.channel == messaging::channel::sms) {
    out.text = render_sms(message, facts.front(), out.subject, link.empty() ? "" : " " + out.url,
                          texts, is_from_member);
  } else {
    out.text = (is_from_member ? texts.line("mail.origin.member") + " " : "") + shown.text;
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
