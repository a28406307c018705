# Disks and certificates.
rule_files: ['../rules/*.yml']
evaluation_interval: 1m

tests:
  # peer2 loses 6 GB of free space an hour, so its disk will be full within a day.
  - name: FtlDiskFilling
    interval: 1m
    input_series:
      - { series: 'ftl_disk_free_bytes{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '50e9x80 8e9x30 50e9x60' }
      - { series: 'ftl_disk_free_bytes{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '50e9x160' }
      - { series: 'ftl_disk_free_bytes{job="fabric",instance="peer2",node="peer2",msp="Org2MSP",kind="peer"}', values: '90e9-1e8x160' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFilling", alertstate="firing"})'
        eval_time: 60m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFilling", alertstate="firing"})'
        eval_time: 105m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
          - { labels: '{node="peer2"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFilling", alertstate="firing"})'
        eval_time: 130m
        exp_samples:
          - { labels: '{node="peer2"}', value: 1 }

  - name: FtlDiskFilling, and there is room again
    interval: 1m
    input_series:
      - { series: 'ftl_disk_free_bytes{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '50e9x10 8e9x30 50e9x400' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFilling", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFilling", alertstate="firing"})'
        eval_time: 35m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFilling", alertstate="firing"})'
        eval_time: 420m
        exp_samples: []

  - name: FtlDiskFull
    interval: 1m
    input_series:
      - { series: 'ftl_disk_free_bytes{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '50e9x10 1e9x10 50e9x20' }
      - { series: 'ftl_disk_free_bytes{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '3e9x40' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFull", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFull", alertstate="firing"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFull", alertstate="firing"})'
        eval_time: 25m
        exp_samples: []

  # peer1's certificate expires in less than seven days, which is a different alert.
  - name: FtlCertificateExpires30d
    interval: 1m
    input_series:
      - { series: 'ftl_certificate_expiry_seconds{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",certificate="server TLS"}', values: '3e6x10 2.5e6x90 3e7x60' }
      - { series: 'ftl_certificate_expiry_seconds{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",certificate="server TLS"}', values: '5e5x160' }
    promql_expr_test:
      - expr: 'count by (node, certificate) (ALERTS{alertname="FtlCertificateExpires30d", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (node, certificate) (ALERTS{alertname="FtlCertificateExpires30d", alertstate="firing"})'
        eval_time: 90m
        exp_samples:
          - { labels: '{node="peer0", certificate="server TLS"}', value: 1 }
      - expr: 'count by (node, certificate) (ALERTS{alertname="FtlCertificateExpires30d", alertstate="firing"})'
        eval_time: 110m
        exp_samples: []

  - name: FtlCertificateExpires7d
    interval: 1m
    input_series:
      - { series: 'ftl_certificate_expiry_seconds{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",certificate="server TLS"}', values: '1e6x10 5e5x20 3e7x60' }
      - { series: 'ftl_certificate_expiry_seconds{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",certificate="identity"}', values: '1e6x100' }
      - { series: 'ftl_probe_certificate_expiry_seconds{job="ftl",node="peer0"}', values: '1e6x10 5e5x20 3e7x60' }
      - { series: 'ftl_probe_certificate_expiry_seconds{job="ftl",node="peer2"}', values: '1e6x10 5e5x20 3e7x60' }
    promql_expr_test:
      - expr: 'count by (node, certificate) (ALERTS{alertname="FtlCertificateExpires7d", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (node, certificate) (ALERTS{alertname="FtlCertificateExpires7d", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{node="peer0", certificate="server TLS"}', value: 1 }
          - { labels: '{node="peer2", certificate="server TLS"}', value: 1 }
      - expr: 'count by (node, certificate) (ALERTS{alertname="FtlCertificateExpires7d", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []

  # peer1's certificate has two more days, which is only a warning.
  - name: FtlCertificateExpires1d
    interval: 1m
    input_series:
      - { series: 'ftl_certificate_expiry_seconds{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",certificate="server TLS"}', values: '1e5x10 8e4x20 3e7x60' }
      - { series: 'ftl_certificate_expiry_seconds{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",certificate="identity"}', values: '2e5x100' }
    promql_expr_test:
      - expr: 'count by (node, severity) (ALERTS{alertname="FtlCertificateExpires1d", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (node, severity) (ALERTS{alertname="FtlCertificateExpires1d", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{node="peer0", severity="critical"}', value: 1 }
      - expr: 'count by (node, severity) (ALERTS{alertname="FtlCertificateExpires1d", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []

  # The node starts while somebody copies a few gigabytes. A quarter of an hour is too short to predict a day.
  - name: FtlDiskFilling after a start
    interval: 1m
    input_series:
      - { series: 'ftl_disk_free_bytes{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '90e9-2e8x20 86e9x100' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFilling", alertstate="firing"})'
        eval_time: 18m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlDiskFilling", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []
