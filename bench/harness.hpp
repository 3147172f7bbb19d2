#pragma once
/// The common parts of all benchmarks: settings, a server process with a temporary directory,
/// requests to it, and what they cost. The server is the production program with its safeguards.
/// Options raise its rate limits, and it asks for no proof of work.

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "bench/load.hpp"
#include "bench/process.hpp"
#include "bench/report.hpp"

namespace resalehub::bench {

struct settings {
  std::filesystem::path programs;   ///< the build directory
  std::filesystem::path resalehub;  ///< the measured binary
  std::filesystem::path directory;  ///< for temporary directories
  double seconds = 5;               ///< duration of one measurement
  int rounds = 5;                   ///< the median of them is reported
  std::uint64_t listings = 1'000'000;
  std::size_t idle_connections = 10'000;
  std::size_t kills = 50;
  std::size_t orders = 300'000;
  std::size_t moving_orders = 100'000;
  std::uint64_t log_entries = 1'000'000;
  /// "name=value" for the server; override those of the benchmark.
  std::vector<std::string> options;
  double endurance_s = 1800;
  double overload_s = 60;
  /// True with --against, where benchmarks start neither etcd nor PostgreSQL.
  bool compares_programs = false;
  /// Call this before each round. With --against, it may let the other program measure first.
  std::function<void()> take_turn = [] {};
};

// -- the server -----------------------------------------------------------------------------------

/// Options as "name=value" that raise the limits of the server for all benchmarks. They switch
/// nothing off.
const std::vector<std::string>& raised_limits();

class server {
 public:
  /// Starts a server with this data directory, which may contain data, and waits until it is ready.
  server(const settings& all, const std::filesystem::path& data,
         const std::vector<std::string>& options = {});

  const endpoint& http() const { return http_; }
  const endpoint& admin() const { return admin_; }
  std::vector<endpoint> endpoints() const { return {http_}; }
  pid_t id() const { return process_.id(); }
  std::string metrics() const;

 private:
  void wait_until_ready();

  endpoint http_, admin_;
  std::filesystem::path log_;
  child_process process_;
};

/// Adds up a metric over all labels. Returns 0 if there is no metric of this name.
double metric(std::string_view exposition, std::string_view name);

/// Resources that the server and this process (the load generator) have used since their start. The
/// difference of two values is the cost of a run.
struct usage {
  double server_s = 0, generator_s = 0, syncs = 0, commits = 0, log_entries = 0, log_bytes = 0;
  double rows = 0, row_bytes = 0;  ///< before compression; 0 if the program does not count them
  double public_events = 0;

  usage& operator+=(const usage& other);  ///< adds up several runs
};
/// Reads the counters from the metrics of one node. The processor times stay 0.
usage usage_in(std::string_view exposition);
usage usage_of(const server& node);
void wait_until_quiet(const server& node);
/// Adds the processor time, syncs, commits and log bytes per response to the details of a figure.
void add_costs(figure& to, const usage& before, const usage& after, std::uint64_t answers);
void add_latency(figure& to, const latency_histogram& latency);

// -- ceilings -------------------------------------------------------------------------------------

/// Waits until a process accepts connections at the endpoint.
void wait_for_listener(const endpoint& at, child_process& process);

struct rocksdb_run {
  const char* how = "tuned";  ///< or "plain": RocksDB's default options
  int batch = 32;             ///< entries of 256 bytes that are synced together
};
/// Returns how many entries per second RocksDB alone writes and syncs in such a directory.
double measure_rocksdb(const settings& all, const rocksdb_run& wanted);

// -- requests -------------------------------------------------------------------------------------

struct request {
  std::string_view method;
  std::string path;
  std::string_view token;  ///< empty: not authenticated
  std::string body;        ///< empty: no body
  bool keyed = false;      ///< send a new idempotency key
};
void append(std::string& out, const request& what);

/// A number that no other call returns.
std::uint64_t fresh_number();

/// Returns the first string, or number, with this name in a JSON text.
std::string_view text_in(std::string_view json, std::string_view name);
double number_in(std::string_view json, std::string_view name);
/// Returns the objects of a JSON array. They must not contain other objects.
std::vector<std::string_view> objects_in(std::string_view json);
/// Ends the benchmark with an exception if the response has another status.
void expect(const reply& answer, int status);

/// A list of requests. `take` gets the response to each, not necessarily in order.
struct request_list {
  std::size_t count = 0;
  std::function<request(std::size_t)> at;
  std::function<void(std::size_t, const reply&)> take;
  std::size_t connections = 64;
};
/// Sends all requests and waits for the responses.
load_outcome send_all(const endpoint& to, const request_list& what);
/// Sends one request and returns the response with its headers.
std::string send_once(const endpoint& to, const request& what);
/// The same, but throws unless the request succeeds.
std::string send_accepted(const endpoint& to, const request& what);

}  // namespace resalehub::bench
