resalehub_test(storage
  applier_test.cpp
  crash_test.cpp
  data_directory_test.cpp
  disk_fault_test.cpp
  driven_disk_test.cpp
  file_purge_test.cpp
  keys_test.cpp
  log_store_test.cpp
  log_writer_test.cpp
  partition_snapshot_test.cpp
  state_reader_test.cpp
  state_store_test.cpp
  storage_failure_test.cpp
  write_ahead_check_test.cpp
  write_list_test.cpp
)
target_link_libraries(storage_test PRIVATE resalehub_simulated_disk)
