apiVersion: 1

providers:
  - name: ftl
    folder: FTL
    type: file
    # `node build/grafana.ts` generates the dashboards, so changes made in Grafana would be overwritten.
    allowUiUpdates: false
    options:
      path: /etc/grafana/provisioning/dashboards/ftl
