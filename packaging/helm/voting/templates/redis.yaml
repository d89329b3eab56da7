{{- if .Values.redis.enabled }}
{{- $labels := include "voting.labels" . }}
{{- $name := printf "%s-redis" .Release.Name }}
{{- range $n := until 6 }}
# Its address stays when the pod gets another: Redis Cluster knows its servers by address.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $n }}
  labels:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: redis
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $n }}
  ports:
    - {name: redis, port: 6379}
    - {name: bus, port: 16379}
---
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: redis
spec:
  clusterIP: None
  selector:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: redis
  ports:
    - {name: redis, port: 6379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
    app.kubernetes.io/component: redis
spec:
  replicas: 6
  serviceName: {{ $name }}
  podManagementPolicy: Parallel
  minReadySeconds: 15 # a replica has taken over before the next one is replaced
  selector:
    matchLabels:
      {{- $labels | nindent 6 }}
      app.kubernetes.io/component: redis
  template:
    metadata:
      labels:
        {{- $labels | nindent 8 }}
        app.kubernetes.io/component: redis
    spec:
      {{- include "voting.podSecurity" . | nindent 6 }}
      {{- include "voting.apart" (dict "root" . "component" "redis") | nindent 6 }}
      containers:
        - name: redis
          image: {{ .Values.redis.image }}
          workingDir: /data
          command:
            - sh
            - -euc
            - |
              {{- include "voting.addressOf" . | nindent 14 }}
              address=$(address_of "$HOSTNAME")
              exec redis-server --cluster-enabled yes --cluster-node-timeout 2000 --cluster-require-full-coverage no \
                --cluster-announce-ip "$address" --appendonly yes --appendfsync everysec --maxmemory-policy noeviction \
                --protected-mode no
          ports:
            - {name: redis, containerPort: 6379}
            - {name: bus, containerPort: 16379}
          readinessProbe:
            exec: {command: [redis-cli, ping]}
            periodSeconds: 5
          resources:
            {{- toYaml .Values.resources.redis | nindent 12 }}
          {{- include "voting.security" . | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /data}
  volumeClaimTemplates:
    {{- include "voting.claim" (dict "root" . "size" .Values.redis.storage) | nindent 4 }}
---
# Joins the servers into a cluster, once, and exits when it is healthy. Jobs are immutable, so each revision has its own.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-cluster-{{ .Release.Revision }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        {{- $labels | nindent 8 }}
        app.kubernetes.io/component: redis-cluster
    spec:
      restartPolicy: OnFailure
      {{- include "voting.podSecurity" . | nindent 6 }}
      containers:
        - name: redis-cli
          image: {{ .Values.redis.image }}
          command:
            - sh
            - -euc
            - |
              {{- include "voting.addressOf" . | nindent 14 }}
              says() { redis-cli -h "$first" cluster info | grep -q "$1"; }
              servers=
              for n in 0 1 2 3 4 5; do
                address=$(address_of "{{ $name }}-$n")
                until redis-cli -h "$address" ping | grep -q PONG; do sleep 1; done
                servers="$servers $address:6379"
              done
              first=$(address_of {{ $name }}-0)
              if says 'cluster_known_nodes:1[^0-9]'; then
                redis-cli --cluster create $servers --cluster-replicas 1 --cluster-yes
              fi
              until says cluster_state:ok; do sleep 1; done
          {{- include "voting.security" . | nindent 10 }}
---
# Whoever reaches Redis can change accounts.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- $labels | nindent 6 }}
      app.kubernetes.io/component: redis
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- $labels | nindent 14 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- $labels | nindent 6 }}
      app.kubernetes.io/component: redis
{{- end }}
