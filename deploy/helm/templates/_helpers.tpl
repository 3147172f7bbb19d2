{{- define "resalehub.labels" -}}
{ app.kubernetes.io/name: resalehub, app.kubernetes.io/instance: {{ .Release.Name | quote }} }
{{- end }}

{{- define "resalehub.config" -}}
admin.address = "0.0.0.0"
links.address = "0.0.0.0"
links.authority = "/secrets/ca.pem"
join = [{{ range until 3 }}"{{ $.Release.Name }}-{{ . }}.{{ $.Release.Name }}-nodes:7080", {{ end }}]
{{- with .Values.ingress.host }}
messaging.site_url = "https://{{ . }}"
{{- end }}
{{- range $name, $value := .Values.options }}
{{ $name }} = {{ toJson $value }}
{{- end }}
{{- end }}

{{- define "resalehub.gatewayLabels" -}}
{ app.kubernetes.io/name: resalehub-gateway, app.kubernetes.io/instance: {{ .Release.Name | quote }} }
{{- end }}
