apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector: {{ include "resalehub.labels" . }}
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nodes
spec:
  clusterIP: None
  # A node gets ready only after it has reached the others.
  publishNotReadyAddresses: true
  selector: {{ include "resalehub.labels" . }}
  ports: [{ name: links, port: 7080 }, { name: admin, port: 9080 }]
