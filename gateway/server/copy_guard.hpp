#pragma once
/// Whether this process serves a copy of a market, which must change nothing outside itself
/// (docs/operate/backup.md). `set_curl_target` enforces that for every call over HTTP and SMTP. The
/// flag belongs to the process, so that no client can be made without it. Any thread.

#include <atomic>

namespace resalehub {

inline std::atomic<bool> serves_copy{false};

inline constexpr const char* copy_refusal = "this market is a copy, which calls no outside service";

}  // namespace resalehub
