# How an entity is written.
add_library(resalehub_entity STATIC
  entity/caller.cpp
  entity/entity.cpp
  entity/feed.cpp
  entity/figures.cpp
  entity/index_rule.cpp
  entity/row_key.cpp
  entity/state_machine.cpp
  entity/typed_entity.cpp
  ports/event_rows.cpp
)
target_link_libraries(resalehub_entity PUBLIC resalehub_base)
target_precompile_headers(resalehub_entity PRIVATE <actors/entity/typed_entity.hpp>)

# How entities run: CAF, the log, deliveries, timers.
add_library(resalehub_runtime STATIC
  runtime/actor_scheduler.cpp
  runtime/feed/audit_log.cpp
  runtime/feed/delayed_accounts.cpp
  runtime/feed/event_scan.cpp
  runtime/feed/fan_out_round.cpp
  runtime/feed/partition_feed.cpp
  runtime/host/circuit_breaker.cpp
  runtime/host/clock_guard.cpp
  runtime/host/commit_rows.cpp
  runtime/host/disk_space.cpp
  runtime/host/entity_actor.cpp
  runtime/host/entity_cache.cpp
  runtime/host/entity_host.cpp
  runtime/host/entity_host_deliveries.cpp
  runtime/host/entity_host_faults.cpp
  runtime/host/entity_host_upkeep.cpp
  runtime/host/erasure_queue.cpp
  runtime/host/idempotency_days.cpp
  runtime/host/idempotency_expiry.cpp
  runtime/host/live_faults.cpp
  runtime/host/open_histories.cpp
  runtime/host/outbox.cpp
  runtime/host/request_gate.cpp
  runtime/host/request_table.cpp
  runtime/host/retention_step.cpp
  runtime/host/retention_sweep.cpp
  runtime/host/scan_queue.cpp
  runtime/host/served_slots.cpp
  runtime/host/slot_ownership.cpp
  runtime/host/timers.cpp
  runtime/inspection/causal_trace.cpp
  runtime/inspection/entity_audit.cpp
  runtime/inspection/inspection.cpp
  runtime/delay_board.cpp
  runtime/partition_map.cpp
  runtime/shared_reads.cpp
  runtime/ports/index_rows_port.cpp
  runtime/privacy/erasure_step.cpp
  runtime/privacy/holder_reader.cpp
  runtime/privacy/personal_export.cpp
  runtime/row_slots.cpp
  runtime/stored_entity.cpp
  runtime/stored_rows.cpp
  runtime/totals/fill_step.cpp
  runtime/totals/fill_sweep.cpp
  runtime/totals/filled_ranges.cpp
  runtime/totals/partition_totals.cpp
  runtime/totals/totals_rows.cpp
)
target_link_libraries(resalehub_runtime PUBLIC resalehub_entity resalehub_storage caf_core)

# The market's interfaces to the outside, with their sandboxes.
add_library(resalehub_ports STATIC
  ports/carrier.cpp
  ports/messaging.cpp
  ports/payout.cpp
  ports/psp.cpp
  sandbox/sandbox_carrier.cpp
  sandbox/sandbox_outbox.cpp
  sandbox/sandbox_payment.cpp
  sandbox/sandbox_payout.cpp
  sandbox/sandbox_ports.cpp
  sandbox/sandbox_statement_port.cpp
)
target_link_libraries(resalehub_ports PUBLIC resalehub_entity)
reuse_headers_of(resalehub_entity resalehub_runtime resalehub_ports)

# The program contains config/presets/, so that it works without other files.
foreach(name general clothes bicycles cameras children)
  set(path ${PROJECT_SOURCE_DIR}/config/presets/${name}.json)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${path})
  file(READ ${path} content)
  string(APPEND PRESET_FILES "  {\"${name}\", R\"json(${content})json\"},\n")
