{{- define "resalehub.labels" -}}
{ app.kubernetes.io/name: resalehub, app.kubernetes.io/instance: {{ .Release.Name | quote }} }
{{- end }}

{{/* Copies nested options to .into, with their dotted names. */}}
{{- define "resalehub.flatten" -}}
{{- range $name, $value := .options }}
{{- if kindIs "map" $value }}
{{- include "resalehub.flatten" (dict "options" $value "prefix" (print $.prefix $name ".") "into" $.into) }}
{{- else }}
{{- $_ := set $.into (print $.prefix $name) $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "resalehub.config" -}}
admin.address = "0.0.0.0"
links.address = "0.0.0.0"
links.authority = "/secrets/ca.pem"
join = [{{ range until 3 }}"{{ $.Release.Name }}-{{ . }}.{{ $.Release.Name }}-nodes:7080", {{ end }}]
{{- $all := dict }}
{{- with .Values.ingress.host }}
{{- $_ := set $all "messaging.site_url" (print "https://" .) }}
{{- end }}
{{- include "resalehub.flatten" (dict "options" .Values.options "prefix" "" "into" $all) }}
{{- range $name, $value := $all }}
{{ $name }} = {{ toJson $value }}
{{- end }}
{{- end }}

{{- define "resalehub.gatewayLabels" -}}
{ app.kubernetes.io/name: resalehub-gateway, app.kubernetes.io/instance: {{ .Release.Name | quote }} }
{{- end }}
