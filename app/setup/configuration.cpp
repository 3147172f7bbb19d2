#include "app/setup/configuration.hpp"

#include <map>

#include "base/encoding/json.hpp"
#include "cluster/node/node_settings.hpp"
#include "gateway/auth/join_tokens.hpp"

namespace resalehub::setup {
namespace {

/// Replaces each "<name>" in the text.
std::string fill_in(std::string text, const machine_plan& plan) {
  std::string tls = plan.has_internal_certificates ? "\t\tissuer internal\n" : "";
  // A further machine can get a certificate only when the name has been pointed to it.
  if (!plan.join.empty()) tls += "\t\ton_demand\n";
  const std::map<std::string, std::string> values{
      {"<root>", plan.root},
      {"<host>", plan.host},
      {"<address>", plan.address},
      {"<node>", plan.node_name},
      {"<join>", to_json(plan.join)},
      {"<join_url>", "http://" + host_and_port(plan.address, 80)},
      {"<join_path>", std::string{join_exchange_path}},
      {"<port>", std::to_string(plan.http_port)},
      {"<tls>", tls.empty() ? "" : "\ttls {\n" + tls + "\t}\n"}};
  for (const auto& [name, value] : values)
    for (auto at = text.find(name); at != std::string::npos;
         at = text.find(name, at + value.size()))
      text.replace(at, name.size(), value);
  return text;
}

constexpr auto node_template =
    R"(# All options:  sudo resalehub config explain
stage = "production"
# TLS ends at Caddy. The owner connects mail and payments in the browser, after a trial.
allow_unsafe = ["plain_http", "sandbox_payments", "test_keys", "sandbox_mail", "example_sender"]
data_dir = "<root>/var/lib/resalehub/data"
messaging.site_url = "https://<host>"
http.trusted_proxies = ["127.0.0.1"]
admin.token = "file:<root>/etc/resalehub/admin-token"

node.name = "<node>"
join = <join>
links.address = "<address>"
links.certificate = "<root>/etc/resalehub/<node>.pem"
links.key = "<root>/etc/resalehub/<node>.key"
links.authority = "<root>/etc/resalehub/ca.pem"
links.join_url = "<join_url>"
)";

constexpr auto site_template = R"(<host> {
<tls>	header Strict-Transport-Security max-age=31536000
	reverse_proxy 127.0.0.1:<port> {
		# Requests wait while the node restarts.
		lb_try_duration 60s
		header_down -Strict-Transport-Security
		transport http {
			# Below the node's limits.idle_ms.
			keepalive 20s
			# Otherwise Caddy asks for gzip itself, and unpacks it for a client that did not.
			compression off
		}
	}
}

# For `resalehub setup --join`, which encrypts the exchange itself.
<join_url> {
	handle <join_path> {
		reverse_proxy 127.0.0.1:<port>
	}
	handle {
		redir https://<host>
	}
}
)";

}  // namespace

std::string node_configuration(const machine_plan& plan) { return fill_in(node_template, plan); }

std::string caddy_site(const machine_plan& plan) { return fill_in(site_template, plan); }

std::string caddy_configuration() {
  return R"({
	skip_install_trust
	# Without it, a client could keep a connection open by never finishing its request.
	servers {
		timeouts {
			read_header 10s
		}
	}
	# Caddy logs each failed request with its address and headers, which contain tokens.
	log {
		format filter {
			wrap json
			fields {
				request>uri delete
				request>headers delete
			}
		}
	}
}

import resalehub.caddy
)";
}

std::string caddy_restart_rule() {
  return "[Unit]\nStartLimitIntervalSec=0\n\n[Service]\nRestart=on-failure\nRestartSec=2\n";
}

}  // namespace resalehub::setup
