cmake_minimum_required(VERSION 3.25)
project(resalehub VERSION 0.5.0 LANGUAGES CXX)

# -- compiler and linker ------------------------------------------------------------------------------
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
option(RESALEHUB_DEBUG "Compile for the debugger: no optimisation, and local variables" OFF)
option(RESALEHUB_RELEASE "Compile for a package: all optimisations, also across files" OFF)
set(RESALEHUB_PGO "" CACHE STRING "Profile of a release build: record, use, or empty for none")
set(RESALEHUB_SANITIZE "" CACHE STRING "Sanitizer: address, thread, or empty for none")

find_package(Threads REQUIRED)
find_program(MOLD mold)

# The options of all targets. Targets that link resalehub_test_main are tests. They are not
# optimised, because compiling them takes much longer than running them. A target with the property
# IS_COLD spends little time in its own code, and is optimised less, so that it compiles faster.
# One with IS_HOT computes in tight loops, and gets all passes of -O2.
add_library(resalehub_flags INTERFACE)
target_include_directories(resalehub_flags INTERFACE ${CMAKE_SOURCE_DIR})
set(is_test $<OR:$<STREQUAL:$<TARGET_PROPERTY:NAME>,resalehub_test_main>,$<IN_LIST:resalehub_test_main,$<TARGET_PROPERTY:LINK_LIBRARIES>>>)
set(is_cold $<BOOL:$<TARGET_PROPERTY:IS_COLD>>)
set(optimisation -O$<IF:${is_test},0,$<IF:${is_cold},s,2>>)
# These passes of g++ are slow, and do little for code that mostly moves strings and messages.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  set(without_slow_passes -fno-tree-pta -fno-tree-dominator-opts -fno-tree-pre -fno-tree-vrp
    -fno-tree-vectorize -fno-gcse -fno-thread-jumps -fno-ipa-icf -fno-schedule-insns2
    -fno-expensive-optimizations -fno-inline-functions)
  list(TRANSFORM without_slow_passes REPLACE ".+" "$<$<NOT:$<BOOL:$<TARGET_PROPERTY:IS_HOT>>>:\\0>")
  # Cold code has few loops and computes little, so it also does without these. With -Os it has a
  # third less machine code than with -O1.
  set(without_more_passes -fno-tree-loop-optimize -fno-move-loop-invariants -fno-if-conversion
    -fno-if-conversion2 -fno-tree-reassoc -fno-tree-slsr -fno-tree-sink -fno-tree-dse -fno-dse
    -fno-forward-propagate -fno-cprop-registers -fno-shrink-wrap -fno-ipa-modref
    -fno-ipa-reference -fno-inline-functions-called-once -fno-ipa-cp -fno-ipa-sra -fno-ipa-vrp
    -fno-ipa-bit-cp -fno-ipa-ra -fno-partial-inlining -fno-code-hoisting -fno-crossjumping
    -fno-cse-follow-jumps -fno-devirtualize -fno-peephole2 -fno-rerun-cse-after-loop
    -fno-tree-tail-merge -fno-isolate-erroneous-paths-dereference -fno-lra-remat -fno-caller-saves)
  # -Os would copy strings with `rep movsb`, which is slow for short ones. This calls memcpy instead.
  if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    list(APPEND without_more_passes -mstringop-strategy=libcall)
  endif()
  list(TRANSFORM without_more_passes REPLACE ".+" "$<${is_cold}:\\0>")
  list(APPEND optimisation ${without_slow_passes} ${without_more_passes})
  # g++ collects its own garbage later: about 5 % faster for 250 MB more memory, with the same output.
  target_compile_options(resalehub_flags INTERFACE --param=ggc-min-heapsize=524288)
endif()
if(RESALEHUB_DEBUG)
  set(optimisation -O0 -g)
elseif(RESALEHUB_RELEASE)
  set(optimisation -O2)
  set(CMAKE_INTERPROCEDURAL_OPTIMIZATION ON)
  # g++ 12 names the members of a coroutine's frame differently in each unit, and then warns of it.
  target_link_options(resalehub_flags INTERFACE $<$<VERSION_LESS:$<CXX_COMPILER_VERSION>,13>:-Wno-odr>)
  if(RESALEHUB_PGO STREQUAL "record")
    set(profile -fprofile-generate -fprofile-update=atomic)
  elseif(RESALEHUB_PGO STREQUAL "use")
    # A function that the training did not run is optimised as usual.
    set(profile -fprofile-use -fprofile-partial-training -fprofile-correction
      -Wno-missing-profile -Wno-coverage-mismatch)
    # All code that ran counts as hot. By default, the loops of encoders and search would outweigh
    # the rules of a purchase, which would then be optimised for size.
    target_link_options(resalehub_flags INTERFACE --param=hot-bb-count-ws-permille=1000)
    # Inlining by the profile makes g++ warn of paths in std::string that cannot be taken.
    target_link_options(resalehub_flags INTERFACE -Wno-stringop-overflow -Wno-stringop-overread)
  endif()
  list(APPEND optimisation ${profile})
  target_link_options(resalehub_flags INTERFACE ${profile})
elseif(RESALEHUB_SANITIZE)
  set(optimisation -O$<IF:${is_test},0,1> -g1)
endif()
target_compile_options(resalehub_flags INTERFACE
  ${optimisation} -Wall -Wextra
  -Wno-invalid-offsetof  # base/described.hpp; g++ and clang support it without virtual bases
  $<${is_test}:-Wno-missing-field-initializers>
  -ffile-prefix-map=${CMAKE_SOURCE_DIR}/=  # objects are the same in every checkout
  -fmacro-prefix-map=../=  # ccache may make paths relative to the build folder
  -fno-omit-frame-pointer -fstack-protector-strong -D_GLIBCXX_ASSERTIONS)
