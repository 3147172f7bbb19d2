#pragma once
/// `resalehub market export` and `resalehub market apply`: the settings of a running market as one
/// JSON file. If the settings name pictures, the file has the further member `pictures`, with each
/// picture as base64url under its hash. Runs on the main thread.

#include <string>

#include "app/admin_client.hpp"

namespace resalehub {

/// These print their result or an error, and return the exit code.
int export_market(admin_client& cluster);
/// The path "-" stands for standard input.
int apply_market(admin_client& cluster, const std::string& path);

}  // namespace resalehub
