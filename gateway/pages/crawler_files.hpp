#pragma once
/// Keeps the node's feeds and sitemaps, and limits the work that clients can cause with them.
/// Clients choose among countless parts, periods and hosts, so a cache is not enough: one file is
/// built at a time, with pauses, and sending has a limited speed. Used on the first loop only.

#include <deque>
#include <functional>
#include <map>

#include "gateway/pages/page.hpp"
#include "gateway/server/worker_pool.hpp"

namespace resalehub {

struct crawler_file {
  http_response response;
  milliseconds lifetime;  ///< how long the node may send it again
};

/// Returns the lifetime of a file for which this many listings were read. A small file has none, so
/// a small market shows each change at once.
milliseconds lifetime_for_listings(std::size_t count);

/// Call it for each listing of a file. It lets the loop's other requests run after every few.
task<void> yield_between_listings(loop_state& loop, std::size_t count);

class crawler_files {
 public:
  using builder = std::function<task<result<crawler_file>>()>;

  /// Responds with the file of this name, and builds it if necessary. The name must contain all
  /// that the file depends on, except the site's address and the settings. Fails with `overloaded`
  /// if the request would wait longer than limits.request_deadline_ms.
  task<result<http_response>> respond(const page_visit& visit, const std::string& name,
                                      const builder& build);

 private:
  struct stored_file;
  using file_pointer = std::shared_ptr<const stored_file>;

  file_pointer find(const page_visit& visit, const std::string& name,
                    std::uint64_t builds_at_arrival) const;
  task<result<file_pointer>> find_or_build(const page_visit& visit, const std::string& name,
                                           const builder& build, steady_instant deadline);
  task<result<file_pointer>> build_after_pause(const page_visit& visit, const std::string& name,
                                               const builder& build, steady_instant deadline);
  void store(const std::string& name, file_pointer file, steady_instant now);

  /// A name has one file, for the latest site's address. So the header Host adds no entries.
  std::map<std::string, file_pointer> files_;
  std::uint64_t builds_started_ = 0;
  bool is_building_ = false;
  std::deque<std::function<void()>> waiting_;  ///< resumes the requests that wait for their turn
  steady_instant next_build_;
  steady_instant next_send_;
  worker_pool compressing_thread_{1, 1};
};

}  // namespace resalehub
