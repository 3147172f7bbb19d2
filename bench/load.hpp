#pragma once
/// The load generator. Each connection sends a request, waits for the response, and sends the next
/// one, all in the calling thread. A closed connection or an invalid response ends the run with an
/// exception, so no figure contains failures. A request with the response 503 is sent again without
/// changes; its latency includes all attempts.

#include <array>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace resalehub::bench {

struct endpoint {
  std::string address = "127.0.0.1";
  std::uint16_t port = 0;
};

/// Valid only during the call that gets it.
struct reply {
  int status = 0;
  std::string_view head;
  std::string_view body;
  std::int64_t took_ns = 0;
};

/// Counts durations in buckets whose width is 1/32 of the duration.
class latency_histogram {
 public:
  void record(std::int64_t took_ns);
  void add(const latency_histogram& other);
  std::uint64_t count() const { return count_; }
  double quantile_us(double share) const;

 private:
  static constexpr int fine_bits = 5;
  static std::size_t bucket_of(std::uint64_t value);
  static std::uint64_t middle_of(std::size_t bucket);

  std::array<std::uint64_t, 64u << fine_bits> buckets_{};
  std::uint64_t count_ = 0;
};

/// What the connections send. `ask` appends the next request of a connection, or returns false if
/// it has no more.
struct script {
  std::function<bool(std::size_t connection, std::string& out)> ask;
  std::function<void(std::size_t connection, const reply& answer)> take;
};

struct load_plan {
  std::size_t connections = 1;
  double warm_up_s = 0;   ///< at the start, not counted
  double measured_s = 0;  ///< 0: until all requests are answered
  double per_s = 0;       ///< if not 0, the connections take turns at sending requests at this rate
  /// The IPv4 address of the client. With 0, the kernel chooses one.
  std::uint32_t client_address = 0;
};

struct load_outcome {
  std::uint64_t answers = 0;      ///< within the measured time
  std::uint64_t all_answers = 0;  ///< including those before and after it
  std::uint64_t repeats = 0;      ///< requests sent again after a 503
  double seconds = 0;
  latency_histogram latency;

  double per_s() const { return static_cast<double>(answers) / seconds; }
};

load_outcome run_load(const endpoint& to, const load_plan& plan, const script& what);
/// Distributes the connections over the endpoints in turn.
load_outcome run_load(const std::vector<endpoint>& to, const load_plan& plan, const script& what);

/// Returns a connected, blocking socket. Throws if nothing listens there. `from` is the client's
/// IPv4 address; with 0, the kernel chooses one.
int connect_to(const endpoint& to, std::uint32_t from = 0);

std::int64_t now_ns();

}  // namespace resalehub::bench
