# Incidents that FTL exports while they are open.
# A range includes a sample at its very start in Prometheus 2, but not in Prometheus 3, so no range here starts at a sample that counts.
rule_files: ['../rules/*.yml']
evaluation_interval: 1m

tests:
  - name: FtlIncident
    interval: 1m
    input_series:
      - { series: 'ftl_incident_open{job="ftl",instance="ftl:3850",incident="a",kind="node_down",node="peer0",severity="error"}', values: '_x5 1x4 stale' }
      - { series: 'ftl_incident_open{job="ftl",instance="ftl:3850",incident="b",kind="quorum_lost",node="o1,o2",severity="critical"}', values: '_x5 1x4 stale' }
      - { series: 'ftl_incident_open{job="ftl",instance="ftl:3850",incident="c",kind="peer_behind",node="peer1",severity="warning"}', values: '_x5 1x4 stale' }
    promql_expr_test:
      - expr: 'count by (incident, kind, node, severity) (ALERTS{alertname="FtlIncident", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
      - expr: 'count by (incident, kind, node, severity) (ALERTS{alertname="FtlIncident", alertstate="firing"})'
        eval_time: 5m
        exp_samples:
          - { labels: '{incident="a",kind="node_down",node="peer0",severity="critical"}', value: 1 }
          - { labels: '{incident="b",kind="quorum_lost",node="o1,o2",severity="critical"}', value: 1 }
      - expr: 'count by (incident, kind, node, severity) (ALERTS{alertname="FtlIncident", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []

  - name: FtlIncidentWarning
    interval: 1m
    input_series:
      - { series: 'ftl_incident_open{job="ftl",instance="ftl:3850",incident="a",kind="node_down",node="peer0",severity="error"}', values: '_x5 1x4 stale' }
      - { series: 'ftl_incident_open{job="ftl",instance="ftl:3850",incident="b",kind="quorum_lost",node="o1,o2",severity="critical"}', values: '_x5 1x4 stale' }
      - { series: 'ftl_incident_open{job="ftl",instance="ftl:3850",incident="c",kind="peer_behind",node="peer1",severity="warning"}', values: '_x5 1x4 stale' }
    promql_expr_test:
      - expr: 'count by (incident, kind, node, severity) (ALERTS{alertname="FtlIncidentWarning", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
      - expr: 'count by (incident, kind, node, severity) (ALERTS{alertname="FtlIncidentWarning", alertstate="firing"})'
        eval_time: 5m
        exp_samples:
          - { labels: '{incident="c",kind="peer_behind",node="peer1",severity="warning"}', value: 1 }
      - expr: 'count by (incident, kind, node, severity) (ALERTS{alertname="FtlIncidentWarning", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []

  # The error a first fails no call, and then does. A restart of FTL forgets that. The warning b fails calls.
  - name: The severity of an incident's alert follows the harm, and never falls
    interval: 1m
    input_series:
      - { series: 'ftl_incident_open{job="ftl",instance="ftl:3850",incident="a",severity="error"}', values: '1x9' }
      - { series: 'ftl_incident_critical{job="ftl",instance="ftl:3850",incident="a"}', values: '0 0 0 1 1 1 0 0 0 0' }
      - { series: 'ftl_incident_open{job="ftl",instance="ftl:3850",incident="b",severity="warning"}', values: '1x9' }
      - { series: 'ftl_incident_critical{job="ftl",instance="ftl:3850",incident="b"}', values: '1x9' }
    promql_expr_test:
      - expr: 'count by (alertname, incident, severity) (ALERTS{alertname=~"FtlIncident.*"})'
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="FtlIncidentWarning",incident="a",severity="warning"}', value: 1 }
          - { labels: '{alertname="FtlIncident",incident="b",severity="critical"}', value: 1 }
      - expr: 'count by (alertname, severity) (ALERTS{alertname=~"FtlIncident.*"})'
        eval_time: 3m
        exp_samples: [{ labels: '{alertname="FtlIncident",severity="critical"}', value: 2 }]
      - expr: 'count by (alertname, severity) (ALERTS{alertname=~"FtlIncident.*"})'
        eval_time: 9m
        exp_samples: [{ labels: '{alertname="FtlIncident",severity="critical"}', value: 2 }]

  # FTL is down in minutes 3 to 9, and its first scrape after that has no incidents. The incident b ends meanwhile.
  - name: FtlIncident keeps firing while the only FTL restarts
    interval: 1m
    input_series:
      - { series: 'up{job="ftl",instance="ftl:3850"}', values: '1x2 0x6 1x10' }
      - { series: 'ftl_incident_open{job="ftl",instance="ftl:3850",incident="a",severity="error"}', values: '1x2 stale _x7 1x4 stale' }
      - { series: 'ftl_incident_open{job="ftl",instance="ftl:3850",incident="b",severity="warning"}', values: '1x2 stale' }
    promql_expr_test:
      - expr: 'count_over_time(ALERTS{alertstate="firing", incident="a"}[21m])'
        eval_time: 20m
        exp_samples: [{ labels: '{alertname="FtlIncident",alertstate="firing",job="ftl",incident="a",severity="critical"}', value: 16 }]
      - expr: 'count_over_time(ALERTS{alertstate="firing", incident="b"}[11m])'
        eval_time: 10m
        exp_samples: [{ labels: '{alertname="FtlIncidentWarning",alertstate="firing",job="ftl",incident="b",severity="warning"}', value: 11 }]
      # Minute 11 is exactly two minutes after the last failed scrape, so the releases differ there.
      - expr: 'count_over_time(ALERTS{alertstate="firing", incident="b"}[8m30s])'
        eval_time: 20m
        exp_samples: []

  - name: FtlIncident ends while another server is down
    interval: 1m
    input_series:
      - { series: 'up{job="ftl",instance="one:3850"}', values: '1x10' }
      - { series: 'up{job="ftl",instance="two:3850"}', values: '0x10' }
      - { series: 'ftl_incident_open{job="ftl",instance="one:3850",incident="a",severity="error"}', values: '1x2 stale' }
    promql_expr_test:
      - expr: 'count_over_time(ALERTS{alertstate="firing", incident!=""}[11m])'
        eval_time: 10m
        exp_samples: [{ labels: '{alertname="FtlIncident",alertstate="firing",job="ftl",incident="a",severity="critical"}', value: 3 }]

  - name: FtlIncident waits while the incident is pending
    interval: 1m
    input_series:
      - { series: 'ftl_incident_open{instance="ftl:3850",incident="a",kind="node_down",severity="error"}', values: '1x4' }
      - { series: 'ftl_incident_pending{instance="ftl:3850",incident="a"}', values: '1 1 stale' }
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="FtlIncident", alertstate="firing"})'
        eval_time: 1m
        exp_samples: []
      - expr: 'count(ALERTS{alertname="FtlIncident", alertstate="firing"})'
        eval_time: 2m
        exp_samples: [{ labels: '{}', value: 1 }]

  - name: FtlPartlyCommitted is silent while FTL is behind or lacks a log
    interval: 1m
    input_series:
      - { series: 'ftl_partially_committed{network="behind"}', values: '5x15' }
      - { series: 'ftl_collector_lag_seconds{network="behind"}', values: '90x15' }
      - { series: 'ftl_partially_committed{network="blind"}', values: '5x15' }
      - { series: 'ftl_incident_open{network="blind",kind="blind_spot"}', values: '1x15' }
      - { series: 'ftl_partially_committed{network="current"}', values: '5x15' }
    promql_expr_test:
      - expr: 'count by (network) (ALERTS{alertname="FtlPartlyCommitted", alertstate="firing"})'
        eval_time: 15m
        exp_samples: [{ labels: '{network="current"}', value: 1 }]
