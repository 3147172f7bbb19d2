# Defines resalehub_web_files: the shop in web/ and the manual in docs/, embedded in the program.
# npm needs the network only for the first build, and after a change of web/package-lock.json.

find_program(NPM npm REQUIRED)
set(RESALEHUB_WEB_DIR ${CMAKE_BINARY_DIR}/web CACHE PATH
    "Where the shop is built. Other build folders may use the same one.")

set(web ${CMAKE_SOURCE_DIR}/web)
set(installed ${web}/node_modules/.package-lock.json)
set(shop_files ${RESALEHUB_WEB_DIR}/files)
set(manual_files ${RESALEHUB_WEB_DIR}/manual_files)
set(embedded ${RESALEHUB_WEB_DIR}/web_files.cpp)
file(GLOB_RECURSE web_sources CONFIGURE_DEPENDS ${web}/src/* ${web}/public/* ${web}/browsers/*
     ${CMAKE_SOURCE_DIR}/config/texts/*.json)
list(FILTER web_sources EXCLUDE REGEX "/keys\\.d\\.ts$")  # `npm run check` writes it
list(APPEND web_sources ${web}/index.html ${web}/package.json ${web}/tsconfig.json
     ${web}/vite.config.ts ${web}/compile_texts.ts ${web}/emit_licences.ts ${web}/console.html
     ${web}/server_manifest.ts)
file(GLOB_RECURSE manual_sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/docs/*
     ${web}/manual/*.ts ${web}/manual/*.css ${web}/browsers/*)
foreach(name README.md CONTRIBUTING.md CHANGELOG.md deploy/manual.py deploy/debian/shared_files.py
             web/package.json web/src/styles/tokens.css)
  list(APPEND manual_sources ${CMAKE_SOURCE_DIR}/${name})
endforeach()

add_custom_command(
  OUTPUT ${installed}
  COMMAND ${NPM} ci --no-audit --no-fund --loglevel=error
  COMMAND ${CMAKE_COMMAND} -E touch ${installed}
  DEPENDS ${web}/package-lock.json
  WORKING_DIRECTORY ${web}
  COMMENT "npm: packages of the shop"
  VERBATIM)
add_custom_target(web_packages DEPENDS ${installed})
add_custom_command(
  OUTPUT ${shop_files}.stamp
  COMMAND ${NPM} run --silent build -- --outDir ${shop_files} --emptyOutDir --logLevel error
  COMMAND ${CMAKE_COMMAND} -E touch ${shop_files}.stamp
  DEPENDS ${installed} ${web_sources}
  WORKING_DIRECTORY ${web}
  COMMENT "vite: the shop"
  VERBATIM)
add_custom_command(
  OUTPUT ${manual_files}.stamp
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${manual_files}
  COMMAND python3 ${CMAKE_SOURCE_DIR}/deploy/manual.py ${manual_files}/manual
  COMMAND ${CMAKE_COMMAND} -E touch ${manual_files}.stamp
  DEPENDS ${installed} ${manual_sources}
  COMMENT "eleventy: the manual"
  VERBATIM)
add_custom_command(
  OUTPUT ${embedded}
  COMMAND python3 ${CMAKE_SOURCE_DIR}/cmake/embed_files.py ${embedded} ${shop_files}
          ${manual_files}
  DEPENDS ${shop_files}.stamp ${manual_files}.stamp ${CMAKE_SOURCE_DIR}/cmake/embed_files.py
  COMMENT "embedding the shop and the manual"
  VERBATIM)

add_library(resalehub_web_files STATIC ${embedded})
add_dependencies(resalehub_web_files web_packages)
target_link_libraries(resalehub_web_files PRIVATE resalehub_flags)
# Link-time optimisation would separate the symbols of `asm` from the code that uses them.
set_target_properties(resalehub_web_files PROPERTIES INTERPROCEDURAL_OPTIMIZATION OFF)
# Through a unity source, ninja would notice a change in another build folder one build late.
set_target_properties(resalehub_web_files PROPERTIES UNITY_BUILD OFF)
