#include "app/doctor_providers.hpp"

#include <future>

#include "base/text.hpp"
#include "config/carrier_choice.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/providers/carrier_provider.hpp"
#include "gateway/providers/http_client.hpp"
#include "gateway/providers/messaging_drivers.hpp"
#include "gateway/providers/s3_bucket.hpp"
#include "gateway/providers/test_mail.hpp"

namespace resalehub {
namespace {

constexpr milliseconds trial_timeout{20'000};
constexpr std::size_t trial_response_bytes_max = 64 << 10;

void try_mail(const options& set, const std::string& mail_to, const clock_port& clock,
              entropy_port& entropy, check_report& out) {
  if (set.mail_url->empty())
    return out.recommend(false, "mail: no server", "Set mail.url and mail.from.");
  if (!check_messaging_options(set)) return;
  const auto& to = mail_to.empty() ? *set.mail_from : mail_to;
  const auto sent = send_test_mail(set, to, clock, entropy);
  out.require(static_cast<bool>(sent), "mail: a test mail to " + to,
              sent ? "" : sent.problem().detail);
}

result<std::string> wait_for_bucket(const std::function<void(object_bucket::callback)>& start) {
  const auto outcome = std::make_shared<std::promise<result<std::string>>>();
  auto future = outcome->get_future();
  start([outcome](result<std::string> got) { outcome->set_value(std::move(got)); });
  return future.get();
}

/// Sends the request with which a browser asks whether it may upload.
void try_upload_from_shop(const options& set, const object_bucket::signed_upload& upload,
                          check_report& out) {
  const auto& site = *set.messaging_site_url;
  if (site.empty() || *set.pictures_store != "s3_direct") return;
  const auto origin = site.substr(0, site.find('/', site.find("//") + 2));
  std::string names;
  for (const auto& header : upload.headers) names += (names.empty() ? "" : ",") + header.first;
  const auto response =
      http_client{}.send({.method = "OPTIONS",
                          .url = upload.url,
                          .fields = {"Origin: " + origin, "Access-Control-Request-Method: PUT",
                                     "Access-Control-Request-Headers: " + names},
                          .body = {},
                          .timeout = trial_timeout,
                          .response_bytes_max = trial_response_bytes_max});
  out.recommend(
      response && response->status / 100 == 2 &&
          response->fields.contains("access-control-allow-origin"),
      "bucket: uploads from a browser",
      "Add a CORS rule that allows PUT from " + origin + " with the headers " + names + '.');
}

void try_bucket(const options& set, async_client& client, const clock_port& clock,
                entropy_port& entropy, check_report& out) {
  if (set.s3_url->empty() || !check_s3_options(set)) return;
  const auto bucket = make_s3_bucket(set, client, clock, trial_timeout);
  const auto key = "doctor/" + std::to_string(entropy.next());
  const std::string content = "A test of resalehub doctor.";
  const auto upload = bucket->sign_upload(key,
                                          {.media_type = "text/plain",
                                           .bytes = content.size(),
                                           .sha256 = to_hex(sha256_digest(content))},
                                          clock.now(), std::chrono::minutes{5});
  client_request put{.method = "PUT",
                     .url = upload.url,
                     .fields = {},
                     .body = content,
                     .timeout = trial_timeout,
                     .response_bytes_max = trial_response_bytes_max};
  for (const auto& [name, value] : upload.headers) put.fields.emplace_back(name + ": ") += value;
  const auto stored = http_client{}.send(put);
  const auto* fact = "bucket: a signed upload";
  if (!stored)
    return out.require(false, fact, stored.problem().detail + ". Check s3.url and the firewall.");
  const bool is_stored = stored->status / 100 == 2;
  out.require(is_stored, fact,
              "The server answers " + std::to_string(stored->status) +
                  (stored->status == 404 ? ". Create the bucket, or correct s3.url."
                                         : ". Check s3.region, s3.key_id and s3.secret, and that "
                                           "the key may write objects."));
  if (!is_stored) return;
  try_upload_from_shop(set, upload, out);
  const auto read =
      wait_for_bucket([&](auto done) { bucket->get(key, content.size(), std::move(done)); });
  out.require(read && *read == content, "bucket: a download", "Allow the key to read objects.");
  const auto removed = wait_for_bucket([&](auto done) { bucket->remove(key, std::move(done)); });
  out.require(static_cast<bool>(removed), "bucket: a deletion",
              "Allow the key to delete objects, and delete " + key + '.');
}

}  // namespace

void try_providers(const options& set, const std::string& mail_to, const clock_port& clock,
                   entropy_port& entropy, check_report& out) {
  async_client client{{.connections_max = 1, .queued_max = 1, .addresses = address_policy::any},
                      clock};
  try_mail(set, mail_to, clock, entropy, out);
  try_bucket(set, client, clock, entropy, out);
  const provider_parts parts{.client = client, .clock = clock, .bank_key = {}, .count_nodes = [] {
                               return 1U;
                             }};
  if (const auto carrier = load_carrier_provider(set); carrier && *carrier)
    (*carrier)->try_out(parts, out);
  const auto provider = load_payment_provider(set);
  if (!provider) return;
  if (!*provider)
    return out.recommend(*set.payments_provider == "none", "payments: " + *set.payments_provider,
                         "Set payments.provider to try a real one.");
  (*provider)->try_out(parts, out);
}

}  // namespace resalehub
