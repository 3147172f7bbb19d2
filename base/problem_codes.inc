// Every problem code: name, HTTP status, whether the same request may succeed later, title, and what
// the client should do. Responses contain name and title; GET /problems/<name> shows all of it.
// Codes are stored and sent by name: add and reorder rows as you like, but never rename one.
// clang-format off
RESALEHUB_CODE(malformed_json, 400, false, "The body is not valid JSON",
    "Correct the JSON. The detail says at which byte it went wrong.")
RESALEHUB_CODE(duplicate_key, 400, false, "A JSON object contains the same key twice",
    "Send each key of an object once.")
RESALEHUB_CODE(json_too_deep, 400, false, "The JSON is nested too deeply",
    "Send a body with fewer levels. The API document describes the expected body.")
RESALEHUB_CODE(unknown_parameter, 400, false, "The query parameter does not exist",
    "Remove the parameter that the detail names, or correct its spelling.")
RESALEHUB_CODE(invalid_parameter, 400, false, "A query parameter has an invalid value",
    "Correct the parameter that the detail names.")
RESALEHUB_CODE(invalid_cursor, 400, false, "The cursor does not belong to this list",
    "Use a cursor only with the list, the filters and the account that it was returned for. Request the first page without a cursor.")
RESALEHUB_CODE(idempotency_key_required, 400, false, "The Idempotency-Key header is missing",
    "Send a new random key with each new request, and the same key when you retry it.")
RESALEHUB_CODE(malformed_request, 400, false, "The request is malformed",
    "Correct what the detail describes.")
RESALEHUB_CODE(ambiguous_framing, 400, false, "The length of the body is ambiguous",
    "Send either one Content-Length header or Transfer-Encoding: chunked, not both.")
RESALEHUB_CODE(malformed_chunk, 400, false, "A chunk of the body is malformed",
    "Correct the chunked transfer coding, or send the body with a Content-Length header.")
RESALEHUB_CODE(trailers_not_allowed, 400, false, "Trailer fields are not supported",
    "Send all header fields before the body.")
RESALEHUB_CODE(missing_host, 400, false, "The Host header is missing",
    "Send exactly one Host header.")
RESALEHUB_CODE(unexpected_body, 400, false, "This request must not have a body",
    "Send the request without a body.")
RESALEHUB_CODE(invalid_signature, 400, false, "The signature of the webhook is wrong or too old",
    "Sign the unchanged body with the current secret, and check the clocks of both sides.")
RESALEHUB_CODE(unauthenticated, 401, false, "You are not signed in",
    "Sign in and send the access token in the header Authorization: Bearer.")
RESALEHUB_CODE(token_expired, 401, false, "The access token has expired",
    "Exchange your refresh token for new tokens, then send the request again.")
RESALEHUB_CODE(session_revoked, 401, false, "The session has ended",
    "Sign in again.")
RESALEHUB_CODE(invalid_otp, 401, false, "The one-time code is wrong or no longer valid",
    "Enter the code again, or request a new one.")
RESALEHUB_CODE(payment_declined, 402, false, "The payment was declined",
    "Choose another payment method. You were not charged.")
RESALEHUB_CODE(payment_refused, 402, false, "The payment provider refused the request before any bank saw it",
    "Enter the payment method again, or tell the operator, whose log has the reason. You were not charged.")
RESALEHUB_CODE(listing_fee_required, 402, false, "You have no free listing left in this category",
    "Pay the fee for this listing or buy a pass, then repeat the request with a new idempotency key.")
RESALEHUB_CODE(payment_action_required, 402, false, "The payment has to be confirmed by its owner",
    "Confirm the payment with your bank, or choose another payment method.")
RESALEHUB_CODE(forbidden, 403, false, "You are not allowed to do this",
    "The detail gives the reason. Sign in with another account if you have one that may do it.")
