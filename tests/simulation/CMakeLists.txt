# The simulator without a cluster: virtual time, network, faults, and the program that runs many
# seeds.
add_library(resalehub_simulation STATIC
  fault.cpp
  fault_effects.cpp
  fault_schedule.cpp
  history.cpp
  linearizability.cpp
  network.cpp
  network_faults.cpp
  node_clock.cpp
  random_stream.cpp
  regressions.cpp
  run_options.cpp
  runner/child_run.cpp
  runner/failure_report.cpp
  runner/seed_runner.cpp
  runner/shrink.cpp
  simulated_links.cpp
  timeline.cpp
  trace.cpp
  wire.cpp
  workload_mix.cpp
)
target_link_libraries(resalehub_simulation PUBLIC resalehub_base)

add_executable(simulation_parts_test
  parts/clock_test.cpp
  parts/fault_schedule_test.cpp
  parts/history_test.cpp
  parts/linearizability_test.cpp
  parts/links_test.cpp
  parts/network_test.cpp
  parts/random_stream_test.cpp
  parts/seed_runner_test.cpp
  parts/shrink_test.cpp
  parts/timeline_test.cpp
  parts/toy.cpp
  parts/trace_test.cpp
  parts/wire_test.cpp
)
target_link_libraries(simulation_parts_test PRIVATE resalehub_test_main resalehub_simulation)

# The program of `./test sim`, here with a toy instead of a cluster.
add_library(resalehub_simulation_main OBJECT runner/simulation_main.cpp)
target_link_libraries(resalehub_simulation_main PUBLIC resalehub_simulation)
add_executable(simulation_toy runner/broken_variant_runner.cpp parts/toy.cpp parts/toy_scenario.cpp)
target_link_libraries(simulation_toy PRIVATE resalehub_simulation_main)
add_dependencies(simulation_parts_test simulation_toy)  # no other test would compile it

# A whole cluster in one thread, with its workloads.
add_library(resalehub_simulated_cluster STATIC
  cluster_scenario.cpp
  disk_faults.cpp
  log_checker.cpp
  long_faults.cpp
  majority_progress.cpp
  outside_providers.cpp
  process.cpp
  simulated_cluster.cpp
  workload.cpp
  workloads/account_entity.cpp
  workloads/alarm_entity.cpp
  workloads/backup_workload.cpp
  workloads/ban_workload.cpp
  workloads/bargain_workload.cpp
  workloads/bicycle_workload.cpp
  workloads/cart_workload.cpp
  workloads/changing_fees.cpp
  workloads/client_workload.cpp
  workloads/deadline_workload.cpp
  workloads/deals/auction_workload.cpp
  workloads/deals/bundle_workload.cpp
  workloads/deals/evidence_workload.cpp
  workloads/deals/parcel_labels.cpp
  workloads/deals/extras_workload.cpp
  workloads/deals/trick_workload.cpp
  workloads/email_workload.cpp
  workloads/erasure_workload.cpp
  workloads/feed_workload.cpp
  workloads/flaky_payment_port.cpp
  workloads/history_workload.cpp
  workloads/list_workload.cpp
  workloads/money_workload.cpp
  workloads/notification_workload.cpp
  workloads/office/import_workload.cpp
  workloads/office/invoice_workload.cpp
  workloads/office/member_workload.cpp
  workloads/office/notice_workload.cpp
  workloads/office/trouble_workload.cpp
  workloads/office/seller_report_workload.cpp
  workloads/office/totals_workload.cpp
  workloads/operations/bad_disk_workload.cpp
  workloads/operations/outage_workload.cpp
  workloads/operations/restore_workload.cpp
  workloads/outbox_workload.cpp
  workloads/picture_workload.cpp
  workloads/purchase_workload.cpp
  workloads/question_workload.cpp
  workloads/region_workload.cpp
  workloads/register_entity.cpp
  workloads/register_workload.cpp
  workloads/room_workload.cpp
  workloads/search_aids_workload.cpp
  workloads/browsing_checks.cpp
  workloads/search_workload.cpp
  workloads/seller_workload.cpp
  workloads/shopping.cpp
  workloads/shopping_checks.cpp
  workloads/sign_in_workload.cpp
  workloads/split_workload.cpp
  workloads/resizing_workload.cpp
  workloads/straggler_workload.cpp
  workloads/takeover_workload.cpp
  workloads/timer_workload.cpp
  workloads/watcher_workload.cpp
  workloads/webhook_workload.cpp
  workloads/wish_workload.cpp
)
target_link_libraries(resalehub_simulated_cluster
  PUBLIC resalehub_simulation resalehub_simulated_disk resalehub_cluster resalehub_search)
split_into_units(resalehub_simulated_cluster "deals=/(deals|office|operations)/" "workloads=/workloads/")
add_executable(simulation runner/broken_variant_runner.cpp)
target_link_libraries(simulation PRIVATE resalehub_simulation_main resalehub_simulated_cluster)

