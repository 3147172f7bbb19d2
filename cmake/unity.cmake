# Unity builds: the sources of a target are compiled as one file. Most of the compiler's time goes
# into templates of Asio, CAF and the standard library, which it then instantiates only once. So two
# sources of a unit must not use the same file-local name.

# The debug build compiles each source by itself, so that it rebuilds quickly after an edit.
if(NOT RESALEHUB_DEBUG)
  set(CMAKE_UNITY_BUILD ON)
endif()
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
# g++ takes an included source for a header, in which file-local types would be a mistake.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)

# split_into_units(TARGET NAME=PATTERN...) divides a large target. A source belongs to the first
# unit whose pattern matches its path from the project's root, or else to the unit `rest`. A unit of
# the product must compile in 1.8 GB, so that a server with two cores and 4 GB can build.
function(split_into_units target)
  cmake_path(GET CMAKE_CURRENT_FUNCTION_LIST_DIR PARENT_PATH root)
  get_target_property(sources ${target} SOURCES)
  foreach(source IN LISTS sources)
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${root} OUTPUT_VARIABLE path)
    foreach(unit IN LISTS ARGN ITEMS "rest=.")
      string(REGEX MATCH "^([a-z]+)=(.+)" unit "${unit}")
      set(name ${CMAKE_MATCH_1})
      if(path MATCHES "${CMAKE_MATCH_2}")
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${name})
        break()
      endif()
    endforeach()
  endforeach()
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
endfunction()
