# A script that writes the definitions for app/build_identity.hpp to the file OUTPUT. It runs in the
# root of the checkout, and needs VERSION.
execute_process(COMMAND git --git-dir=.git rev-parse --short=8 HEAD RESULT_VARIABLE status
                OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT status EQUAL 0)
  set(commit unknown)
endif()
file(WRITE ${OUTPUT} "namespace resalehub {
extern const char* const program_version = \"${VERSION}\";
extern const char* const program_commit = \"${commit}\";
}
")
