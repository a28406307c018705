# An example. Replace the mail server, the addresses and the webhook. Check it with `amtool check-config grafana/alertmanager/alertmanager.yml`.
global:
  smtp_smarthost: 'mail.example.com:587'
  smtp_from: 'ftl@example.com'
  smtp_auth_username: 'ftl@example.com'
  smtp_auth_password_file: /etc/alertmanager/smtp-password
  resolve_timeout: 5m

route:
  receiver: mail
  # One notification per alert name and channel, so that ten peers that fail together cause only one.
  group_by: [alertname, channel]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - matchers: ['severity="critical"']
      receiver: pager
      group_wait: 10s
      repeat_interval: 1h

# An alert does not notify while the incident or alert that is its cause is firing. `npm run docs` generates these rules from
# server/monitoring/grouping/sameFault.ts.
inhibit_rules:
  - source_matchers: ['alertname=~"FtlIncident"', 'kind=~"node_down|network_stopped|node_frozen|node_unreachable|node_crashing|node_not_starting|quorum_lost"', 'node!=""']
    target_matchers: ['alertname=~"FtlPeerDown"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident|FtlIncidentWarning"', 'kind=~"node_down|network_stopped|node_frozen|node_unreachable|node_crashing|node_not_starting|quorum_lost"', 'node!=""']
    target_matchers: ['alertname=~"FtlOrdererDown|FtlPeerSilentInGossip"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident|FtlIncidentWarning"', 'kind=~"peer_behind|node_down|network_stopped|node_frozen|node_unreachable|node_crashing|node_not_starting|quorum_lost|state_database_unavailable|disk_full|channel_stopped"', 'node!=""']
    target_matchers: ['alertname=~"FtlPeerBehind|FtlPeerBehindInTraces"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident"', 'kind=~"peer_behind|node_down|network_stopped|node_frozen|node_unreachable|node_crashing|node_not_starting|quorum_lost|state_database_unavailable|disk_full|channel_stopped"', 'node!=""']
    target_matchers: ['alertname=~"FtlPeerStuck"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident|FtlIncidentWarning"', 'kind=~"peer_behind|certificate_expired|node_down|network_stopped|node_frozen|node_unreachable|node_crashing|node_not_starting|quorum_lost|state_database_unavailable|disk_full|channel_stopped"', 'node!=""']
    target_matchers: ['alertname=~"FtlProbeFails"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident"', 'kind=~"disk_full"', 'node!=""']
    target_matchers: ['alertname=~"FtlDiskFull"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident|FtlIncidentWarning"', 'kind=~"certificate_expired"', 'node!=""']
    target_matchers: ['alertname=~"FtlCertificateExpires7d"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident"', 'kind=~"certificate_expired"', 'node!=""']
    target_matchers: ['alertname=~"FtlCertificateExpires1d"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident|FtlIncidentWarning"', 'kind=~"node_slow|state_database_slow"', 'node!=""']
    target_matchers: ['alertname=~"FtlCommitSlow"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident|FtlIncidentWarning"', 'kind=~"state_database_slow"', 'node!=""']
    target_matchers: ['alertname=~"FtlStateDatabaseSlow"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident|FtlIncidentWarning"', 'kind=~"chaincode_unavailable|state_database_unavailable"', 'node!=""']
    target_matchers: ['alertname=~"FtlEndorsementsFail"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlIncident|FtlIncidentWarning"', 'kind=~"chaincode_unavailable"']
    target_matchers: ['alertname=~"FtlChaincodeDoesNotStart|FtlChaincodeTimeouts"']
    equal: [channel]
  - source_matchers: ['alertname=~"FtlIncident|FtlIncidentWarning"', 'kind=~"no_leader|quorum_lost"']
    target_matchers: ['alertname=~"FtlOrdererWithoutLeader|FtlNeverOrdered"']
    equal: [channel]
  - source_matchers: ['alertname=~"FtlIncident|FtlIncidentWarning"', 'kind=~"conflict_storm"']
    target_matchers: ['alertname=~"FtlConflicts"']
    equal: [channel]
  - source_matchers: ['alertname=~"FtlIncident"', 'kind=~"ledgers_diverge"']
    target_matchers: ['alertname=~"FtlLedgersDiverge"']
    equal: [network, channel]
  - source_matchers: ['alertname=~"FtlPeerDown"']
    target_matchers: ['alertname=~"FtlGossipPeersLost|FtlPartlyCommitted"']
    equal: [network]
  - source_matchers: ['alertname=~"FtlStateDatabaseSlow"']
    target_matchers: ['alertname=~"FtlCommitSlow"']
    equal: [node, msp, channel]
  - source_matchers: ['alertname=~"FtlDiskFull"']
    target_matchers: ['alertname=~"FtlDiskFilling"']
    equal: [node, msp]
  - source_matchers: ['alertname=~"FtlPeerStuck"']
    target_matchers: ['alertname=~"FtlPeerBehind"']
    equal: [node, msp, channel]
  - source_matchers: ['alertname=~"FtlCertificateExpires1d"']
    target_matchers: ['alertname=~"FtlCertificateExpires7d"']
    equal: [node, msp, certificate]
  - source_matchers: ['alertname=~"FtlDown"']
    target_matchers: ['alertname=~"FtlCollectorBehind"']
    equal: [instance]

receivers:
  - name: mail
    email_configs:
      - to: 'operations@example.com'
        send_resolved: true

  - name: pager
    email_configs:
      - to: 'on-call@example.com'
        send_resolved: true
    webhook_configs:
      # Sends JSON with POST: https://prometheus.io/docs/alerting/latest/configuration/#webhook_config
      - url: 'https://pager.example.com/hooks/ftl'
        send_resolved: true
        # http_config:
        #   authorization: { credentials_file: /etc/alertmanager/pager-token }
