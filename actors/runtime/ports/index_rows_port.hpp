#pragma once
/// Answers the calls of rules with scans (actors/ports/index_rows.hpp). Any thread.

#include "actors/ports/index_rows.hpp"
#include "actors/runtime/request.hpp"

namespace resalehub {

using rows_encoder = std::function<std::string(const std::vector<listed_row>&)>;
/// Returns a sink that completes the call of a port with the encoded rows, or with the problem.
std::shared_ptr<scan_sink> make_port_scan_sink(rows_encoder encode, external_port::callback done);

routed_call scan_index_rows;  ///< carries out the effect `read_index_rows`
using index_rows_port = routed_port<scan_index_rows>;

}  // namespace resalehub
