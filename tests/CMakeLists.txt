# Of the copies of an inline function, such as std::string::append, mold keeps the first. So a test
# names the product's optimised libraries before its own code, too. That saves over a third of the
# time of the Catch2 tests.
if(MOLD)
  string(REPLACE "<OBJECTS>" "<LINK_LIBRARIES> <OBJECTS>"
         CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
endif()

add_library(resalehub_folders STATIC support/folders.cpp)
target_link_libraries(resalehub_folders PRIVATE resalehub_flags)
target_compile_definitions(resalehub_folders PRIVATE
  RESALEHUB_SOURCE_FOLDER="${CMAKE_SOURCE_DIR}" RESALEHUB_BUILD_FOLDER="${CMAKE_BINARY_DIR}")

# Each library of the product has one test executable. All of them link the same Catch2 main().
add_library(resalehub_test_main OBJECT support/catch_main.cpp)
target_link_libraries(resalehub_test_main PUBLIC resalehub_flags resalehub_folders)
find_package(Catch2 REQUIRED)
if(Catch2_VERSION VERSION_GREATER_EQUAL 3)
  target_include_directories(resalehub_test_main PUBLIC support/catch3)
  target_link_libraries(resalehub_test_main PUBLIC Catch2::Catch2WithMain)
endif()

# Headers that several tests reuse. They have a target of their own, so that no test needs another.
file(CONFIGURE OUTPUT empty.cpp CONTENT "")
add_library(resalehub_test_headers OBJECT ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
target_link_libraries(resalehub_test_headers PRIVATE resalehub_test_main)
target_precompile_headers(resalehub_test_headers PRIVATE
  <catch2/catch.hpp> <actors/entity/typed_entity.hpp>)

# Simulated disks. crash_test_env loses unsynced data at a crash; driven_env runs RocksDB's
# background work only when the test says so.
add_library(resalehub_simulated_disk STATIC
  support/driven_env.cpp support/crash_test_env.cpp support/crash_test_files.cpp)
target_link_libraries(resalehub_simulated_disk PUBLIC resalehub_storage)

if(RESALEHUB_SANITIZE STREQUAL "thread")
  add_library(resalehub_annotate_caf OBJECT support/annotate_caf.cpp)
  target_link_libraries(resalehub_annotate_caf PRIVATE resalehub_flags)
  target_sources(resalehub PRIVATE $<TARGET_OBJECTS:resalehub_annotate_caf>)
endif()

function(resalehub_test part)
  add_executable(${part}_test ${ARGN})
  target_link_libraries(${part}_test PRIVATE resalehub_test_main resalehub_${part})
endfunction()

add_subdirectory(base)
add_subdirectory(config)
add_subdirectory(storage)
add_subdirectory(cluster)
add_subdirectory(actors)
add_subdirectory(search)
add_subdirectory(gateway)
add_subdirectory(simulation)
add_subdirectory(app)
add_subdirectory(bench)
reuse_headers_of(resalehub_test_headers runtime_test cluster_test placement_test kit_test
  fault_matrix_test simulated_cluster_test stories_test)

# Each program named *_test is a test of ctest. A line of programs.txt has its path, the folder of its
# sources and these sources, so that tests/jobs.py finds a test before it is built.
get_directory_property(folders SUBDIRECTORIES)
foreach(folder IN LISTS folders)
  get_directory_property(programs DIRECTORY ${folder} BUILDSYSTEM_TARGETS)
  list(FILTER programs INCLUDE REGEX "_test$")
  foreach(program IN LISTS programs)
    add_test(NAME ${program} COMMAND ${program} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    string(APPEND lines "$<TARGET_FILE:${program}>;${folder};$<TARGET_PROPERTY:${program},SOURCES>\n")
  endforeach()
endforeach()
file(GENERATE OUTPUT programs.txt CONTENT "${lines}")
add_test(NAME simulation COMMAND simulation --seeds 10)
add_test(NAME purchase WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
         COMMAND python3 tests/process/smoke.py $<TARGET_FILE:resalehub> 0)
