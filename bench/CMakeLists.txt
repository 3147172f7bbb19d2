# Only ./bench.sh builds these programs, with the target `benchmarks`. They are not part of `all`.
add_executable(resalehub_bench EXCLUDE_FROM_ALL
  auction.cpp
  browsed_market.cpp
  channel.cpp
  chat_load.cpp
  checkout.cpp
  cluster_ban.cpp
  cluster_commands.cpp
  cluster_costs.cpp
  cluster_failover.cpp
  cluster_growth.cpp
  cluster_latency.cpp
  cluster_mixed.cpp
  cluster_purchases.cpp
  cluster_reads.cpp
  cluster_scale.cpp
  commits.cpp
  comparison.cpp
  connection.cpp
  consumer.cpp
  crawlers.cpp
  crowd.cpp
  endurance.cpp
  front_page.cpp
  harness.cpp
  cluster_checks.cpp
  hot.cpp
  load.cpp
  local_nodes.cpp
  main.cpp
  market_settings.cpp
  memory.cpp
  moving/market_import.cpp
  office/growing_market.cpp
  others/etcd.cpp
  others/meilisearch.cpp
  others/postgres.cpp
  others/postgres_client.cpp
  others/purchase_sql.cpp
  overload.cpp
  overload_causes.cpp
  pages.cpp
  process.cpp
  processor_quota.cpp
  readers.cpp
  reads.cpp
  report.cpp
  search.cpp
  search_visible.cpp
  shoppers.cpp
  test_data.cpp
  websocket.cpp
)
target_link_libraries(resalehub_bench PRIVATE resalehub_search resalehub_actors rocksdb pq z)

# Programs that use only Beast or only RocksDB. Benchmarks print their speed as the upper limit for
# Resale Hub.
add_executable(bare_beast EXCLUDE_FROM_ALL others/bare_beast.cpp)
target_link_libraries(bare_beast PRIVATE resalehub_flags)
add_executable(bare_rocksdb EXCLUDE_FROM_ALL others/bare_rocksdb.cpp)
target_link_libraries(bare_rocksdb PRIVATE resalehub_flags rocksdb)

add_custom_target(benchmarks DEPENDS resalehub_bench bare_beast bare_rocksdb)
if(TARGET resalehub)
  add_dependencies(benchmarks resalehub)
endif()
# The benchmarks use the same file-local names, and are seldom built.
set_target_properties(resalehub_bench PROPERTIES UNITY_BUILD OFF)
target_compile_options(resalehub_bench PRIVATE -Wno-missing-field-initializers)
