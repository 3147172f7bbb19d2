#include "app/health/doctor_bundle.hpp"

#include <cstdio>
#include <deque>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "app/admin_client.hpp"
#include "cluster/node/node_settings.hpp"
#include "config/explain.hpp"
#include "gateway/server/http_server_settings.hpp"
#include "storage/data_directory.hpp"

namespace resalehub {
namespace {

constexpr std::string_view bundle_start = "== resalehub doctor";
constexpr std::size_t bundled_lines_max = 1000;
constexpr std::streamoff bundled_log_bytes_max = 16 << 20;
constexpr auto hidden_text = "(hidden)";

/// A field that is not listed here is hidden, so a new one cannot leak. Others hold the addresses
/// of visitors, ids, or what a provider has said about a person.
constexpr std::string_view bundled_log_fields[] = {
    "time",        "level",   "event",  "version",  "commit", "detail",  "why",         "name",
    "node",        "missing", "from",   "until",    "moment", "outcome", "channel",     "call",
    "space_level", "file",    "market", "payments", "full",   "all",     "cores_source"};

/// Replaces each word with an at sign: mail addresses, and URLs with a password.
std::string without_addresses(std::string text) {
  constexpr auto separators = " \t\n\"<>,";
  for (auto at = text.find('@'); at != text.npos; at = text.find('@')) {
    const auto start = text.find_last_of(separators, at) + 1;
    text.replace(start, text.find_first_of(separators, at) - start, hidden_text);
  }
  return text;
}

/// Of the lines that are no JSON only errors stay: another one has the link that makes an owner.
std::string without_personal_fields(const std::string& log) {
  std::deque<std::string> kept;
  std::istringstream lines{log};
  for (std::string line; std::getline(lines, line);) {
    auto fields = nlohmann::ordered_json::parse(line, nullptr, false);
    if (line.starts_with("resalehub: ")) {
      kept.push_back(line);
    } else if (fields.is_object() && fields["event"] != "request" &&
               fields["event"] != "entity_responded") {
      for (const auto& field : fields.items())
        if (!field.value().is_number() && std::ranges::count(bundled_log_fields, field.key()) == 0)
          field.value() = hidden_text;
      kept.push_back(fields.dump());
    }
    if (kept.size() > bundled_lines_max) kept.pop_front();
  }
  std::string text;
  for (const auto& line : kept) text += line + '\n';
  return text;
}

/// Returns the end of log.file, or else of the journal of the package's service.
std::string read_stored_log(const options& set) {
  if (std::ifstream file{*set.log_file, std::ios::ate}) {
    file.seekg(std::max<std::streamoff>(0, std::streamoff{file.tellg()} - bundled_log_bytes_max));
    return {std::istreambuf_iterator<char>{file}, {}};
  }
  std::string log;
  // NOLINTNEXTLINE(bugprone-command-processor): the command is constant
  if (auto* journal = ::popen("journalctl -q -u resalehub -n 20000 -o cat 2>/dev/null", "r")) {
    for (char part[4096]; std::fgets(part, sizeof part, journal) != nullptr;) log += part;
    ::pclose(journal);
  }
  return log;
}

/// Lists the options that were set. Names of accounts and the paths of URLs may be secrets, too.
std::string describe_changed_options(const options& set) {
  std::string text;
  for (const auto& one : nlohmann::json::parse(options_as_json(set))) {
    const std::string name = one["name"];
    if (one["source"] == "default") continue;
    auto value = one["value"].is_string() ? one["value"].get<std::string>() : one["value"].dump();
    if (name.ends_with("url")) value = value.substr(0, value.find('/', value.find("//") + 2));
    for (const auto* ending : {"user", "from", "_id", "_key", "template", "body"})
      if (name.ends_with(ending)) value = hidden_text;
    text.append(name).append(" = ").append(value).append("\n");
  }
  return text;
}

}  // namespace

result<done> write_bundle(const std::string& path, const options& set,
                          const std::string& diagnosis) {
  std::error_code ignored;  // writing reports the error
  const auto file = std::filesystem::absolute(path, ignored);
  std::string first_line;
  if (std::filesystem::is_other(file, ignored) ||
      (std::getline(std::ifstream{file}, first_line) && first_line != bundle_start))
    return problem{code::already_exists, path + " exists and is no bundle. Choose another name."};

  auto text = std::string{bundle_start} + '\n' + diagnosis;
  const auto add = [&text](const std::string& title, const result<std::string>& part) {
    text += "\n== " + title + '\n' + (part ? *part : part.problem().detail) + '\n';
  };
  add("options that differ from their defaults", describe_changed_options(set));
  admin_client node{{.addresses = {host_and_port(*set.admin_address, set.admin_port)},
                     .token = *set.admin_token,
                     .tls = admin_tls_files(set)}};
  for (const auto* route : {"/readyz", "/admin/nodes", "/admin/partitions", "/admin/replicas",
                            "/admin/format", "/admin/restore", "/metrics"})
    add(route, node.get(route));
  const auto recent = node.get("/admin/log");
  add("log of the running node", recent ? without_personal_fields(*recent) : recent);
  const auto stored = without_personal_fields(read_stored_log(set));
  add("stored log", stored.empty()
                        ? "Neither log.file nor the journal has lines that this user may read."
                        : stored);
  TRY_VOID(write_file_atomically(file.parent_path(), file.filename(), without_addresses(text)));
  return done{};
}

}  // namespace resalehub
