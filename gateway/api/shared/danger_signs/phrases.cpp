// A phrase is a row of steps, each with its alternatives: "send|give ~ your number !plate". A "~"
// allows a few other words of the sentence. A last step with "!" names words that must not follow.
// A last step "?" means that a question mark follows.
// The words are in lower case and have no accents; "e-mail" and "l'argent" are two words each.

#include <algorithm>
#include <unordered_map>

#include "gateway/api/shared/danger_signs/finders.hpp"

namespace resalehub::moderation {
namespace {

constexpr std::string_view qr_code_phrases =
    "scan|scanning|scanne|scannen|scannez|escanea|escanee|escanear|flashez|flashe ~ "
    "qr|qrcode|code|codigo;"
    "scanner le|ce qr|qrcode|code;"
    "qr|qrcode ~ scan|scannen|einscannen|abscannen|scanner|escanealo;";

constexpr std::string_view contact_request_phrases =
    "whatsapp|whatsap|watsapp|watsap|whatapp|wasap|guasap|wsp|telegram|viber|wechat|threema|"
    "whatssap;"
    "whats app;"
    "what s app;"
    "on|via|auf|uber|per|por|en|sur|par signal|snapchat|messenger;"
    "dm|message|add|write|contact|schreib|schreibe|escribeme|hablame|ecris|contacte|contactez ~ "
    "instagram|insta|facebook|discord|skype;"
    // English
    "send|give|share|leave|drop|provide|need|needs|have|get|what|whats|tell|enter|confirm|asks|"
    "asking|requires|wants|type|write ~ "
    "your|ur email|mail|e|gmail|number|digits !plate|bike|reader|scooter|of;"
    "your|ur phone|mobile|cell|telephone|contact|email|mail number|no|address|details|id;"
    "your|ur email|mail|number|phone please|pls|plz;"
    "your|ur email|mail|number ?;"
    "your|ur e mail ?;"
    "your|ur e mail address|please|pls;"
    "seller|sellers ~ email|mail;"
    "asks|asking|requires|need|needs ~ email|mail|phone address|number;"
    "talk|chat|continue|write|contact|deal ~ outside|off ~ app|platform|site|website;"
    "talk|chat|continue ~ by|via|over email|mail|e|sms;"
    // German
    "deine|ihre|eure|deiner|ihrer "
    "email|mail|e|mailadresse|emailadresse|nummer|nr|handynummer|handynr|telefonnummer|rufnummer|"
    "mobilnummer|kontaktdaten !bike|bikes|gitarre;"
    "brauche|benotige|braucht|verlangt|fragt|hast|haben|gib|schick ~ "
    "mailadresse|emailadresse|handynummer|telefonnummer;"
    "mail|email|nummer|handynummer|telefonnummer ~ verkaufers;"
    "schreib|schreibe|schreiben|kontaktiere|kontaktieren|melde|melden ~ per|eine|uber "
    "mail|email|e|sms;"
    "ausserhalb ~ app|plattform|seite;"
    // Spanish
    "tu|su|vuestro correo|email|mail|e|gmail;"
    "tu|su|ton|votre numero|num !de;"
    "tu|su|un|ton|votre numero de telefono|movil|celular|contacto|telephone|tel|portable|mobile;"
    "dame|pasame|dejame|das|pasas|dejas un telefono|correo|email;"
    "dame|deme|pasame|dejame|das|pasas|dejas|necesito|darme|pasarme|pide|cual ~ tu|su "
    "telefono|movil|celular|tlf;"
    "tu|su direccion de correo|email;"
    "correo|email|telefono|mail|numero ~ del|du vendedor|vendeur;"
    "escribeme|escribame|contactame|hablamos|hablemos ~ email|mail|correo|sms;"
    "fuera de ~ app|aplicacion|plataforma|web;"
    // French
    "ton|votre email|mail|e|courriel|06|tel;"
    "ton|votre|une adresse email|mail|e|electronique|courriel;"
    "tes|vos coordonnees !bancaires;"
    "contactez|contacte|ecrivez|ecris|repondez|discuter|continuer ~ par mail|email|e|sms|texto;"
    "hors|dehors ~ appli|application|plateforme|site;";

constexpr std::string_view outside_payment_phrases =
    "moneygram|paysafecard|paysafe|transcash|neosurf|usdt|bizum|paylib|wero|cvv|cvc|cryptogramme;"
    "iban !a|en|con|bien|muy|de|por;"  // also a Spanish verb
    "paypal|venmo|zelle|cashapp|revolut|uberweisung|transferencia|virement ?;"
    "western union;"
    "cash app;"
    "your|ur|dein|deinem|ihr|ihrem|tu|su password|passwort|kennwort|contrasena;"
    "ton|votre mot de passe;"
    "your|ur|my|deine|ihre|meine|dein|mein|tu|su|mi|ton|votre|mon "
    "iban|rib|paypal|venmo|zelle|cashapp|revolut;"
    "pay|send|you|u|by|via|through|per|uber|mit|du|sie|por|con|tienes|aceptas|par|avec|compte|vous "
    "paypal|venmo|zelle|cashapp|revolut|bitcoin|btc|crypto|twint;"
    "pay|you ~ with|in|on|using|use|have|take|accept "
    "paypal|venmo|zelle|cashapp|revolut|bitcoin|btc|crypto;"
    "paypal|pay|payment|send|zahle|zahlung|pago|paiement ~ friends|freunde|amigos|amis|proches ~ "
    "family|familie|familiares|familia|famille;"
    "paypal ~ friends|freunde|amigos|amigo|amis|proches|ff;"
    // English
    "bank|wire transfer;"
    "wire|transfer ~ money|deposit|amount ~ account|directly|first;"
    "pay|paying|payment ~ outside|off ~ app|platform|site|website|market;"
    "pay me|you directly|direct;"
    "avoid|skip|save ~ fees|commission;"
    "pay|payment|send|buy ~ gift|steam|itunes card|cards;"
    "send|mail ~ cashier|cashiers|certified ~ check|cheque;"
    "card|bank|banking details|number|information|info|data|login|credentials;"
    "your|ur account number|details;"
    "enter|verify|confirm|link|update ~ your card|password|pin|account;"
    "verification|confirmation|security|sms|digit code;"
    "send|tell|give|forward|read me|us the|that|your code !on|for|of;"
    "code|digits ~ you|u ~ got|received|receive|get;"
    "click|link|follow|open ~ receive|claim|release|get ~ money|payment|funds|payout;"
    "to receive|claim your money|payment|funds|payout;"
    "courier|agent|mover|driver ~ cash|envelope|money;"
    "pay ~ insurance|release|activation fee;"
    // German
    "per|via|als "
    "uberweisung|ueberweisung|bankuberweisung|vorkasse|echtzeituberweisung|sofortuberweisung;"
    "uberweise|uberweis|uberweisen ~ direkt|vorab|konto|anzahlung;"
    "direkt|vorab|anzahlung ~ uberweisen;"
    "bankdaten|kontodaten|bankverbindung|kontonummer|kartendaten|kartennummer|kreditkartendaten|"
    "kreditkartennummer|"
    "bestatigungscode|sicherheitscode|verifizierungscode|gutscheinkarte|gutscheinkarten;"
    "sparen|spart|umgehen ~ gebuhren|gebuhr|provision;"
    "gebuhren|gebuhr ~ sparen|umgehen;"
    "schick|schicke|schicken|nenne|nennen|sag|gib ~ den|die code|tan|pin;"
    "um ~ geld|zahlung ~ erhalten|empfangen;"
    "bestatigen|bestatige|verifizieren|verifiziere ~ karte|kreditkarte|konto|zahlungseingang;"
    "kurier|spedition ~ geld|bargeld|umschlag;"
    // Spanish
    "por|una|mediante transferencia;"
    "datos bancarios;"
    "datos|numero de ~ tarjeta|cuenta;"
    "pago|pagar|pagas|pagame|hacemos|hacerlo por fuera;"
    "ahorrar|ahorramos|ahorrarnos|evitar|evitamos ~ comision|comisiones;"
    "codigo|code de "
    "verificacion|confirmacion|seguridad|verification|confirmation|securite|validation;"
    "dime|dame|pasame|enviame|mandame ~ codigo !postal|de;"
    "para recibir|cobrar ~ dinero|pago|fondos;"
    "verifique|verifica|confirme|confirma|introduce|introduzca tu|su tarjeta|cuenta;"
    "mensajero|transportista ~ dinero|efectivo;"
    // French
    "par|un virement|mandat;"
    "coordonnees|informations|donnees|identifiants bancaires;"
    "numero de ~ carte|compte;"
    "coupon|coupons|recharge|recharges pcs;"
    "eviter|evite|economiser ~ frais|commission !de|d;"
    "donnez|donne|envoyez|envoie|communiquez|transmettez ~ code !postal|de|d;"
    "pour recevoir|debloquer|encaisser ~ argent|paiement|fonds;"
    "confirmez|verifiez|validez|saisissez|entrez votre carte|compte;"
    "coursier|livreur|transporteur ~ argent|especes|enveloppe;";

/// "No bank transfer" proposes nothing.
const known_words words_that_negate{"no not never kein keine nicht sin ni pas sans"};

/// Recognises a seller's "If you are interested, leave your number", which is usual in an ad.
bool invites_buyers(plain_words words) {
  static const known_words conditions{"if"};
  for (std::size_t at = 0; at < words.size(); ++at)
    if (words[at].text == "interested" && conditions.has_one_before(words, at, 4)) return true;
  return false;
}

struct phrase_step {
  danger_sign sign;
  std::size_t distance_max;  ///< in words, from the previous step; 0 in a first step
  bool is_last = false;
  bool ends_question = false;
  std::vector<std::string_view> not_before = {};
};

struct phrase_index {
  std::vector<phrase_step> steps;
  /// In descending order, so that one word does not take two steps of a phrase.
  std::unordered_map<std::string_view, std::vector<std::size_t>> steps_by_word;