RESALEHUB_CODE(origin_not_allowed, 403, false, "Pages of this web site may not use the API",
    "Ask the operator to add the site to the option http.origins.")
RESALEHUB_CODE(not_verified, 403, false, "The e-mail address or phone number is not verified",
    "Request a one-time code from POST /v1/auth/otp, and enter it.")
RESALEHUB_CODE(proof_required, 403, false, "This change needs a fresh proof of your identity",
    "Enter a one-time code with the purpose reauthenticate, then send the request again.")
RESALEHUB_CODE(second_factor_required, 403, false, "Staff need a second factor for this",
    "Prove a passkey or a code of your authenticator app, then send the request again.")
RESALEHUB_CODE(last_second_factor, 403, false, "Staff cannot remove their last second factor",
    "Add another passkey or an authenticator app first.")
RESALEHUB_CODE(signup_denied, 403, false, "The marketplace does not accept this account",
    "The member meta gives the reason: domain, invitation or hook.")
RESALEHUB_CODE(seller_not_ready, 403, false, "You have no seller account",
    "Open a seller account first.")
RESALEHUB_CODE(user_blocked, 403, false, "One of you has blocked the other",
    "You cannot contact this person until the block is removed.")
RESALEHUB_CODE(account_suspended, 403, false, "The account is suspended",
    "Contact the operator of the marketplace.")
RESALEHUB_CODE(members_only, 403, false, "The market admits only members to this",
    "Use an invitation, or ask the staff of the market for approval.")
RESALEHUB_CODE(work_required, 403, false, "The request needs a proof of work",
    "Solve a challenge of GET /v1/challenge, and send the request again with the header Altcha.")
RESALEHUB_CODE(not_found, 404, false, "This does not exist",
    "Check the address. What belongs to somebody else is also answered with this code.")
RESALEHUB_CODE(method_not_allowed, 405, false, "This address does not support the HTTP method",
    "Use one of the methods in the Allow header.")
RESALEHUB_CODE(not_acceptable, 406, false, "The response is only available as JSON",
    "Send the header Accept: application/json, or none.")
RESALEHUB_CODE(request_timeout, 408, true, "The request took too long to arrive",
    "Send the request again on a new connection.")
RESALEHUB_CODE(insufficient_stock, 409, false, "Not enough items are left",
    "Order fewer. The member meta says which listing it is and how many are available.")
RESALEHUB_CODE(already_exists, 409, false, "It already exists",
    "Use the existing one, or choose another name or id.")
RESALEHUB_CODE(invalid_transition, 409, false, "This is not possible in the current state",
    "Read the current state. It may have changed since you last saw it.")
RESALEHUB_CODE(lease_lost, 409, false, "The lease has ended",
    "Pull again. Events that were not acknowledged are delivered again.")
RESALEHUB_CODE(reservation_expired, 409, false, "The reservation has expired",
    "Start a new checkout. The items are for sale again.")
RESALEHUB_CODE(idempotency_in_progress, 409, true, "The first request with this Idempotency-Key is still running",
    "Send the same request with the same key again in a moment to get its result.")
RESALEHUB_CODE(money_open, 409, false, "The account still has open orders or money",
               "Wait until the orders are closed and the balance is paid out, then try again.")
RESALEHUB_CODE(price_changed, 409, false, "The price has changed",
    "Show the new price, which is in the member meta, and ask the buyer to confirm it.")
RESALEHUB_CODE(seller_changed, 409, false, "The seller has become private or a business",
    "Read the seller's profile again, show it, and ask the buyer to confirm the purchase.")
RESALEHUB_CODE(payment_pending, 409, false, "A payment for this purchase has no outcome yet",
    "Do not pay again. Follow the checkout, or the one that meta.checkout_id names: it completes by itself when the money arrives.")
RESALEHUB_CODE(checkout_completed, 409, false, "The purchase is already complete",
    "Nothing is left to do: the orders exist. Start a new cart to buy more.")
