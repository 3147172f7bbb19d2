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

# While a pod is not ready, the chart refuses an upgrade that restarts pods. The refusal names the
# number that allows it. A number holds for one upgrade, so --reuse-values keeps the check on.
rollUnreadyAtRevision: 0

# The Secret that is mounted at /secrets. It contains admin-token, ca.pem, and POD.pem and POD.key
# for each pod. Options can name further keys of it as "file:/secrets/KEY".
secret: resalehub

# Any options of `resalehub config explain`. Leave http.names empty: the probes use the pod's address.
# The stage production does not start without a payment provider and a mail server, and a new market
# with live payments does not start without backups.
options:
  stage: production
  allow_unsafe: [plain_http] # TLS ends at the ingress
  # backup:
  #   location: s3:market
  #   secret: file:/secrets/backup-secret
  #   s3_url: https://BUCKET.s3.example.com
  #   s3_key_id: KEY_ID
  #   s3_secret: file:/secrets/backup-s3-secret
  # Encryption at rest; the second option only during a rotation (docs/operate/backup.md).
  # storage.encryption_secret: file:/secrets/storage-2
  # storage.previous_encryption_secret: file:/secrets/storage-1
  http:
    # The addresses of the ingress controller or the Gateway. These are the private networks, from
    # which most clusters take their pods' addresses. Replace them with your pods' network if it is
    # another one, or if visitors come from private networks: they could forge their address.
    trusted_proxies: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, "fc00::/7"]

storage:
  size: 20Gi
  className: ""

resources:
  requests: { cpu: "2", memory: 4Gi }
  limits: { memory: 4Gi }

# The machines that the pods may run on, as in a pod's spec.
nodeSelector: {}
tolerations: []

# Further nodes, RELEASE-gateway-N, that hold no data. If there are any, only they get clients.
# Add and remove them like the other nodes.
gateways:
  replicas: 0
  # auto: in a running shop, the clients move at the first `helm upgrade` that finds a gateway pod
  # ready. `helm template` cannot see that: set false while you add the first gateways, then true.
  serveClients: auto
  # With a maxReplicas, pods are added while they use more than cpuPercent of their requested
  # processor time. `replicas` is then the least number. The autoscaler never takes pods away.
  autoscaler: { maxReplicas: 0, cpuPercent: 60 }
  # Empty: the same as for the other nodes.
  nodeSelector: {}
  tolerations: []
  storage: { size: 2Gi }
  resources:
    requests: { cpu: "2", memory: 2Gi }
    limits: { memory: 2Gi }

# Without a host there is no ingress.
ingress:
  host: ""
  # Empty: an existing ingress keeps its class, and a new one gets the cluster's default class.
  className: ""
  tlsSecret: resalehub-tls
  # Each controller must accept bodies of 25 MiB, and must not log query strings, which contain
  # tickets. It must keep a visitor on one pod, because a pod has only the scripts of its own
  # version. Only ingress-nginx reads these annotations: add those of your controller.
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: 25m
    nginx.ingress.kubernetes.io/enable-access-log: "false"
    nginx.ingress.kubernetes.io/affinity: cookie
    nginx.ingress.kubernetes.io/affinity-mode: persistent

# A route of the Gateway API (1.2 or later), in place of the ingress. Without a host there is none.
# The Gateway has the certificate, and the same three duties as an ingress controller.
httpRoute:
  host: ""
  # Required: the Gateway's HTTPS listener, [{ name: NAME, namespace: NAMESPACE, sectionName: https }]
  parentRefs: []
  annotations: {}
  # { type: Cookie } keeps a visitor on one pod. Only the experimental channel of the Gateway API has
  # this field: with the standard channel, use a policy of your Gateway.
  sessionPersistence: {}
  # Not every Gateway supports the next two; null removes them.
  # No limit, because event streams and uploads take long. The nodes have their own limits.
  timeouts: { request: 0s }
  filters:
    - type: ResponseHeaderModifier
      responseHeaderModifier:
        set: [{ name: Strict-Transport-Security, value: max-age=31536000 }]
