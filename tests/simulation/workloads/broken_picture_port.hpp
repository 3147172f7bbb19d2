#pragma once
/// Stands in for the downloader of pictures. No address has a picture, so each one becomes a note
/// of its import. Every third call fails in a way that the outbox must repeat.

#include "actors/ports/picture_download.hpp"
#include "actors/runtime/request.hpp"
#include "base/encoding/message_pack.hpp"

namespace resalehub::simulation {

class broken_picture_port final : public external_port {
 public:
  void perform(const std::string&, const std::string& request, steady_instant,
               callback done) override {
    if (++calls_ % 3 == 0) return done(problem{code::overloaded, "too many downloads"});
    const auto wanted = unpack_trusted<picture_download::request>(request, "a job sends a request");
    done(packed(picture_download::outcome{.failure = "not found", .carried = wanted.carried}));
  }

 private:
  std::uint64_t calls_ = 0;
};

}  // namespace resalehub::simulation
