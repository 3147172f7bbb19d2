#pragma once
/// An external port that answers each call at once with the result of a function. One thread.

#include <functional>

#include "actors/runtime/request.hpp"

namespace resalehub::testing {

class scripted_port final : public external_port {
 public:
  void perform(const std::string& key, const std::string& request, steady_instant,
               callback done) override {
    done(respond(key, request));
  }

  std::function<result<std::string>(const std::string& key, const std::string& request)> respond;
};

}  // namespace resalehub::testing
