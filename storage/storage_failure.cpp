#include "storage/storage_failure.hpp"

#include <cstdio>
#include <cstdlib>
#include <utility>

namespace resalehub {
namespace {

void exit_process(const std::string& sentence) {
  std::fprintf(stderr, "resalehub: %s: exiting, because it is unknown what the disk contains\n",
               sentence.c_str());
  std::fflush(stderr);
  std::_Exit(storage_failure_exit);
}

storage_failure_handler& installed_failure_handler() {
  static storage_failure_handler handler = exit_process;
  return handler;
}

}  // namespace

storage_failure_handler set_storage_failure_handler(storage_failure_handler handler) {
  return std::exchange(installed_failure_handler(), std::move(handler));
}

void handle_storage_failure(const std::string& sentence) {
  installed_failure_handler()(sentence);
  std::_Exit(storage_failure_exit);
}

}  // namespace resalehub
