# FTL's API, for the dashboard of transactions. It needs the Infinity plugin, which Grafana installs if its environment has
# GF_PLUGINS_PREINSTALL=yesoreyeram-infinity-datasource@3.11.1. GRAFANA_FTL_TOKEN is an FTL token with the scope `read`, or any word if FTL
# needs no sign-in. Without the plugin, that dashboard stays empty and all others work.
apiVersion: 1

datasources:
  - name: FTL
    uid: ftl-api
    type: yesoreyeram-infinity-datasource
    access: proxy
    url: http://ftl:3850
    jsonData:
      auth_method: bearerToken
      # Users cannot make Grafana send requests to any other host.
      allowedHosts: ['http://ftl:3850']
      customHealthCheckEnabled: true
      customHealthCheckUrl: http://ftl:3850/healthz
    secureJsonData:
      bearerToken: ${GRAFANA_FTL_TOKEN}
