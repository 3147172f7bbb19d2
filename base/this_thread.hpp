#pragma once
/// The name and the scheduling of the calling thread.

#include <pthread.h>

namespace resalehub {

/// Names the calling thread for `top -H` and debuggers; at most 15 characters.
inline void name_thread(const char* name) { pthread_setname_np(pthread_self(), name); }

/// Lets the calling thread wait for a free core when it is woken, instead of interrupting the
/// thread that woke it. On busy cores it then finds more work in its queue and needs fewer system
/// calls. If the system refuses, nothing changes.
inline void use_batch_scheduling() {
  const sched_param no_priority{};
  pthread_setschedparam(pthread_self(), SCHED_BATCH, &no_priority);
}

}  // namespace resalehub
