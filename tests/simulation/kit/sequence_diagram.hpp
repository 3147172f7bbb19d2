#pragma once
/// Records and draws the messages between the entities of a test cluster. Values and pure
/// functions, any thread.

#include <string>
#include <vector>

#include "base/id.hpp"

namespace resalehub::simulation {

struct message_record {
  enum class fate : std::uint8_t { decided, hit, waiting, noted };

  fate what = fate::decided;
  std::int64_t at_ms = 0;  ///< the simulation's time, which no jump of a clock changes
  entity_id from = {};
  entity_id to = {};
  std::string sender = {};  ///< the name of its kind, or such as "person" or "gateway"
  std::string receiver = {};
  std::string type = {};
  std::string outcome = {};  ///< the events, the refusal or the fault

  std::string name() const { return receiver + "." + type; }
};

/// One line for each message. Several entities of a kind are numbered.
std::string draw_text(const std::vector<message_record>& messages);
std::string draw_svg(const std::vector<message_record>& messages);

}  // namespace resalehub::simulation
