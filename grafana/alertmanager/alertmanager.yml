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
# server/monitoring/alerts/sameFault.ts.
inhibit_rules:
  # An incident has the cause, so the rules about the same node or channel need not notify.
  - source_matchers: ['alertname="FtlIncident"', 'node!=""']
    target_matchers: ['alertname=~"Ftl(PeerDown|OrdererDown|PeerBehind|PeerStuck|PeerSilentInGossip|CommitSlow|StateDatabaseSlow|EndorsementsFail)"']
    equal: [node, msp]
  - source_matchers: ['alertname="FtlIncident"', 'kind=~"no_leader|quorum_lost"']
    target_matchers: ['alertname=~"FtlOrdererWithoutLeader|FtlNeverOrdered"']
    equal: [channel]
  - source_matchers: ['alertname="FtlIncident"', 'kind="ledgers_diverge"']
    target_matchers: ['alertname="FtlLedgersDiverge"']
    equal: [network, channel]
  - source_matchers: ['alertname=~"FtlIncident.*"', 'kind="conflict_storm"']
    target_matchers: ['alertname="FtlConflicts"']
    equal: [channel]
  # A peer that is down is missed by the others, and lacks blocks.
  - source_matchers: ['alertname="FtlPeerDown"']
    target_matchers: ['alertname=~"FtlGossipPeersLost|FtlPartlyCommitted"']
    equal: [network]
  # A slow state database makes commits slow.
  - source_matchers: ['alertname="FtlStateDatabaseSlow"']
    target_matchers: ['alertname="FtlCommitSlow"']
    equal: [node, msp, channel]
  # FtlDiskFull implies FtlDiskFilling.
  - source_matchers: ['alertname="FtlDiskFull"']
    target_matchers: ['alertname="FtlDiskFilling"']
    equal: [node, msp]
  # FtlPeerStuck implies FtlPeerBehind.
  - source_matchers: ['alertname="FtlPeerStuck"']
    target_matchers: ['alertname="FtlPeerBehind"']
    equal: [node, msp, channel]
  # FTL's metrics are missing while it is down.
  - source_matchers: ['alertname="FtlDown"']
    target_matchers: ['alertname=~"FtlCollectorBehind|FtlPeerBehindInTraces|FtlPartlyCommitted"']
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