endforeach()
foreach(language en de fr es)
  set(path ${PROJECT_SOURCE_DIR}/config/presets/synonyms/${language}.json)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${path})
  file(READ ${path} content)
  list(APPEND SYNONYMS "\"${language}\": ${content}")
endforeach()
list(JOIN SYNONYMS "," SYNONYMS)
file(CONFIGURE OUTPUT preset_files.cpp @ONLY CONTENT [[
#include <array>
#include <string_view>
namespace resalehub::market {
extern const std::array<std::array<std::string_view, 2>, 5> preset_files{{
@PRESET_FILES@}};
extern const std::string_view synonyms_json = R"json({@SYNONYMS@})json";
}
]])

# The rules of the market.
add_library(resalehub_actors STATIC
  accounting/billing.cpp
  accounting/invoice.cpp
  accounting/invoice_series.cpp
  accounting/movements.cpp
  accounting/seller_report.cpp
  accounting/tax_identity.cpp
  accounting/tax_record.cpp
  accounts/admission.cpp
  accounts/consents.cpp
  accounts/deletion.cpp
  accounts/email_claim.cpp
  accounts/one_time_code.cpp
  accounts/quota.cpp
  accounts/staff_alert.cpp
  accounts/user/user.cpp
  accounts/user/user_access_rules.cpp
  accounts/user/user_address.cpp
  accounts/user/user_adoption.cpp
  accounts/user/user_factor_rules.cpp
  accounts/user/user_invitation_rules.cpp
  accounts/user/user_membership_rules.cpp
  accounts/membership_facts.cpp
  accounts/user/user_name.cpp
  accounts/user/user_queries.cpp
  accounts/user/user_seller.cpp
  accounts/user/user_sign_in_rules.cpp
  catalog/delivery_ways.cpp
  catalog/import_job.cpp
  auctions/bidder.cpp
  catalog/auctions/auction_draft.cpp
  catalog/auctions/auction_events.cpp
  catalog/auctions/auction_rules.cpp
  catalog/auctions/bidding.cpp
  catalog/listing/listing.cpp
  catalog/listing/listing_adoption.cpp
  catalog/listing/listing_ads.cpp
  catalog/listing/listing_batch.cpp
  catalog/listing/listing_check.cpp
  catalog/listing/listing_correction.cpp
  catalog/listing/listing_delivery.cpp
  catalog/listing/listing_editions.cpp
  catalog/listing/listing_events.cpp
  catalog/listing/listing_import.cpp
  catalog/listing/listing_review.cpp
  catalog/listing/listing_watching.cpp
  catalog/picture.cpp
  catalog/question.cpp
  catalog/saved_searches.cpp
  catalog/search.cpp
  catalog/sold_prices.cpp
  catalog/vacation.cpp
  catalog/watchers.cpp
  catalog/wishlist.cpp
  community/dispute_evidence.cpp
  community/inbox.cpp
  community/joined_notices.cpp
  community/notification_preferences.cpp
  community/notification_rules.cpp
  community/review.cpp
  community/room.cpp
  community/room_adoption.cpp
  community/room_events.cpp
  community/room_list.cpp
  market/active_settings.cpp
  market/announcement.cpp
  market/connections.cpp
  market/delivery_table.cpp
  market/fee_formula.cpp
  market/fees.cpp
  market/field_check.cpp
  market/fields.cpp
  market/figure_names.cpp
  market/gazetteer.cpp
  market/legal_pages.cpp
  market/market.cpp
  market/missed_searches.cpp
  market/palette.cpp
  market/presets.cpp
  market/redirect.cpp
  market/restriction_commands.cpp
  market/safeguards.cpp
  market/settings_check.cpp
  market/vat_number.cpp
  office/list_rows.cpp
  office/totals.cpp
  shipping/shipment.cpp
  staff/case_reasons.cpp
  staff/common_case.cpp
  staff/content_notice.cpp
  staff/moderation_case.cpp
  staff/restriction.cpp
  staff/support_ticket.cpp
  staff/troubles.cpp
  staff/to_do.cpp
  ${CMAKE_CURRENT_BINARY_DIR}/preset_files.cpp
  entity_kinds.cpp
  event_view.cpp
  extras/allowance.cpp
  extras/extra.cpp
  extras/listing_extras.cpp
  integration/consumer.cpp
  integration/event_log.cpp
  integration/webhook_endpoint.cpp
  market/moderation.cpp
  modules/accounting.cpp
  modules/accounts.cpp
  modules/auctions.cpp
  modules/catalog.cpp
  modules/community.cpp
  modules/extras.cpp
  modules/integration.cpp
  modules/market.cpp
  modules/membership.cpp
  modules/money.cpp
  modules/promotion.cpp
  modules/shipping.cpp
  modules/staff.cpp
  modules/trade.cpp
  money/balance.cpp
  money/bank_account.cpp
  money/books.cpp
  money/books_comparison.cpp
  money/credit.cpp
  money/earning.cpp
  money/ledger.cpp
  money/payment.cpp
  money/payment_books.cpp
  money/payment_flow.cpp
  money/payment_restore.cpp
  money/payout.cpp
  money/payout_account.cpp
  money/provider_event.cpp
  money/reconciliation.cpp
  money/yearly_sales.cpp
  membership/member_invitation.cpp
  promotion/auction.cpp
  promotion/campaign.cpp
  staff/approval.cpp
  staff/rule_book.cpp
  staff/rule_matcher.cpp
  trade/bundle_discount.cpp
  trade/cart.cpp
  trade/checkout/checkout.cpp
  trade/checkout/checkout_delivery.cpp
  trade/checkout/checkout_leases.cpp
  trade/checkout/checkout_saga.cpp
  trade/coupons/coupon.cpp
  trade/coupons/coupon_counter.cpp
  trade/coupons/coupon_uses.cpp
  trade/departure.cpp
  trade/dispute/dispute.cpp
  trade/fee_preview.cpp
  trade/checkout/checkout_adoption.cpp
  trade/order/order_address.cpp
  trade/order/order_adoption.cpp
  trade/past_lines.cpp
  trade/offer/offer.cpp
  trade/offer/offer_items.cpp
  trade/order/order.cpp
  trade/order/order_amounts.cpp
  trade/order/order_events.cpp
  trade/order/order_labels.cpp
  trade/order/order_lists.cpp
  trade/order/order_refunds.cpp
  trade/order/order_restore.cpp
  trade/order/sending_stop.cpp
  trade/order/order_returns.cpp
  trade/order/order_shares.cpp
  trade/order/order_table.cpp
  trade/order/order_view.cpp
  trade/pricing.cpp
  trade/purchase_quote.cpp
  trade/order/bundle_recount.cpp
  trade/order/order_credit.cpp
  trade/sale_line.cpp
  trade/sale_terms.cpp
  trade/order/tracking_links.cpp
  trade/order/vat_record.cpp
  trade/order/cancellation.cpp
  trade/order/withdrawal.cpp
  verify/comparisons.cpp
  verify/external_sort.cpp
  verify/invariants.cpp
  verify/invoice_checks.cpp
  verify/seller_report_checks.cpp
  verify/totals_checks.cpp
  verify/verifier.cpp
)
target_link_libraries(resalehub_actors PUBLIC resalehub_ports)
set_target_properties(resalehub_actors PROPERTIES IS_COLD ON)
target_precompile_headers(resalehub_actors PRIVATE ${headers_of_rules})
# The sources with planted bugs are one more unit (tests/simulation/CMakeLists.txt).
split_into_units(resalehub_actors
  "accounts=/accounts/"
  "catalog=/(catalog|auctions)/"
  "community=/(community|staff)/"
  "orders=/(trade/order|money)/"
  "trade=/trade/"
  "verify=/(verify|modules|accounting|office)/")
