apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  node.toml: |
    {{- include "resalehub.config" . | nindent 4 }}
