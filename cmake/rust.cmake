# Defines resalehub_rust: the Rust crate in rust/, through which C++ uses raft-rs and image.
# cargo builds it as a static library with locked versions of its dependencies. It needs the
# network only for the first build.

find_program(CARGO cargo REQUIRED)
set(RESALEHUB_CARGO_DIR ${CMAKE_BINARY_DIR}/cargo CACHE PATH
    "Where cargo builds. Other build folders may use the same one.")

set(crate ${CMAKE_SOURCE_DIR}/rust)
set(crate_sources Cargo.toml Cargo.lock src/lib.rs src/bytes.rs src/consensus.rs
    src/consensus/group.rs src/consensus/group/membership.rs src/consensus/group/ready.rs
    src/consensus/group/start.rs src/consensus/history.rs
    src/consensus/members.rs src/consensus/peers.rs
    src/consensus/tail.rs src/picture.rs src/picture/colour.rs src/picture/container.rs
    src/picture/decode.rs src/picture/memory.rs src/picture/qr_code.rs src/picture/scale.rs
    src/workbook.rs src/workbook/number_format.rs src/workbook/styles.rs)
set(archive ${RESALEHUB_CARGO_DIR}/release/libresalehub_rust.a)
list(TRANSFORM crate_sources PREPEND ${crate}/)
# cargo does not write the archive if the code did not change. `touch` gives it a new time,
# otherwise ninja would run cargo at every build.
add_custom_command(
  OUTPUT ${archive}
  COMMAND ${CARGO} build --quiet --release --locked
          --manifest-path ${crate}/Cargo.toml --target-dir ${RESALEHUB_CARGO_DIR}
  COMMAND ${CMAKE_COMMAND} -E touch ${archive}
  DEPENDS ${crate_sources}
  COMMENT "cargo: consensus and pictures"
  VERBATIM)
add_custom_target(resalehub_rust_build DEPENDS ${archive})

add_library(resalehub_rust INTERFACE)
add_dependencies(resalehub_rust resalehub_rust_build)
target_link_libraries(resalehub_rust INTERFACE ${archive} Threads::Threads dl m)
# Leaves out the many functions of the crates that nothing calls.
target_link_options(resalehub_rust INTERFACE -Wl,--gc-sections)
