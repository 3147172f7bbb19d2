#pragma once
/// Writes the HTTP request of a web push (RFC 8030): signed for the push service, and encrypted for
/// the browser. Any thread.

#include <map>
#include <mutex>

#include "base/ports.hpp"
#include "gateway/messages/message_renderer.hpp"
#include "gateway/server/client_request.hpp"

namespace resalehub {

struct web_push {
  const rendered_message& message;
  messaging::push_keys keys;
  bool is_urgent;  ///< wakes a phone that is saving power
};

class web_push_writer {
 public:
  /// `contact` is the operator's mailto: or https: URL.
  web_push_writer(const secret_key& key, std::string contact, entropy_port& entropy);

  /// Sets URL, header fields and body. Fails with `forbidden` if the browser's keys are invalid.
  result<done> fill_request(const web_push& push, instant now, client_request& request);

 private:
  struct token {
    std::string authorization;
    instant signed_at;
  };
  std::string authorization_for(const std::string& origin, instant now);

  const secret_key key_;
  const std::string contact_;
  entropy_port& entropy_;
  std::mutex mutex_;
  std::map<std::string, token> tokens_;  ///< by origin; Apple wants at most one new token an hour
};

}  // namespace resalehub
