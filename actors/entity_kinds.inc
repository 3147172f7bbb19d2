// Every kind of entity: its namespace, and the function in gateway/api/ that returns the routes of
// its resource (`no_routes` if clients cannot reach it).
ENTITY_KIND(user, user_routes)
ENTITY_KIND(email_claim, no_routes)
ENTITY_KIND(listing, listing_routes)
ENTITY_KIND(question, question_routes)
ENTITY_KIND(question_check, no_routes)
ENTITY_KIND(cart, cart_routes)
ENTITY_KIND(checkout, checkout_routes)
ENTITY_KIND(order, order_routes)
ENTITY_KIND(room, room_routes)
ENTITY_KIND(room_list, no_routes)
ENTITY_KIND(event_log, no_routes)
ENTITY_KIND(sandbox_charge, no_routes)
