#pragma once
/// Decides what the response of a mail server, an SMS provider or a push service means for a
/// message. A fault that the operator can correct, such as a wrong password or a used-up quota,
/// is `failed` and not final. Pure functions, any thread.

#include "actors/ports/messaging.hpp"
#include "gateway/providers/smtp_connection.hpp"
#include "gateway/server/client_request.hpp"

namespace resalehub {

struct message_attempt {
  messaging::outcome outcome;
  std::string reason = {};  ///< for the log: the provider's words without address and code
  milliseconds retry_after = {};
};

message_attempt judge_mail_reply(const messaging::outgoing_message& message,
                                 const smtp_reply& reply);
/// For an SMS or a push. The problem may also be one that has prevented the request.
message_attempt judge_http_response(const messaging::outgoing_message& message,
                                    const result<client_response>& response, instant now);

}  // namespace resalehub
