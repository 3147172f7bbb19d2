# Precompiled headers, which save each unit some seconds. A target that reuses the headers of
# another must have the same optimisation (IS_COLD), and is built after it.

if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()

# At least half of the units of rules and handlers include each of these protocols anyway.
set(common_protocols
  <actors/accounts/user/user.hpp> <actors/catalog/listing/listing.hpp> <actors/money/ledger.hpp>)
set(headers_of_rules <actors/entity/typed_entity.hpp> ${common_protocols}
  <actors/money/balance.hpp> <actors/money/payment.hpp>)

# reuse_headers_of(OWNER TARGET...)
function(reuse_headers_of owner)
  foreach(target IN LISTS ARGN)
    target_precompile_headers(${target} REUSE_FROM ${owner})
  endforeach()
endfunction()
