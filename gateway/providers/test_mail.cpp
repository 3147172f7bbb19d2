#include "gateway/providers/test_mail.hpp"

#include <algorithm>

#include "config/current_options.hpp"
#include "gateway/providers/mail_format.hpp"
#include "gateway/providers/messaging_drivers.hpp"
#include "gateway/providers/response_reading.hpp"

namespace resalehub {
namespace {

constexpr milliseconds test_mail_timeout{20'000};

std::string_view advice_for_mail(const smtp_reply& reply) {
  if (reply.status == 530) return "Set mail.user and mail.password, and turn mail.starttls on.";
  if (reply.status / 100 == 4 && reply.step >= smtp_step::sender)
    return "The server calls this temporary. Check your quota there, and try again.";
  switch (reply.step) {
    case smtp_step::connect:
      return "Check host and port in mail.url, and the firewall. Port 465 needs smtps://.";
    case smtp_step::hello:
      return "Append a name that the server accepts to mail.url, as in "
             "smtp://mail.example:587/shop.example.";
    case smtp_step::tls:
      return "The server must offer TLS with a certificate for the host in mail.url. Port 587 "
             "needs smtp://, and a private authority needs mail.authority.";
    case smtp_step::login:
      return "Check mail.user and mail.password, and that mail.login has a mechanism of the "
             "server.";
    case smtp_step::recipient:
      return "Check the recipient, and that the server relays for mail.user and mail.from.";
    default:
      return "Check that mail.from is verified at the provider, and that mail.user may send as it.";
  }
}

/// Names the fields of the owner's form instead of options.
std::string_view owner_advice_for_mail(const smtp_reply& reply) {
  if (reply.status == 530 || reply.step == smtp_step::login)
    return "Check the user name and the password.";
  if (reply.step == smtp_step::tls)
    return "The server must offer TLS on this port, with a certificate for its name.";
  if (reply.step < smtp_step::tls)
    return "Check the server's name and port, and that your hosting company allows this port.";
  if (reply.status / 100 == 4) return advice_for_mail(reply);
  return "Check that your mail provider has verified the sender, and allows this recipient.";
}

problem describe_mail_failure(const options& set, const smtp_reply& reply) {
  if (!is_set_in_browser(set.mail_url))
    return {code::provider_error,
            to_printable_ascii(reply.text).append(". ").append(advice_for_mail(reply))};
  auto cause =
      reply.status == 0 ? reply.text : "The server answers " + std::to_string(reply.status);
  return {code::provider_error, cause.append(". ").append(owner_advice_for_mail(reply))};
}

smtp_server test_server_of(const options& set) {
  auto server = smtp_server_of(set);
  server.timeout = std::min(server.timeout, test_mail_timeout);
  return server;
}

}  // namespace

result<done> send_test_mail(const options& set, const std::string& to, const clock_port& clock,
                            entropy_port& entropy) {
  const std::string text = "Your marketplace has sent this mail to check its mail server.";
  const rendered_message mail{.id = {0, entropy.random_ulid(clock.now())},
                              .type = {},
                              .sender_name = "Resale Hub",
                              .to = to,
                              .subject = "Test mail from Resale Hub",
                              .text = text,
                              .url = {},
                              .html = "<p>" + text + "</p>",
                              .created_at = clock.now()};
  const auto server = test_server_of(set);
  const std::atomic<bool> is_aborted{false};
  smtp_connection connection{server, is_aborted};
  const auto reply = connection.send({.to = to, .content = format_mail(mail, server.from)});
  if (reply.is_accepted()) return done{};
  return describe_mail_failure(set, reply);
}

result<done> probe_mail_server(const options& set) {
  const auto server = test_server_of(set);
  const std::atomic<bool> is_aborted{false};
  const auto failure = smtp_connection{server, is_aborted}.probe();
  if (failure) return describe_mail_failure(set, *failure);
  return done{};
}

}  // namespace resalehub
