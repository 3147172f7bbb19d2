/* Preloaded into a node process: moves its wall clock by the seconds that another process writes
 * into a shared file, so that time passes without waiting. clock.py builds and controls it.
 *
 * The shift adds to that of a library which is preloaded after this one. The tests use that to run
 * the demo on another date: they build this file with another SHIFT_VARIABLE. */

#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

/* The environment variable that names the shared file. */
#ifndef SHIFT_VARIABLE
#define SHIFT_VARIABLE "DEMO_CLOCK_FILE"
#endif

static int read_kernel_clock(clockid_t which, struct timespec *now) {
  return (int)syscall(SYS_clock_gettime, which, now);
}

/* Other libraries can read the clock before open_shift has run. */
static int (*read_clock)(clockid_t, struct timespec *) = read_kernel_clock;
static _Atomic int64_t *ahead_s;

__attribute__((constructor)) static void open_shift(void) {
  read_clock = dlsym(RTLD_NEXT, "clock_gettime");
  const char *name = getenv(SHIFT_VARIABLE);
  int file = name ? open(name, O_RDONLY | O_CLOEXEC) : -1;
  if (file < 0) return;
  void *there = mmap(NULL, sizeof *ahead_s, PROT_READ, MAP_SHARED, file, 0);
  close(file);
  if (there != MAP_FAILED) ahead_s = there;
}

int clock_gettime(clockid_t which, struct timespec *now) {
  int outcome = read_clock(which, now);
  if (outcome == 0 && ahead_s && (which == CLOCK_REALTIME || which == CLOCK_REALTIME_COARSE))
    now->tv_sec += atomic_load(ahead_s);
  return outcome;
}
