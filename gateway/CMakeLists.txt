# The parts of Beast that are not templates, compiled once.
add_library(resalehub_beast STATIC server/beast_parts.cpp)
target_link_libraries(resalehub_beast PUBLIC resalehub_asio)

# Sockets, HTTP, WebSocket and TLS. It does not depend on the marketplace.
add_library(resalehub_server STATIC
  server/caller_accounts.cpp
  server/client_address.cpp
  server/frame_validator.cpp
  server/http_message.cpp
  server/http_server.cpp
  server/http_server_settings.cpp
  server/http_session.cpp
  server/loop_group.cpp
  server/request_body.cpp
  server/request_head.cpp
  server/request_rules.cpp
  server/request_target.cpp
  server/response_bytes.cpp
  server/session_loop.cpp
  server/tls_channel.cpp
  server/tls_server_context.cpp
  server/websocket_handshake.cpp
  server/websocket_session.cpp
)
target_link_libraries(resalehub_server PUBLIC resalehub_beast resalehub_config resalehub_network)

include(${CMAKE_SOURCE_DIR}/cmake/web.cmake)

# The program contains the texts of messages, so that it works without other files.
file(GLOB message_files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/config/texts/*/messages.json)
set(layout_file ${PROJECT_SOURCE_DIR}/config/messages/layout.html)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${message_files} ${layout_file})
file(READ ${layout_file} mail_layout)
foreach(path ${message_files})
  string(REGEX REPLACE ".*/([^/]+)/messages.json" "\\1" language ${path})
  file(READ ${path} json)
  string(APPEND message_entries "{\"${language}\", R\"file(${json})file\"},\n")
endforeach()
file(CONFIGURE OUTPUT built_in_messages.cpp @ONLY CONTENT [[
#include <map>
#include <string>
#include <string_view>
namespace resalehub {
std::map<std::string, std::string_view> built_in_message_files() { return {@message_entries@}; }
extern const std::string_view built_in_mail_layout = R"file(@mail_layout@)file";
}
]])

# The comments that describe the fields of the API become a table in the program.
set(described_folders ${PROJECT_SOURCE_DIR}/actors ${PROJECT_SOURCE_DIR}/gateway)
list(TRANSFORM described_folders APPEND /*.[ch]pp OUTPUT_VARIABLE described_patterns)
file(GLOB_RECURSE described_sources CONFIGURE_DEPENDS ${described_patterns})
set(meanings_script ${PROJECT_SOURCE_DIR}/cmake/field_meanings.py)
add_custom_command(
  OUTPUT field_meanings.cpp
  COMMAND python3 ${meanings_script} field_meanings.cpp ${described_folders}
  DEPENDS ${meanings_script} ${described_sources}
  COMMENT "collecting the meanings of the API's fields"
  VERBATIM)
add_library(resalehub_field_meanings STATIC field_meanings.cpp)
target_link_libraries(resalehub_field_meanings PRIVATE resalehub_flags)
set_target_properties(resalehub_field_meanings PROPERTIES UNITY_BUILD OFF)

# The way of every request to its handler: authentication, routes, requests to entities.
add_library(resalehub_routing STATIC
  auth/access_token.cpp
  auth/ad_token.cpp
  auth/attestation.cpp
  auth/authenticator_codes.cpp
  auth/backup_cipher.cpp
  auth/base64url.cpp
  auth/credential_keys.cpp
  auth/digest.cpp
  auth/guest_token.cpp
  auth/id_token.cpp
  auth/join_tokens.cpp
  auth/p256_key.cpp
  auth/password_formats.cpp
  auth/password_hasher.cpp
  auth/psp_signature.cpp
  auth/public_key.cpp
  auth/rate_limiter.cpp
  auth/refresh_token.cpp
  auth/secrets.cpp
  auth/session_cache.cpp
  auth/session_cookies.cpp
  auth/ticket.cpp
  auth/web_push_crypto.cpp
  auth/webauthn.cpp
  auth/webhook_secret.cpp
  routing/admission/admission_control.cpp
  routing/admission/admission_gate.cpp
  routing/admission/pressure.cpp
  routing/admission/request_traits.cpp
  routing/authentication.cpp
  routing/authorization.cpp
  routing/compression.cpp
  routing/content_negotiation.cpp
  routing/cors.cpp
  routing/cursor.cpp
  routing/early_reads.cpp
  routing/entity_client.cpp
  routing/entity_lists.cpp
  routing/format9_keys.cpp
  routing/fresh_proof.cpp
  routing/idempotency.cpp
  routing/live_channels.cpp
  routing/loop_state.cpp
  routing/market_gate.cpp
  routing/nearest_reads.cpp
  routing/openapi.cpp
  routing/openapi_examples.cpp
  routing/openapi_headers.cpp
  routing/parameters.cpp
  routing/people.cpp
  routing/request_context.cpp
  routing/request_dispatcher.cpp
  routing/route_matcher.cpp
  routing/sign_in_options.cpp
)
target_link_libraries(resalehub_routing
  PUBLIC resalehub_server resalehub_cluster resalehub_search
  PRIVATE resalehub_field_meanings crypt z)

# The handlers of the API, and the shop.
add_library(resalehub_gateway STATIC
  api/accounting/book_reads.cpp
  api/accounting/invoices.cpp
  api/accounting/journal.cpp
  api/accounting/seller_report.cpp
  api/accounting/seller_report_file.cpp
  api/accounting/statements.cpp
  api/accounting/vat_records.cpp
  api/accounting/module.cpp
  api/accounts/api_keys.cpp
  api/accounts/export_archive.cpp
  api/accounts/one_time_codes.cpp
  api/accounts/openid_client.cpp
  api/accounts/openid_connect.cpp
  api/accounts/passkeys.cpp
  api/accounts/privacy.cpp
  api/accounts/proof_of_work.cpp
  api/accounts/second_factor.cpp
  api/accounts/sessions.cpp
  api/accounts/sign_in.cpp
  api/accounts/sign_up.cpp
  api/accounts/throwaway_domains.cpp
  api/accounts/users.cpp
  api/accounts/module.cpp
  api/catalog/imports/adopted_pictures.cpp
  api/catalog/imports/bulk_changes.cpp
  api/catalog/imports/code_pages.cpp
  api/catalog/imports/column_layout.cpp
  api/catalog/imports/csv.cpp
  api/catalog/imports/currency_labels.cpp
  api/catalog/imports/exports.cpp
  api/catalog/imports/field_cells.cpp
  api/catalog/imports/html_text.cpp
  api/catalog/imports/import_plan.cpp
  api/catalog/imports/import_preview.cpp
  api/catalog/imports/imports.cpp
  api/catalog/imports/job_start.cpp
  api/catalog/imports/known_listings.cpp
  api/catalog/imports/line_trials.cpp
  api/catalog/imports/line_values.cpp
  api/catalog/imports/listing_reader.cpp
  api/catalog/imports/listing_writer.cpp
  api/catalog/imports/long_texts.cpp
  api/catalog/imports/own_listing_rows.cpp
  api/catalog/imports/pasted_text.cpp
  api/catalog/imports/picture_downloader.cpp
  api/catalog/imports/picture_urls.cpp
  api/catalog/imports/sale_hints.cpp
  api/catalog/imports/sheet.cpp
  api/catalog/imports/shop_exports.cpp
  api/catalog/imports/text_encoding.cpp
  api/catalog/imports/vocabulary.cpp
  api/catalog/imports/wanted_states.cpp
  api/catalog/imports/workbook.cpp
  api/catalog/own_listings.cpp
  api/catalog/listing_quotes.cpp
  api/catalog/listing_search.cpp
  api/catalog/listing_spam.cpp
  api/catalog/listings.cpp
  api/catalog/market_pictures.cpp
  api/catalog/media.cpp
  api/catalog/picture_decoder.cpp
  api/catalog/picture_upload.cpp
  api/catalog/pictures.cpp
  api/catalog/sold_prices.cpp
  api/catalog/webp_encoder.cpp
  api/catalog/questions.cpp
  api/catalog/saved_searches.cpp
  api/catalog/search.cpp
  api/catalog/featured_hits.cpp
  api/catalog/sponsored_hits.cpp
  api/catalog/mixed_search.cpp
  api/catalog/widening_search.cpp
  api/catalog/vacations.cpp
  api/catalog/wishlists.cpp
  api/catalog/module.cpp
  api/auctions/auctions.cpp
  api/auctions/module.cpp
  api/community/blocks.cpp
  api/community/chat_messages.cpp
  api/community/deal_thread.cpp
  api/community/mail_status.cpp
  api/community/message_search.cpp
  api/community/notice_lookup.cpp
  api/community/notifications.cpp
  api/community/reviews.cpp
  api/community/rooms.cpp
  api/community/sandbox_outbox.cpp
  api/community/module.cpp
  api/extras/module.cpp
  api/extras/purchases.cpp
  api/integration/consumers.cpp
  api/integration/event_catalog.cpp
  api/integration/event_positions.cpp
  api/integration/event_reading.cpp
  api/integration/event_stream.cpp
  api/integration/events.cpp
  api/integration/webhook_endpoints.cpp
  api/integration/module.cpp
  api/live/asyncapi.cpp
  api/live/live_catalog.cpp
  api/market/going_live.cpp
  api/market/connections/trial.cpp
  api/market/checklist.cpp
  api/market/service_health.cpp
  api/market/connections/connection_routes.cpp
  api/market/connections/service_forms.cpp
  api/market/connections/service_options.cpp
  api/market/backup_overview.cpp
  api/market/disk_overview.cpp
  api/market/fees.cpp
  api/market/import/checkout_record.cpp
  api/market/import/order_record.cpp
  api/market/import/review_record.cpp
  api/market/import/throwaway_list.cpp
  api/market/import/batches.cpp
  api/market/import/cart_record.cpp
  api/market/import/listing_record.cpp
  api/market/import/conversation_record.cpp
  api/market/import/message_record.cpp
  api/market/import/person_record.cpp
  api/market/import/record.cpp
  api/market/import/record_kinds.cpp
  api/market/import/redirect_record.cpp
  api/market/legal_pages.cpp
  api/market/markdown.cpp
  api/market/public_settings.cpp
  api/market/settings_revisions.cpp
  api/market/storefront.cpp
  api/market/module.cpp
  api/money/books.cpp
  api/money/books_watch.cpp
  api/money/credit.cpp
  api/money/declines.cpp
  api/money/payments.cpp
  api/money/payouts.cpp
  api/money/provider_books.cpp
  api/money/provider_events.cpp
  api/money/sandbox_payments.cpp
  api/money/to_do_rows.cpp
  api/money/module.cpp
  api/office/corrections.cpp
  api/office/list_items.cpp
  api/office/list_names.cpp
  api/office/list_reader.cpp
  api/office/lists.cpp
  api/office/overview.cpp
  api/office/overview_sums.cpp
  api/office/own_order_reader.cpp
  api/office/own_orders.cpp
  api/office/sales_export.cpp
  api/office/to_do.cpp
  api/office/module.cpp
  api/operations/backups.cpp
  api/operations/cluster_admin.cpp
  api/operations/cluster_state.cpp
  api/operations/documentation.cpp
  api/operations/entity_trace.cpp
  api/operations/faults.cpp
  api/operations/founded_cluster.cpp
  api/operations/machine_setup.cpp
  api/operations/monitoring.cpp
  api/operations/node_health.cpp
  api/operations/node_monitor.cpp
  api/operations/restore.cpp
  api/operations/shop_errors.cpp
  api/operations/module.cpp
  api/accounts/joining.cpp
  api/membership/member_invitations.cpp
  api/membership/members.cpp
  api/membership/to_do_rows.cpp
  api/membership/module.cpp
  api/promotion/campaigns.cpp
  api/promotion/module.cpp
  api/search_aids/geonames.cpp
  api/search_aids/geonames_zip.cpp
  api/search_aids/missed_search_counter.cpp
  api/search_aids/missed_searches.cpp
  api/search_aids/place_index.cpp
  api/search_aids/place_loading.cpp
  api/search_aids/place_lookup.cpp
  api/search_aids/places.cpp
  api/search_aids/towns.cpp
  api/shared/change_report.cpp
  api/shared/csv_writer.cpp
  api/shared/danger_signs.cpp
  api/shared/danger_signs/addresses.cpp
  api/shared/danger_signs/link_kinds.cpp
  api/shared/danger_signs/numbers.cpp
  api/shared/danger_signs/phrases.cpp
  api/shared/danger_signs/plain_text.cpp
  api/shared/download.cpp
  api/shared/html_entities.cpp
  messages/legal_sections.cpp
  messages/message_catalog.cpp
  messages/message_checks.cpp
  messages/message_files.cpp
  messages/message_format.cpp
  messages/message_renderer.cpp
  messages/message_texts.cpp
  messages/message_values.cpp
  api/shared/jpeg_maker.cpp
  api/shared/picture_files.cpp
  api/shared/reserved_names.cpp
  api/shared/refused_links.cpp
  api/shared/screening.cpp
  api/shared/secret_link.cpp
  api/shared/carrier_calls.cpp
  api/shared/parcel_checks.cpp
  api/shared/partition_scans.cpp
  api/shared/strangers.cpp
  messages/sms_text.cpp
  api/shipping/carriers.cpp
  api/shipping/sandbox_shipments.cpp
  api/shipping/shipments.cpp
  api/shipping/to_do_rows.cpp
  api/shipping/module.cpp
  api/staff/approvals.cpp
  api/staff/audit_log.cpp
  api/staff/content_notices.cpp
  api/staff/invitations.cpp
  api/staff/moderation_cases.cpp
  api/staff/moderation_rules.cpp
  api/staff/restrictions.cpp
  api/staff/staff.cpp
  api/staff/support_tickets.cpp
  api/staff/visitors.cpp
  api/staff/to_do_rows.cpp
  api/staff/module.cpp
  api/trade/bundle_discounts.cpp
  api/trade/carts.cpp
  api/trade/chargeback_evidence.cpp
  api/trade/checkouts.cpp
  api/trade/contracts.cpp
  api/trade/coupons.cpp
  api/trade/disputes.cpp
  api/trade/offers.cpp
  api/trade/order_parcels.cpp
  api/trade/order_records.cpp
  api/trade/orders.cpp
  api/trade/quotes.cpp
  api/trade/sale_facts.cpp
  api/trade/seller_kinds.cpp
  api/trade/to_do_rows.cpp
  api/trade/money_outlook.cpp
  api/trade/module.cpp
  gateway.cpp
  gateway_settings.cpp
  pages/addresses.cpp
  pages/auctions/auction_parts.cpp
  pages/browse_page.cpp
  pages/category_texts.cpp
  pages/crawler_files.cpp
  pages/feed_apparel.cpp
  pages/front_sections.cpp
  pages/html.cpp
  pages/listing_page.cpp
  pages/market_look.cpp
  pages/old_addresses.cpp
  pages/page.cpp
  pages/page_cache.cpp
  pages/page_frame.cpp
  pages/page_gzip.cpp
  pages/page_parts.cpp
  pages/page_texts.cpp
  pages/pages.cpp
  pages/person_page.cpp
  pages/product_data.cpp
  pages/product_feed.cpp
  pages/seller_parts.cpp
  pages/shop_build.cpp
  pages/sitemap.cpp
  pages/text_pages.cpp
  pages/visitor_api.cpp
  routes.cpp
  ${CMAKE_CURRENT_BINARY_DIR}/built_in_messages.cpp
)
set_target_properties(resalehub_gateway PROPERTIES IS_COLD ON)
target_precompile_headers(resalehub_gateway PRIVATE
  <gateway/routing/route_templates.hpp> <actors/market/active_settings.hpp> ${common_protocols})
split_into_units(resalehub_gateway
  "catalog=/api/(catalog|search_aids|auctions|extras|promotion)/"
  "market=/api/(market|shared)/"
  "office=/api/(office|accounting|operations|staff|integration)/"
  "people=/api/(accounts|community|membership)/"
  "trade=/api/(trade|shipping|money)/")
target_link_libraries(resalehub_gateway
  PUBLIC resalehub_routing
  PRIVATE resalehub_live resalehub_web_files resalehub_rust archive icui18n icuuc psl
    md4c webp zxcvbn z)

# The WebSocket connections. They run for every pushed message, so they are fully optimised.
add_library(resalehub_live STATIC
  api/live/live_connection.cpp
  api/live/live_messages.cpp
  api/live/live_session.cpp
)
target_link_libraries(resalehub_live PUBLIC resalehub_gateway)

# Clients of other servers.
add_library(resalehub_providers STATIC
  providers/async_client.cpp
  providers/curl_exchange.cpp
  providers/http_client.cpp
  providers/public_address.cpp
  providers/request_budget.cpp
  providers/response_reading.cpp
  providers/smtp_connection.cpp
)
target_link_libraries(resalehub_providers PUBLIC resalehub_base PRIVATE resalehub_config curl)

# The drivers of external ports. Unlike the clients, they use the types and keys of the marketplace.
add_library(resalehub_drivers STATIC
  providers/account_claim.cpp
  providers/carrier_metrics.cpp
  providers/driver_connector.cpp
  providers/mail_client.cpp
  providers/mail_format.cpp
  providers/message_attempt.cpp
  providers/messaging_drivers.cpp
  providers/otlp_encoding.cpp
  providers/otlp_exporter.cpp
  providers/s3_bucket.cpp
  providers/foreign_json.cpp
  providers/provider_list.cpp
  providers/sandbox_post/label_pdf.cpp
  providers/sandbox_post/port.cpp
  providers/sendcloud/addresses.cpp
  providers/sendcloud/api.cpp
  providers/sendcloud/integration.cpp
  providers/sendcloud/labels.cpp
  providers/sendcloud/provider.cpp
  providers/sendcloud/services.cpp
  providers/sendcloud/street.cpp
  providers/service_checks.cpp
  providers/stripe/account_guard.cpp
  providers/stripe/accounts.cpp
  providers/stripe/api.cpp
  providers/stripe/blocking_api.cpp
  providers/stripe/limits.cpp
  providers/stripe/inspection.cpp
  providers/stripe/payments.cpp
  providers/stripe/payouts.cpp
  providers/stripe/platform.cpp
  providers/stripe/provider.cpp
  providers/stripe/statement.cpp
  providers/stripe/trial.cpp
  providers/stripe/webhooks.cpp
  providers/test_mail.cpp
  providers/web_push.cpp
  providers/webhook_sender.cpp
)
target_link_libraries(resalehub_drivers
  PUBLIC resalehub_providers resalehub_gateway PRIVATE curl icui18n icuuc)
set_target_properties(resalehub_drivers PROPERTIES IS_COLD ON)
reuse_headers_of(resalehub_gateway resalehub_drivers)
