#include "app/format2/old_folder.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>

#include "base/encoding/json.hpp"
#include "base/text.hpp"
#include "cluster/node/node_settings.hpp"

namespace resalehub::format2 {
namespace {

constexpr std::size_t old_secret_bytes = 32;

struct old_identity {
  std::uint32_t format = 0;
  std::string cluster{};
  std::uint32_t partitions = 0;
};

/// Other formats have other members, so only those that are needed are read.
result<old_identity> read_old_identity(const std::string& path) {
  TRY(stored, read_whole_file(path + "/identity"));
  if (!stored.has_value())
    return problem{code::not_found,
                   "The folder " + path + " is not the data directory of a node: it has no file " +
                       "`identity`. The nodes of `resalehub up` are in its folders n1, n2 and n3."};
  auto members = from_json<std::map<std::string, raw_json>>(*stored);
  if (!members) return problem{code::internal, "The file " + path + "/identity is damaged."};
  const auto number = [&](const char* name) {
    return parse_number<std::uint32_t>((*members)[name].text).value_or(0);
  };
  return old_identity{.format = number("format"),
                      .cluster = (*members)["cluster"].text,
                      .partitions = number("partitions")};
}

result<done> copy_old_store(const std::filesystem::path& from, const std::filesystem::path& to) {
  namespace files = std::filesystem;
  std::error_code failed;
  // Without this file, RocksDB would create an empty store.
  if (!files::exists(from / "CURRENT", failed) && !failed)
    return problem{code::not_found, "The store " + from.string() + " is missing or incomplete."};
  if (!failed) files::create_directories(to, failed);
  for (auto entry = failed ? files::directory_iterator{} : files::directory_iterator(from, failed);
       !failed && entry != files::directory_iterator{}; entry.increment(failed)) {
    if (entry->is_directory(failed)) continue;
    const auto copy = to / entry->path().filename();
    if (!failed) files::copy_file(entry->path(), copy, failed);
    if (!failed)
      files::permissions(copy, files::perms::owner_read | files::perms::owner_write, failed);
    if (failed) break;
  }
  if (!failed) return done{};
  return problem{code::internal, from.string() + " cannot be copied to " + to.string() + ": " +
                                     failed.message() + "."};
}

}  // namespace

file_lock::file_lock(const std::filesystem::path& path, bool is_inherited)
    : descriptor_(::open(path.c_str(), is_inherited ? O_RDONLY : O_RDONLY | O_CLOEXEC)) {}

file_lock::~file_lock() {
  if (is_open()) ::close(descriptor_);
}

bool file_lock::try_lock(int kind) const {
  // Some read-only and network file systems have no locks.
  return ::flock(descriptor_, kind | LOCK_NB) == 0 || errno != EWOULDBLOCK;
}

result<old_folder> old_folder::open(const std::string& path) {
  TRY(identity, read_old_identity(path));
  if (identity.format != format_number)
    return problem{
        code::invalid_transition,
        "The data directory " + path + " has format " + std::to_string(identity.format) +
            ", and `migrate` reads only format 2. " +
            (identity.format < oldest_data_format ? "Only the version that wrote it can read it."
                                                  : "Start `resalehub serve` on it.")};
  if (identity.partitions == 0 || identity.partitions > slots_max)
    return problem{code::internal, "The file " + path + "/identity is damaged."};
  auto lock = std::make_unique<file_lock>(path + "/lock", false);
  if (lock->is_open() && !lock->try_lock(LOCK_SH))
    return problem{code::invalid_transition,
                   "The data directory " + path + " is in use. Stop its node first."};
  TRY(secret, read_whole_file(path + "/keys/cluster"));
  if (!secret.has_value() || secret->size() != old_secret_bytes)
    return problem{code::not_found, "The file " + path + "/keys/cluster is missing or damaged."};
  return old_folder{.path = path,
                    .cluster = identity.cluster,
                    .partitions = identity.partitions,
                    .secret = *secret,
                    .lock = std::move(lock)};
}

result<stopped_node> old_folder::open_copy(const std::filesystem::path& copy,
                                           const options& set) const {
  TRY_VOID(copy_old_store(path + "/log", copy / "log"));
  TRY_VOID(copy_old_store(path + "/state", copy / "state"));
  const auto in_copy = [&](problem why) {
    why.detail = "The copy of " + path + " cannot be read. " + why.detail;
    return why;
  };
  auto settings = node_options_of(set);
  settings.log_store.directory = copy / "log";
  settings.state_store.directory = copy / "state";
  settings.state_store.journal_bytes = 0;
  auto log = log_store::open(settings.log_store);
  if (!log) return in_copy(log.problem());
  auto state = state_store::open(settings.state_store);
  if (!state) return in_copy(state.problem());
  return stopped_node{.directory = nullptr,
                      .log = std::move(*log),
                      .state = std::move(*state),
                      .known = {}};
}

bool has_format_2(const std::string& path) {
  const auto identity = read_old_identity(path);
  return identity && identity->format == format_number;
}

}  // namespace resalehub::format2
