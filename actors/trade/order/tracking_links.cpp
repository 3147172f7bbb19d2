#include "actors/trade/order/tracking_links.hpp"

#include <utility>

namespace resalehub {
namespace {

/// A name is in lower case, with one space between words. The first match counts, so a name stands
/// before those with which it begins. The number follows the address.
constexpr std::pair<std::string_view, std::string_view> tracking_pages[] = {
    {"bpost", "https://track.bpost.cloud/btr/web/#/search?itemCode="},
    {"chronopost", "https://www.chronopost.fr/tracking-no-cms/suivi-page?listeNumerosLT="},
    {"colissimo", "https://www.laposte.fr/outils/suivre-vos-envois?code="},
    {"correos express", "https://s.correosexpress.com/SeguimientoSinCP/search?n="},
    {"correos",
     "https://www.correos.es/es/es/herramientas/localizador/envios/detalle?tracking-number="},
    {"deutsche post", "https://www.deutschepost.de/de/s/sendungsverfolgung.html?piececode="},
    {"dhl", "https://www.dhl.com/global-en/home/tracking.html?tracking-id="},
    {"dpd", "https://tracking.dpd.de/status/en_US/parcel/"},
    {"evri", "https://www.evri.com/track/parcel/"},
    {"fedex", "https://www.fedex.com/fedextrack/?trknbr="},
    {"gls", "https://gls-group.com/EU/en/parcel-tracking?match="},
    {"hermes", "https://www.myhermes.de/empfangen/sendungsverfolgung/sendungsinformation#"},
    {"inpost", "https://inpost.pl/sledzenie-przesylek?number="},
    {"la poste", "https://www.laposte.fr/outils/suivre-vos-envois?code="},
    {"mondial relay", "https://www.mondialrelay.fr/suivi-de-colis/?numeroExpedition="},
    {"postnl", "https://jouw.postnl.nl/track-and-trace/"},
    {"royal mail", "https://www.royalmail.com/track-your-item#/tracking-results/"},
    {"ups", "https://www.ups.com/track?tracknum="},
    {"usps", "https://tools.usps.com/go/TrackConfirmAction?tLabels="},
};

bool is_tracking_character(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/// Returns the words in lower case, each followed by one space.
std::string carrier_words(std::string_view typed) {
  std::string words;
  for (const char c : std::string{typed} + ' ') {
    if (is_tracking_character(c))
      words += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    else if (!words.empty() && words.back() != ' ') words += ' ';
  }
  return words;
}

}  // namespace

std::optional<std::string> tracking_url_of(std::string_view carrier, std::string_view number) {
  std::string compact;
  for (const char c : number) {
    if (is_tracking_character(c) || c == '-') compact += c;
    else if (c != ' ') return std::nullopt;
  }
  if (compact.empty()) return std::nullopt;
  const auto words = carrier_words(carrier);
  for (const auto& [name, page] : tracking_pages)
    if (words.starts_with(std::string{name} + ' ')) return std::string{page} + compact;
  return std::nullopt;
}

}  // namespace resalehub