# The same program with the broken variants of the product (base/bug.hpp). The libraries that
# contain variants are compiled again with RESALEHUB_BROKEN_VARIANTS. As their sources are part of
# the program itself, the linker takes nothing from these libraries.
set(breakable_rules
  actors/accounting/invoice_series.cpp
  actors/catalog/auctions/auction_rules.cpp
  actors/catalog/listing/listing_events.cpp
  actors/integration/event_log.cpp
  actors/money/balance.cpp
  actors/money/books.cpp
  actors/money/earning.cpp
  actors/money/payment_books.cpp
  actors/money/payment_flow.cpp
  actors/money/payout.cpp
  actors/money/provider_event.cpp
  actors/shipping/shipment.cpp
  actors/trade/offer/offer_items.cpp
  actors/trade/order/order_credit.cpp
  actors/trade/order/order_refunds.cpp
  actors/trade/sale_terms.cpp
)
list(TRANSFORM breakable_rules PREPEND ${PROJECT_SOURCE_DIR}/)
add_library(resalehub_breakable_rules OBJECT ${breakable_rules})
target_link_libraries(resalehub_breakable_rules PUBLIC resalehub_actors)
target_compile_definitions(resalehub_breakable_rules PUBLIC RESALEHUB_BROKEN_VARIANTS)
add_executable(simulation_breakable runner/broken_variant_runner.cpp)
# In their library these need an object file of their own, which the linker can leave out.
set_source_files_properties(${breakable_rules} TARGET_DIRECTORY resalehub_actors
                            PROPERTIES UNITY_GROUP breakable)
foreach(library IN ITEMS resalehub_storage resalehub_runtime resalehub_cluster)
  get_target_property(sources ${library} SOURCES)
  get_target_property(folder ${library} SOURCE_DIR)
  list(TRANSFORM sources PREPEND ${folder}/)
  target_sources(simulation_breakable PRIVATE ${sources})
endforeach()
split_into_units(simulation_breakable "storage=^storage/" "runtime=/runtime/" "node=/node/")
target_link_libraries(simulation_breakable
  PRIVATE resalehub_simulation_main resalehub_breakable_rules resalehub_simulated_cluster)

# The fault-injection kit (docs/internals/fault-injection.md) with its example, and the tests written with it.
add_library(resalehub_kit STATIC
  example/account.cpp
  kit/actor_fault.cpp
  kit/interposed_node.cpp
  kit/interposer.cpp
  kit/interposer_entities.cpp
  kit/sequence_diagram.cpp
  kit/test_cluster.cpp
  kit/watched_kinds.cpp
)
# A test may bring its own copy of the example, so the linker must be able to leave this one out.
split_into_units(resalehub_kit "example=/example/")
target_link_libraries(resalehub_kit PUBLIC resalehub_simulated_cluster)
add_executable(kit_test example/account_test.cpp kit/kit_test.cpp
  ../../examples/counters/counter.cpp ../../examples/counters/counter_test.cpp)
split_into_units(kit_test "example=/example/" "counters=/counters/")
target_link_libraries(kit_test PRIVATE resalehub_test_main resalehub_kit)
add_executable(fault_matrix_test scenarios/fault_matrix_test.cpp)
target_link_libraries(fault_matrix_test PRIVATE resalehub_test_main resalehub_kit)
add_executable(simulated_cluster_test scenarios/cluster_test.cpp scenarios/failover_test.cpp scenarios/idle_test.cpp
  scenarios/moderation_outage_test.cpp scenarios/split_test.cpp scenarios/regions_test.cpp scenarios/upgrade_test.cpp
  scenarios/long_absence_test.cpp scenarios/sick_nodes_test.cpp scenarios/healing_test.cpp
  scenarios/roles_test.cpp scenarios/soak_test.cpp scenarios/versions_test.cpp)
target_link_libraries(simulated_cluster_test PRIVATE resalehub_test_main resalehub_kit)

# The part of the kit that needs the gateway.
add_library(resalehub_market_kit STATIC kit/explore.cpp kit/simulated_gateway.cpp kit/test_market.cpp)
target_link_libraries(resalehub_market_kit PUBLIC resalehub_kit resalehub_gateway)
target_link_libraries(resalehub_market_kit PRIVATE resalehub_folders)
add_executable(stories_test
  stories/market_faults_test.cpp
  stories/connections_test.cpp
  stories/crowd_test.cpp
  stories/hoarding_test.cpp
  stories/market_matrix_test.cpp
  stories/market_stories.cpp
  stories/mixed_actions.cpp
  stories/mixed_checks.cpp
  stories/mixed_market.cpp
  stories/mixed_test.cpp
  stories/mixed_troubles.cpp
  stories/purchase_test.cpp
  stories/request_budget_test.cpp
  stories/stale_reads_test.cpp
  stories/strangers_test.cpp
)
target_link_libraries(stories_test PRIVATE resalehub_test_main resalehub_breakable_rules resalehub_market_kit)

set(like_rules resalehub_simulated_cluster simulation_breakable resalehub_kit
  resalehub_breakable_rules resalehub_market_kit)
set_target_properties(${like_rules} PROPERTIES IS_COLD ON)
reuse_headers_of(resalehub_actors ${like_rules})
