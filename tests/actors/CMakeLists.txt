resalehub_test(actors
  accounts/email_claim_test.cpp
  accounts/user_test.cpp
  catalog/category_tree_test.cpp
  catalog/listing_test.cpp
  catalog/question_test.cpp
  community/inbox_test.cpp
  community/notified_transitions_test.cpp
  community/room_list_test.cpp
  community/room_test.cpp
  entity/entity_test.cpp
  entity_kinds_test.cpp
  feed/consumer_test.cpp
  feed/event_log_test.cpp
  feed/webhook_endpoint_test.cpp
  money/payment_test.cpp
  money/provider_event_test.cpp
  ports/sandbox_outbox_test.cpp
  ports/sandbox_payment_test.cpp
  trade/cart_test.cpp
  trade/checkout_saga_test.cpp
  trade/checkout_simulation_test.cpp
  trade/checkout_test.cpp
  trade/dispute_test.cpp
  trade/order_test.cpp
  ../support/entity_simulator.cpp
)
target_compile_definitions(actors_test PRIVATE
  RESALEHUB_TESTS="${CMAKE_SOURCE_DIR}/tests" RESALEHUB_DOCS="${CMAKE_SOURCE_DIR}/docs")

resalehub_test(runtime
  runtime/chain_test.cpp
  runtime/disk_space_test.cpp
  runtime/entity_host_test.cpp
  runtime/eviction_test.cpp
  runtime/idempotency_test.cpp
  runtime/inspection_test.cpp
  runtime/pending_requests_test.cpp
  runtime/purchase_test.cpp
  runtime/slow_reads_test.cpp
  runtime/stored_rows_test.cpp
  ../support/marketplace_fixture.cpp
  ../support/simulated_node.cpp
  ../support/tally.cpp
)
target_link_libraries(runtime_test PRIVATE resalehub_simulated_disk resalehub_cluster resalehub_actors)