# g++ 14 (Debian 13) takes a copied std::variant for uninitialised, and a returned reference for
# dangling if any argument is a temporary. It also deprecates std::atomic_load of a shared_ptr, whose
# replacement the thread sanitizer of g++ 12 does not understand.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
  target_compile_options(resalehub_flags INTERFACE
    -Wno-maybe-uninitialized -Wno-dangling-reference -Wno-deprecated-declarations)
endif()
# BOOST_DISABLE_ASSERTS: clients can trigger assertions of Beast.
target_compile_definitions(resalehub_flags INTERFACE
  BOOST_DISABLE_ASSERTS BOOST_ASIO_NO_DEPRECATED BOOST_ASIO_SEPARATE_COMPILATION
  BOOST_BEAST_SEPARATE_COMPILATION SPDLOG_COMPILED_LIB SPDLOG_FMT_EXTERNAL)
target_link_libraries(resalehub_flags INTERFACE Threads::Threads)
if(MOLD)
  target_link_options(resalehub_flags INTERFACE -fuse-ld=mold)
endif()
if(RESALEHUB_SANITIZE STREQUAL "address")
  target_compile_options(resalehub_flags INTERFACE
    -fsanitize=address,undefined -fno-sanitize-recover=all)
  target_link_options(resalehub_flags INTERFACE -fsanitize=address,undefined)
elseif(RESALEHUB_SANITIZE STREQUAL "thread")
  target_compile_options(resalehub_flags INTERFACE -fsanitize=thread)
  target_link_options(resalehub_flags INTERFACE -fsanitize=thread)
endif()
# The program, the simulator and the tests allocate much. Sanitizers have an allocator of their own.
if(NOT RESALEHUB_SANITIZE)
  find_library(TCMALLOC tcmalloc_minimal REQUIRED)
  target_link_libraries(resalehub_flags INTERFACE ${TCMALLOC})
endif()

# -- the product: each folder uses only folders above it ----------------------------------------------
add_subdirectory(base)
add_subdirectory(config)
add_subdirectory(storage)
add_subdirectory(actors)
add_subdirectory(search)
add_subdirectory(cluster)
add_subdirectory(gateway)
add_subdirectory(app)

# Precompiles a list of headers for the target `owner` and for the other targets given, whose units would
# each spend seconds on them. The targets must agree in IS_COLD and IS_HOT, because a precompiled
# header must have the optimisation options of its users.
function(share_header headers owner)
  list(TRANSFORM headers REPLACE ".+" "<\\0>")
  target_precompile_headers(${owner} PRIVATE ${headers})
  foreach(target IN LISTS ARGN)
    target_precompile_headers(${target} REUSE_FROM ${owner})
  endforeach()
endfunction()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  share_header(actors/entity/typed_entity.hpp resalehub_entity
    resalehub_runtime resalehub_ports resalehub_cluster)
  # At least half of the units of rules and handlers include each of these protocols anyway.
  set(protocols actors/accounts/user/user.hpp actors/catalog/listing/listing.hpp actors/money/ledger.hpp)
  set(rules_headers
    actors/entity/typed_entity.hpp ${protocols} actors/money/balance.hpp actors/money/payment.hpp)
  share_header("${rules_headers}" resalehub_actors)
  share_header("gateway/routing/route_templates.hpp;actors/market/active_settings.hpp;${protocols}"
    resalehub_gateway resalehub_drivers resalehub_commands resalehub)
endif()

# Of the copies of an inline function, such as std::string::append, the linker keeps the first. So
# the better optimised libraries are also named before the other code. That saves 4 % of a purchase,
# and about half of the time of the Catch2 tests.
function(link_first libraries)
  list(TRANSFORM libraries REPLACE ".+" "$<TARGET_FILE:resalehub_\\0>")
  foreach(target IN LISTS ARGN)
    target_link_options(${target} PRIVATE ${libraries})
  endforeach()
endfunction()
link_first("base;runtime;entity;ports;storage;routing;server;cluster;search" resalehub)

# -- tests and benchmarks -----------------------------------------------------------------------------
add_subdirectory(tests)
add_subdirectory(bench)
add_subdirectory(examples/counters)
link_first("base;storage" storage_test)
link_first("base;entity;actors" actors_test)
link_first("base;runtime;entity;storage;placement" placement_test)
link_first("base;runtime;entity;storage;search;actors" search_test)
link_first("base;runtime;entity;storage;cluster;search;placement;actors"
  runtime_test cluster_test gateway_test simulation simulated_cluster_test fault_matrix_test)
link_first("base;runtime;entity;storage;cluster;search;placement;simulated_cluster;gateway" stories_test)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  share_header("catch2/catch.hpp;actors/entity/typed_entity.hpp" runtime_test
    cluster_test placement_test kit_test fault_matrix_test simulated_cluster_test stories_test)
  share_header("tests/support/every_entity.hpp;${rules_headers};actors/trade/order/order.hpp" actors_test)
  share_header("catch2/catch.hpp;tests/support/gateway_fixture.hpp" gateway_test)
  foreach(target IN ITEMS simulation_breakable resalehub_breakable_rules
                          resalehub_simulated_cluster resalehub_kit resalehub_market_kit)
    target_precompile_headers(${target} REUSE_FROM resalehub_actors)
  endforeach()
endif()

# The debug build compiles each source by itself, so that it rebuilds quickly after an edit.
if(NOT RESALEHUB_DEBUG)
  include(cmake/unity.cmake)
  use_unity_builds(${CMAKE_SOURCE_DIR})
endif()
