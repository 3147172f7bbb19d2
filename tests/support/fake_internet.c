/* Preloaded into a node process: resolves the name receiver.test to the IPv4 address that the test
 * writes into a shared file, never answers for silent.test, and leads connections to the public
 * address 11.0.0.1 to the loopback interface. Built by tests/process/harness/shims.py. */

#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <netdb.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct in_addr address_of_receiver(void) {
  int64_t number = 0;
  int file = open(getenv("FAKE_INTERNET_FILE"), O_RDONLY | O_CLOEXEC);
  if (read(file, &number, sizeof number) != sizeof number) abort();
  close(file);
  return (struct in_addr){htonl((uint32_t)number)};
}

int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints,
                struct addrinfo **found) {
  typeof(getaddrinfo) *real = dlsym(RTLD_NEXT, "getaddrinfo");
  while (name && strcmp(name, "silent.test") == 0) pause();
  if (name && strcmp(name, "receiver.test") == 0) name = inet_ntoa(address_of_receiver());
  return real(name, service, hints, found);
}

int connect(int socket, const struct sockaddr *to, socklen_t size) {
  typeof(connect) *real = dlsym(RTLD_NEXT, "connect");
  if (to->sa_family != AF_INET) return real(socket, to, size);
  struct sockaddr_in changed = *(const struct sockaddr_in *)to;
  if (changed.sin_addr.s_addr == inet_addr("11.0.0.1"))
    changed.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return real(socket, (const struct sockaddr *)&changed, size);
}
