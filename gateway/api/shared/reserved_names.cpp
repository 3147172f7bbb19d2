#include "gateway/api/shared/reserved_names.hpp"

#include <unicode/uchar.h>
#include <unicode/unistr.h>

#include <algorithm>

#include "gateway/api/shared/danger_signs/plain_text.hpp"

namespace resalehub {
namespace {

/// Reserved wherever they stand as a word.
constexpr std::string_view staff_words =
    "support admin admins administrator administration moderator moderators moderation staff "
    "helpdesk helpcenter helpcentre customerservice customercare security verification verified "
    "noreply trustandsafety buyerprotection kundendienst kundenservice kundenbetreuung moderatorin "
    "administratorin sicherheit sicherheitsteam verifizierung verifiziert kauferschutz soporte "
    "administrador administradora administracion moderador moderadora moderacion seguridad "
    "verificacion verificado atencionalcliente servicioalcliente assistance administrateur "
    "administratrice moderateur moderatrice securite serviceclient serviceclients trustsafety "
    "paypal payments payouts";
/// Reserved only in a name that says nothing else: "Payment Team", but not "Anna's Bike Service".
constexpr std::string_view office_words =
    "team service services help info official system mod bot account accounts payment "
    "payout billing safety notification notifications customer hilfe offiziell offizieller "
    "offizielles zahlung zahlungs zahlungen kunden konto mitarbeiter equipo servicio ayuda oficial "
    "sistema pago pagos asistencia equipe aide officiel officielle systeme paiement paiements "
    "stripe confirmation market marketplace";
constexpr std::string_view filler_words =
    "the your of and der das dein ihr de del el la le les du l d com net app tech center centre "
    "centro desk department order";

/// A name without spaces and signs, with one letter for all that resemble each other.
struct name_outline {
  std::u32string letters;
  std::vector<bool> is_boundary;  ///< of a word, before each letter and after the last one
};

name_outline outline_of_name(std::string_view name) {
  constexpr std::u32string_view disguised = U"013457$@|!l";
  constexpr std::u32string_view meant = U"oieastsaiii";
  const auto text = icu::UnicodeString::fromUTF8(moderation::with_plain_letters(name));
  name_outline out;
  UChar32 previous = ' ';
  for (int i = 0; i < text.length(); i = text.moveIndex32(i, 1)) {
    const UChar32 point = text.char32At(i);
    const bool is_boundary =
        !u_isalpha(previous) || !u_isalpha(point) || (u_islower(previous) && u_isupper(point));
    previous = point;
    auto letter = static_cast<char32_t>(u_tolower(point));
    // A sign is a letter only before a letter or digit: "Adm!n", but not "Hub!".
    if (!u_isalnum(point) && !u_isalnum(text.char32At(i + 1))) continue;
    if (const auto at = disguised.find(letter); at != disguised.npos) letter = meant[at];
    else if (!u_isalnum(point)) continue;
    out.is_boundary.push_back(is_boundary);
    if (letter == 'm') out.letters += U"rn";
    else if (letter == 'w') out.letters += U"vv";
    else out.letters += letter;
    out.is_boundary.resize(out.letters.size());
  }
  out.is_boundary.push_back(true);
  return out;
}

/// In rising order of suspicion.
enum class name_part { unknown, filler, office, staff };
using name_parts = std::vector<std::pair<std::u32string, name_part>>;

name_parts make_name_parts() {
  name_parts parts;
  for (const auto& [list, kind] : {std::pair{staff_words, name_part::staff},
                                   {office_words, name_part::office},
                                   {filler_words, name_part::filler}})
    for (const auto word : moderation::split_list(list, ' '))
      parts.emplace_back(outline_of_name(word).letters, kind);
  return parts;
}

/// Returns, for each position, the most suspicious of the parts that fill the name from `first` up
/// to there without a gap.
std::vector<name_part> fill_with_parts(const name_outline& name, std::size_t first,
                                       const name_parts& parts) {
  std::vector<name_part> found(name.letters.size() + 1);
  found[first] = name_part::filler;
  for (auto at = first; at < name.letters.size(); ++at) {
    if (found[at] == name_part::unknown) continue;
    for (const auto& [letters, kind] : parts) {
      if (name.letters.compare(at, letters.size(), letters) != 0) continue;
      const auto end = at + letters.size();
      // Short parts are syllables of honest names, such as "Model" and "Laide".
      if (letters.size() < 3 && !(name.is_boundary[at] && name.is_boundary[end])) continue;
      found[end] = std::max({found[end], found[at], kind});
    }
  }
  return found;
}

}  // namespace

bool poses_as_market(std::string_view name, std::string_view market_name) {
  for (const std::string_view mark : {"✓", "✔", "✅", "☑", "🗸", "🗹", "√", "🛡"})
    if (name.find(mark) != name.npos) return true;

  static const auto fixed_parts = make_name_parts();
  auto parts = fixed_parts;
  const auto market = outline_of_name(market_name);
  const bool is_one_word =
      std::count(market.is_boundary.begin(), market.is_boundary.end(), true) <= 2;
  if (!market.letters.empty()) {
    for (const auto word : moderation::split_list(market_name, ' '))
      parts.emplace_back(outline_of_name(word).letters, name_part::filler);
    parts.emplace_back(market.letters, is_one_word ? name_part::office : name_part::staff);
    for (const auto& [letters, kind] : fixed_parts) {
      if (kind != name_part::office) continue;
      parts.emplace_back(market.letters + letters, name_part::staff);
      parts.emplace_back(letters + market.letters, name_part::staff);
    }
  }

  const auto outline = outline_of_name(name);
  const auto without_number =
      outline_of_name(name.substr(0, name.find_last_not_of("0123456789 /#") + 1));
  for (std::size_t first = 0; first < outline.letters.size(); ++first) {
    if (!outline.is_boundary[first]) continue;
    const auto found = fill_with_parts(outline, first, parts);
    for (auto end = first; end < found.size(); ++end) {
      const bool is_whole_name = first == 0 && end >= without_number.letters.size();
      if (outline.is_boundary[end] &&
          found[end] >= (is_whole_name ? name_part::office : name_part::staff))
        return true;
    }
  }
  return false;
}

}  // namespace resalehub