RESALEHUB_CODE(currency_mismatch, 409, false, "The prices are in different currencies",
    "Buy items with different currencies in separate carts.")
RESALEHUB_CODE(delivery_unavailable, 409, false, "The items cannot be delivered this way",
    "The member meta names the seller and the country. Choose another address or method.")
RESALEHUB_CODE(coupon_unavailable, 409, false, "The coupon cannot be used",
    "The member meta names the coupon and the reason. Buy without this coupon.")
RESALEHUB_CODE(too_much_reserved, 409, false, "Too many pieces are reserved without a payment",
    "Pay or cancel your open checkouts, or buy fewer pieces at once. meta.limit has the limit.")
RESALEHUB_CODE(cursor_expired, 410, false, "The cursor has expired",
    "Request the list from its first page.")
RESALEHUB_CODE(market_restored, 410, false, "The market was restored to an earlier moment",
    "Events after the moment in the member meta are lost, and their numbers are used again. Continue after your last event that is not later than that moment.")
RESALEHUB_CODE(events_deleted, 410, false, "These events were deleted because of their age",
    "Read the current state of what you follow, and continue with the oldest event that is kept.")
RESALEHUB_CODE(upload_url_used, 410, false, "The upload address was already used",
    "Complete the upload to get its result, or start a new upload.")
RESALEHUB_CODE(gone, 410, false, "This no longer exists",
    "It was removed and does not come back.")
RESALEHUB_CODE(length_required, 411, false, "The request has no body length",
    "Send a Content-Length header, or use Transfer-Encoding: chunked.")
RESALEHUB_CODE(version_conflict, 412, false, "It was changed in the meantime",
    "Read the current version, apply your change to it, and send its ETag as If-Match.")
RESALEHUB_CODE(version_required, 428, false, "The change does not say which version it is based on",
    "Read the current version, and send its ETag as If-Match.")
RESALEHUB_CODE(payload_too_large, 413, false, "The body is too large",
    "Send a smaller body.")
RESALEHUB_CODE(uri_too_long, 414, false, "The address of the request is too long",
    "Shorten the query.")
RESALEHUB_CODE(unsupported_media, 415, false, "The media type of the body is not supported",
    "Send JSON with the header Content-Type: application/json, without compression. Upload pictures as plain JPEG, PNG or WebP.")
RESALEHUB_CODE(range_not_satisfiable, 416, false, "The range lies outside of the file",
    "The Content-Range header has the size of the file. Request a range within it.")
RESALEHUB_CODE(expectation_failed, 417, false, "The Expect header is not supported",
    "Send Expect: 100-continue, or no Expect header.")
RESALEHUB_CODE(misdirected_request, 421, false, "This server is not responsible for the host name",
    "Check the address. The operator lists the accepted names in the option http.names.")
RESALEHUB_CODE(validation_failed, 422, false, "Some fields are invalid",
    "Correct the fields that the member errors lists.")
RESALEHUB_CODE(upload_mismatch, 422, false, "The file is not the one that was announced",
    "Send the file whose size and SHA-256 hash you gave when you started the upload.")
RESALEHUB_CODE(image_too_large, 422, false, "The picture has too many pixels or needs too much memory",
    "Scale the picture down and upload it again.")
RESALEHUB_CODE(image_damaged, 422, false, "The picture is incomplete or cannot be decoded",
    "Save the picture again as JPEG, PNG or WebP, and upload that file.")
RESALEHUB_CODE(unknown_field, 422, false, "The body contains an unknown field",
    "Remove the fields that the member errors lists, or correct their spelling.")
RESALEHUB_CODE(out_of_range, 422, false, "A value is out of range",
    "Use a value within the range that the detail gives.")
RESALEHUB_CODE(invalid_sequence, 422, false, "The sequence number does not exist in this channel",
    "Use a sequence number that you received from this channel.")
