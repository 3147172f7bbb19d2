/* Preloaded into a node process: kills it directly after its nth successful sync, before the node can
 * react to it, or lets its syncs take long. Built by tests/process/harness/shims.py. */

#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/types.h>
#include <unistd.h>

#define HANG INT64_MIN

/* Shared by the test and the node, in the file that KILL_AFTER_SYNC_FILE names. */
struct countdown {
  _Atomic int64_t left;  /* syncs until the kill; 0: never; HANG: syncs hang */
  _Atomic int64_t seen;  /* syncs since the test set this to 0 */
  _Atomic int64_t delay_us;  /* added to each sync */
};

static struct countdown *shared;

__attribute__((constructor)) static void open_countdown(void) {
  const char *name = getenv("KILL_AFTER_SYNC_FILE");
  int file = name ? open(name, O_RDWR | O_CLOEXEC) : -1;
  if (file < 0) return;
  void *there = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  close(file);
  if (there != MAP_FAILED) shared = there;
}

static int count_sync(int outcome) {
  if (outcome != 0 || !shared) return outcome;
  while (atomic_load(&shared->left) == HANG) usleep(10000);
  if (atomic_load(&shared->delay_us) > 0) usleep(atomic_load(&shared->delay_us));
  atomic_fetch_add(&shared->seen, 1);
  if (atomic_load(&shared->left) > 0 && atomic_fetch_sub(&shared->left, 1) == 1)
    kill(getpid(), SIGKILL);
  return outcome;
}

int fsync(int file) {
  static int (*real)(int);
  if (!real) real = (int (*)(int))dlsym(RTLD_NEXT, "fsync");
  return count_sync(real(file));
}

int fdatasync(int file) {
  static int (*real)(int);
  if (!real) real = (int (*)(int))dlsym(RTLD_NEXT, "fdatasync");
  return count_sync(real(file));
}

int sync_file_range(int file, off64_t from, off64_t count, unsigned int how) {
  static int (*real)(int, off64_t, off64_t, unsigned int);
  if (!real)
    real = (int (*)(int, off64_t, off64_t, unsigned int))dlsym(RTLD_NEXT, "sync_file_range");
  return count_sync(real(file, from, count, how));
}
