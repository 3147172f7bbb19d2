#include "app/cert_command.hpp"

#include "app/console.hpp"

namespace resalehub {
namespace {

int print_certificate_paths(const result<certificate_files>& files) {
  if (!files) return print_error(files.problem().detail);
  return print("wrote " + files->certificate + " and " + files->key);
}

}  // namespace

int run_cert_init(const cert_options& options, const clock_port& clock, entropy_port& entropy) {
  const validity_period valid{.from = clock.now(), .days = options.authority_days};
  return print_certificate_paths(make_authority(options.folder, valid, entropy));
}

int run_cert_node(const cert_options& options, const clock_port& clock, entropy_port& entropy) {
  const validity_period valid{.from = clock.now(), .days = options.node_days};
  return print_certificate_paths(
      make_node_certificate(options.folder, options.node_name, valid, entropy));
}

}  // namespace resalehub
