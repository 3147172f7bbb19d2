#include "bench/connection.hpp"

#include <sys/socket.h>
#include <unistd.h>

#include <charconv>
#include <stdexcept>

namespace resalehub::bench {

connection::~connection() {
  if (socket_ >= 0) ::close(socket_);
}

void connection::send_now() {
  sent_ns_ = now_ns();
  send_again();
}

void connection::send_again() {
  filled_ = head_size_ = 0;
  // Does not block, because a request is much smaller than the socket's buffer.
  if (::send(socket_, out.data(), out.size(), MSG_NOSIGNAL) != static_cast<ssize_t>(out.size()))
    throw std::runtime_error("the server closed a connection");
}

bool connection::receive(reply& answer) {
  if (filled_ == in_.size()) in_.resize(2 * in_.size());
  const auto count = ::recv(socket_, in_.data() + filled_, in_.size() - filled_, MSG_DONTWAIT);
  if (count == 0) throw std::runtime_error("the server closed a connection");
  if (count < 0) return false;
  filled_ += static_cast<std::size_t>(count);
  if (!parse(answer)) return false;
  answer.took_ns = now_ns() - sent_ns_;
  return true;
}

bool connection::parse(reply& answer) {
  const std::string_view bytes(in_.data(), filled_);
  if (head_size_ == 0) {
    const auto end = bytes.find("\r\n\r\n");
    if (end == bytes.npos) return false;
    head_size_ = end + 4;
    body_size_ = 0;
    constexpr std::string_view name = "\r\nContent-Length: ";
    auto at = bytes.substr(0, end).find(name);
    if (at == bytes.npos) at = bytes.substr(0, end).find("\r\ncontent-length: ");  // Meilisearch
    if (at != bytes.npos)
      std::from_chars(bytes.data() + at + name.size(), bytes.data() + end, body_size_);
  }
  if (filled_ < head_size_ + body_size_) return false;
  if (filled_ > head_size_ + body_size_ || !bytes.starts_with("HTTP/1.1 "))
    throw std::runtime_error("a response is not HTTP/1.1 with a Content-Length");
  std::from_chars(bytes.data() + 9, bytes.data() + 12, answer.status);
  answer.head = bytes.substr(0, head_size_);
  answer.body = bytes.substr(head_size_, body_size_);
  return true;
}

}  // namespace resalehub::bench
