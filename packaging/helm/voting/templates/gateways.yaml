{{- $labels := include "voting.labels" . }}
# For users, through the Ingress.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  selector:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: gateway
  ports:
    - {name: http, port: 80, targetPort: http}
---
# For Prometheus, which scrapes each pod.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-gateway
  labels:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: gateway
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: gateway
  ports:
    - {name: http, port: 8000}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-gateway
  labels:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: gateway
spec:
  replicas: {{ .Values.gateways }}
  serviceName: {{ .Release.Name }}-gateway
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- $labels | nindent 6 }}
      app.kubernetes.io/component: gateway
  template:
    metadata:
      labels:
        {{- $labels | nindent 8 }}
        app.kubernetes.io/component: gateway
    spec:
      {{- include "voting.podSecurity" . | nindent 6 }}
      {{- include "voting.apart" (dict "root" . "component" "gateway") | nindent 6 }}
      terminationGracePeriodSeconds: 30
      initContainers:
        {{- include "voting.unpack" (dict "root" . "component" "gateway" "keys" "$me officer registrar pseudonyms") | nindent 8 }}
      containers:
        - name: voting
          image: {{ include "voting.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          workingDir: /etc/voting
          args: [gateway, --config, settings.toml]
          env:
            {{- include "voting.addresses" . | nindent 12 }}
            - {name: VOTING__LISTEN, value: "0.0.0.0:8000"}
            - {name: VOTING__PUBLIC_URL, value: {{ .Values.publicUrl | quote }}}
            - {name: VOTING__BACKUP__FOLDER, value: data/backups}
            - {name: VOTING__TRUSTED_PROXIES, value: {{ join "," .Values.trustedProxies | quote }}}
            {{- range $name, $value := .Values.gatewayEnv }}
            - {name: {{ $name }}, value: {{ $value | quote }}}
            {{- end }}
          ports:
            - {name: http, containerPort: 8000}
          # Not /readyz: a Redis outage would remove all pods, and nobody could read anything.
          readinessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 5
          resources:
            {{- toYaml .Values.resources.gateway | nindent 12 }}
          {{- include "voting.security" . | nindent 10 }}
          volumeMounts:
            - {name: settings, mountPath: /etc/voting}
            - {name: data, mountPath: /etc/voting/data}
            - {name: tmp, mountPath: /tmp}
      {{- include "voting.volumes" . | nindent 6 }}
  volumeClaimTemplates:
    {{- include "voting.claim" (dict "root" . "size" .Values.storage.gateway) | nindent 4 }}
{{- if .Values.ingress.enabled }}
{{- $url := urlParse .Values.publicUrl }}
{{- $host := $url.hostname }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- $labels | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  tls:
    - {hosts: [{{ $host }}], secretName: {{ .Values.ingress.tlsSecret }}}
  rules:
    - host: {{ $host }}
      http:
        paths:
          - path: {{ $url.path | default "/" }}
            pathType: Prefix
            backend: {service: {name: {{ .Release.Name }}, port: {name: http}}}
{{- end }}
