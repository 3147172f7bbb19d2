include(${CMAKE_SOURCE_DIR}/cmake/rust.cmake)

# Asio with its TLS part, compiled once for the links between nodes and for the gateway.
add_library(resalehub_asio STATIC network/asio_parts.cpp)
target_link_libraries(resalehub_asio PUBLIC resalehub_flags ssl crypto)
# g++ warns wrongly that operator new and operator delete of Asio's coroutines do not match.
target_compile_options(resalehub_asio PUBLIC -Wno-mismatched-new-delete)

# Certificates and the TLS connections between nodes. The gateway's HTTPS listener uses the
# certificate part, so this library must not depend on the rest of the cluster.
add_library(resalehub_network STATIC
  network/certificates.cpp
  network/link_acceptor.cpp
  network/link_connection.cpp
  network/link_frames.cpp
  network/link_handshake.cpp
  network/link_loop.cpp
  network/link_queue.cpp
  network/link_settings.cpp
  network/reloadable_tls_context.cpp
  network/tls_links.cpp
)
target_link_libraries(resalehub_network PUBLIC resalehub_config resalehub_asio)

# Placement rules: pure functions, tested without a running cluster.
add_library(resalehub_placement STATIC
  placement/controller.cpp
  placement/leadership_balancer.cpp
  placement/placement.cpp
  placement/preference.cpp
  placement/resizing.cpp
  raft/election.cpp
)
target_link_libraries(resalehub_placement PUBLIC resalehub_runtime)
set_target_properties(resalehub_placement PROPERTIES IS_COLD ON)

# A node: Raft groups, partitions, request forwarding, joining.
add_library(resalehub_cluster STATIC
  network/node_messages.cpp
  node/controller_actor.cpp
  node/copies/row_follower.cpp
  node/copies/row_publisher.cpp
  node/format_gate.cpp
  node/forwarding_actor.cpp
  node/health/diagnosis.cpp
  node/health/file_check.cpp
  node/health/health_watch.cpp
  node/health/injected_faults.cpp
  node/health/link_meter.cpp
  node/health/other_clusters.cpp
  node/health/outage_causes.cpp
  node/health/outage_watch.cpp
  node/health/probation.cpp
  node/health/replica_comparison.cpp
  node/health/write_watch.cpp
  node/idle_partitions.cpp
  node/joining.cpp
  node/local_list.cpp
  node/moves/move_step.cpp
  node/node.cpp
  node/node_actors.cpp
  node/node_context.cpp
  node/node_purge.cpp
  node/node_settings.cpp
  node/partition_actor.cpp
  node/partition_backup.cpp
  node/partition_sizes.cpp
  node/peer_intake.cpp
  node/peer_router_actor.cpp
  node/push_routes.cpp
  node/replacement_log.cpp
  node/replica_age.cpp
  node/replica_cover.cpp
  node/request_forwarder.cpp
  node/moves/slot_receiver.cpp
  node/moves/slot_sender.cpp
  node/stale_reads.cpp
  node/ticker.cpp
  raft/raft_group.cpp
  raft/replica.cpp
  raft/snapshot_receiver.cpp
  raft/snapshot_sender.cpp
)
target_link_libraries(resalehub_cluster
  PUBLIC resalehub_runtime resalehub_placement resalehub_network
  PRIVATE resalehub_rust)
reuse_headers_of(resalehub_entity resalehub_cluster)
split_into_units(resalehub_cluster "node=/node/")
