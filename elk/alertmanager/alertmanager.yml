# Alertmanager of docker-compose.yml. Its page shows the alerts that fire, and so does FTL's page Alerts.
# To be notified, add your chat, pager or mail server to the receiver, as in grafana/alertmanager/alertmanager.yml.
# Then run `docker compose restart alertmanager`.
route:
  receiver: operators
  # One notification per alert name and channel, so that ten peers that fail together cause only one.
  group_by: [alertname, channel]
  group_wait: 10s
  group_interval: 1m
  repeat_interval: 12h

receivers:
  - name: operators
    # webhook_configs:
    #   - url: https://pager.example.com/hooks/ftl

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
