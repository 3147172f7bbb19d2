#include "gateway/providers/sandbox_post/label_pdf.hpp"

#include <unicode/translit.h>
#include <unicode/uchar.h>

#include <algorithm>
#include <memory>

#include "actors/sandbox/sandbox_carrier.hpp"
#include "base/text.hpp"

namespace resalehub::sandbox_post {
namespace {

// All lengths are in tenths of a point, from the lower left corner.
constexpr int page_width = 2976;
constexpr int page_height = 4195;
constexpr int margin = 200;
constexpr int text_width = page_width - 2 * margin;

std::string operands(std::initializer_list<int> numbers) {
  std::string out;
  for (const int one : numbers) out += std::to_string(one) + ' ';
  return out;
}

std::string rectangle(int x, int y, int width, int height) {
  return operands({x, y, width, height}) + "re f\n";
}

// -- text -----------------------------------------------------------------------------------------

/// The font has ASCII and Latin-1 at their codes, and these glyphs from the code 1 on.
constexpr std::pair<char16_t, std::string_view> further_glyphs[] = {{u'\u0300', "grave"},
                                                                    {u'\u0301', "acute"},
                                                                    {u'\u0302', "circumflex"},
                                                                    {u'\u0303', "tilde"},
                                                                    {u'\u0304', "macron"},
                                                                    {u'\u0306', "breve"},
                                                                    {u'\u0307', "dotaccent"},
                                                                    {u'\u0308', "dieresis"},
                                                                    {u'\u030a', "ring"},
                                                                    {u'\u030b', "hungarumlaut"},
                                                                    {u'\u030c', "caron"},
                                                                    {u'\u0323', "dotaccent"},
                                                                    {u'\u0326', "cedilla"},
                                                                    {u'\u0327', "cedilla"},
                                                                    {u'\u0328', "ogonek"},
                                                                    {u'ı', "dotlessi"},
                                                                    {u'Ł', "Lslash"},
                                                                    {u'ł', "lslash"},
                                                                    {u'Œ', "OE"},
                                                                    {u'œ', "oe"},
                                                                    {u'Đ', "Eth"}};

std::optional<char> code_in_font(char16_t letter) {
  if ((letter >= 0x20 && letter < 0x7f) || (letter >= 0xa0 && letter <= 0xff))
    return static_cast<char>(letter);
  for (std::size_t n = 0; n < std::size(further_glyphs); ++n)
    if (further_glyphs[n].first == letter) return static_cast<char>(n + 1);
  return std::nullopt;
}

constexpr int accent_height_percent = 18;

/// One place of the monospaced font. Accents are printed over the letter.
struct cell {
  char letter;
  int rise_percent = 0;                            ///< of the next accent above the letter
  std::vector<std::pair<char, int>> accents = {};  ///< each with its rise
};

void add_accent(cell& to, char16_t mark, char glyph) {
  constexpr int dot_below_rise_percent = -85;
  if (mark >= u'\u0323') {
    to.accents.emplace_back(glyph, mark == u'\u0323' ? dot_below_rise_percent : 0);
    return;
  }
  if (to.letter == 'i') to.letter = code_in_font(u'ı').value_or('i');
  to.accents.emplace_back(glyph, to.rise_percent);
  to.rise_percent += accent_height_percent;
}

std::vector<cell> to_cells(icu::UnicodeString text) {
  thread_local const auto to_latin = [] {
    UErrorCode status = U_ZERO_ERROR;
    return std::unique_ptr<const icu::Transliterator>{icu::Transliterator::createInstance(
        u"Any-Latin; [^\\u0000-\\u00ff] NFD; [^\\u0000-\\u00ff[:Mn:]ıŁłŒœĐ] Latin-ASCII",
        UTRANS_FORWARD, status)};
  }();
  if (to_latin) to_latin->transliterate(text);
  std::vector<cell> cells;
  for (int n = 0; n < text.length(); n = text.moveIndex32(n, 1)) {
    const auto code = code_in_font(text[n]);
    if (u_charType(text.char32At(n)) != U_NON_SPACING_MARK) {
      const bool is_tall =
          u_isupper(text[n]) || icu::UnicodeString{u"bdfhklt"}.indexOf(text[n]) >= 0;
      cells.push_back({code.value_or('?'), is_tall ? accent_height_percent : 0});
    } else if (code && !cells.empty()) {
      add_accent(cells.back(), text[n], *code);
    }
  }
  return cells;
}

/// Prints one line with its baseline at `y`. A long line gets smaller, then narrower letters.
std::string text_line(const std::string& text, int y, int size, int x = margin) {
  const auto original = icu::UnicodeString::fromUTF8(text);
  const auto cells = to_cells(original);
  if (cells.empty()) return {};
  const auto count = static_cast<int>(cells.size());
  size = std::clamp(text_width * 10 / (6 * count), size * 2 / 3, size);
  const auto width_percent = std::clamp(text_width * 1000 / (6 * count * size), 1, 100);
  std::string utf16 = "\xfe\xff";
  for (int n = 0; n < original.length(); ++n)
    utf16 += {static_cast<char>(original[n] >> 8), static_cast<char>(original[n] & 0xff)};
  auto out = "BT /F " + operands({size}) + "Tf " + operands({width_percent}) + "Tz " +
             operands({x, y}) + "Td /Span <</ActualText <" + to_hex(utf16) + ">>> BDC <";
  for (const auto& one : cells) {
    out += to_hex({&one.letter, 1});
    for (const auto& [accent, rise_percent] : one.accents)
      out += "> Tj " + operands({size * rise_percent / 100}) + "Ts [600 <" + to_hex({&accent, 1}) +
             ">] TJ 0 Ts <";
  }
  return out + "> Tj EMC ET\n";
}

/// Prints the lines that are not empty, from `y` downwards.
std::string text_block(const std::vector<std::string>& lines, int y, int size) {
  std::string out;
  for (const auto& line : lines) {
    if (trimmed(line).empty()) continue;
    out += text_line(std::string{trimmed(line)}, y, size);
    y -= size * 5 / 4;
  }
  return out;
}

std::vector<std::string> lines_of(const carrier_port::party& who) {
  return {who.name, who.line1, who.line2, who.postal_code + ' ' + who.city,
          who.region + ' ' + who.country};
}

// -- the barcode ----------------------------------------------------------------------------------

/// The widths of the bars and spaces of each symbol of Code 128 (ISO/IEC 15417), by its value.
constexpr std::string_view symbol_widths[] = {
    "212222", "222122", "222221", "121223", "121322", "131222", "122213", "122312", "132212",
    "221213", "221312", "231212", "112232", "122132", "122231", "113222", "123122", "123221",
    "223211", "221132", "221231", "213212", "223112", "312131", "311222", "321122", "321221",
    "312212", "322112", "322211", "212123", "212321", "232121", "111323", "131123", "131321",
    "112313", "132113", "132311", "211313", "231113", "231311", "112133", "112331", "132131",
    "113123", "113321", "133121", "313121", "211331", "231131", "213113", "213311", "213131",
    "311123", "311321", "331121", "312113", "312311", "332111", "314111", "221411", "431111",
    "111224", "111422", "121124", "121421", "141122", "141221", "112214", "112412", "122114",
    "122411", "142112", "142211", "241211", "221114", "413111", "241112", "134111", "111242",
    "121142", "121241", "114212", "124112", "124211", "411212", "421112", "421211", "212141",
    "214121", "412121", "111143", "111341", "131141", "114113", "114311", "411113", "411311",
    "113141", "114131", "311141", "411131"};
constexpr std::string_view start_b_widths = "211214";
constexpr std::size_t start_b_value = 104;
constexpr std::string_view stop_widths = "2331112";

std::string barcode(const std::string& text, int y, int height) {
  std::string widths{start_b_widths};
  auto sum = start_b_value;
  for (std::size_t n = 0; n < text.size(); ++n) {
    const auto value = static_cast<std::size_t>(std::clamp<char>(text[n], ' ', '~') - ' ');
    widths += symbol_widths[value];
    sum += value * (n + 1);
  }
  widths.append(symbol_widths[sum % std::size(symbol_widths)]).append(stop_widths);
  const auto modules = 11 * static_cast<int>(text.size()) + 35;
  const auto module = text_width / modules;
  int x = (page_width - modules * module) / 2;
  std::string out;
  for (std::size_t n = 0; n < widths.size(); ++n) {
    const auto width = (widths[n] - '0') * module;
    if (n % 2 == 0) out += rectangle(x, y, width, height);
    x += width;
  }
  return out;
}

// -- the file -------------------------------------------------------------------------------------

std::string to_pdf(const std::string& page) {
  std::string differences;
  for (const auto& glyph : further_glyphs) differences.append(" /").append(glyph.second);
  const std::string objects[] = {
      "<</Type /Catalog /Pages 2 0 R>>", "<</Type /Pages /Kids [3 0 R] /Count 1>>",
      ("<</Type /Page /Parent 2 0 R /MediaBox [0 0 297.6 419.5] /Contents 4 0 R "
       "/Resources <</Font <</F 5 0 R>>>>>>"),
      "<</Length " + std::to_string(page.size()) + ">>\nstream\n" + page + "\nendstream",
      "<</Type /Font /Subtype /Type1 /BaseFont /Courier-Bold /Encoding "
      "<</BaseEncoding /WinAnsiEncoding /Differences [1" +
          differences + "]>>>>"};
  std::string out = "%PDF-1.5\n";
  std::string offsets = "0000000000 65535 f \n";
  int number = 0;
  for (const auto& object : objects) {
    offsets += std::to_string(10'000'000'000 + out.size()).substr(1) + " 00000 n \n";
    out += std::to_string(++number) + " 0 obj\n" + object + "\nendobj\n";
  }
  const auto size = std::to_string(number + 1);
  return out + "xref\n0 " + size + '\n' + offsets + "trailer\n<</Size " + size +
         " /Root 1 0 R>>\nstartxref\n" + std::to_string(out.size()) + "\n%%EOF\n";
}

}  // namespace

std::string draw_label(const carrier_port::parcel& parcel, const std::string& tracking_number) {
  const auto rule = [](int y) { return rectangle(margin, y, text_width, 12); };
  auto recipient = lines_of(parcel.to);
  if (const auto& point = parcel.pickup_point)
    recipient = {parcel.to.name, point->name.value, point->street.value,
                 point->postal_code.value + ' ' + point->city.value, point->country.value};
  const auto measures = std::to_string(parcel.weight_grams) + " g, " +
                        std::to_string(parcel.length_cm) + " x " + std::to_string(parcel.width_cm) +
                        " x " + std::to_string(parcel.height_cm) + " cm";
  const std::string title{sandbox_carrier::carrier_name};
  const auto number_width = static_cast<int>(tracking_number.size()) * 84;

  std::string page = "0.1 0 0 0.1 0 0 cm\n";
  page += rectangle(margin, page_height - margin - 400, text_width, 400) + "1 g\n";
  page +=
      text_line(parcel.is_return ? title + " RETURN" : title, 3740, 200, margin + 100) + "0 g\n";
  page += text_line("FROM", 3430, 70) + text_block(lines_of(parcel.from), 3300, 90) + rule(2750);
  page += text_line(parcel.pickup_point ? "TO A PICK-UP POINT" : "TO", 2600, 70);
  page += text_block(recipient, 2400, 140) + rule(1570);
  page += text_line(measures, 1420, 90) + rule(1320) + barcode(tracking_number, 600, 600);
  page += text_line(tracking_number, 430, 140, (page_width - number_width) / 2);
  page += text_line("A test label. No carrier accepts it.", margin, 80, 624);
  return to_pdf(page);
}

}  // namespace resalehub::sandbox_post
