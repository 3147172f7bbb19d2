# The subcommands that do not run a node. They are a library, so that tests can link them.
add_library(resalehub_commands STATIC
  admin_client.cpp
  backup/backup_catalog.cpp
  cert_command.cpp
  command_line.cpp
  console.cpp
  ctl_command.cpp
  ctl_regions.cpp
  ctl_top.cpp
  demo_command.cpp
  local_cluster.cpp
  market_file.cpp
)
target_compile_definitions(resalehub_commands PRIVATE RESALEHUB_VERSION="${PROJECT_VERSION}")
target_link_libraries(resalehub_commands
  PUBLIC resalehub_config resalehub_network resalehub_providers PRIVATE resalehub_gateway)

add_executable(resalehub
  backup/backup_command.cpp
  backup/backup_location.cpp
  backup/backup_schedule.cpp
  backup/backup_store.cpp
  backup/backup_writer.cpp
  backup/money_pause.cpp
  backup/new_cluster.cpp
  backup/rebuild_commands.cpp
  backup/running_market.cpp
  backup/stopped_market.cpp
  backup/trial_data.cpp
  doctor_command.cpp
  doctor_providers.cpp
  external_services.cpp
  main.cpp
  owner_invitation.cpp
  picture_bucket_owner.cpp
  serve.cpp
  start_checks.cpp
  up_command.cpp
)
set_target_properties(resalehub PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
target_link_libraries(resalehub PRIVATE resalehub_commands resalehub_drivers resalehub_gateway)
if(NOT RESALEHUB_SANITIZE)  # sanitizers have an allocator of their own
  find_library(TCMALLOC tcmalloc_minimal REQUIRED)
  target_link_libraries(resalehub PRIVATE ${TCMALLOC})
endif()
set_target_properties(resalehub resalehub_commands PROPERTIES IS_COLD ON)
