#pragma once
/// How an entity gives the reasons for a restriction that it imposes on a person
/// (docs/rules/moderation.md). It sends the `statement` to a new restriction entity, which
/// notifies the person and takes their appeal. The id follows from the issuer and its version, so a
/// repeated delivery makes no second statement. Values and pure functions, any thread.

#include "actors/market/moderation.hpp"

namespace resalehub::restriction {

using restriction_id = id<kind_prefix{"rst"}.packed>;

/// Article 20 of the Digital Services Act asks for six months, which have at most this many days.
inline constexpr milliseconds complaint_period = std::chrono::days{184};

BOOST_DEFINE_ENUM_CLASS(measure, content_removed, changes_requested, account_suspended,
                        account_banned, payouts_stopped)
BOOST_DEFINE_ENUM_CLASS(ground, terms, law)
BOOST_DEFINE_ENUM_CLASS(category, spam, fraud, abuse, prohibited_items, contact_details, other,
                        tax_data, linked_account)
BOOST_DEFINE_ENUM_CLASS(source, own_initiative, notice)
/// `decision` means that no person has taken part.
BOOST_DEFINE_ENUM_CLASS(automation, none, detection, decision)

/// The clause of the terms or the provision of the law.
using reference_text = personal<text<1, 200>>;
using reasons_text = personal<text<1, 1000, text_form::paragraph>>;

//! The content that a restriction concerns.
struct restricted_content {
  moderation::content_kind kind;  //!< The type of content; `message` is a chat message.
  personal<std::string> excerpt;  //!< The start of the content's text. May be empty.
  moderation::case_id case_id;    //!< Names the moderation case in `/v1/cases/{id}`.
};
RESALEHUB_DESCRIBE(restricted_content, kind, excerpt, case_id)

//! A statement of reasons (Article 17(3) of the Digital Services Act).
struct statement {
  //! The restriction imposed. It holds in all countries until it is ended.
  restriction::measure measure;
  //! The kind of reason. `tax_data`: tax data is overdue; `linked_account`: a suspended or banned
  //! person has used the same bank account.
  restriction::category category;
  //! Whether the measure rests on the market's terms or on the law.
  restriction::ground ground = ground::terms;
  //! The clause of the terms or the provision of the law. Null if none was named.
  std::optional<reference_text> reference = {};
  //! The facts behind the decision. Null if `category` alone states them.
  std::optional<reasons_text> facts = {};
  //! `notice` if a report or a visitor's notice led to the decision.
  restriction::source source = source::own_initiative;
  //! `detection`: software found the cause, and a person decided. `decision`: no person took part.
  restriction::automation automation = automation::none;
  //! Null if the measure concerns the account or its payouts.
  std::optional<restricted_content> content = {};
  //! The deciding moderator. Null except for staff, and for an automatic decision.
  std::optional<user_id> moderator_id = {};
};
RESALEHUB_DESCRIBE(statement, measure, category, ground, reference, facts, source, automation,
                   content, moderator_id)

/// A restriction only moves to later phases, because deliveries are not ordered.
enum class phase {
  absent,
  in_force,
  appealed,
  upheld,
  ended,     ///< lifted or replaced, without a decision on an appeal
  reversed,  ///< the appeal was successful
};
BOOST_DESCRIBE_ENUM(phase, absent, in_force, appealed, upheld, ended, reversed)

// -- commands of the issuer: the reply is empty ---------------------------------------------------

struct issue {
  user_id person;
  restriction::statement statement;
};
/// Any issuer reports the end. A moderation case also reports its appeal and the decision on it.
struct advance {
  user_id person;
  phase to;
  std::optional<reasons_text> text = {};  ///< of the appeal, or of the decision on it
};
RESALEHUB_DESCRIBE(issue, person, statement)
RESALEHUB_DESCRIBE(advance, person, to, text)

/// A restriction sends this to the issuer of `payouts_stopped` after a successful appeal. The
/// issuer lets the payouts go on if the caller is its present restriction. The reply is empty.
struct lift {};

/// Adds the effect that issues the statement, and returns the id that the issuer must store. A
/// decision may call it once, and must have an event.
restriction_id impose(const user_id& person, const statement& reasons, const context& ctx,
                      std::vector<effect>& effects);

send report_phase(const restriction_id& id, const user_id& person, phase to,
                  const std::optional<reasons_text>& text = {});

/// Refuses a legal ground that names no provision.
std::optional<problem> check_ground(const std::optional<ground>& chosen,
                                    const std::optional<reference_text>& reference);

/// Refuses a statement for which neither its author nor the settings name a
/// clause of the terms.
std::optional<problem> check_clause(const statement& reasons,
                                    const market::active_settings& settings);

}  // namespace resalehub::restriction
