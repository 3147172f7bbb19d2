#pragma once
/// Lets a coroutine wait for work on another thread, and resume on its own event loop.

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <functional>
#include <memory>

#include "gateway/server/loop.hpp"

namespace resalehub {

/// Starts some work, and calls `resume` exactly once, from any thread, when the work has ended.
using callback_starter = std::function<void(std::function<void()> resume)>;

inline task<void> await_callback(const callback_starter& start) {
  const auto loop = co_await boost::asio::this_coro::executor;
  const auto suspend = [&](auto next) {
    start([waiting = std::make_shared<decltype(next)>(std::move(next)),
           busy = boost::asio::make_work_guard(loop)] {
      boost::asio::post(busy.get_executor(), std::move(*waiting));
    });
  };
  boost::asio::use_awaitable_t<loop_executor> token;
  co_await boost::asio::async_initiate<decltype(token), void()>(suspend, token);
}

}  // namespace resalehub
