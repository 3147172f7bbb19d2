#pragma once
/// The statement of reasons that follows from the decision of a case. Pure functions for
/// moderation_case.cpp.

#include "actors/staff/moderation_case.hpp"

namespace resalehub::moderation_case {

/// For the content that a rule has blocked. The names of the rules stand for the clause.
restriction::statement statement_of_block(const moderation::submission& blocked);

/// For the content that a moderator hides.
restriction::statement statement_of_ruling(const state& s, const decide_& ruled);

}  // namespace resalehub::moderation_case
