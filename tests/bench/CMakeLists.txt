# The parts of the benchmarks that judge figures. They need no server.
set(bench ${CMAKE_SOURCE_DIR}/bench)
add_executable(bench_test verdict_test.cpp
  ${bench}/comparison.cpp ${bench}/connection.cpp ${bench}/load.cpp ${bench}/process.cpp
  ${bench}/report.cpp)
target_link_libraries(bench_test PRIVATE resalehub_test_main)
