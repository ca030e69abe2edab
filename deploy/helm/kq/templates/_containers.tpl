{{- define "kq.nodeMounts" -}}
- {name: data, mountPath: /var/lib/kq}
{{- if ($.Values.metadataVolume).size }}
- {name: metadata, mountPath: /var/lib/kq-metadata}
{{- end }}
- {name: tmp, mountPath: /tmp}
{{- if $.Values.tls.enabled }}
- {name: tls, mountPath: /etc/kq/tls, readOnly: true}
{{- end }}
{{- if ($.Values.mirror | default dict).existingSecret }}
- {name: mirrors, mountPath: /etc/kq/mirrors, readOnly: true}
{{- end }}
{{- if ($.Values.sasl.kerberos).existingSecret }}
- {name: kerberos, mountPath: /etc/kq/kerberos, readOnly: true}
{{- end }}
{{- if ($.Values.mirror).pluginVolume }}
- {name: plugins, mountPath: /opt/kq/plugins, readOnly: true}
{{- end }}
{{- range include "kq.listeners" $ | splitList " " }}
{{- if (get $.Values.listeners .).existingSecret }}
- {name: {{ . }}-tls, mountPath: /etc/kq/listeners/{{ . }}, readOnly: true}
{{- end }}
{{- end }}
{{- with $.Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* As JSON. The marker lets a restored pod restart also while the object store is down. */}}
{{- define "kq.restoreCommand" -}}
{{- $restore := .Values.restore -}}
{{- $script := `[[ -e $0 ]] || { kq server restore --from-bucket --execute "$@" && : > "$0"; }` -}}
{{- $command := list "bash" "-c" $script (printf "/var/lib/kq/restored-from-%s" $restore.clusterId) "--once-from" $restore.clusterId -}}
{{- with $restore.at }}{{ $command = concat $command (list "--at" .) }}{{ end -}}
{{ concat $command ($restore.options | default list) | toJson }}
{{- end }}
