# Required: your build of deploy/container/Dockerfile, with its tag.
image: ""
# For a private registry: [{ name: SECRET }]
imagePullSecrets: []
# Drain and remove a node with `resalehub ctl` before you lower this, and delete its volume claim
# afterwards: the cluster refuses the data of a removed node.
replicas: 3

# Lets the first pod create the cluster if its volume is empty. Set it for the first start only:
# afterwards a first pod that has lost its volume must join the others.
bootstrap: false

# The Secret that is mounted at /secrets. It contains admin-token, ca.pem, and POD.pem and POD.key
# for each pod. Options can name further keys of it as "file:/secrets/KEY".
secret: resalehub

# Any options of `resalehub config explain`. Leave http.names empty: the probes use the pod's address.
# The stage production does not start without a payment provider and a mail server.
options:
  stage: production
  allow_unsafe: [plain_http] # TLS ends at the ingress
  # Encryption at rest; the second option only during a rotation (docs/operations/encryption.md).
  # storage.encryption_secret: file:/secrets/storage-2
  # storage.previous_encryption_secret: file:/secrets/storage-1
  http:
    trusted_proxies: [10.0.0.0/8] # the addresses of the ingress controller
  limits:
    connections_per_address: 20000

storage:
  size: 20Gi
  className: ""

resources:
  requests: { cpu: "2", memory: 4Gi }
  limits: { memory: 4Gi }

# Further nodes, RELEASE-gateway-N, that hold no data. If there are any, only they get clients.
# Add and remove them like the other nodes.
gateways:
  replicas: 0
  storage: { size: 2Gi }
  resources:
    requests: { cpu: "2", memory: 2Gi }
    limits: { memory: 2Gi }

# Without a host there is no ingress.
ingress:
  host: ""
  className: nginx
  tlsSecret: resalehub-tls
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: 16m
    # The nodes log requests, without the tickets in their addresses.
    nginx.ingress.kubernetes.io/enable-access-log: "false"
