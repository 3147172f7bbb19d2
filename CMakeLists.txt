cmake_minimum_required(VERSION 4.4)
project(resalehub VERSION 0.6.0 LANGUAGES CXX)

option(RESALEHUB_DEBUG "Compile for the debugger: no optimisation, and local variables" OFF)
option(RESALEHUB_RELEASE "Compile for a package: all optimisations, also across files" OFF)
set(RESALEHUB_PGO "" CACHE STRING "Profile of a release build: record, use, or empty for none")
set(RESALEHUB_SANITIZE "" CACHE STRING "Sanitizer: address, thread, or empty for none")

include(cmake/compiler.cmake)
include(cmake/precompiled_headers.cmake)
include(cmake/unity.cmake)

# The product. Each folder uses only the folders above it. cluster/ also builds rust/, and gateway/
# the shop in web/.
add_subdirectory(base)
add_subdirectory(config)
add_subdirectory(storage)
add_subdirectory(actors)
add_subdirectory(search)
add_subdirectory(cluster)
add_subdirectory(gateway)
add_subdirectory(app)

enable_testing()
add_subdirectory(tests)
add_subdirectory(bench)
add_subdirectory(examples/counters)
