#pragma once
/// A market and notices for the tests of messages.

#include "actors/market/presets.hpp"
#include "gateway/messages/message_files.hpp"
#include "gateway/messages/message_texts.hpp"

namespace resalehub::message_samples {

inline const messaging::notice sold{.name = "order.placed", .values = R"({
  "title": "Tent", "amount": {"amount": 125005, "currency": "EUR"},
  "deadline_at": "2027-03-01T12:00:00.000Z"})"};
inline const messaging::notice untracked{
    .name = "order.shipped",
    .values = R"({"title": "Lamp", "carrier": "DHL", "tracking_number": null})"};

struct sample_market {
  market::market_settings document = market::default_settings();
  std::uint64_t revision = 1;
  message_files files = *message_files::load("");

  rendered_notice render(const messaging::notice& notice, const message_reader& reader) const {
    const market::active_settings settings{document, revision};
    return message_texts{files, settings, reader}.render(notice);
  }
  std::string text(const std::string& key, std::string_view locale,
                   const message_arguments& arguments = {}) const {
    const market::active_settings settings{document, revision};
    return message_texts{files, settings, {locale}}.text(key, arguments);
  }
  void add_file(const std::string& language, std::string_view json) {
    files.languages[language] = read_operator_texts(json).value();
  }
};

}  // namespace resalehub::message_samples
