#include "actors/ports/messaging.hpp"

namespace resalehub::messaging {

call_port send_message(outgoing_message message, std::string tag) {
  call_port call{.port = std::string{name_of(message.channel)},
                 .key = to_text(message.id),
                 .request = {},
                 .tag = std::move(tag)};
  call.request = packed(request{std::move(message)});
  return call;
}

}  // namespace resalehub::messaging
