resalehub_test(cluster
  node/idle_partitions_test.cpp
  node/command_waves_test.cpp
  node/diagnosis_test.cpp
  node/push_routes_test.cpp
  node/request_forwarder_test.cpp
  node/row_follower_test.cpp
  raft/raft_group_test.cpp
  raft/raft_invalid_messages_test.cpp
  raft/raft_membership_test.cpp
  raft/raft_random_faults_test.cpp
  raft/raft_rollback_test.cpp
  raft/raft_snapshot_test.cpp
  raft/raft_trio_test.cpp
  raft/replica_test.cpp
  raft/snapshot_sender_test.cpp
  ../support/simulated_node.cpp
)
target_link_libraries(cluster_test PRIVATE resalehub_simulated_disk resalehub_search)

resalehub_test(placement
  placement/controller_test.cpp
  placement/full_disks_test.cpp
  placement/labels_test.cpp
  placement/placement_convergence_test.cpp
  placement/placement_test.cpp
  placement/resizing_test.cpp
  raft/election_test.cpp
  ../support/placement_simulator.cpp
)
target_link_libraries(placement_test PRIVATE resalehub_config)

resalehub_test(network
  network/certificates_test.cpp
  network/intruder_test.cpp
  network/link_frames_test.cpp
  network/link_queue_test.cpp
  network/reloadable_tls_context_test.cpp
  network/tls_links_test.cpp
)
