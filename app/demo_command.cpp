#include "app/demo_command.hpp"

#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "app/console.hpp"

namespace resalehub {

int run_demo(int count, const char* const* words) {
  std::error_code failed;
  const auto program = std::filesystem::read_symlink("/proc/self/exe", failed);
  const auto prefix = program.parent_path().parent_path();
  for (const auto& folder : {prefix / "share/resalehub", prefix}) {
    const auto script = folder / "demo/__main__.py";
    if (!std::filesystem::exists(script, failed)) continue;
    std::vector<const char*> arguments{"/usr/bin/python3", script.c_str(), program.c_str()};
    for (int i = 2; i < count; ++i)
      if (std::string_view{words[i]} != "--demo") arguments.push_back(words[i]);
    arguments.push_back(nullptr);
    sigset_t none;  // blocked signals would be inherited
    sigemptyset(&none);
    pthread_sigmask(SIG_SETMASK, &none, nullptr);
    ::execv(arguments[0], const_cast<char* const*>(arguments.data()));
    return print_error("the demo needs the packages python3 and python3-pil");
  }
  return print_error("the demo is not installed: " + (prefix / "share/resalehub").string() +
                     " is missing");
}

}  // namespace resalehub
