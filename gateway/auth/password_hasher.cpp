#include "gateway/auth/password_hasher.hpp"

#include <sodium.h>
#include <zxcvbn.h>

#include <array>

#include "base/check.hpp"
#include "gateway/auth/password_formats.hpp"
#include "gateway/server/worker_pool.hpp"

namespace resalehub {
namespace {

/// A new password must withstand about a million guesses.
constexpr double password_bits_min = 20;

/// zxcvbn knows leaked passwords, names, English words, dates and keyboard patterns. It analyses
/// only the first 100 bytes, which takes up to 5 ms.
bool is_easy_to_guess(const std::string& password) {
  return ZxcvbnMatch(password.c_str(), nullptr, nullptr) < password_bits_min;
}

class argon2_hasher final : public password_hasher {
 public:
  explicit argon2_hasher(const password_hashing_options& rules)
      : rules_(rules),
        threads_(rules.threads, rules.queue_max),
        costly_thread_(1, rules.queue_max) {
    check(sodium_init() >= 0, "libsodium starts");
    unknown_account_hash_ = compute_hash("a password that no account has");
  }

  task<result<std::string>> hash(std::string password) override {
    std::string out;
    if (!co_await threads_.run([&] { out = compute_hash(password); }))
      co_return queue_full_problem();
    if (out.empty()) co_return queue_full_problem();
    co_return out;
  }

  task<result<std::string>> hash_new(std::string password, std::string field) override {
    bool is_weak = false;
    std::string out;
    const auto work = [&] {
      is_weak = is_easy_to_guess(password);
      if (!is_weak) out = compute_hash(password);
    };
    if (!co_await threads_.run(work)) co_return queue_full_problem();
    if (is_weak)
      co_return invalid_field(std::move(field), code::validation_failed,
                              "this password is too easy to guess: use several unrelated words");
    if (out.empty()) co_return queue_full_problem();
    co_return out;
  }

  task<result<bool>> matches(std::string password, std::string hash) override {
    bool same = false;
    const bool account_exists = !hash.empty();
    const std::string& expected = account_exists ? hash : unknown_account_hash_;
    const auto work = [&] { same = is_password_of(expected, password); };
    const bool is_costly = costs_more_than(expected, rules_.memory_kib, rules_.passes);
    auto* pool = is_costly ? &costly_thread_ : &threads_;
    if (!co_await pool->run(work)) co_return queue_full_problem();
    co_return same&& account_exists;
  }

  bool is_outdated(const std::string& hash) const override {
    // libsodium's own check looks at neither the variant of Argon2 nor the lanes.
    return !hash.starts_with("$argon2id$v=19$m=" + std::to_string(rules_.memory_kib) +
                             ",t=" + std::to_string(rules_.passes) + ",p=1$");
  }

 private:
  static problem queue_full_problem() {
    problem full{code::overloaded, "Too many users are signing in. Try again in a moment."};
    full.retry_after_ms = 1000;
    return full;
  }

  std::string compute_hash(std::string_view password) const {
    std::array<char, crypto_pwhash_STRBYTES> out{};
    const int failed =
        crypto_pwhash_str_alg(out.data(), password.data(), password.size(), rules_.passes,
                              rules_.memory_kib * 1024, crypto_pwhash_ALG_ARGON2ID13);
    return failed == 0 ? std::string{out.data()} : std::string{};
  }

  password_hashing_options rules_;
  std::string unknown_account_hash_;
  worker_pool threads_;
  /// For hashes that cost more than ours, so that guesses at them delay no other sign-in.
  worker_pool costly_thread_;
};

}  // namespace

std::unique_ptr<password_hasher> make_argon2_hasher(const password_hashing_options& rules) {
  return std::make_unique<argon2_hasher>(rules);
}

}  // namespace resalehub
