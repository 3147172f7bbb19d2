#include "cluster/network/reloadable_tls_context.hpp"

#include <openssl/ssl.h>

#include <fstream>

#include "tests/cluster/network/links_fixture.hpp"

using namespace resalehub;

namespace {

struct installed_certificate : certificate_fixture {
  installed_certificate() { install("first"); }

  void install(const std::string& name) {
    overwrite(installed.certificate, files(name).certificate);
    overwrite(installed.key, files(name).key);
  }
  void overwrite(const std::string& path, const std::string& source) {
    std::filesystem::copy_file(source, path, std::filesystem::copy_options::overwrite_existing);
    // Two changes within the resolution of the file system's clock would have the same time.
    const auto changed = std::filesystem::last_write_time(path);
    std::filesystem::last_write_time(path, changed + std::chrono::seconds(++changes));
  }
  std::string loaded_name() const {
    return node_name_in_certificate(SSL_CTX_get0_certificate(context.get()));
  }

  tls_files installed{.certificate = path + "/installed.pem", .key = path + "/installed.key"};
  int changes = 0;
  bool accepts = true;
  reloadable_tls_context context{installed, [this](ssl_ctx_st*) -> result<done> {
                                   if (accepts) return done{};
                                   return problem{code::internal, "not this one"};
                                 }};
};

}  // namespace

TEST_CASE("changed certificate files are noticed and loaded") {
  installed_certificate one;
  REQUIRE(one.context.load());
  CHECK(one.loaded_name() == "first");
  CHECK_FALSE(one.context.files_changed());
  one.install("second");
  CHECK(one.context.files_changed());
  CHECK(one.loaded_name() == "first");
  CHECK(one.context.reload());
  CHECK(one.loaded_name() == "second");
  CHECK_FALSE(one.context.files_changed());
}

TEST_CASE("unusable certificate files are tried once and leave the old certificate in use") {
  installed_certificate one;
  REQUIRE(one.context.load());
  SECTION("not a certificate") { std::ofstream(one.installed.certificate) << "no PEM"; }
  SECTION("a missing file") { std::filesystem::remove(one.installed.key); }
  SECTION("the key of another certificate") {
    one.overwrite(one.installed.key, one.files("second").key);
  }
  SECTION("a certificate that the user of the context refuses") {
    one.accepts = false;
    one.install("second");
  }
  CHECK(one.context.files_changed());
  CHECK_FALSE(one.context.reload());
  CHECK_FALSE(one.context.files_changed());
  CHECK(one.loaded_name() == "first");
  one.accepts = true;
  one.install("second");
  CHECK(one.context.reload());
  CHECK(one.loaded_name() == "second");
}

TEST_CASE("without certificate files there is no context") {
  reloadable_tls_context none({}, [](ssl_ctx_st*) -> result<done> { return done{}; });
  CHECK(none.load());
  CHECK(none.get() == nullptr);
  CHECK_FALSE(none.files_changed());
}
