#include "tests/simulation/kit/actor_fault.hpp"
#include <climits>

namespace resalehub::simulation {
namespace {

std::string_view name_of(moment when) {
  switch (when) {
    case moment::before: return "before it handles the message";
    case moment::after_decision: return "after its decision";
    case moment::after_commit: return "after the commit";
  }
  fail("every moment has a name");
}

std::string_view name_of(fault_action action) {
  switch (action) {
    case fault_action::drop: return "dropped";
    case fault_action::delay: return "delayed";
    case fault_action::duplicate: return "duplicated";
    case fault_action::reorder: return "reordered";
    case fault_action::refuse: return "refused";
    case fault_action::throw_in_handler: return "its handler throws";
    case fault_action::kill_receiver: return "its receiver is killed";
    case fault_action::crash_sender: return "its sender's node crashes";
  }
  fail("every action has a name");
}

std::string to_text(const message_selector& message) {
  const auto& filter = message.filter;
  std::string out = std::string(message.type.empty() ? "message" : message.type) + " no. " +
                    std::to_string(filter.nth);
  if (filter.times == INT_MAX) out += " and all later ones";
  else if (filter.times > 1) out += " and " + std::to_string(filter.times - 1) + " more";
  if (!filter.to_entity.is_none()) out += " to " + to_text(filter.to_entity);
  if (filter.to_kind != kind_prefix{}) out += " to ids with the prefix " + filter.to_kind.text();
  if (filter.from_machine != 0) out += " from machine " + std::to_string(filter.from_machine);
  if (filter.to_machine != 0) out += " to machine " + std::to_string(filter.to_machine);
  return out;
}

}  // namespace

actor_fault drop(const message_selector& message) {
  return {.action = fault_action::drop, .message = message};
}
actor_fault delay(const message_selector& message, milliseconds by) {
  return {.action = fault_action::delay, .message = message, .delay = by};
}
actor_fault duplicate(const message_selector& message) {
  return {.action = fault_action::duplicate, .message = message};
}
actor_fault duplicate_late(const message_selector& message, milliseconds after) {
  return {.action = fault_action::duplicate, .message = message, .delay = after};
}
actor_fault duplicate_days_later(const message_selector& message) {
  auto fault = duplicate_late(message, until_released);
  fault.waits_for_days = true;
  return fault;
}

actor_fault reorder(const message_selector& message) {
  return {.action = fault_action::reorder, .message = message};
}
actor_fault refuse(const message_selector& message, code error) {
  return {.action = fault_action::refuse, .message = message, .error = error};
}
actor_fault throw_in_handler(const message_selector& message, moment when) {
  return {.action = fault_action::throw_in_handler, .message = message, .when = when};
}
actor_fault kill_receiver(const message_selector& message, moment when) {
  return {.action = fault_action::kill_receiver, .message = message, .when = when};
}
actor_fault crash_sender(const message_selector& message) {
  return {.action = fault_action::crash_sender, .message = message};
}

std::string to_text(const actor_fault& fault) {
  return to_text(fault.message) + ": " + describe_effect(fault);
}

std::string describe_effect(const actor_fault& fault) {
  std::string out{name_of(fault.action)};
  if (fault.action == fault_action::duplicate && fault.delay.count() > 0)
    out += ", the copy delayed";
  if (fault.delay == until_released)
    out += fault.waits_for_days ? " days later" : " until its release";
  else if (fault.delay.count() > 0) out += " by " + std::to_string(fault.delay.count()) + " ms";
  if (fault.action == fault_action::refuse)
    out += " with " + std::string(code_row_of(fault.error).name);
  if (fault.action == fault_action::throw_in_handler || fault.action == fault_action::kill_receiver)
    out += " " + std::string(name_of(fault.when));
  return out;
}

}  // namespace resalehub::simulation
