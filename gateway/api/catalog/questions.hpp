#pragma once
/// Hides the public texts of people who are suspended or banned for fraud. Every handler that
/// returns the questions of other people calls it, on the request's coroutine. The accounts are
/// read each time, so a reinstatement brings the texts back.

#include <vector>

#include "actors/catalog/question.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Leaves out the questions and the answers of such people, except for the caller's own.
task<result<std::vector<question::view>>> hide_questions_of_fraud(
    const request_context& context, std::vector<question::view> questions);

}  // namespace resalehub
