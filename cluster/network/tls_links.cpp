#include "cluster/network/tls_links.hpp"

#include <utility>

#include "cluster/network/link_loop.hpp"

namespace resalehub {

result<std::unique_ptr<tls_links>> tls_links::make(link_options options, link_identity identity,
                                                   link_ports ports) {
  auto made =
      std::make_shared<link_loop>(std::move(options), std::move(identity), std::move(ports));
  TRY_VOID(made->load_certificates());
  return std::unique_ptr<tls_links>(new tls_links(std::move(made)));
}

tls_links::tls_links(std::shared_ptr<link_loop> loop) : loop_(std::move(loop)) {}

tls_links::~tls_links() { stop(); }

result<std::uint16_t> tls_links::listen(const std::string& address, std::uint16_t port) {
  return loop_->listen(address, port);
}

void tls_links::announce_address(std::string address) {
  loop_->announce_address(std::move(address));
}

void tls_links::reload_certificates() {
  loop_->post([loop = loop_.get()] { loop->reload_certificates(); });
}

void tls_links::start(link_listener& listener) { loop_->start(listener); }
void tls_links::stop() { loop_->stop(); }

void tls_links::set_peers(std::vector<peer> peers) {
  loop_->post([loop = loop_.get(), peers = std::move(peers)]() mutable {
    loop->set_peers(std::move(peers));
  });
}

bool tls_links::send(node_number to, lane way, std::string message) {
  return loop_->send(to, way, std::move(message));
}

void tls_links::request_join(std::vector<std::string> addresses, std::string request,
                             join_callback answered) {
  loop_->spawn(loop_->request_join(std::move(addresses), std::move(request), std::move(answered)));
}

void tls_links::greet(std::string address, std::function<void(greeting)> ended) {
  loop_->spawn(loop_->greet(std::move(address), std::move(ended)));
}

const link_metrics& tls_links::metrics() const { return loop_->metrics(); }

}  // namespace resalehub
