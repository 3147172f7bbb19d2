# The HTTP server has an executable of its own, because it does not depend on the marketplace.
resalehub_test(server
  server/client_address_test.cpp
  server/frame_validator_test.cpp
  server/http_server_test.cpp
  server/request_body_test.cpp
  server/request_head_test.cpp
  server/request_heads.cpp
  server/tls_server_test.cpp
  server/websocket_test.cpp
)

resalehub_test(gateway
  api/buying_test.cpp
  api/live_connection_test.cpp
  api/live_messages_test.cpp
  api/market_test.cpp
  api/orders_test.cpp
  api/pages_test.cpp
  api/payments_test.cpp
  api/questions_test.cpp
  api/people_test.cpp
  api/sessions_test.cpp
  auth/access_token_test.cpp
  auth/rate_limiter_test.cpp
  auth/web_push_crypto_test.cpp
  routing/cors_test.cpp
  routing/message_texts_test.cpp
  routing/request_fields_test.cpp
  routing/route_table_test.cpp
  ../support/gateway_fixture.cpp
  ../support/in_memory_entities.cpp
)

resalehub_test(providers
  providers/http_client_test.cpp
  providers/public_address_test.cpp
)
