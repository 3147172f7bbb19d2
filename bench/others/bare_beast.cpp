// The ceiling of the benchmark `reads`: a minimal HTTP server with Beast, with an event loop in
// each thread. It sends the response in the file, which the measured server has sent before. Usage:
// bare_beast PORT FILE THREADS

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/impl/src.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>
#include <boost/beast/src.hpp>
#include <deque>
#include <fstream>
#include <iterator>
#include <memory>
#include <string>
#include <thread>

namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using executor = asio::io_context::executor_type;
using socket_type = asio::basic_stream_socket<asio::ip::tcp, executor>;
using acceptor_type = asio::basic_socket_acceptor<asio::ip::tcp, executor>;
using answer_type = http::response<http::string_body>;

class session : public std::enable_shared_from_this<session> {
 public:
  session(socket_type socket, const answer_type& answer)
      : socket_(std::move(socket)), answer_(answer) {}

  void read() {
    request_ = {};
    http::async_read(socket_, buffer_, request_,
                     [self = shared_from_this()](boost::system::error_code error, std::size_t) {
                       if (!error) self->write();
                     });
  }

 private:
  void write() {
    http::async_write(socket_, answer_,
                      [self = shared_from_this()](boost::system::error_code error, std::size_t) {
                        if (!error) self->read();
                      });
  }

  socket_type socket_;
  const answer_type& answer_;
  boost::beast::flat_buffer buffer_;
  http::request<http::string_body> request_;
};

/// Gives the connections to the loops in turn.
void accept(acceptor_type& at, std::deque<asio::io_context>& loops, std::size_t count,
            const answer_type& answer) {
  const auto loop = loops[count % loops.size()].get_executor();
  at.async_accept(loop, [&, loop, count](boost::system::error_code error, socket_type socket) {
    if (error) return;
    socket.set_option(asio::ip::tcp::no_delay(true));
    asio::post(loop,
               [made = std::make_shared<session>(std::move(socket), answer)] { made->read(); });
    accept(at, loops, count + 1, answer);
  });
}

answer_type read_answer(const char* path) {
  std::ifstream file(path, std::ios::binary);
  const std::string bytes{std::istreambuf_iterator<char>(file), {}};
  http::response_parser<http::string_body> parser;
  parser.eager(true);
  boost::system::error_code error;
  parser.put(asio::buffer(bytes), error);
  return parser.release();
}

}  // namespace

int main(int count, char** arguments) {
  if (count != 4) return 2;
  const auto answer = read_answer(arguments[2]);
  if (answer.body().empty()) return 2;
  std::deque<asio::io_context> loops;
  do loops.emplace_back(1);
  while (std::ssize(loops) < std::stoi(arguments[3]));
  const auto port = static_cast<std::uint16_t>(std::stoi(arguments[1]));
  acceptor_type acceptor(loops.front(), {asio::ip::address_v4::loopback(), port});
  accept(acceptor, loops, 0, answer);
  for (auto loop = loops.begin() + 1; loop != loops.end(); ++loop)
    std::thread([loop] {
      const auto work = asio::make_work_guard(*loop);
      loop->run();
    }).detach();
  loops.front().run();
}
