#pragma once
/// Serves the shop: the files embedded in the program, its pages, and the files for search engines.
/// Public pages arrive as complete HTML, which the shop (web/) takes over. The others have only the
/// top bar. See docs/internals/web.md.

#include <memory>
#include <vector>

#include "gateway/routing/request_dispatcher.hpp"

namespace resalehub {

struct loop_pages;

/// Each loop of the gateway may call it.
class shop_site {
 public:
  shop_site(std::size_t loop_count, const clock_port& clock);
  ~shop_site();

  /// Responds to a GET request for a path that belongs to no route of the API. Returns nothing if
  /// a program asks for an unknown path. See request_dispatcher.
  task<std::optional<http_response>> respond(loop_state& loop, const http_request& request);

 private:
  struct crawler_caches;
  /// Responds with a page or a file for crawlers, as far as the node's settings allow.
  task<std::optional<http_response>> respond_with_content(loop_state& loop,
                                                          const http_request& request);
  loop_pages& pages_of(const loop_state& loop);
  /// Runs on the first loop, which has the node's feeds and sitemaps.
  task<http_response> respond_to_crawler(loop_state& first, const http_request& request);

  std::vector<std::unique_ptr<loop_pages>> pages_;  ///< in the order of `gateway_services::loops`
  std::unique_ptr<crawler_caches> crawlers_;
};

/// Serves the manual on the admin listener, for the console's links. Returns nothing for other
/// paths.
task<std::optional<http_response>> serve_manual_file(loop_state& loop, const http_request& request);

/// Serves the operator's console on the admin listener: its page, or the asset that the path names.
handler_result serve_console_file(request_context& context);

}  // namespace resalehub
