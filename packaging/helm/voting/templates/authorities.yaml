{{- $labels := include "voting.labels" . }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-authority
  labels:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: authority
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: authority
  ports:
    - {name: links, port: 7100}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-authority
  labels:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: authority
spec:
  replicas: {{ .Values.authorities }}
  serviceName: {{ .Release.Name }}-authority
  podManagementPolicy: Parallel
  minReadySeconds: 15 # time to catch up before the next one is replaced
  selector:
    matchLabels:
      {{- $labels | nindent 6 }}
      app.kubernetes.io/component: authority
  template:
    metadata:
      labels:
        {{- $labels | nindent 8 }}
        app.kubernetes.io/component: authority
    spec:
      {{- include "voting.podSecurity" . | nindent 6 }}
      {{- include "voting.apart" (dict "root" . "component" "authority") | nindent 6 }}
      terminationGracePeriodSeconds: 30
      initContainers:
        {{- include "voting.unpack" (dict "root" . "component" "authority" "keys" "$me") | nindent 8 }}
      containers:
        - name: voting
          image: {{ include "voting.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          workingDir: /etc/voting
          args: [node, --config, settings.toml]
          env:
            {{- include "voting.addresses" . | nindent 12 }}
            - {name: VOTING__LINKS__LISTEN, value: "0.0.0.0:7100"}
          ports:
            - {name: links, containerPort: 7100}
          readinessProbe:
            tcpSocket: {port: links}
            periodSeconds: 5
          resources:
            {{- toYaml .Values.resources.authority | nindent 12 }}
          {{- include "voting.security" . | nindent 10 }}
          volumeMounts:
            - {name: settings, mountPath: /etc/voting}
            - {name: data, mountPath: /etc/voting/data}
            - {name: tmp, mountPath: /tmp}
      {{- include "voting.volumes" . | nindent 6 }}
  volumeClaimTemplates:
    {{- include "voting.claim" (dict "root" . "size" .Values.storage.authority) | nindent 4 }}
---
# Machines are drained one at a time, so that a quorum remains.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-authority
  labels:
    {{- $labels | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- $labels | nindent 6 }}
      app.kubernetes.io/component: authority
