#pragma once
/// robots.txt and the sitemaps (https://www.sitemaps.org/protocol.html). The index names one file
/// for the front page, the categories and the owner's pages, and one for each period in which
/// listings were published. The functions with `crawler_files` are used on the first loop.

#include <vector>

#include "gateway/pages/crawler_files.hpp"

namespace resalehub {

inline constexpr std::string_view robots_path = "/robots.txt";
inline constexpr std::string_view sitemap_index_path = "/sitemap.xml";
inline constexpr std::string_view sitemaps_folder = "/sitemaps/";
inline constexpr std::string_view pages_sitemap_path = "/sitemaps/pages.xml";

/// The listings that were published at `from` or later, and before `until`.
struct sitemap_period {
  instant from;
  instant until;
  instant newest;  ///< the latest publication
};

/// Halves the time until each part has at most `listings_max` of the sorted `times`, or is one
/// millisecond long, and returns the parts that have any. So the other periods keep their addresses
/// while listings come and go.
std::vector<sitemap_period> split_into_periods(const std::vector<instant>& times,
                                               std::size_t listings_max);

/// Finding the periods visits every listing, so the node keeps them for a while.
struct sitemap_cache {
  std::vector<sitemap_period> periods;
  steady_instant fresh_until;
};

http_response robots_response(const page_visit& visit);
http_response pages_sitemap_response(const page_visit& visit);
task<result<http_response>> sitemap_index_response(const page_visit& visit, crawler_files& files,
                                                   sitemap_cache& cache);
/// Responds with the file of a period in `sitemaps_folder` that the request names.
task<result<http_response>> period_sitemap_response(const page_visit& visit, crawler_files& files,
                                                    sitemap_cache& cache);

}  // namespace resalehub
