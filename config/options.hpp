#pragma once
/// Every option of the product: its name, default, bounds and description for the operator. The
/// flag, the environment variable, the key in the configuration file, `--help` and `config explain`
/// all follow from this one declaration, and defaults are written nowhere else. Each component has
/// one function that reads its options, such as link_options_of(); tests start from the same
/// function with `options{}`. Values are set at start (load.hpp); afterwards any thread may read.

#include "config/option.hpp"

namespace resalehub {

// clang-format off: one option is one paragraph
struct options {
  static constexpr std::int64_t mib = 1 << 20;
  static constexpr std::int64_t no_limit = std::int64_t{1} << 48;

  option_list all;  ///< every option, in the order of declaration

  // -- the node -----------------------------------------------------------------------------------
  option<std::string> data_dir{all, "data_dir", "./data",
                               "Folder with everything that this node stores."};
  option<std::string> stage{
      all,
      "stage",
      "development",
      {"development", "staging", "production"},
      "Selects a table [stages.NAME] of the configuration file. Staging logs unsafe settings; "
      "production refuses to start with them, as every stage does with live payments."};
  option<std::vector<std::string>> allow_unsafe{
      all,
      "allow_unsafe",
      {},
      "Names of unsafe settings that the node accepts in staging, in production and with live "
      "payments, such as plain_http."};
  option<std::string> node_name{
      all, "node.name", "n1",
      "Name of this node in its cluster; the common name in its certificate."};
  option<std::string> node_region{
      all, "node.region", "",
      "Region or data centre of this node. The replicas of a partition are spread over regions."};
  option<std::string> node_role{
      all,
      "node.role",
      "all",
      {"all", "gateway", "data"},
      "A gateway node serves clients and holds no replicas. A data node has no public listener."};
  option<std::vector<std::string>> node_labels{
      all, "node.labels", {}, "Labels of this node, to which cluster.placement refers."};
  option<std::int64_t> node_cores{
      all,
      "node.cores",
      0,
      {0, 4096},
      "Processor cores from which this node derives cluster.workers, http.threads and "
      "search.threads. 0: all that its processor affinity and its container's limit allow. "
      "`resalehub up` divides them among its nodes."};
  option<std::int64_t> node_up_pid{
      all,
      "node.up_pid",
      0,
      {0, no_limit},
      "Set by `resalehub up` to its process id, so that the console can ask it for another node."};
  option<std::vector<std::string>> join{
      all,
      "join",
      {},
      "Other nodes, as host:port of their links.port. They admit this node while its data folder "
      "is empty, and it looks for them there when it reaches no majority. Empty: an empty data "
      "folder starts a new market."};
  option<std::string> market_id{
      all, "market.id", "",
      "Id of the market, as the start and `resalehub doctor` print it. If it is set, this node "
      "neither creates a new market nor opens or joins another one."};
  option<milliseconds> server_stop_ms{
      all,
      "server.stop_ms",
      10'000,
      {0, 600'000},
      "How long a stopping node waits for running HTTP requests. Afterwards it closes their "
      "connections."};

  // -- clocks -------------------------------------------------------------------------------------
  option<milliseconds> clock_skew_max_ms{
      all,
      "clock.skew_max_ms",
      30'000,
      {1000, 3'600'000},
      "A clock that differs more from those of the majority, or that jumps further, counts as "
      "wrong. Its node fires no timers and leads no partitions."};
  option<milliseconds> clock_jump_hold_ms{
      all,
      "clock.jump_hold_ms",
      86'400'000,
      {0, no_limit},
      "After the clock of a single node, or of most nodes, has jumped, deadlines that move money "
      "follow the earlier time for this long, or until a node is restarted."};
  option<milliseconds> clock_outage_ms{all,
                                       "clock.outage_ms",
                                       3'600'000,
                                       {0, no_limit},
                                       "If the market was out for longer, the deadlines that count "
                                       "against a person are extended by that time. 0: never."};

  // -- retention: a market that is older than data format 7 keeps everything unless these are set
  // --
  option<milliseconds> retention_guest_carts_ms{
      all,
      "retention.guest_carts_ms",
      2'592'000'000,
      {0, no_limit},
      "A guest's cart is deleted when it was abandoned this long ago. 0: it is kept."};
  option<milliseconds> retention_checkouts_ms{
      all,
      "retention.checkouts_ms",
      2'592'000'000,
      {0, no_limit},
      "A checkout that led to no payment is deleted after this time without a change. 0: it is "
      "kept."};
  option<milliseconds> retention_sign_ins_ms{
      all,
      "retention.sign_ins_ms",
      5'184'000'000,
      {0, no_limit},
      "The records of sign-ins and of their codes are deleted after this time. 0: they are kept."};
  option<milliseconds> retention_notifications_ms{
      all,
      "retention.notifications_ms",
      5'184'000'000,
      {0, no_limit},
      "Notifications that were read are deleted at this age. 0: they are kept."};
  option<milliseconds> retention_events_ms{
      all,
      "retention.events_ms",
      7'776'000'000,
      {0, no_limit},
      "Public events are deleted from the feeds at this age. 0: they are kept."};
  option<milliseconds> retention_visitors_ms{
      all,
      "retention.visitors_ms",
      15'552'000'000,
      {0, no_limit},
      "A visitor's ticket or decided notice is deleted after this time without a change, also in "
      "an older market. 0: it is kept."};

  // -- deletion of accounts -----------------------------------------------------------------------
  option<milliseconds> accounts_deletion_grace_ms{
      all,
      "accounts.deletion_grace_ms",
      1'209'600'000,
      {0, 31'622'400'000},
      "How long a person can cancel the deletion of their account."};

  // -- listeners ----------------------------------------------------------------------------------
  option<std::string> http_address{all, "http.address", "127.0.0.1",
                                   "IP address of the public listener."};
  option<std::int64_t> http_port{
      all, "http.port", 8080, {0, 65'535}, "Port of the public listener. 0 picks a free port."};
  option<std::vector<std::string>> http_names{
      all,
      "http.names",
      {},
      "Host names under which clients reach this node. A request for another host is refused "
      "with 421. Empty: every host is accepted."};
  option<std::vector<std::string>> http_trusted_proxies{
      all,
      "http.trusted_proxies",
      {},
      "Addresses or networks (10.0.0.0/8) of reverse proxies in front of this node. The client's "
      "address is taken from their header X-Forwarded-For; otherwise all clients "
      "behind a proxy share one rate limit."};
  option<bool> http_use_forwarded{
      all, "http.use_forwarded", false,
      "Read the header Forwarded (RFC 7239) of trusted proxies instead of X-Forwarded-For and "
      "X-Forwarded-Proto."};
  option<std::int64_t> http_threads{
      all,
      "http.threads",
      0,
      {0, 256},
      "Threads that serve the connections of the public listener and the admin listener. 0: a "
      "third of node.cores, at most 32, and at least 2 from two cores on; two thirds on a gateway "
      "node, and 1 on a data node."};
  option<std::vector<std::string>> http_origins{
      all,
      "http.origins",
      {},
      "Other web sites and apps whose pages may call the API, written like https://shop.example or "
      "capacitor://localhost. Empty: "
      "only pages of the host itself."};
  option<std::string> http_certificate{
      all, "http.certificate", "",
      "PEM file with the certificate chain of the public listener. Empty: plain HTTP without "
      "TLS."};
  option<std::string> http_key{all, "http.key", "",
                               "PEM file with the private key of http.certificate."};
  option<std::string> admin_address{all, "admin.address", "127.0.0.1",
                                    "IP address of the admin listener."};
  option<std::int64_t> admin_port{
      all, "admin.port", 9080, {0, 65'535}, "Port of the admin listener. 0 picks a free port."};
  option<std::string> admin_token{
      all, "admin.token", "",
      "Bearer token that every request to the admin listener must send. If it is empty, a node "
      "with live payments creates the file admin-token in data_dir; any other node needs a "
      "loopback address as admin.address."};
  option<std::string> admin_certificate{
      all, "admin.certificate", "",
      "PEM file with the certificate chain of the admin listener. Empty: plain HTTP without TLS."};
  option<std::string> admin_key{all, "admin.key", "",
                                "PEM file with the private key of admin.certificate."};
  option<std::string> admin_authority{
      all, "admin.authority", "",
      "PEM file with the certificate authority that signs admin.certificate and the certificates "
      "that clients of the admin listener must present."};
  option<bool> admin_moves_money{
      all, "admin.moves_money", true,
      "Whether one operator or administrator can refund, decide disputes and change payouts alone. "
      "If not, this always takes two members of staff."};
  option<bool> safeguards_enabled{
      all, "safeguards.enabled", true,
      "The default of the owner's switch for the safeguards. False lifts their limits, for load "
      "tests and imports. It does not count in a market with real money."};
  option<bool> admin_faults{
      all, "admin.faults", false,
      "Whether operators can kill actors, drop or delay commands, slow down disks and cut links "
      "through this node. A node with a live payment provider refuses to start with it."};

  // -- limits of an HTTP connection ---------------------------------------------------------------
  option<std::int64_t> limits_request_line_bytes{
      all,
      "limits.request_line_bytes",
      8192,
      {256, mib},
      "Longest request line. A longer one is refused with 414."};
  option<std::int64_t> limits_header_bytes{
      all,
      "limits.header_bytes",
      16'384,
      {1024, mib},
      "Largest header of a request, all fields together. A larger one is refused with 431."};
  option<std::int64_t> limits_header_fields{
      all,
      "limits.header_fields",
      100,
      {10, 1000},
      "Most header fields in a request. More are refused with 431."};
  option<std::int64_t> limits_body_bytes{all,
                                         "limits.body_bytes",
                                         mib,
                                         {1024, 64 * mib},
                                         "Largest request body. A larger one is refused with 413."};
  option<milliseconds> limits_header_ms{
      all,
      "limits.header_ms",
      10'000,
      {10, 600'000},
      "How long the header of a request may take to arrive. A slower request is refused with "
      "408. A TLS handshake may take as long."};
  option<milliseconds> limits_body_grace_ms{
      all,
      "limits.body_grace_ms",
      15'000,
      {10, 600'000},
      "How far a request body may fall behind limits.body_bytes_per_s, and so how long it may "
      "pause. Afterwards the request is refused with 408."};
  option<std::int64_t> limits_body_bytes_per_s{
      all,
      "limits.body_bytes_per_s",
      1024,
      {0, mib},
      "Lowest speed at which a client must send a body or read a response."};
  option<milliseconds> limits_idle_ms{
      all,
      "limits.idle_ms",
      30'000,
      {10, 3'600'000},
      "How long a connection may stay open without a request. Afterwards it is closed."};
  option<milliseconds> limits_write_ms{
      all,
      "limits.write_ms",
      60'000,
      {10, 600'000},
      "How far the reading of a response may fall behind limits.body_bytes_per_s, and so how long "
      "it may pause. Afterwards the connection is closed."};
  option<std::int64_t> limits_requests_per_connection{
      all,
      "limits.requests_per_connection",
      1000,
      {1, no_limit},
      "Requests that one connection may send. It is closed after the last of them."};
  option<std::int64_t> limits_connections{
      all,
      "limits.connections",
      20'000,
      {1, 1'000'000},
      "Most open connections of a listener; fewer if the limit of open files requires it. Beyond "
      "that, the caller with the most connections gives way."};
  option<std::int64_t> limits_buffer_bytes{
      all,
      "limits.buffer_bytes",
      256 * mib,
      {mib, no_limit},
      "Memory of a listener for requests and responses that wait for their clients. Beyond that, "
      "the caller with the most gives way."};
  option<std::int64_t> limits_connections_per_s{
      all,
      "limits.connections_per_s",
      1000,
      {1, 1'000'000},
      "New connections that a listener accepts in a second. Further ones wait."};
  option<milliseconds> limits_request_deadline_ms{
      all,
      "limits.request_deadline_ms",
      10'000,
      {10, 600'000},
      "How long a request may be processed. Afterwards the client gets 504."};
  option<milliseconds> limits_idempotency_wait_ms{
      all,
      "limits.idempotency_wait_ms",
      5000,
      {0, 600'000},
      "How long a retried request waits for the first attempt with the same Idempotency-Key. "
      "Afterwards it gets 409."};
  option<std::int64_t> limits_requests_per_partition{
      all,
      "limits.requests_per_partition",
      16'384,
      {1, 1'000'000},
      "Unanswered requests that a partition accepts. Further ones are refused with 503."};

  // -- limits of a WebSocket ----------------------------------------------------------------------
  option<std::int64_t> limits_websocket_message_bytes{
      all,
      "limits.websocket_message_bytes",
      65'536,
      {1024, mib},
      "Largest WebSocket message of a client. A larger one closes its connection."};
  option<std::int64_t> limits_websocket_queue_bytes{
      all,
      "limits.websocket_queue_bytes",
      mib,
      {4096, 64 * mib},
      "Unsent bytes that may wait for a slow WebSocket client. Beyond that its connection is "
      "closed."};
  option<std::int64_t> limits_websocket_subscriptions{
      all,
      "limits.websocket_subscriptions",
      1000,
      {1, 100'000},
      "Most channels that one WebSocket connection may subscribe to. Further ones are refused."};
  option<std::int64_t> limits_websocket_pings_per_s{
      all,
      "limits.websocket_pings_per_s",
      10,
      {1, 1000},
      "Pings that one WebSocket client may send in a second. More close its connection."};
  option<std::int64_t> limits_websocket_fragments{
      all,
      "limits.websocket_fragments",
      64,
      {1, 10'000},
      "Most frames that one WebSocket message may consist of. More close the connection."};
  option<std::int64_t> limits_websocket_messages_per_min{
      all,
      "limits.websocket_messages_per_min",
      600,
      {1, no_limit},
      "Messages that one WebSocket connection may send in a minute. Further ones are refused."};
  option<milliseconds> limits_websocket_heartbeat_ms{
      all,
      "limits.websocket_heartbeat_ms",
      25'000,
      {10, 3'600'000},
      "How often the server pings each WebSocket client."};
  option<milliseconds> limits_websocket_dead_ms{
      all,
      "limits.websocket_dead_ms",
      60'000,
      {10, 3'600'000},
      "How long a WebSocket client may stay silent, pings included. Afterwards its connection "
      "is closed."};
  option<std::int64_t> limits_websocket_errors{
      all,
      "limits.websocket_errors",
      10,
      {1, 1000},
      "Invalid messages after which a WebSocket connection is closed."};
  option<milliseconds> limits_websocket_ticket_ms{
      all,
      "limits.websocket_ticket_ms",
      30'000,
      {10, 600'000},
      "How long a ticket for opening a WebSocket connection is valid."};

  // -- rate limits --------------------------------------------------------------------------------
  option<std::int64_t> limits_requests_per_s{
      all,
      "limits.requests_per_s",
      1000,
      {1, no_limit},
      "Requests that one user, or one address that is not signed in, may send in a second; "
      "reads and writes are counted separately. Further ones are refused with 429."};
  option<std::int64_t> limits_login_per_min{
      all,
      "limits.login_per_min",
      5,
      {1, no_limit},
      "Sign-in attempts in a minute from one address, and for one account. Further ones are "
      "refused with 429."};
  option<std::int64_t> limits_signup_per_min{
      all,
      "limits.signup_per_min",
      3,
      {1, no_limit},
      "New accounts that one address may create in a minute. Further ones are refused with 429."};
  option<std::int64_t> limits_messages_per_min{
      all,
      "limits.messages_per_min",
      20,
      {1, no_limit},
      "Chat messages that one user may send in a minute. Further ones are refused with 429."};
  option<std::int64_t> limits_imports_per_h{
      all,
      "limits.imports_per_h",
      30,
      {1, 100'000'000},
      "Files of listings that one seller may import in an hour. More are refused with 429."};
  option<std::int64_t> limits_carrier_requests_per_min{
      all,
      "limits.carrier_requests_per_min",
      30,
      {1, no_limit},
      "Searches for pick-up points, checks of parcels and downloads of labels of one person in a "
      "minute."};
  option<std::int64_t> limits_tickets_per_h{
      all,
      "limits.tickets_per_h",
      5,
      {1, no_limit},
      "Support tickets that one user may open in an hour. Further ones are refused with 429."};
  option<std::int64_t> limits_callers_tracked{
      all,
      "limits.callers_tracked",
      100'000,
      {100, 10'000'000},
      "Most users and addresses whose request rates are kept in memory. Beyond that the least "
      "recently active are forgotten."};

  // -- sign-in ------------------------------------------------------------------------------------
  option<milliseconds> auth_access_ms{
      all, "auth.access_ms", 300'000, {1000, 86'400'000}, "How long an access token is valid."};
  option<milliseconds> auth_refresh_ms{
      all,
      "auth.refresh_ms",
      2'592'000'000,
      {1000, 31'622'400'000},
      "How long a refresh token is valid. A user who does not use the shop for so long has to "
      "sign in again."};
  option<milliseconds> auth_session_recheck_ms{
      all,
      "auth.session_recheck_ms",
      30'000,
      {10, 60'000},
      "How often an active session is checked. A node that has missed a sign-out or a ban serves "
      "reads for at most twice this time."};
  option<milliseconds> auth_write_recheck_ms{
      all,
      "auth.write_recheck_ms",
      1000,
      {0, 60'000},
      "A request that changes something needs a check of its session that is at most this old. A "
      "node that has missed a sign-out or a ban accepts changes for at most this time."};
  option<milliseconds> auth_key_rotation_ms{
      all,
      "auth.key_rotation_ms",
      86'400'000,
      {3'600'000, 31'622'400'000},
      "How long one key signs access tokens. It must be the same on all nodes."};
  option<std::string> auth_issuer{
      all, "auth.issuer", "resalehub",
      "Issuer (iss) of access tokens. Tokens with another issuer are refused."};
  option<std::string> auth_audience{
      all, "auth.audience", "resalehub",
      "Audience (aud) of access tokens. Tokens for another audience are refused."};
  option<std::int64_t> auth_token_cache{
      all,
      "auth.token_cache",
      65'536,
      {0, 10'000'000},
      "Most verified access tokens that each thread keeps in memory, which saves checking their "
      "signature again."};
  option<std::int64_t> auth_argon2_memory_bytes{
      all,
      "auth.argon2_memory_bytes",
      64 * mib,
      {8192, 4096 * mib},
      "Memory that hashing one password takes. More makes stolen hashes harder to crack."};
  option<std::int64_t> auth_argon2_passes{
      all,
      "auth.argon2_passes",
      2,
      {1, 100},
      "Passes over that memory for one password. More makes hashing slower."};
  option<std::int64_t> auth_argon2_threads{
      all, "auth.argon2_threads", 1, {1, 64}, "Passwords that are hashed at the same time."};
  option<std::int64_t> auth_argon2_queue{
      all,
      "auth.argon2_queue",
      64,
      {1, 10'000},
      "Most passwords that are hashed or wait for it. Further sign-ins are refused with 503."};

  // -- one-time codes, sign-up and OpenID Connect -------------------------------------------------

  option<milliseconds> auth_proof_ms{all,
                                     "auth.proof_ms",
                                     600'000,
                                     {1000, 86'400'000},
                                     "How long a proof of identity allows changes of the e-mail "
                                     "address, the payout account and the like."};
  option<milliseconds> auth_payout_hold_ms{all,
                                           "auth.payout_hold_ms",
                                           86'400'000,
                                           {0, 2'592'000'000},
                                           "How long payouts wait after a new password or a "
                                           "change of the e-mail address or the phone."};
  option<std::int64_t> otp_client_per_h{
      all,
      "otp.client_per_h",
      20,
      {1, no_limit},
      "One-time codes that one network address may request in an hour, in the whole cluster."};
  option<std::int64_t> otp_account_per_day{all,
                                           "otp.account_per_day",
                                           20,
                                           {1, no_limit},
                                           "One-time codes that one account may request in a day."};
  option<std::int64_t> otp_sms_prefix_per_day{
      all,
      "otp.sms_prefix_per_day",
      200,
      {1, no_limit},
      "One-time codes in a day to all phone numbers that have the same first six digits."};
  option<std::int64_t> otp_sms_per_day{
      all,
      "otp.sms_per_day",
      2000,
      {0, no_limit},
      "One-time codes that the whole cluster sends by SMS in a day."};
  option<bool> signup_require_code{
      all, "signup.require_code", false,
      "Ask for the one-time code of a sign-up also while mail goes to the sandbox. A market with a "
      "mail server always asks for it."};
  option<bool> signup_require_invitation{
      all, "signup.require_invitation", false,
      "Create an account only with an invitation from POST /admin/invitations."};
  option<std::vector<std::string>> signup_denied_domains{
      all,
      "signup.denied_domains",
      {},
      "Domains whose e-mail addresses are refused, including their subdomains."};
  option<std::string> signup_hook_url{
      all, "signup.hook_url", "",
      "URL that is asked whether an account may be created. Empty: no hook."};
  option<std::string> signup_hook_secret{
      all, "signup.hook_secret", "",
      "Secret with which requests to the hook are signed: whsec_ and 32 bytes as base64."};
  option<milliseconds> signup_hook_timeout_ms{
      all, "signup.hook_timeout_ms", 2000, {10, 10'000}, "How long a sign-up waits for the hook."};
  option<std::string> signup_hook_default{
      all,
      "signup.hook_default",
      "deny",
      {"allow", "deny"},
      "The outcome of a sign-up if the hook fails or does not respond in time."};
  option<std::string> oidc_issuer{
      all, "oidc.issuer", "",
      "Issuer URL of an OpenID Connect provider with which people can sign in. Empty: none."};
  option<std::string> oidc_name{all, "oidc.name", "OpenID", "Name of that provider in the shop."};
  option<std::string> oidc_client_id{all, "oidc.client_id", "",
                                     "The shop's client id at that provider."};
  option<std::string> oidc_client_secret{
      all, "oidc.client_secret", "",
      "The shop's client secret at that provider. Empty: the shop is a public client."};
  option<std::string> oidc_apple_team_id{all, "oidc.apple_team_id", "",
                                         "Your team id, if that provider is Apple."};
  option<std::string> oidc_apple_key_id{all, "oidc.apple_key_id", "",
                                        "The id of the key in oidc.apple_key_file."};
  option<std::string> oidc_apple_key_file{
      all, "oidc.apple_key_file", "",
      "The .p8 file from Apple, with which the shop signs its client secret for each sign-in."};

  // -- cluster and entities -----------------------------------------------------------------------
  option<std::int64_t> cluster_partitions{all,
                                          "cluster.partitions",
                                          0,
                                          {0, 32'768},
                                          "Number of partitions of a new cluster, which then keeps "
                                          "them. 0: it starts with one for each "
                                          "worker, and splits and merges them by itself."};
  option<milliseconds> cluster_resize_window_ms{
      all,
      "cluster.resize_window_ms",
      5000,
      {250, 3'600'000},
      "How long the controller watches nodes and load before each automatic split or merge. A "
      "split for load needs six such windows."};
  option<milliseconds> cluster_resize_hold_ms{
      all,
      "cluster.resize_hold_ms",
      3'600'000,
      {0, 2'592'000'000},
      "How long no automatic merge follows a split for load or size, and no automatic move follows "
      "one by an operator."};
  option<std::int64_t> cluster_split_requests_per_s{
      all,
      "cluster.split_requests_per_s",
      1000,
      {1, 1'000'000'000},
      "A partition with so many requests is split automatically if it has much more than its "
      "share."};
  option<std::int64_t> cluster_split_bytes{
      all,
      "cluster.split_bytes",
      2048 * mib,
      {64 * 1024, no_limit},
      "A partition with so many bytes of rows, before compression, is split automatically."};
  option<milliseconds> cluster_tick_ms{all,
                                       "cluster.tick_ms",
                                       50,
                                       {5, 10'000},
                                       "Length of a tick, the unit of time of the Raft groups."};
  option<std::int64_t> cluster_chat_partitions{
      all,
      "cluster.chat_partitions",
      0,
      {0, 32'767},
      "Partitions of a new cluster that hold only chat rooms; without cluster.partitions, 64ths of "
      "the slots. 0: a room is stored with its buyer."};
  option<std::vector<std::string>> cluster_placement{
      all,
      "cluster.placement",
      {},
      "Rules that put slots on the nodes with a label: chat=LABEL, trade=LABEL or "
      "FIRST-LAST=LABEL. The first matching rule counts. Give all nodes the same rules."};
  option<std::int64_t> cluster_replication{
      all,
      "cluster.replication",
      3,
      {1, 7},
      "Replicas of each partition, each on another node. A partition works while more than half "
      "of them are alive."};
  option<std::int64_t> cluster_election_ticks{
      all,
      "cluster.election_ticks",
      6,
      {3, 1000},
      "Ticks without a message from the leader after which the followers elect another one. "
      "Unless you set it, it grows with the measured round trips and syncs, up to 5 s."};
  option<std::int64_t> cluster_heartbeat_ticks{
      all, "cluster.heartbeat_ticks", 2, {1, 100}, "Ticks between two heartbeats of a leader."};
  option<std::vector<std::string>> cluster_homes{
      all,
      "cluster.homes",
      {},
      "Regions that are homes of people's data, in the same order on all nodes. Each entry gets an "
      "equal share of the slots. Empty: no homes, and only leaders answer reads."};
  option<milliseconds> cluster_read_age_max_ms{
      all,
      "cluster.read_age_max_ms",
      5000,
      {1000, 600'000},
      "With cluster.homes: how old the data of the nearest replica may be for searches, browsing "
      "and pictures."};
  option<milliseconds> cluster_failure_ms{
      all,
      "cluster.failure_ms",
      3000,
      {50, 600'000},
      "How long a node may be unreachable. Afterwards it gets no new replicas and no "
      "leadership."};
  option<milliseconds> cluster_replace_after_ms{
      all,
      "cluster.replace_after_ms",
      300'000,
      {1000, 604'800'000},
      "How long a node may be unreachable or short of disk space. Afterwards other nodes get new "
      "copies of its replicas."};
  option<milliseconds> cluster_format_delay_ms{
      all,
      "cluster.format_delay_ms",
      86'400'000,
      {0, 2'592'000'000},
      "How long all nodes must have run after an upgrade before the cluster changes to the new "
      "data format, which rules out a rollback. 0: wait for `resalehub ctl format --open`."};
  option<milliseconds> cluster_leader_wait_ms{
      all,
      "cluster.leader_wait_ms",
      1500,
      {0, 60'000},
      "How long a request waits for a partition that has no leader. Afterwards it gets 503. Unless "
      "you set it, it grows with the election timeout."};
  option<milliseconds> cluster_handover_ms{
      all,
      "cluster.handover_ms",
      5000,
      {0, 600'000},
      "How long a stopping node waits until other nodes have taken over the partitions that it "
      "leads."};
  option<std::int64_t> cluster_workers{
      all,
      "cluster.workers",
      0,
      {0, 256},
      "Threads that run the actors: partitions and their entities. 0: half of node.cores, from 1 "
      "to 32; an eighth on a gateway node."};
  option<std::int64_t> search_threads{
      all,
      "search.threads",
      0,
      {0, 256},
      "Searches that this node answers at the same time. 0: a quarter of node.cores, at most 32, "
      "and at least 2 with two cores; 1 on a gateway node."};
  option<std::int64_t> search_copy_bytes{
      all,
      "search.copy_bytes",
      1024 * mib,
      {0, no_limit},
      "Memory for searching the listings that only other nodes store; each takes about 1 kB. For "
      "those that do not fit, the node asks the others. A data node copies nothing."};
  option<std::int64_t> entities_memory_bytes{
      all,
      "entities.memory_bytes",
      256 * mib,
      {mib, no_limit},
      "Memory for loaded entities. Beyond that the least recently used are evicted and read "
      "from disk again when needed."};
  option<milliseconds> feed_fan_out_interval_ms{
      all,
      "feed.fan_out_interval_ms",
      250,
      {0, 60'000},
      "How long a busy partition collects public events before it passes them to the accounts. "
      "A longer time saves log entries, and delays notifications, webhooks and event streams."};
  option<std::int64_t> outbox_in_flight{
      all,
      "outbox.in_flight",
      1024,
      {1, 1'000'000},
      "Messages to each kind of entity that a partition sends at the same time, and as many calls "
      "of each external service from each kind. Further ones wait."};
  option<std::int64_t> outbox_chain_steps{
      all,
      "outbox.chain_steps",
      2048,
      {0, 1'000'000},
      "Messages between entities of one partition that are decided within one log entry. Further "
      "ones are sent after its commit."};
  option<milliseconds> checkout_reservation_ms{
      all,
      "checkout.reservation_ms",
      900'000,
      {100, 86'400'000},
      "How long a checkout reserves its items. Afterwards they are for sale again."};
  option<std::string> payments_provider{
      all,
      "payments.provider",
      "sandbox",
      {"sandbox", "stripe", "none"},
      "Provider of payments and payouts. Use the same on all nodes, from the first purchase on. "
      "With none, all listings are classified ads."};
  option<std::vector<std::string>> payments_currencies{
      all,
      "payments.currencies",
      {},
      "Currencies in which your provider keeps a balance; nothing is sold in others. Empty: with a "
      "real provider in a new market the main currency, otherwise all."};
  option<std::int64_t> payments_declines_per_day{
      all,
      "payments.declines_per_day",
      20,
      {0, 1000},
      "Declined payments of one buyer in 24 hours after which the buyer has to wait. 0: no limit. "
      "The default does not apply to the sandbox."};
  option<milliseconds> payments_comparison_interval_ms{
      all,
      "payments.comparison_interval_ms",
      86'400'000,
      {100, 86'400'000},
      "Time between two comparisons of the ledger with the provider's statement and balance."};
  option<milliseconds> payments_comparison_grace_ms{
      all,
      "payments.comparison_grace_ms",
      3'600'000,
      {0, 604'800'000},
      "A difference in that comparison is an alarm once its latest transaction is this old."};
  option<std::string> stripe_api_secret{all, "stripe.api_secret", "",
                                        "Secret or restricted API key of Stripe."};
  option<std::string> stripe_publishable_key{
      all, "stripe.publishable_key", "",
      "Publishable key of Stripe. With it, the checkout page loads Stripe's card form."};
  option<std::string> stripe_webhook_secret{
      all, "stripe.webhook_secret", "",
      "Signing secret of the endpoint for events of your Stripe account."};
  option<std::string> stripe_connect_webhook_secret{
      all, "stripe.connect_webhook_secret", "",
      "Like stripe.webhook_secret, of the endpoint for events of connected accounts."};
  option<std::string> stripe_accounts_webhook_secret{
      all, "stripe.accounts_webhook_secret", "",
      "Like stripe.webhook_secret, of the endpoint for events of the API Accounts v2."};
  option<std::vector<std::string>> stripe_payment_methods{
      all,
      "stripe.payment_methods",
      {"card"},
      "Methods that buyers can pay with: card (with Apple Pay and Google Pay), ideal, bancontact, "
      "sepa_debit, paypal. Turn each of them on in Stripe's Dashboard."};
  option<std::int64_t> stripe_requests_per_s{
      all,
      "stripe.requests_per_s",
      80,
      {1, 10'000},
      "Requests to Stripe that all nodes together send in a second; at most 20 with test keys. "
      "Further ones wait, those of buyers first."};
  option<std::string> stripe_url{all, "stripe.url", "https://api.stripe.com",
                                 "Address of Stripe's API."};
  option<milliseconds> stripe_timeout_ms{
      all,
      "stripe.timeout_ms",
      30'000,
      {10, 120'000},
      "How long a request to Stripe may take. Afterwards it is repeated."};
  option<std::string> payments_sandbox_webhook_secret{
      all, "payments.sandbox_webhook_secret", "",
      "Key with which requests to /v1/hooks/psp/sandbox are signed. Empty: all are refused."};
  option<std::string> shipping_carrier{
      all,
      "shipping.carrier",
      "auto",
      {"auto", "sandbox", "sendcloud", "none"},
      "Provider of shipping labels. auto: the sandbox if payments.provider is the sandbox, "
      "otherwise none. Use the same on all nodes."};
  option<std::string> sendcloud_public_key{all, "sendcloud.public_key", "",
                                           "Public key of your API integration at Sendcloud."};
  option<std::string> sendcloud_secret{all, "sendcloud.secret", "",
                                       "Secret key of that integration."};
  option<std::string> sendcloud_webhook_secret{
      all, "sendcloud.webhook_secret", "",
      "Webhook signature key of that integration. Empty: sendcloud.secret signs the webhooks."};
  option<std::vector<std::string>> sendcloud_carriers{
      all,
      "sendcloud.carriers",
      {},
      "Codes of the carriers whose labels are bought, such as dhl_de. Empty: all of the account."};
  option<std::int64_t> sendcloud_writes_per_min{
      all,
      "sendcloud.writes_per_min",
      90,
      {1, 100'000},
      "Requests other than GET that all nodes together send to Sendcloud in a minute. They send "
      "ten times as many GET requests. Further ones wait."};
  option<std::string> sendcloud_url{all, "sendcloud.url", "https://panel.sendcloud.sc/api/v3",
                                    "Address of Sendcloud's API."};
  option<std::string> sendcloud_points_url{all, "sendcloud.points_url",
                                           "https://servicepoints.sendcloud.sc/api/v2",
                                           "Address of Sendcloud's API for pick-up points."};
  option<milliseconds> sendcloud_timeout_ms{
      all,
      "sendcloud.timeout_ms",
      30'000,
      {10, 120'000},
      "How long a request to Sendcloud may take. Afterwards it is repeated."};
  option<milliseconds> offers_response_ms{all,
                                          "offers.response_ms",
                                          172'800'000,
                                          {100, 2'592'000'000},
                                          "How long an offer or a counter-offer can be accepted."};
  option<milliseconds> offers_reservation_ms{
      all,
      "offers.reservation_ms",
      86'400'000,
      {100, 2'592'000'000},
      "How long an accepted offer keeps its price and reserves its items."};
  option<milliseconds> moderation_lease_ms{
      all,
      "moderation.lease_ms",
      600'000,
      {100, 86'400'000},
      "How long a case is reserved for the moderator who has claimed it."};
  option<std::int64_t> moderation_visitor_requests_per_h{
      all,
      "moderation.visitor_requests_per_h",
      10,
      {1, 1'000'000},
      "Notices, and tickets, that one network address may send in an hour without an account."};
  option<std::int64_t> moderation_visitor_receipts_per_day{
      all,
      "moderation.visitor_receipts_per_day",
      5,
      {1, 1'000'000},
      "Receipts for such notices and tickets that one mailbox gets in a day."};
  option<std::vector<std::string>> questions_blocked_words{
      all,
      "questions.blocked_words",
      {},
      "Words that a public question about a listing must not contain. A question with one of them "
      "is rejected; capital letters make no difference."};

  option<std::int64_t> orders_commission_bp{
      all,
      "orders.commission_bp",
      1000,
      {0, 10'000},
      "The marketplace's share of the price of the items, in hundredths of a percent, until the "
      "market saves its settings. Like the deadlines, it is fixed for each order at the sale."};
  option<milliseconds> orders_ship_ms{
      all,
      "orders.ship_ms",
      1'209'600'000,
      {100, 31'536'000'000},
      "How long a seller has to ship or hand over an order. Afterwards it is cancelled."};
  option<milliseconds> orders_receive_ms{
      all,
      "orders.receive_ms",
      1'209'600'000,
      {100, 31'536'000'000},
      "How long after its delivery an order counts as received, unless the buyer objects."};
  option<milliseconds> orders_return_ms{
      all,
      "orders.return_ms",
      1'209'600'000,
      {100, 31'536'000'000},
      "How long after its receipt a buyer can ask to return an order."};
  option<milliseconds> orders_hold_ms{
      all,
      "orders.hold_ms",
      0,
      {0, 31'536'000'000},
      "How long after the receipt of an order, or after its completion, the seller's earning "
      "becomes available."};
  option<std::string> orders_hold_until_completed{
      all,
      "orders.hold_until_completed",
      "auto",
      {"auto", "true", "false"},
      "Holds an earning until the return period has ended or the buyer has given it up. False "
      "counts only while the safeguard payout_checks is off, and auto means true."};
  option<milliseconds> disputes_response_ms{
      all,
      "disputes.response_ms",
      259'200'000,
      {100, 31'536'000'000},
      "How long each side of a dispute has to respond. Afterwards an operator decides."};
  option<milliseconds> disputes_review_ms{
      all,
      "disputes.review_ms",
      432'000'000,
      {100, 31'536'000'000},
      "How long an operator should take to decide a dispute. Afterwards it is shown as overdue."};
  option<milliseconds> disputes_appeal_ms{
      all,
      "disputes.appeal_ms",
      604'800'000,
      {100, 31'536'000'000},
      "How long the losing side can appeal the decision of a dispute."};
  option<milliseconds> disputes_limit_ms{
      all,
      "disputes.limit_ms",
      5'184'000'000,
      {100, 31'536'000'000},
      "How long after its opening an undecided dispute ends with a full refund."};

  option<milliseconds> payouts_interval_ms{
      all,
      "payouts.interval_ms",
      86'400'000,
      {100, 7'776'000'000},
      "Time between a seller's payouts. A seller keeps the value of their latest onboarding."};
  option<std::int64_t> payouts_amount_min{
      all,
      "payouts.amount_min",
      100,
      {1, 1'000'000'000},
      "Smallest payout in minor units of the market's currency; the default is the worth of one "
      "euro. A seller keeps the value of their latest onboarding."};
  option<std::vector<std::string>> payouts_countries{
      all,
      "payouts.countries",
      {},
      "ISO 3166 codes of the countries in which your provider pays sellers. Empty: the shop offers "
      "the market's countries, and the API takes any."};
  option<std::int64_t> payouts_first_sales{
      all,
      "payouts.first_sales",
      3,
      {1, 50},
      "Number of a new seller's sales to which payouts.first_sales_hold_ms applies."};
  option<milliseconds> payouts_first_sales_hold_ms{
      all,
      "payouts.first_sales_hold_ms",
      1'209'600'000,
      {0, 31'536'000'000},
      "How much longer the earnings of those sales are held. Later sales do not overtake them. A "
      "trial holds them only if this option is set."};
  option<std::string> payouts_needs_verified_email{
      all,
      "payouts.needs_verified_email",
      "auto",
      {"auto", "true", "false"},
      "Sellers must verify their e-mail address before they set up payouts in a trial, as they "
      "always must with live payments. auto: in the stage production."};
  option<std::int64_t> ads_bid_min{
      all,
      "ads.bid_min",
      5,
      {1, 1'000'000'000},
      "Lowest bid, and price of a click without a competitor, in minor units of catalog.currency."};
  option<std::int64_t> ads_credit{
      all,
      "ads.credit",
      2000,
      {0, 1'000'000'000},
      "Debt at which a seller's campaigns pause, in minor units of the market's currency; the "
      "default is the worth of 20 euros. A campaign keeps the value of its latest edit."};
  option<std::int64_t> verify_read_bytes{
      all,
      "verify.read_bytes",
      512 * mib,
      {1, no_limit},
      "Most data that `resalehub verify` keeps in the memory of the node that it asks. A value "
      "above 32 MiB counts as 32 MiB, and one below 64 KiB as 64 KiB."};

  option<std::string> catalog_categories{
      all, "catalog.categories", "",
      "JSON file with the categories that apply until the market saves its settings, in the format "
      "of config/presets/general.json. Empty: those of that file. Use the same file on all nodes."};
  option<std::string> catalog_currency{all, "catalog.currency", "EUR",
                                       "Main currency until the market saves its settings. "
                                       "Listings are filtered and sorted by prices "
                                       "in it if a request names none."};

  // -- connections between nodes ------------------------------------------------------------------
  option<std::string> links_address{
      all, "links.address", "127.0.0.1",
      "IP address where this node accepts connections of other nodes."};
  option<std::int64_t> links_port{
      all,
      "links.port",
      7080,
      {0, 65'535},
      "Port where this node accepts connections of other nodes. 0 picks a free port."};
  option<std::string> links_advertise{
      all, "links.advertise", "",
      "host:port where other nodes reach this one. Empty: links.address and links.port."};
  option<std::string> links_certificate{
      all, "links.certificate", "",
      "PEM file with the certificate of this node. Empty: no TLS, and only nodes on the same "
      "machine can connect."};
  option<std::string> links_key{all, "links.key", "",
                                "PEM file with the private key of links.certificate."};
  option<std::string> links_authority{
      all, "links.authority", "",
      "PEM file with the certificate authority that signs the certificates of all nodes."};
  option<std::string> links_join_url{
      all, "links.join_url", "",
      "URL at which `resalehub setup --join` reaches the public listener of this node. For a "
      "token, it gets links.authority and the file ca.key beside it. Empty: there are no tokens."};
  option<std::int64_t> links_frame_bytes{
      all,
      "links.frame_bytes",
      8 * mib,
      {2 * mib, 16 * mib},
      "Largest message between nodes; a log entry must fit, so less than 4 MiB counts as 4 MiB. "
      "Use the same value on all nodes."};
  option<std::int64_t> links_urgent_bytes{
      all,
      "links.urgent_bytes",
      16 * mib,
      {mib, 1024 * mib},
      "Unsent bytes that may wait for one node, snapshots not included. Further messages are "
      "dropped and sent again later."};
  option<std::int64_t> links_bulk_bytes{
      all,
      "links.bulk_bytes",
      4 * mib,
      {mib, 1024 * mib},
      "Unsent bytes of partition snapshots that may wait for one node. Further ones are sent "
      "later."};
  option<milliseconds> links_heartbeat_ms{
      all,
      "links.heartbeat_ms",
      250,
      {10, 60'000},
      "How often a node sends something on an idle connection to another node."};
  option<milliseconds> links_dead_ms{
      all,
      "links.dead_ms",
      1000,
      {20, 600'000},
      "How long another node may be silent. Afterwards the connection is closed and opened "
      "again."};
  option<milliseconds> links_handshake_ms{
      all,
      "links.handshake_ms",
      3000,
      {10, 600'000},
      "How long a new connection between two nodes may take to be established."};
  option<milliseconds> links_introduction_ms{
      all,
      "links.introduction_ms",
      15'000,
      {10, 600'000},
      "How long a node that joins waits for the answer of the cluster before it asks the next "
      "node."};
  option<milliseconds> links_retry_ms{
      all,
      "links.retry_ms",
      1000,
      {50, 600'000},
      "Longest pause between two attempts to connect to another node."};
  option<milliseconds> links_files_check_ms{
      all,
      "links.files_check_ms",
      5000,
      {10, 3'600'000},
      "How often the certificate files are checked for changes. New connections use a changed "
      "certificate."};
  option<std::int64_t> links_half_open{
      all,
      "links.half_open",
      64,
      {4, 10'000},
      "Most incoming connections that have not identified themselves. Beyond that the oldest is "
      "closed."};

  // -- external services and webhooks -------------------------------------------------------------
  option<std::int64_t> providers_connections{
      all,
      "providers.connections",
      256,
      {1, 10'000},
      "Most connections of this node to one kind of external service, such as webhooks. "
      "Further calls wait. E-mail has mail.connections."};
  option<std::int64_t> providers_queue{
      all,
      "providers.queue",
      4096,
      {1, 1'000'000},
      "Calls that may wait for a connection to one kind of external service. Further ones are "
      "repeated later."};
  option<bool> providers_allow_private_addresses{
      all, "providers.allow_private_addresses", false,
      "Let webhooks and web push reach this machine and private networks. Only for development: "
      "every user can then send requests to the admin listener."};
  option<milliseconds> trouble_interval_ms{
      all,
      "trouble.interval_ms",
      60'000,
      {50, 86'400'000},
      "Time between two probes of the mail server, the providers, the backups, the disks and the "
      "nodes. Administrators are notified of a failure that lasts this long."};
  option<milliseconds> webhooks_timeout_ms{
      all,
      "webhooks.timeout_ms",
      15'000,
      {10, 60'000},
      "How long the receiver of a webhook may take to respond."};
  option<milliseconds> webhooks_first_retry_ms{
      all,
      "webhooks.first_retry_ms",
      5000,
      {0, 60'000},
      "Pause before the first retry of a webhook. The later pauses are multiples of it; with the "
      "default, the last retry is after three days."};

  // -- e-mail, SMS and web push -------------------------------------------------------------------
  option<std::string> messaging_site_url{
      all, "messaging.site_url", "",
      "Address of the shop for the links in messages, pages and sitemaps, such as "
      "https://shop.example. Empty: the address of the public listener."};
  option<std::string> messaging_texts{
      all, "messaging.texts", "",
      "Folder with files that replace or add texts and languages of messages "
      "(docs/rules/notifications.md). Use the same files on all nodes."};
  option<milliseconds> messaging_timeout_ms{
      all,
      "messaging.timeout_ms",
      60'000,
      {100, 600'000},
      "How long one attempt to send an e-mail, an SMS or a web push may take."};
  option<std::string> mail_url{
      all, "mail.url", "",
      "Mail server, such as smtp://mail.example:587 or smtps://mail.example. Empty: e-mails go to "
      "the sandbox."};
  option<bool> mail_starttls{
      all, "mail.starttls", true,
      "Send nothing to an smtp:// server without STARTTLS. Turn it off only for a local relay."};
  option<std::string> mail_authority{
      all, "mail.authority", "",
      "PEM file with the certificate authority of the mail server. Empty: those of the system."};
  option<std::string> mail_user{all, "mail.user", "", "User name at the mail server."};
  option<std::string> mail_password{all, "mail.password", "", "Password of mail.user."};
  option<std::vector<std::string>> mail_login{
      all,
      "mail.login",
      {"PLAIN", "LOGIN", "CRAM-MD5", "DIGEST-MD5", "NTLM"},
      "Mechanisms with which mail.user may log in. Add GSSAPI for Kerberos."};
  option<std::int64_t> mail_connections{
      all,
      "mail.connections",
      2,
      {1, 64},
      "Most connections of this node to the mail server. Each sends one e-mail at a time."};
  option<std::string> mail_from{
      all, "mail.from", "shop@resalehub.example",
      "E-mail address of the sender. Push services get it as the operator's contact, too."};
  option<std::string> sms_url{all, "sms.url", "",
                              "URL to which each SMS is posted. Empty: SMS go to the sandbox."};
  option<std::string> sms_body{
      all, "sms.body", "To={to}&From={from}&Body={text}&ValidityPeriod={validity}",
      "Body of the request for an SMS, with the placeholders {to}, {from}, {text}, {id} and "
      "{validity} (in seconds). It is sent as JSON if it starts with a brace, otherwise as a "
      "form."};
  option<std::string> sms_from{all, "sms.from", "ResaleHub", "Number or name of the SMS sender."};
  option<std::string> sms_user{all, "sms.user", "",
                               "User name at the SMS provider, for Basic authentication."};
  option<std::string> sms_token{
      all, "sms.token", "", "Password of sms.user. Without a user it is sent as a bearer token."};
  option<std::vector<std::string>> sms_prefixes{
      all,
      "sms.prefixes",
      {},
      "Beginnings of the phone numbers to which SMS may be sent, such as +49. Required with "
      "sms.url."};
  option<bool> push_sandbox{
      all, "push.sandbox", false,
      "Send web push messages to the sandbox instead of the browsers' push services."};

  // -- pictures -----------------------------------------------------------------------------------
  option<std::int64_t> pictures_upload_bytes{
      all, "pictures.upload_bytes", 25 * mib, {1024, 64 * mib}, "Largest file of a picture."};
  option<std::int64_t> pictures_pixels{
      all,
      "pictures.pixels",
      52'000'000,
      {10'000, 144'000'000},
      "Most pixels of an uploaded picture. Decoding takes up to 12 bytes of memory for each."};
  option<std::int64_t> pictures_threads{
      all, "pictures.threads", 1, {1, 64}, "Pictures that are decoded at the same time."};
  option<std::int64_t> pictures_queue{
      all,
      "pictures.queue",
      16,
      {1, 1000},
      "Most received uploads that a node processes or queues at a time. Further ones get 503."};
  option<std::int64_t> limits_uploads_per_h{
      all,
      "limits.uploads_per_h",
      300,
      {1, no_limit},
      "Uploads that one user may start in an hour. Further ones are refused with 429."};
  option<milliseconds> pictures_upload_ms{
      all, "pictures.upload_ms", 600'000, {1000, 600'000}, "How long an upload address is valid."};
  option<milliseconds> pictures_unused_ms{
      all,
      "pictures.unused_ms",
      172'800'000,
      {1000, no_limit},
      "How long a picture is kept that no listing, profile or message shows. It can be put to use "
      "in the first half of this time."};
  option<std::string> pictures_store{
      all,
      "pictures.store",
      "cluster",
      {"cluster", "s3", "s3_direct"},
      "Where new pictures are stored: in the partitions, or in the bucket at s3.url. With "
      "s3_direct, clients also upload straight to the bucket."};
  option<bool> pictures_move_to_bucket{
      all, "pictures.move_to_bucket", false,
      "Move the pictures that are stored in the partitions to the bucket at s3.url, in the "
      "background. It needs a pictures.store other than cluster."};
  option<std::string> s3_url{
      all, "s3.url", "",
      "Address of an S3-compatible bucket: https://BUCKET.HOST or https://HOST/BUCKET."};
  option<std::string> s3_region{all, "s3.region", "us-east-1", "Region of the bucket."};
  option<std::string> s3_key_id{all, "s3.key_id", "", "Id of the access key for the bucket."};
  option<std::string> s3_secret{all, "s3.secret", "", "Secret of s3.key_id."};

  // -- storage ------------------------------------------------------------------------------------
  option<std::string> storage_encryption_secret{
      all, "storage.encryption_secret", "",
      "At least 32 random characters with which this node encrypts its data directory. Empty or "
      "`none`: no encryption. Keep a copy elsewhere: the node cannot start without it."};
  option<std::string> storage_previous_encryption_secret{
      all, "storage.previous_encryption_secret", "",
      "The value that storage.encryption_secret had before, until the node has rewritten its "
      "files."};
  option<std::int64_t> storage_free_min_bytes{
      all,
      "storage.free_min_bytes",
      512 * mib,
      {0, no_limit},
      "Free disk space that this node needs. With less it hands its leadership to other nodes, "
      "below half it refuses new data, below a quarter it stops replicating. 0: not checked."};
  option<std::int64_t> storage_state_cache_bytes{all,
                                                 "storage.state_cache_bytes",
                                                 256 * mib,
                                                 {mib, no_limit},
                                                 "Cache for reading the state database."};
  option<milliseconds> storage_purge_interval_ms{
      all,
      "storage.purge_interval_ms",
      43'200'000,
      {100, 2'592'000'000},
      "How often this node looks for erased personal data. If there is any, it compacts its logs "
      "and rewrites its database files, so that no file contains that data any more."};
  option<milliseconds> storage_check_interval_ms{
      all,
      "storage.check_interval_ms",
      86'400'000,
      {0, 31'536'000'000},
      "How often a node reads all its table files, and the replicas of each partition compare "
      "their rows. 0: never."};
  option<std::int64_t> storage_reader_threads{
      all, "storage.reader_threads", 4, {1, 256}, "Threads that read the state from the disk."};
  option<std::int64_t> storage_state_write_buffer_bytes{
      all,
      "storage.state_write_buffer_bytes",
      64 * mib,
      {64 * 1024, no_limit},
      "Write buffer of the state database: changes that are kept in memory before they go to a "
      "table file."};
  option<std::int64_t> storage_log_write_buffer_bytes{all,
                                                      "storage.log_write_buffer_bytes",
                                                      16 * mib,
                                                      {64 * 1024, 16 * mib},
                                                      "Write buffer of the log database."};
  option<std::int64_t> storage_log_kept_bytes{
      all,
      "storage.log_kept_bytes",
      64 * mib,
      {mib, no_limit},
      "Memory for the newest entries of the replicated logs, all partitions together. Beyond "
      "that applied entries are removed."};
  option<std::int64_t> storage_sync_every_bytes{
      all,
      "storage.sync_every_bytes",
      32 * mib,
      {4096, no_limit},
      "Changes of the state, in bytes, after which it is synced to disk so that log entries can "
      "be removed."};

  // -- backups ------------------------------------------------------------------------------------
  option<std::string> backup_location{
      all, "backup.location", "",
      "Where backups are kept: a folder, or s3:PREFIX in a bucket. With this option, "
      "the cluster takes backups by itself."};
  option<std::string> backup_s3_url{
      all, "backup.s3_url", "",
      "Address of a bucket that is only for backups, written like s3.url. Empty: s3:PREFIX is in "
      "the bucket of s3.url."};
  option<std::string> backup_s3_region{all, "backup.s3_region", "us-east-1",
                                       "Region of the bucket at backup.s3_url."};
  option<std::string> backup_s3_key_id{all, "backup.s3_key_id", "",
                                       "Id of the access key for the bucket at backup.s3_url."};
  option<std::string> backup_s3_secret{all, "backup.s3_secret", "", "Secret of backup.s3_key_id."};
  option<std::string> backup_secret{
      all, "backup.secret", "",
      "At least 32 random characters with which backups are encrypted. Empty: this node refuses "
      "backups. Keep a copy elsewhere: no backup can be restored without it."};
  option<milliseconds> backup_interval_ms{
      all,
      "backup.interval_ms",
      60'000,
      {0, 86'400'000},
      "Time between two backups that the cluster takes by itself. 0: it takes none."};
  option<milliseconds> backup_full_interval_ms{
      all,
      "backup.full_interval_ms",
      86'400'000,
      {0, no_limit},
      "Time between two full backups. The backups between them hold only what has changed."};
  option<std::int64_t> backup_keep_newest{
      all,
      "backup.keep_newest",
      2880,
      {1, 20'000},
      "Number of the newest scheduled backups that are all kept."};
  option<std::int64_t> backup_keep_days{all,
                                        "backup.keep_days",
                                        14,
                                        {0, 3660},
                                        "Number of days of which one scheduled backup is kept."};
  option<std::int64_t> backup_keep_weeks{all,
                                         "backup.keep_weeks",
                                         5,
                                         {0, 520},
                                         "Number of weeks of which one scheduled backup is kept."};
  option<std::int64_t> backup_journal_bytes{
      all,
      "backup.journal_bytes",
      64 * mib,
      {0, no_limit},
      "Memory in which a node notes the rows that have changed. If more change between two "
      "backups, the next one reads their partitions whole."};
  option<milliseconds> backup_rehearsal_interval_ms{
      all,
      "backup.rehearsal_interval_ms",
      86'400'000,
      {0, 31'536'000'000},
      "How often a cluster with scheduled backups restores the newest one into a scratch folder "
      "and verifies it. 0: never."};
  option<milliseconds> backup_retry_ms{
      all,
      "backup.retry_ms",
      120'000,
      {0, 240'000},
      "How long a backup or restore repeats a call of S3 that fails, with growing pauses."};
  option<milliseconds> backup_pause_ms{
      all,
      "backup.pause_ms",
      1000,
      {10, 60'000},
      "How long changes may wait while a backup takes its snapshots. Afterwards they continue and "
      "the backup starts again."};

  // -- log ----------------------------------------------------------------------------------------
  option<std::string> log_level{all,
                                "log.level",
                                "info",
                                {"debug", "info", "warning", "error", "off"},
                                "Least severe log lines that are written."};
  option<bool> log_requests{all, "log.requests", true, "Write one log line for each HTTP request."};
  option<bool> log_personal_data{
      all, "log.personal_data", false,
      "Log the client's IP address and the whole path of each request. The deletion of an account "
      "does not erase log lines."};
  option<std::string> log_file{all, "log.file", "",
                               "File to which log lines are appended. Empty: standard error."};

  // -- OpenTelemetry ------------------------------------------------------------------------------
  option<std::string> otlp_url{
      all, "otlp.url", "",
      "OpenTelemetry collector that gets traces and metrics as OTLP over HTTP, such as "
      "http://127.0.0.1:4318. Empty: nothing is exported."};
  option<std::string> otlp_headers_secret{
      all, "otlp.headers_secret", "",
      "Headers for the collector, as name=value,name=value. Values may be percent-encoded."};
  option<std::int64_t> otlp_sample_bp{
      all,
      "otlp.sample_bp",
      100,
      {0, 10'000},
      "Share of the requests that are traced, in hundredths of a percent."};
  option<bool> otlp_follow_parent{
      all, "otlp.follow_parent", false,
      "Let the header traceparent of a request decide whether it is traced. Any client can send "
      "that header, unless a proxy replaces it."};
  option<std::int64_t> otlp_queue{
      all,
      "otlp.queue",
      4096,
      {1, 1'000'000},
      "Most spans that wait for the collector. Further ones are dropped."};
  option<milliseconds> otlp_traces_ms{
      all, "otlp.traces_ms", 1000, {10, 600'000}, "How often waiting spans are exported."};
  option<milliseconds> otlp_metrics_ms{
      all, "otlp.metrics_ms", 15'000, {0, 3'600'000}, "How often metrics are exported. 0: never."};

  options();
  ~options();
};
// clang-format on

}  // namespace resalehub
