# Alerts that need action. `next` is the first command to run; it assumes the configuration in /etc/voting.
# With `voting serve` the service is called voting, and its authorities run in the same process.
groups:
  - name: voting-network
    rules:
      - alert: VotingNoQuorum
        expr: probe_failed_due_to_regex{job="voting-probes", probe="quorum"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Too few authorities are heard of at {{ $labels.instance }}
          description: >-
            Without a quorum nothing becomes final. Ballots that are sent wait, and are kept. Start the authorities that are
            down. If another gateway hears all of them, this one is cut off: look at its network.
          next: voting cluster status --config /etc/voting/gateway-0.toml

      - alert: VotingChainNoQuorum
        expr: chain_has_quorum{job="voting"} == 0 unless chain_has_quorum{job="voting", chain="0"}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Too few authorities of chain {{ $labels.chain }} are heard of at {{ $labels.instance }}
          description: >-
            The elections on this chain record nothing; other chains are not affected. Start the processes that run it. With
            direct links, check that its ports are open.
          next: voting cluster chains

      - alert: VotingUndecided
        expr: probe_failed_due_to_regex{job="voting-probes", probe="deciding"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Ballots or other entries wait, and nothing becomes final
          description: >-
            Voters have no receipt yet, and are told so. Either too few authorities run, or they do not reach each other, or their
            clocks are apart. What waits becomes final by itself once a quorum agrees again.
          next: voting doctor --url http://{{ $labels.instance }}

      - alert: VotingChainAuthoritySilent
        expr: chain_authorities_silent{job="voting"} > 0 unless chain_authorities_silent{job="voting", chain="0"}
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: An authority of chain {{ $labels.chain }} is not heard of at {{ $labels.instance }}
          description: >-
            The chain goes on as long as the others are a quorum. Look at the processes that run it.
          next: voting cluster chains

      - alert: VotingAuthoritySilent
        expr: probe_failed_due_to_regex{job="voting-probes", probe="heard"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: An authority is not heard of at {{ $labels.instance }}
          description: >-
            The others go on as long as they are a quorum; the next one that fails may stop the network. The status names it. On its
            machine look at the service: systemctl status 'voting-authority-*'
          next: voting cluster status --config /etc/voting/gateway-0.toml

      - alert: VotingAuthorityBehind
        expr: probe_failed_due_to_regex{job="voting-probes", probe="level"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: An authority is ten blocks behind the others, or more
          description: >-
            It does not catch up, and so may be no help when another one fails. The status names it by its height. Its log says why: journalctl -u
            'voting-authority-*'. Usual reasons are a slow or full disk and a bad link.
          next: voting cluster status --config /etc/voting/gateway-0.toml

      # Evidence stays in the ledger for ever, so the alert ends after a day.
      - alert: VotingAuthorityContradictsItself
        expr: |
          probe_failed_due_to_regex{job="voting-probes", probe="honest"} == 1
            and min_over_time(probe_failed_due_to_regex{job="voting-probes", probe="honest"}[1d]) == 0
        labels: {severity: critical}
        annotations:
          summary: An authority has signed two votes that contradict each other
          description: >-
            The proof is in the ledger. Its key is in other hands, or it runs twice, or an old image of its disk was restored. Stop it, find out
            which, and give it another key or remove it (docs/operating/authorities.md).
          next: curl -s http://{{ $labels.instance }}/network/status | jq .accused

      - alert: VotingClockUnsure
        expr: max by (node, state) (clock_state{job="voting", state!="synced"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The clock of {{ $labels.node }} is {{ $labels.state }}
          description: >-
            It does not follow what a quorum of authorities agrees on. Elections open and close by these clocks. docs/operating/clock.md says what to do
            in each state.
          next: voting cluster clock --config /etc/voting/gateway-0.toml

      - alert: VotingMachineClockWrong
        expr: max by (node) (abs(clock_machine_offset_seconds{job="voting"})) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The machine of {{ $labels.node }} shows a time that is {{ $value | humanizeDuration }} off
          description: >-
            Nothing suffers from one wrong clock among right ones; with several nobody knows the time for sure. Let the machine follow a time
            server.
          next: timedatectl set-ntp true

  - name: voting-gateways
    rules:
      - alert: VotingGatewayDown
        expr: up{job="voting"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The gateway {{ $labels.instance }} does not answer
          description: Voters reach the others, if there are any and the proxy passes them on. Its service has stopped or hangs.
          next: journalctl -u 'voting*' -n 100

      - alert: VotingGatewayNotReady
        expr: probe_failed_due_to_regex{job="voting-probes", probe="ready"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The gateway {{ $labels.instance }} cannot do all of its work
          description: The answer names each part, and what is wrong with it. Voters may get 503 from this gateway.
          next: curl -s http://{{ $labels.instance }}/readyz | jq .checks

      - alert: VotingGatewayBehind
        expr: ledger_height{job="voting"} < on () group_left () (max(ledger_height{job="voting"}) - 10)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The gateway {{ $labels.instance }} shows an old state of the ledger
          description: >-
            It is ten blocks behind another one, or more. It reaches no authority that is up to date, or is older than the authorities
            and cannot read their blocks.
          next: journalctl -u 'voting-gateway-*' -n 100

      # The probes alone get up to one 503 in five seconds, so the threshold is one in two seconds.
      - alert: VotingRequestsFail
        expr: |
          sum by (instance) (rate(http_requests_total{job="voting", status=~"5.."}[5m]))
            / sum by (instance) (rate(http_requests_total{job="voting"}[5m])) > 0.05
            and sum by (instance) (rate(http_requests_total{job="voting", status=~"5.."}[5m])) > 0.5
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail"
          description: Something that the gateway needs is away, most often Redis, or slower than people ask. Other alerts name it.
          next: voting doctor --url http://{{ $labels.instance }}

      # 503 means an outage of a dependency; any other 5xx means a bug. Prometheus sees no increase when a counter first appears.
      - alert: VotingInternalError
        expr: |
          increase(http_requests_total{job="voting", status=~"5..", status!="503"}[15m]) > 0
            or http_requests_total{job="voting", status=~"5..", status!="503"}
              unless http_requests_total{job="voting", status=~"5..", status!="503"} offset 15m
        labels: {severity: warning}
        annotations:
          summary: The gateway {{ $labels.instance }} has answered a {{ $labels.method }} request with {{ $labels.status }}
          description: That is a fault of the program. Keep its log, and report it.
          next: journalctl -u 'voting*' --since=-30m | grep -E 'WARN|ERROR'

      - alert: VotingSlow
        expr: http_request_seconds{job="voting", quantile="0.95"} > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: One {{ $labels.method }} request in twenty to {{ $labels.instance }} takes longer than {{ $value | humanizeDuration }}
          description: Its machine or Redis is too busy. Start another gateway, or give this one more processors.
          next: voting cluster status --config /etc/voting/gateway-0.toml

      # Four fifths of `connections` (2000; 4096 with `voting serve`) and `sockets` (10000): change them with the settings.
      - alert: VotingConnectionsNearLimit
        expr: http_connections{job="voting"} > 1600 or live_sockets{job="voting"} > 8000
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The gateway {{ $labels.instance }} has {{ $value }} connections and soon takes no more
          description: >-
            Beyond `connections` it closes new ones, beyond `sockets` pages are no longer told of news. Start another gateway, or raise
            the settings and the limit of open files (LimitNOFILE) of the service.
          next: ss -Htn state established '( sport = :8000 )' | awk '{sub(/:[0-9]+$/, "", $4); print $4}' | sort | uniq -c | sort -n | tail

  - name: voting-storage
    rules:
      - alert: VotingStoreAway
        expr: probe_failed_due_to_regex{job="voting-probes", probe="store"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The gateway {{ $labels.instance }} does not reach Redis
          description: >-
            Nobody can sign in, and new ballots are refused with 503. Ballots that were taken become final. All goes on by itself when Redis
            is back.
          next: redis-cli -u redis://HOST:6379 cluster info

      - alert: VotingRedisServerFailed
        expr: probe_failed_due_to_regex{job="voting-probes", probe="redis"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: A server of the Redis Cluster has failed
          description: Its replica or master does the work alone. If that fails too, accounts are away. The status names it; start it again.
          next: voting cluster status --config /etc/voting/gateway-0.toml

      - alert: VotingDiskNearlyFull
        expr: |
          node_filesystem_avail_bytes{job="node", fstype!~"tmpfs|ramfs|squashfs|overlay"}
            / node_filesystem_size_bytes{job="node", fstype!~"tmpfs|ramfs|squashfs|overlay"} < 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} left"
          description: >-
            An authority that cannot write its ledger takes no part, and Redis refuses writes. Make room or a larger disk. Never delete
            ledgers (data/authority-*).
          next: du -xhd 3 {{ $labels.mountpoint }} | sort -h | tail

      # One day, the default of backup.every_hours, and two hours for repetitions.
      - alert: VotingBackupOld
        expr: time() - max(backup_last_success_timestamp_seconds{job="voting"}) > 26 * 3600
        labels: {severity: warning}
        annotations:
          summary: The last backup is {{ $value | humanizeDuration }} old
          description: Whatever came since would be lost with Redis or this machine. The log of the gateways says why none was made.
          next: journalctl -u 'voting*' --since=-2d | grep backup

      - alert: VotingBackupMissing
        expr: absent(backup_last_success_timestamp_seconds{job="voting"}) and on () max(up{job="voting"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: No backup has ever been made
          description: >-
            Accounts and rolls are lost with Redis or this machine. Name a folder in the section [backup] of the gateways' configurations
            (docs/operating/backups.md).
          next: voting backup create --config /etc/voting/gateway-0.toml -o accounts.backup

      - alert: VotingBackupFails
        expr: increase(backup_failures_total{job="voting"}[2h]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The gateway {{ $labels.instance }} cannot write backups
          description: >-
            It tries again at least once an hour. The disk may be full, the service may not be allowed to write there (ReadWritePaths),
            or the store may have lost data.
          next: journalctl -u 'voting*' --since=-2h | grep backup

      - alert: VotingCopyFails
        expr: backup_copy_failing{job="voting"} == 1 and backup_copy_waits{job="voting"} == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The continuous copy of {{ $labels.instance }} is not being written
          description: >-
            Voting goes on, but everything since the failure would be lost with this machine. Check the bucket or folder, its free space
            and the access key. The server keeps trying.
          next: voting doctor --config /etc/voting/voting.toml

      - alert: VotingBallotsWaitForCopy
        expr: backup_copy_failing{job="voting"} == 1 and backup_copy_waits{job="voting"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} confirms no ballots, because its continuous copy is not being written'
          description: >-
            New ballots stay pending, and are confirmed once the copy is back. Check the bucket or folder, its free space and the access
            key. To go on without it, set backup.wait = false and restart the server.
          next: voting doctor --config /etc/voting/voting.toml

      - alert: VotingMailServerClosed
        expr: mail_server_closed{job="voting"} == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: No mail goes out from {{ $labels.instance }}
          description: >-
            The mail server cannot be reached, or refuses the sender: a limit, relaying or SPF. Invitations, reminders and links for new
            passwords wait, and go out by themselves once the trouble is over.
          next: journalctl -u 'voting*' --since=-1h | grep 'no mail goes out'

      - alert: VotingAuditLogFails
        expr: |
          increase(audit_log_failures_total{job="voting"}[15m]) > 0
            or audit_log_failures_total{job="voting"} unless audit_log_failures_total{job="voting"} offset 15m
        labels: {severity: critical}
        annotations:
          summary: The gateway {{ $labels.instance }} cannot write its audit log
          description: What the office does now is missing in the record. Mostly the disk is full. Note what is done until it works again.
          next: journalctl -u 'voting*' --since=-1h | grep 'audit log'
