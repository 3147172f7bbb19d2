# Git appends to the log of HEAD at each commit and checkout.
execute_process(COMMAND git --git-dir=.git rev-parse --path-format=absolute --git-path logs/HEAD
                WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE head_log
                OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT EXISTS "${head_log}")
  set(head_log "")
endif()
set(identity ${CMAKE_CURRENT_BINARY_DIR}/build_identity.cpp)
set(identity_script ${PROJECT_SOURCE_DIR}/cmake/build_identity.cmake)
add_custom_command(
  OUTPUT ${identity}
  COMMAND ${CMAKE_COMMAND} -DOUTPUT=${identity} -DVERSION=${PROJECT_VERSION} -P ${identity_script}
  DEPENDS ${identity_script} ${head_log}
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  VERBATIM)
add_library(resalehub_build_identity STATIC ${identity})

# The subcommands that do not run a node. They are a library, so that tests can link them.
add_library(resalehub_commands STATIC
  connections/connections_file.cpp
  connections/connections_follower.cpp
  safeguard_watch.cpp
  settings_follower.cpp
  admin_client.cpp
  backup/backup_catalog.cpp
  cert_command.cpp
  command_line.cpp
  console.cpp
  ctl_command.cpp
  ctl_health.cpp
  ctl_regions.cpp
  ctl_restore.cpp
  ctl_top.cpp
  demo_command.cpp
  disk/disk_history.cpp
  live_defaults.cpp
  local_cluster.cpp
  market_file.cpp
  market_import/attachments.cpp
  market_import/batch_pipeline.cpp
  market_import/file_check.cpp
  market_import/import_command.cpp
  market_import/line_messages.cpp
  market_import/line_reader.cpp
  market_import/progress.cpp
  market_import/sorted_file.cpp
  sharetribe/api_responses.cpp
  sharetribe/category_plan.cpp
  sharetribe/console_tables.cpp
  sharetribe/conversion.cpp
  sharetribe/convert_command.cpp
  sharetribe/listings.cpp
  sharetribe/public_place.cpp
  sharetribe/resources.cpp
  sharetribe/transactions.cpp
  sharetribe/users.cpp
)
target_link_libraries(resalehub_commands
  PUBLIC resalehub_config resalehub_network resalehub_providers PRIVATE resalehub_gateway
  PUBLIC resalehub_build_identity)

add_executable(resalehub
  backup/backup_command.cpp
  backup/backup_inspection.cpp
  backup/backup_location.cpp
  backup/backup_schedule.cpp
  backup/backup_store.cpp
  backup/backup_writer.cpp
  backup/backup_watch.cpp
  backup/gentle_pace.cpp
  backup/money_pause.cpp
  backup/new_cluster.cpp
  backup/rebuild_commands.cpp
  backup/rehearsal.cpp
  backup/running_market.cpp
  backup/stopped_market.cpp
  backup/trial_data.cpp
  child_process.cpp
  disk/disk_watch.cpp
  disk/picture_mover.cpp
  disk/picture_rows.cpp
  doctor_command.cpp
  doctor_providers.cpp
  external_services.cpp
  format2/fitted_settings.cpp
  format2/market_export.cpp
  format2/migrate_command.cpp
  format2/migration_target.cpp
  format2/old_entities.cpp
  format2/old_folder.cpp
  format2/old_store.cpp
  format2/settled_market.cpp
  health/damage.cpp
  health/doctor_bundle.cpp
  health/trouble_watch.cpp
  main.cpp
  owner_invitation.cpp
  picture_bucket_owner.cpp
  private_node.cpp
  serve.cpp
  setup/configuration.cpp
  setup/file_writer.cpp
  setup/machine.cpp
  setup/setup_command.cpp
  start_checks.cpp
  trial_end/succession.cpp
  trial_end/trial_end_folder.cpp
  trial_end/trial_ending.cpp
  up_command.cpp
  workbook_process.cpp
)
set_target_properties(resalehub PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
target_link_libraries(resalehub PRIVATE resalehub_commands resalehub_drivers resalehub_gateway)
# Of the copies of an inline function, such as std::string::append, the linker keeps the first. So
# the better optimised libraries are also named before the other code.
foreach(library base runtime entity ports storage routing server cluster search)
  target_link_options(resalehub PRIVATE $<TARGET_FILE:resalehub_${library}>)
endforeach()
set_target_properties(resalehub resalehub_commands PROPERTIES IS_COLD ON)
reuse_headers_of(resalehub_gateway resalehub resalehub_commands)
