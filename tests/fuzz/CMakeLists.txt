# The program `fuzzers`, which run.sh builds and runs. libFuzzer needs clang and the product is built
# with g++, so this is a project of its own, which compiles only the parsers.
cmake_minimum_required(VERSION 4.4)
project(resalehub_fuzzers LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
cmake_path(SET root NORMALIZE ${CMAKE_CURRENT_SOURCE_DIR}/../..)
include(${root}/cmake/unity.cmake)

set(parsers
  base/bounded.cpp
  base/check.cpp
  base/id.cpp
  base/encoding/json.cpp
  base/encoding/json_read.cpp
  base/encoding/json_write.cpp
  base/encoding/message_pack.cpp
  base/encoding/message_pack_json.cpp
  base/money.cpp
  base/encoding/compact_form.cpp
  base/encoding/packed_values.cpp
  base/problem.cpp
  base/time.cpp
  base/encoding/value_layout.cpp
  cluster/network/link_frames.cpp
  gateway/api/catalog/imports/code_pages.cpp
  gateway/api/catalog/imports/csv.cpp
  gateway/api/catalog/imports/html_text.cpp
  gateway/api/shared/html_entities.cpp
  gateway/api/catalog/imports/picture_urls.cpp
  gateway/api/catalog/imports/text_encoding.cpp
  gateway/api/shared/csv_writer.cpp
  gateway/api/search_aids/geonames.cpp
  gateway/api/search_aids/towns.cpp
  gateway/auth/attestation.cpp
  gateway/auth/base64url.cpp
  gateway/auth/digest.cpp
  gateway/auth/webauthn.cpp
  gateway/routing/content_negotiation.cpp
  gateway/routing/parameters.cpp
  gateway/server/client_address.cpp
  gateway/server/frame_validator.cpp
  gateway/server/http_message.cpp
  gateway/server/request_body.cpp
  gateway/server/request_head.cpp
  gateway/server/request_rules.cpp
  gateway/server/request_target.cpp
)
list(TRANSFORM parsers PREPEND ${root})

# Stable rustc has no sanitizers, but it can add libFuzzer's coverage counters. The parser is safe
# Rust, so a bad index or an overflow panics, and a panic aborts.
add_custom_command(OUTPUT libpicture_container.a
  COMMAND rustc --edition 2021 --crate-type staticlib -o libpicture_container.a
    -Copt-level=1 -Ccodegen-units=1 -Cpanic=abort -Coverflow-checks=on -Cpasses=sancov-module
    -Cllvm-args=-sanitizer-coverage-level=3 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters
    -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares
    ${CMAKE_CURRENT_SOURCE_DIR}/picture_container_fuzz.rs
  DEPENDS picture_container_fuzz.rs ${root}/rust/src/picture/container.rs
  VERBATIM)

add_executable(fuzzers
  ${parsers}
  csv_fuzz.cpp
  encodings_fuzz.cpp
  frames_fuzz.cpp
  fuzzers.cpp
  geonames_fuzz.cpp
  http_fuzz.cpp
  request_fields_fuzz.cpp
  webauthn_fuzz.cpp
  ${CMAKE_CURRENT_BINARY_DIR}/libpicture_container.a
)
set(sanitizers -fsanitize=fuzzer,address,undefined -fno-sanitize-recover=all)
target_include_directories(fuzzers PRIVATE ${root})
target_compile_definitions(fuzzers PRIVATE _GLIBCXX_ASSERTIONS)
target_compile_options(fuzzers PRIVATE
  -O1 -gline-tables-only -fno-omit-frame-pointer ${sanitizers}
  -fno-sanitize-coverage=stack-depth  # depends on the stack's address, so runs would not repeat
  -Wall -Wextra -Wno-invalid-offsetof -Wno-missing-field-initializers -Wno-unknown-warning-option)
# -no-pie: a kernel with 32 random address bits may load the program into the heap of clang 16's
# address sanitizer.
target_link_options(fuzzers PRIVATE ${sanitizers} -no-pie)
target_link_libraries(fuzzers PRIVATE
  ${CMAKE_CURRENT_BINARY_DIR}/libpicture_container.a icui18n icuuc sodium utf8proc)
split_into_units(fuzzers "base=^base/" "api=/api/" "server=/server/" "tests=^tests/")
