#include "gateway/auth/web_push_crypto.hpp"

#include <catch2/catch.hpp>

#include "gateway/auth/base64url.hpp"

namespace resalehub {

TEST_CASE("web push encryption gives the example of RFC 8291, section 5", "[notifications]") {
  web_push_secrets with{
      .browser_key = *from_base64url("BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcx"
                                     "aOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"),
      .auth = *from_base64url("BTBZMqHH6r4Tts7J_aSIgg"),
      .salt = *from_base64url("DGv6ra1nlYgDCS1FRnbzlw")};
  const auto scalar = *from_base64url("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw");
  std::copy(scalar.begin(), scalar.end(), with.private_key.begin());
  CHECK(to_base64url(encrypt_web_push("When I grow up, I want to be a watermelon", with).value()) ==
        "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27ml"
        "mlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPT"
        "pK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN");
  CHECK(encrypt_web_push(std::string(web_push_bytes_max, 'x'), with).value().size() == 4096);
  with.browser_key.back() ^= 1;  // no longer a point on the curve
  CHECK_FALSE(encrypt_web_push("text", with));
}

}  // namespace resalehub
