apiVersion: 1

datasources:
  - name: FTL metrics
    uid: ftl-prometheus
    type: prometheus
    access: proxy
    url: http://prometheus:9090
    jsonData:
      # The scrape interval of prometheus.yml.
      timeInterval: 15s
      httpMethod: POST
      # Links each exemplar to its transaction's page in FTL. Prometheus keeps exemplars with `--enable-feature=exemplar-storage`.
      exemplarTraceIdDestinations:
        - name: tx_id
          url: http://localhost:3850/trace/$${__value.raw}
          urlDisplayLabel: Trace in FTL
