# Three nodes behind nginx on http://localhost:8080, with the sandboxes: docker compose up
name: resalehub

x-container: &container
  image: resalehub
  pull_policy: never
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  volumes: ["cluster:/var/lib/resalehub"]

x-node: &node
  <<: *container
  restart: unless-stopped
  stop_grace_period: 40s
  logging: { driver: local } # unlike the default, it rotates its files
  depends_on:
    init: { condition: service_completed_successfully }
  environment:
    RESALEHUB_JOIN: n1:7080,n2:7080,n3:7080
    RESALEHUB_HTTP_TRUSTED_PROXIES: 172.28.80.0/24
    RESALEHUB_MESSAGING_SITE_URL: http://localhost:8080
    RESALEHUB_LINKS_ADDRESS: 0.0.0.0
  working_dir: /var/lib/resalehub
  entrypoint:
    - sh
    - -c
    - >-
      exec resalehub serve --node.name=$$0 --data-dir=$$0 --links.advertise=$$0:7080
      --links.certificate=$$0.pem --links.key=$$0.key --links.authority=ca.pem

services:
  # Creates the certificates and the cluster at the first start.
  init:
    <<: *container
    build:
      context: ../..
      dockerfile: deploy/container/Dockerfile
      args: { RESALEHUB_PROFILE: "off" }  # compiles once instead of twice
    working_dir: /var/lib/resalehub
    entrypoint:
      - sh
      - -ec
      - |
        [ -f ca.pem ] || resalehub cert init --dir .
        for name in n1 n2 n3; do [ -f $$name.pem ] || resalehub cert node $$name --dir .; done
        [ -d n1 ] || [ -d n2 ] || resalehub cluster init --data-dir n1
  n1: { <<: *node, command: [n1] }
  n2: { <<: *node, command: [n2] }
  n3: { <<: *node, command: [n3] }
  proxy:
    image: nginx:1.28-alpine
    restart: unless-stopped
    ports: ["127.0.0.1:8080:80"]
    volumes: ["../proxy/nginx.conf:/etc/nginx/conf.d/default.conf:ro"]
    # nginx looks up the nodes only at its start, so it restarts when one is created again.
    depends_on:
      n1: { condition: service_healthy, restart: true }
      n2: { condition: service_healthy, restart: true }
      n3: { condition: service_healthy, restart: true }

volumes:
  cluster:

networks:
  default:
    ipam:
      config: [{ subnet: 172.28.80.0/24 }]