  void add(danger_sign sign, std::string_view phrase) {
    std::size_t distance_max = 0;
    for (const auto part : split_list(phrase, ' ')) {
      if (part == "~") {
        distance_max = 4;
      } else if (part == "?") {
        steps.back().ends_question = true;
      } else if (part[0] == '!') {
        steps.back().not_before = split_list(part.substr(1), '|');
      } else {
        for (const auto word : split_list(part, '|')) {
          auto& numbers = steps_by_word[word];
          numbers.insert(numbers.begin(), steps.size());
        }
        steps.push_back({.sign = sign, .distance_max = distance_max});
        distance_max = 1;
      }
    }
    steps.back().is_last = true;
  }
};

const phrase_index all_phrases = [] {
  phrase_index index;
  for (const auto& [sign, phrases] : {std::pair{danger_sign::qr_code, qr_code_phrases},
                                      {danger_sign::contact_request, contact_request_phrases},
                                      {danger_sign::outside_payment, outside_payment_phrases}})
    for (const auto phrase : split_list(phrases, ';')) index.add(sign, phrase);
  return index;
}();

}  // namespace

void find_phrases(plain_words words, std::vector<danger_sign>& signs) {
  // For each step, the position after the last word that took it.
  std::vector<std::uint32_t> ends(all_phrases.steps.size());
  std::size_t sentence = 0;
  bool asks_for_number = false;
  for (std::uint32_t at = 0; at < words.size(); ++at) {
    const auto& word = words[at];
    const bool follows_space = word.before == " ";
    if (!follows_space && word.before.find_first_of(".!?") != word.before.npos) sentence = at;
    const auto found = all_phrases.steps_by_word.find(word.text);
    if (found == all_phrases.steps_by_word.end()) continue;
    const bool is_negated = follows_space && words_that_negate.has_one_before(words, at, 1);
    const auto next = at + 1 < words.size() && word.after.size() == 1 ? words[at + 1].text : "";
    for (const auto number : found->second) {
      const auto& step = all_phrases.steps[number];
      const bool fits = step.distance_max == 0 ? !is_negated
                                               : ends[number - 1] > sentence &&
                                                     at - ends[number - 1] < step.distance_max;
      if (!fits || (step.ends_question && word.after.find('?') == word.after.npos)) continue;
      ends[number] = at + 1;
      if (!step.is_last || std::ranges::count(step.not_before, next) > 0) continue;
      if (step.sign == danger_sign::contact_request && word.text == "number")
        asks_for_number = true;
      else signs.push_back(step.sign);
    }
  }
  if (asks_for_number && !invites_buyers(words)) signs.push_back(danger_sign::contact_request);
}

}  // namespace resalehub::moderation