RESALEHUB_CODE(limit_exceeded, 422, false, "A limit is reached",
    "The detail names the limit. Remove something first, or use less.")
RESALEHUB_CODE(idempotency_key_reused, 422, false, "The Idempotency-Key was already used for another request",
    "Use a new key for each new request.")
RESALEHUB_CODE(amount_too_small, 422, false, "The total is below the smallest amount that the payment provider takes",
    "Buy more at once. The member meta has the smallest amount.")
RESALEHUB_CODE(refund_exceeds_captured, 422, false, "The refund is larger than what is left of the payment",
    "Refund less. The member meta says how much can still be refunded.")
RESALEHUB_CODE(name_reserved, 422, false, "The name could be mistaken for the market or its staff",
    "Choose another name.")
RESALEHUB_CODE(email_domain_refused, 422, false, "The market accepts no throwaway mail addresses",
    "Use another e-mail address.")
RESALEHUB_CODE(content_blocked, 422, false, "The text is against the rules of the marketplace",
    "Change the text and send it again.")
RESALEHUB_CODE(credit_exhausted, 409, false, "The market advances no more money to this person",
    "Send the parcel without a label, or ask the seller to cancel. Earnings that pay a debt make room again.")
RESALEHUB_CODE(wrong_pickup_code, 422, false, "The pick-up code is wrong",
    "Ask the buyer for the code. If no tries are left, the buyer has to confirm the receipt instead.")
RESALEHUB_CODE(order_in_dispute, 423, false, "A dispute or a chargeback about this order is open",
    "Propose the refund in the dispute, or wait until the case is decided.")
RESALEHUB_CODE(upgrade_required, 426, false, "This address only accepts WebSocket connections",
    "Connect with a WebSocket client, version 13, and the subprotocol that the API document names.")
RESALEHUB_CODE(rate_limited, 429, true, "Too many requests",
    "Wait as long as the Retry-After header says.")
RESALEHUB_CODE(otp_locked, 429, false, "Too many wrong one-time codes were entered",
    "Wait as long as the Retry-After header says, then request a new code.")
RESALEHUB_CODE(header_fields_too_large, 431, false, "The request header is too large",
    "Send fewer or shorter header fields, for example fewer cookies.")
RESALEHUB_CODE(internal, 500, false, "Something went wrong on our side",
    "The member effect says whether the request may have been carried out. If it is unknown, send the request again with the same Idempotency-Key.")
RESALEHUB_CODE(not_implemented, 501, false, "The HTTP method is unknown",
    "Use a method that the API document lists.")
RESALEHUB_CODE(unsupported_transfer_coding, 501, false, "The transfer coding is not supported",
    "Use Transfer-Encoding: chunked, or a Content-Length header.")
RESALEHUB_CODE(provider_error, 502, true, "An external service, such as the payment provider, failed",
    "Send the same request with the same Idempotency-Key again later.")
RESALEHUB_CODE(shard_unavailable, 503, true, "A part of the data is temporarily unavailable",
    "Send the request again in a few seconds.")
RESALEHUB_CODE(projection_lagging, 503, true, "The search index lacks recent changes",
    "Send the request again. meta.lag is the number of log entries and listings that are missing.")
RESALEHUB_CODE(index_building, 503, true, "The search index is being built",
    "Send the request again in a few seconds. meta.percent says how far it is.")
RESALEHUB_CODE(overloaded, 503, true, "The server is overloaded",
    "Wait as long as the Retry-After header says, then send the request again.")
RESALEHUB_CODE(deadline_exceeded, 504, true, "The request took too long to process",
    "It may still be carried out. Send it again with the same Idempotency-Key to get its result.")
RESALEHUB_CODE(http_version_not_supported, 505, false, "The HTTP version is not supported",
    "Use HTTP/1.1.")
RESALEHUB_CODE(insufficient_storage, 507, true, "The server has no storage space left",
    "Try again later. The operator has to free or add disk space.")
// clang-format on
