#pragma once
/// The rules of a listing that concern moderation. A listing has two cases: one about the listing
/// itself, and one about an edit of its texts, which waits while the old texts stay on sale. Pure
/// functions for listing.cpp.

#include "actors/catalog/listing/listing.hpp"

namespace resalehub::listing {

bool is_hidden_by_moderation(phase of);
moderation::content content_of(const state& s);
/// Returns the case that keeps the listing or an edit of it hidden.
std::optional<moderation::case_id> hiding_case(const state& s);

/// Replaces the events of a decision to publish if the listing needs a review first.
void review_publication(const state& s, const moderation::screening& screened, const context& ctx,
                        decision<event>& d);
/// Decides an edit of a public listing; `e` has the fields that differ. Fields other than the texts
/// change at once. Setting a held text back to its public value withdraws the held edit.
result<decision<event>> review_edit(const state& s, const edit& c, edited e, const context& ctx);
/// Decides an edit of a listing that waits for a moderator. It publishes the listing if only the
/// safeguards had held it, and no longer do.
result<decision<event>> review_correction(const state& s, const edit& c, edited e);
decision<event> carry_out_verdict(const state& s, const moderation::verdict& c, const context& ctx);
/// Completes any decision, so that the pictures are hidden exactly while the listing is.
void report_hidden_pictures(const state& s, decision<event>& d);

}  // namespace resalehub::listing
