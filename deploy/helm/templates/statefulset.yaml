{{- /* The nodes with data, then the gateway nodes if there are any. */}}
{{- range $isGateway := list false true }}
{{- $pods := ternary $.Values.gateways $.Values $isGateway }}
{{- $name := print $.Release.Name (ternary "-gateway" "" $isGateway) }}
{{- $labels := include (ternary "resalehub.gatewayLabels" "resalehub.labels" $isGateway) $ }}
{{- if or $pods.replicas (not $isGateway) }}
{{- $pod := include "resalehub.pod" (dict "Values" $.Values "Release" $.Release "pods" $pods "name" $name "labels" $labels "isGateway" $isGateway) }}
{{- $running := lookup "apps/v1" "StatefulSet" $.Release.Namespace $name }}
{{- $wanted := dig "spec" "replicas" 0 $running | int }}
{{- $ready := dig "status" "readyReplicas" 0 $running | int }}
{{- $rolls := ne (sha256sum $pod) (dig "metadata" "annotations" "checksum/pod" "" $running) }}
{{- if and $rolls (lt $ready $wanted) (ne (int $.Values.rollUnreadyAtRevision) $.Release.Revision) }}
{{- fail (printf "Only %d of the %d pods of %s are ready. This upgrade would restart the others too, which can stop the market. Find the pod with `kubectl get pods`, and repair it first. If this upgrade is the repair, add --set rollUnreadyAtRevision=%d." $ready $wanted $name $.Release.Revision) }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
spec:
  clusterIP: None
  # A node gets ready only after it has reached the others.
  publishNotReadyAddresses: true
  selector: {{ $labels }}
  ports: [{ name: links, port: 7080 }, { name: admin, port: 9080 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  # Any two nodes may hold the majority of a partition.
  maxUnavailable: 1
  selector:
    matchLabels: {{ $labels }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  annotations:
    checksum/pod: {{ sha256sum $pod | quote }}
spec:
  serviceName: {{ $name }}-nodes
  {{- if not (and $isGateway ($.Values.gateways.autoscaler).maxReplicas) }}
  replicas: {{ $pods.replicas }}
  {{- else }}
  {{- /* An upgrade keeps the autoscaler's count. Dropping the field would reset it to 1. */}}
  {{- with $wanted }}
  replicas: {{ . }}
  {{- end }}
  {{- end }}
  # After an outage no node gets ready until a majority runs. With this policy, an upgrade restarts
  # the pods one at a time, but does not wait for a pod that was not ready before.
  podManagementPolicy: Parallel
  minReadySeconds: 30
  selector:
    matchLabels: {{ $labels }}
  template:
    {{- $pod }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources: { requests: { storage: {{ $pods.storage.size }} } }
{{- end }}
{{- end }}

{{- /* The template of a pod. Kubernetes restarts the pods whenever it changes. */}}
{{- define "resalehub.pod" }}
{{- $pods := .pods }}
{{- $name := .name }}
{{- $labels := .labels }}
{{- $isGateway := .isGateway }}
    metadata:
      labels: {{ $labels }}
      annotations:
        checksum/config: {{ include "resalehub.config" $ | sha256sum | quote }}
    spec:
      imagePullSecrets: {{ toJson $.Values.imagePullSecrets }}
      automountServiceAccountToken: false
      # A node would refuse a variable such as RESALEHUB_SERVICE_HOST as an unknown option.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      {{- with $pods.nodeSelector | default $.Values.nodeSelector }}
      nodeSelector: {{ toJson . }}
      {{- end }}
      {{- with $pods.tolerations | default $.Values.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          # Otherwise a control plane counts as a machine without pods, and no other gets a second.
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {{ $labels }}
      containers:
        - name: node
          image: {{ required "Set image to your build of the Dockerfile." $.Values.image | quote }}
          command:
            - sh
            - -ec
            - |
              {{- if $.Values.bootstrap }}
              if [ "$RESALEHUB_NODE_NAME" = {{ $.Release.Name }}-0 ]; then
                [ -f "$RESALEHUB_DATA_DIR/identity" ] || resalehub cluster init
              fi
              {{- end }}
              exec resalehub serve
          env:
            - { name: RESALEHUB_NODE_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            {{- if $isGateway }}
            - { name: RESALEHUB_NODE_ROLE, value: gateway }
            {{- end }}
            - { name: RESALEHUB_CONFIG, value: /config/node.toml }
            - { name: RESALEHUB_ADMIN_TOKEN, value: "file:/secrets/admin-token" }
            - { name: RESALEHUB_LINKS_CERTIFICATE, value: /secrets/$(RESALEHUB_NODE_NAME).pem }
            - { name: RESALEHUB_LINKS_KEY, value: /secrets/$(RESALEHUB_NODE_NAME).key }
            - name: RESALEHUB_LINKS_ADVERTISE
              value: $(RESALEHUB_NODE_NAME).{{ $name }}-nodes:7080
          ports:
            - { name: http, containerPort: 8080 }
            - { name: admin, containerPort: 9080 }
            - { name: links, containerPort: 7080 }
          startupProbe:
            {{- include "resalehub.aliveProbe" $ | nindent 12 }}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            {{- include "resalehub.aliveProbe" $ | nindent 12 }}
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
          lifecycle:
            # Lets the ingress stop sending requests before the listener closes.
            preStop: { exec: { command: [sleep, "5"] } }
          resources: {{ toJson $pods.resources }}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/resalehub }
            - { name: config, mountPath: /config }
            - { name: secrets, mountPath: /secrets }
      volumes:
        - { name: config, configMap: { name: {{ $.Release.Name }} } }
        - { name: secrets, secret: { secretName: {{ $.Values.secret }}, defaultMode: 0440 } }
{{- end }}
