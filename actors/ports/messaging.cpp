#include "actors/ports/messaging.hpp"

namespace resalehub::messaging {

bool is_phone_number(std::string_view number) {
  return number.starts_with('+') && !number.starts_with("+0") &&
         number.find_first_not_of("0123456789", 1) == std::string_view::npos;
}

call_port send_message(outgoing_message message, std::string tag) {
  call_port call{.port = std::string{name_of(message.channel)},
                 .key = to_text(message.id),
                 .request = {},
                 .tag = std::move(tag)};
  call.request = packed(request{std::move(message)});
  return call;
}

}  // namespace resalehub::messaging
