#include "gateway/providers/public_address.hpp"

#include <netdb.h>

#include <catch2/catch.hpp>

namespace {

bool is_public(const char* text) {
  const addrinfo numeric{.ai_flags = AI_NUMERICHOST};
  addrinfo* found = nullptr;
  REQUIRE(::getaddrinfo(text, nullptr, &numeric, &found) == 0);
  const bool outcome = resalehub::is_public_address(*found->ai_addr);
  ::freeaddrinfo(found);
  return outcome;
}

}  // namespace

TEST_CASE("addresses of this machine, of private networks and of tunnels are not public") {
  for (const auto* address :
       {"0.0.0.0",       "10.255.255.255",  "100.64.0.0",       "100.127.255.255",   "127.0.0.1",
        "168.63.129.16", "169.254.169.254", "172.16.0.0",       "172.31.255.255",    "192.0.0.192",
        "192.168.1.1",   "198.19.0.1",      "224.0.0.1",        "255.255.255.255",   "::",
        "::1",           "::127.0.0.1",     "::ffff:127.0.0.1", "64:ff9b::10.0.0.1", "64:ff9b:1::1",
        "2001::1",       "2002:7f00:1::",   "fd00:ec2::254",    "fe80::1",           "ff02::1"}) {
    CAPTURE(address);
    CHECK_FALSE(is_public(address));
  }
}

TEST_CASE("the neighbours of private networks are public") {
  for (const auto* address :
       {"9.255.255.255", "11.0.0.0", "100.63.255.255", "100.128.0.0", "172.15.255.255",
        "172.32.0.0", "223.255.255.255", "64:ff9b::11.0.0.0", "2001:200::1", "2a00::1"}) {
    CAPTURE(address);
    CHECK(is_public(address));
  }
}
