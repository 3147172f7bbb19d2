#include "actors/runtime/ports/index_rows_port.hpp"

namespace resalehub {
namespace {

class port_scan_sink final : public scan_sink {
 public:
  port_scan_sink(rows_encoder encode, external_port::callback done)
      : encode_(std::move(encode)), done_(std::move(done)) {}
  void deliver_scan(scan_response response) override {
    if (response.outcome) done_(encode_(*response.outcome));
    else done_(std::move(response.outcome).problem());
  }

 private:
  rows_encoder encode_;
  external_port::callback done_;
};

std::string pack_index_rows_page(const std::vector<listed_row>& rows) {
  index_rows_page page;
  for (const auto& row : rows) page.emplace_back(row.key, row.value);
  return packed(page);
}

}  // namespace

std::shared_ptr<scan_sink> make_port_scan_sink(rows_encoder encode, external_port::callback done) {
  return std::make_shared<port_scan_sink>(std::move(encode), std::move(done));
}

void scan_index_rows(entity_router& entities, const std::string& request, steady_instant deadline,
                     external_port::callback done) {
  auto wanted =
      unpack_trusted<index_rows_request>(request, "a rule's request for rows can be read");
  scan rows;
  rows.index = wanted.index;
  if (!wanted.after.empty()) rows.from = wanted.after + '\0';
  rows.limit = wanted.limit;
  if (!wanted.reads_all_slots) rows.slot = wanted.slot;
  rows.deadline = deadline;
  rows.sink = make_port_scan_sink(pack_index_rows_page, std::move(done));
  entities.list(std::move(rows));
}

}  // namespace resalehub
