#pragma once
/// Names the source of this program. The build generates the definitions
/// (cmake/build_identity.cmake), so that a new commit compiles nothing else again.

namespace resalehub {

extern const char* const program_version;
/// The start of the hash of the checkout's commit, or "unknown" without git's history.
extern const char* const program_commit;

}  // namespace resalehub
