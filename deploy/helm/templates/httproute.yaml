{{- with .Values.httpRoute }}
{{- if .host }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $.Release.Name }}
  {{- with .annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- if not .parentRefs }}
  {{- fail "Set httpRoute.parentRefs to the HTTPS listener of your Gateway." }}
  {{- end }}
  parentRefs: {{ toJson .parentRefs }}
  hostnames: [{{ .host | quote }}]
  rules:
    - backendRefs: [{ name: {{ $.Release.Name }}, port: 80 }]
      {{- with .sessionPersistence }}
      sessionPersistence: {{ toJson . }}
      {{- end }}
      {{- with .timeouts }}
      timeouts: {{ toJson . }}
      {{- end }}
      {{- with .filters }}
      filters: {{ toJson . }}
      {{- end }}
{{- end }}
{{- end }}
