#pragma once
/// The completion token that the links between nodes and the HTTP server use in coroutines.

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>

namespace resalehub {

/// Makes `co_await` return the error code of an operation, instead of throwing it.
inline constexpr boost::asio::as_tuple_t<
    boost::asio::use_awaitable_t<boost::asio::io_context::executor_type>>
    as_error{};

}  // namespace resalehub
