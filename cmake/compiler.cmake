# Defines resalehub_flags: the options of the compiler and the linker, which every target links.

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "g++ 16 or later is needed, but this is ${CMAKE_CXX_COMPILER_VERSION}. "
    "Delete ${CMAKE_BINARY_DIR}, and run ./run --build.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

find_package(Threads REQUIRED)
find_program(MOLD mold)

add_library(resalehub_flags INTERFACE)
target_include_directories(resalehub_flags INTERFACE ${CMAKE_SOURCE_DIR})

# -- optimisation ----------------------------------------------------------------------------------
# A target that links resalehub_test_main is a test. It is not optimised, because compiling it takes
# much longer than running it. A target with the property IS_COLD spends little time in its own
# code, and is optimised for size, which compiles faster.
set(is_test_main $<STREQUAL:$<TARGET_PROPERTY:NAME>,resalehub_test_main>)
set(links_test_main $<IN_LIST:resalehub_test_main,$<TARGET_PROPERTY:LINK_LIBRARIES>>)
set(is_test $<OR:${is_test_main},${links_test_main}>)
set(is_cold $<BOOL:$<TARGET_PROPERTY:IS_COLD>>)
if(RESALEHUB_DEBUG)
  set(optimisation -O0 -g)
elseif(RESALEHUB_RELEASE)
  set(optimisation -O2)
  set(CMAKE_INTERPROCEDURAL_OPTIMIZATION ON)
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
else()
  set(optimisation -O$<IF:${is_test},0,$<IF:${is_cold},s,2>>)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # Cold code mostly moves strings and messages, and gains little from these passes. Leaving them
    # out saves a tenth of the first build.
    set(cold -fno-tree-pta -fno-tree-vrp -fno-tree-pre -fno-tree-dominator-opts -fno-thread-jumps
      -fno-tree-loop-optimize -fno-code-hoisting -fno-gcse -fno-schedule-insns2 -fno-ipa-cp
      -fno-inline-functions -fno-inline-functions-called-once)
    # -Os would copy strings with `rep movsb`, which is slow for short ones. This calls memcpy.
    if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
      list(APPEND cold -mstringop-strategy=libcall)
    endif()
    list(TRANSFORM cold REPLACE ".+" "$<${is_cold}:\\0>")
    list(APPEND optimisation ${cold})
  endif()
endif()

# -- warnings, hardening and libraries -------------------------------------------------------------
target_compile_options(resalehub_flags INTERFACE
  ${optimisation} -Wall -Wextra
  -Wno-invalid-offsetof  # base/described.hpp; g++ and clang support it without virtual bases
  $<${is_test}:-Wno-missing-field-initializers>
  -ffile-prefix-map=${CMAKE_SOURCE_DIR}/=  # objects are the same in every checkout
  -fmacro-prefix-map=../=  # ccache may make paths relative to the build folder
  -fno-omit-frame-pointer -fstack-protector-strong -D_GLIBCXX_ASSERTIONS)
# g++ takes a copied std::variant for uninitialised, and a returned reference for dangling if any
# argument is a temporary.
target_compile_options(resalehub_flags INTERFACE
  $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized -Wno-dangling-reference>)
# A GCC that was built for an old C library, such as conda-forge's, times the waits of condition
# variables by the wall clock. Setting that clock back would then stop the log and the disk's queue.
target_compile_definitions(resalehub_flags INTERFACE _GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT=1)
# BOOST_DISABLE_ASSERTS: clients can trigger assertions of Beast.
target_compile_definitions(resalehub_flags INTERFACE
  BOOST_DISABLE_ASSERTS BOOST_ASIO_NO_DEPRECATED BOOST_ASIO_SEPARATE_COMPILATION
  BOOST_BEAST_SEPARATE_COMPILATION SPDLOG_COMPILED_LIB SPDLOG_FMT_EXTERNAL)
target_link_libraries(resalehub_flags INTERFACE Threads::Threads)
if(MOLD)
  # Debian 13's mold cannot read the script with which g++ links the unneeded libatomic.
  target_link_options(resalehub_flags INTERFACE -fuse-ld=mold
    $<$<CXX_COMPILER_ID:GNU>:-fno-link-libatomic>)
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
