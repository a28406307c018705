# For records in Elasticsearch (docs/operate/several-machines.md). Every viewer of Grafana can query as this user, so it must be read-only.
# Grafana's environment needs ELASTICSEARCH_USER and ELASTICSEARCH_PASSWORD of a user with the cluster privilege `monitor` that may
# read only ftl-records. It also needs GF_ELASTICSEARCH_CA with the CA's certificate as text, which Grafana's image can read from the file
# in GF_ELASTICSEARCH_CA__FILE. Without these variables, only this data source fails, and nothing else queries it.
apiVersion: 1

datasources:
  - name: FTL records
    uid: ftl-records
    type: elasticsearch
    access: proxy
    url: https://elasticsearch:9200
    basicAuth: true
    basicAuthUser: $ELASTICSEARCH_USER
    secureJsonData:
      basicAuthPassword: $ELASTICSEARCH_PASSWORD
      tlsCACert: $GF_ELASTICSEARCH_CA
    jsonData:
      index: ftl-records
      timeField: '@timestamp'
      tlsAuthWithCACert: true
      # Records from Go's logs and from blocks have no `message`.
      logMessageField: ftl.point
      logLevelField: log.level
      # In Explore: from a record to its transaction's page.
      dataLinks:
        - field: ftl.tx_id
          url: http://localhost:3850/trace/$${__value.raw}
          urlDisplayLabel: Trace in FTL
