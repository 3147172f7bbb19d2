// Tells the thread sanitizer how CAF synchronises. Debian's CAF is built without the sanitizer, so
// every message would look like a data race. Suppressing those reports would also hide the real
// races of actors, and the sanitizer's search in its growing list of them takes most of the time.
//
// Only the build with the thread sanitizer links this file. Each function replaces the one of the
// same name in CAF's shared library, and calls it.

#include <dlfcn.h>
#include <sanitizer/tsan_interface.h>

#include <caf/actor_registry.hpp>
#include <caf/scheduled_actor.hpp>
#include <cstdlib>
#include <utility>

namespace {

/// Returns a member function of the library, by its linker symbol, as a function that takes the
/// object first.
template <class Result, class Object, class... Arguments>
auto original_of(const char* symbol) {
  void* const function = ::dlsym(RTLD_NEXT, symbol);
  if (function == nullptr) std::abort();
  return reinterpret_cast<Result (*)(Object*, Arguments...)>(function);
}

}  // namespace

namespace caf {

// -- sending a message happens before handling it -------------------------------------------------

void scheduled_actor::enqueue(mailbox_element_ptr message, execution_unit* unit) {
  static const auto original =
      original_of<void, scheduled_actor, mailbox_element_ptr, execution_unit*>(
          "_ZN3caf15scheduled_actor7enqueueESt10unique_ptrINS_15mailbox_elementENS_"
          "6detail8disposerEEPNS_14execution_unitE");
  __tsan_release(this);
  original(this, std::move(message), unit);
}

scheduled_actor::activation_result scheduled_actor::reactivate(mailbox_element& message) {
  static const auto original = original_of<activation_result, scheduled_actor, mailbox_element&>(
      "_ZN3caf15scheduled_actor10reactivateERNS_15mailbox_elementE");
  __tsan_acquire(this);
  const auto result = original(this, message);
  __tsan_release(this);
  return result;
}

// -- the runs of one actor are ordered across threads ---------------------------------------------

void scheduled_actor::launch(execution_unit* unit, bool is_lazy, bool is_hidden) {
  static const auto original = original_of<void, scheduled_actor, execution_unit*, bool, bool>(
      "_ZN3caf15scheduled_actor6launchEPNS_14execution_unitEbb");
  __tsan_release(this);
  original(this, unit, is_lazy, is_hidden);
}

bool scheduled_actor::activate(execution_unit* unit) {
  static const auto original = original_of<bool, scheduled_actor, execution_unit*>(
      "_ZN3caf15scheduled_actor8activateEPNS_14execution_unitE");
  __tsan_acquire(this);
  const bool is_alive = original(this, unit);
  __tsan_release(this);
  return is_alive;
}

void local_actor::on_destroy() {
  static const auto original = original_of<void, local_actor>("_ZN3caf11local_actor10on_destroyEv");
  __tsan_acquire(this);
  original(this);
}

// -- the end of all actors happens before await_all_actors_done returns ---------------------------

void actor_registry::dec_running() {
  static const auto original =
      original_of<void, actor_registry>("_ZN3caf14actor_registry11dec_runningEv");
  __tsan_release(this);
  original(this);
}

void actor_registry::await_running_count_equal(std::size_t count) const {
  static const auto original = original_of<void, const actor_registry, std::size_t>(
      "_ZNK3caf14actor_registry25await_running_count_equalEm");
  original(this, count);
  __tsan_acquire(const_cast<actor_registry*>(this));
}

}  // namespace caf
