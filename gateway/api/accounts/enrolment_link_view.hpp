#pragma once
/// The response with the link by which a member of staff enrols a second factor. `resalehub ctl`
/// reads it, too. Values, any thread.

#include <string>

#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub {

struct enrolment_link_view {
  std::string url;
  instant expires_at;
};
RESALEHUB_DESCRIBE(enrolment_link_view, url, expires_at)

}  // namespace resalehub
