# The whole chain on one host: Filebeat ─▶ Logstash ─▶ Elasticsearch ◀─ FTL (collector, API, page), with Kibana, Prometheus, Alertmanager
# and Grafana. `./up` writes .env and starts it. See docs/operate/compose.md.
#
# These containers use the log driver `local`, so that Filebeat, which reads the files of the driver `json-file`, ships Fabric's logs but
# not the stack's own.
name: ftl

x-service: &service
  restart: unless-stopped
  logging: { driver: local }
  security_opt: &security-options ['no-new-privileges:${NO_NEW_PRIVILEGES:-true}']

# This label makes Compose restart the public servers when the names change, because they read their certificates only at start-up.
x-certificate-names: &certificate-names
  ftl.certificate-names: ${CERTIFICATES_NAMES-}

# Only `certificates` builds the image, because concurrent builds of one tag fail. No registry has it.
x-image: &image
  image: fabric-ftl:0.6.0
  pull_policy: never

x-setup: &setup
  <<: *image
  entrypoint: [node, --disable-sigusr1, /app/elk/setup/setup.js]
  # The image's own health check requests FTL's web page.
  healthcheck: { disable: true }
  restart: on-failure:3
  logging: { driver: local }
  security_opt: *security-options

# Services that contact Fabric's nodes, in their Docker network or at the ports of this host.
x-reaches-nodes: &reaches-nodes
  networks: [default, fabric]
  extra_hosts: ['host.docker.internal:host-gateway']

x-demo: &demo
  <<: [*image, *service]
  profiles: [demo]
  depends_on:
    demo-create: { condition: service_completed_successfully }
  networks: [fabric]
  # The network's folder, as `ftl network create` writes it.
  volumes: ['demo:/data']
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]

x-demo-step: &demo-step
  <<: *demo
  entrypoint: [node, --disable-sigusr1, /app/elk/demo/demo.js]
  healthcheck: { disable: true }

x-demo-peer: &demo-peer
  <<: *demo
  command: [peer, node, start]

# Paths are relative to the node's folder. The image's health check requests /healthz at FTL_PORT.
x-demo-peer-settings: &demo-peer-settings
  CORE_FTL_TRACING_FILE: log/records.ndjson
  FTL_PORT: '9443'

services:
  # Creates a CA, a certificate for each service, and the secrets that no person needs. Later runs keep these, and replace the servers'
  # certificates if CERTIFICATES_NAMES has changed. Each service gets a volume of its own, so that it cannot read other keys.
  certificates:
    <<: *setup
    build: { context: .., dockerfile: deploy/Dockerfile }
    command: [certificates]
    # Gives the keys to the user that the containers run as.
    user: '0:0'
    network_mode: none
    environment:
      CERTIFICATES: /certs
      CERTIFICATES_OWNER: '1000'
      CERTIFICATES_NAMES: ${CERTIFICATES_NAMES-}
    volumes:
      - certificates:/certs
      - trust:/certs/trust
      - elasticsearch-secrets:/certs/elasticsearch
      - ftl-secrets:/certs/ftl
      - logstash-secrets:/certs/logstash
      - filebeat-secrets:/certs/filebeat
      - kibana-secrets:/certs/kibana
      - prometheus-secrets:/certs/prometheus

  # Gives FTL a copy of the connection profile, with one identity. `./up` runs it with the user's files mounted.
  profile: &profile
    <<: [*setup, *reaches-nodes]
    profiles: [manual]
    command: [profile]
    # Keys belong to their owner on the host.
    user: '0:0'
    environment:
      FABRIC_PROFILE: ${FABRIC_PROFILE-}
      FABRIC_WALLET: ${FABRIC_WALLET-}
      FABRIC_IDENTITY: ${FABRIC_IDENTITY-}
    volumes: ['profile:/profile']

  # Fails at once if Elasticsearch would refuse to write, because the later services would wait for it for minutes.
  disk:
    <<: *setup
    command: [disk]
    network_mode: none
    environment:
      ELASTICSEARCH_DATA: /elasticsearch
      ELASTICSEARCH_MIN_FREE_MB: ${ELASTICSEARCH_MIN_FREE_MB:-2048}
    volumes: ['elasticsearch:/elasticsearch:ro']

  elasticsearch:
    <<: *service
    image: docker.elastic.co/elasticsearch/elasticsearch:9.5.3
    labels: *certificate-names
    depends_on:
      certificates: { condition: service_completed_successfully }
      disk: { condition: service_completed_successfully }
    environment:
      node.name: elasticsearch
      cluster.name: ftl
      discovery.type: single-node
      # Prevents a record from creating an index with the name of an alias, which would have no mapping.
      action.auto_create_index: '-ftl-records,-ftl-traces,+*'
      # By default, Elasticsearch creates no index on a disk that is 90 % full, even if many gigabytes are free.
      cluster.routing.allocation.disk.watermark.low: &min-free ${ELASTICSEARCH_MIN_FREE_MB:-2048}mb
      cluster.routing.allocation.disk.watermark.high: *min-free
      cluster.routing.allocation.disk.watermark.flood_stage: *min-free
      xpack.license.self_generated.type: basic
      xpack.security.enabled: 'true'
      xpack.security.http.ssl.enabled: 'true'
      xpack.security.http.ssl.key: certs/tls.key
      xpack.security.http.ssl.certificate: certs/tls.crt
      xpack.security.http.ssl.certificate_authorities: certs/ca.crt
      xpack.security.transport.ssl.enabled: 'true'
      xpack.security.transport.ssl.verification_mode: certificate
      xpack.security.transport.ssl.key: certs/tls.key
      xpack.security.transport.ssl.certificate: certs/tls.crt
      xpack.security.transport.ssl.certificate_authorities: certs/ca.crt
      ELASTIC_PASSWORD: ${ELASTIC_PASSWORD:?run ./up}
      ES_JAVA_OPTS: -Xms${ELASTICSEARCH_HEAP:-1g} -Xmx${ELASTICSEARCH_HEAP:-1g}
    volumes:
      - elasticsearch:/usr/share/elasticsearch/data
      - elasticsearch-secrets:/usr/share/elasticsearch/config/certs:ro
    ports: ['${BIND:-127.0.0.1}:${ELASTICSEARCH_PORT:-9200}:9200']
    healthcheck:
      test:
        - CMD-SHELL
        - >-
          curl --fail --silent --show-error --cacert config/certs/ca.crt --user "elastic:$$ELASTIC_PASSWORD"
          'https://localhost:9200/_cluster/health?wait_for_status=yellow&timeout=5s'
      interval: 5s
      timeout: 10s
      retries: 24
      start_period: 300s

  # Runs once: creates roles, users and passwords.
  security:
    <<: *setup
    command: [security]
    depends_on:
      elasticsearch: { condition: service_healthy }
    environment:
      ELASTICSEARCH_URL: https://elasticsearch:9200
      ELASTIC_PASSWORD: ${ELASTIC_PASSWORD:?run ./up}
      KIBANA_PASSWORD: ${KIBANA_PASSWORD:?run ./up}
      FTL_PASSWORD: ${FTL_PASSWORD:?run ./up}
      FTL_SERVER_PASSWORD_FILE: /certs/elasticsearch-password
      LOGSTASH_PASSWORD: ${LOGSTASH_PASSWORD:?run ./up}
      # The default is a password that Grafana has anyway.
      GRAFANA_ELASTICSEARCH_PASSWORD: &grafana-elasticsearch-password ${GRAFANA_ELASTICSEARCH_PASSWORD:-${GRAFANA_PASSWORD:?run ./up}}
      NODE_EXTRA_CA_CERTS: /certs/ca.crt
    volumes: ['ftl-secrets:/certs:ro']

  # Collector, API and web page. Creates its templates and indices at its start.
  ftl:
    <<: [*image, *service, *reaches-nodes]
    labels: *certificate-names
    depends_on:
      security: { condition: service_completed_successfully }
    environment:
      FTL_STORE: elasticsearch:https://elasticsearch:9200
      FTL_ELASTICSEARCH_USER: ftl_server
      FTL_ELASTICSEARCH_PASSWORD_FILE: /certs/elasticsearch-password
      FTL_ELASTICSEARCH_CA: /certs/ca.crt
      # Read the lines that Logstash has written to Elasticsearch.
      FTL_INBOX: 'true'
      # For Filebeats that bypass Logstash.
      FTL_BEATS: 0.0.0.0:5044
      FTL_BEATS_CERTIFICATE: /certs/tls.crt
      FTL_BEATS_KEY: /certs/tls.key
      FTL_BEATS_CLIENT_CA: /certs/ca.crt
      # The source of blocks.
      FTL_PROFILE: ${FABRIC_PROFILE:+/profile/profile.json}
      FTL_CONTENTS: ${FTL_CONTENTS-}
      FTL_FIND_OPERATIONS: ${FTL_FIND_OPERATIONS-}
      FTL_LOOPBACK_HOST: host.docker.internal
      # Node uses half of these threads for DNS. Without an upstream server, the name of a stopped container occupies one for ten seconds.
      UV_THREADPOOL_SIZE: '16'
      FTL_DEAD_LETTERS: /data/dead-letters.ndjson
      FTL_LOG_LEVEL: info
      FTL_RETENTION: ${FTL_RETENTION-}
      FTL_HOST: 0.0.0.0
      FTL_SIGN_IN: required
      FTL_ACCOUNTS_IN: elasticsearch
      # FTL moves the accounts of an earlier release from this file into Elasticsearch.
      FTL_ACCOUNTS: /data/accounts.db
      # The service `certificates` creates this token, and gives it to Prometheus too.
      FTL_METRICS_TOKEN_FILE: /certs/metrics-token
      # The source of the nodes' charts on FTL's pages.
      FTL_PROMETHEUS_URL: http://prometheus:9090
      FTL_ALERTMANAGER_URL: http://alertmanager:9093
    volumes:
      # The key that signs evidence, and the ledger index.
      - ftl:/data
      - profile:/profile:ro
      - ftl-secrets:/certs:ro
    ports: ['${BIND:-127.0.0.1}:${FTL_PORT:-3850}:3850', '${BIND:-127.0.0.1}:${FTL_BEATS_PORT:-5045}:5044']
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]

  logstash:
    <<: *service
    image: docker.elastic.co/logstash/logstash:9.5.3
    labels: *certificate-names
    depends_on:
      security: { condition: service_completed_successfully }
    environment:
      ELASTICSEARCH_URL: https://elasticsearch:9200
      LOGSTASH_PASSWORD: ${LOGSTASH_PASSWORD:?run ./up}
      LINES_PER_SYNC: ${LOGSTASH_LINES_PER_SYNC:-1024}
      LS_JAVA_OPTS: -Xms${LOGSTASH_HEAP:-512m} -Xmx${LOGSTASH_HEAP:-512m}
    volumes:
      - ./logstash/logstash.yml:/usr/share/logstash/config/logstash.yml:ro
      - ./logstash/pipelines.yml:/usr/share/logstash/config/pipelines.yml:ro
      - ./logstash/pipeline:/usr/share/logstash/pipeline:ro
      - logstash:/usr/share/logstash/data
      - logstash-secrets:/certs:ro
    ports: ['${BIND:-127.0.0.1}:${LOGSTASH_PORT:-5044}:5044']
    healthcheck:
      # Ask for the pipeline by name, because otherwise Logstash answers 200 even if the pipeline has not started.
      test: [CMD, curl, --fail, --silent, --show-error, 'http://127.0.0.1:9600/_node/pipelines/intake']
      interval: 10s
      timeout: 5s
      retries: 12
      start_period: 300s

  filebeat:
    <<: *service
    image: docker.elastic.co/beats/filebeat:9.5.3
    depends_on:
      ftl: { condition: service_healthy }
      logstash: { condition: service_healthy }
    # Only root can read Docker's container logs.
    user: root
    # Filebeat labels each line with its host name. By default, that is the container's ID, which changes with each new container.
    uts: host
    command: [--strict.perms=false]
    environment:
      SHIP_TO: ${SHIP_TO:-logstash:5044}
    volumes:
      - ./filebeat/filebeat.yml:/usr/share/filebeat/filebeat.yml:ro
      - filebeat:/usr/share/filebeat/data
      - ${FABRIC_LOG_DIR:-./logs}:/var/log/fabric:ro
      - ${DOCKER_CONTAINERS_DIR:-/var/lib/docker/containers}:/var/lib/docker/containers:ro
      - filebeat-secrets:/certs:ro
    healthcheck:
      test: [CMD, filebeat, test, output, --strict.perms=false]
      interval: 30s
      timeout: 10s
      retries: 5
      start_period: 20s

  kibana:
    <<: *service
    image: docker.elastic.co/kibana/kibana:9.5.3
    labels: *certificate-names
    depends_on:
      security: { condition: service_completed_successfully }
    environment:
      SERVER_NAME: kibana
      SERVER_PUBLICBASEURL: https://localhost:${KIBANA_PORT:-5601}
      SERVER_SSL_ENABLED: 'true'
      SERVER_SSL_CERTIFICATE: /certs/tls.crt
      SERVER_SSL_KEY: /certs/tls.key
      ELASTICSEARCH_HOSTS: https://elasticsearch:9200
      ELASTICSEARCH_USERNAME: kibana_system
      ELASTICSEARCH_PASSWORD: ${KIBANA_PASSWORD:?run ./up}
      ELASTICSEARCH_SSL_CERTIFICATEAUTHORITIES: /certs/ca.crt
      XPACK_SECURITY_ENCRYPTIONKEY: ${KIBANA_ENCRYPTION_KEY:?run ./up}
      XPACK_ENCRYPTEDSAVEDOBJECTS_ENCRYPTIONKEY: ${KIBANA_ENCRYPTION_KEY:?run ./up}
      XPACK_REPORTING_ENCRYPTIONKEY: ${KIBANA_ENCRYPTION_KEY:?run ./up}
      TELEMETRY_OPTIN: 'false'
    volumes:
      - kibana:/usr/share/kibana/data
      - kibana-secrets:/certs:ro
    ports: ['${BIND:-127.0.0.1}:${KIBANA_PORT:-5601}:5601']
    healthcheck:
      test:
        - CMD-SHELL
        - curl --fail --silent --cacert /certs/ca.crt https://localhost:5601/api/status | grep -q '"level":"available"'
      interval: 10s
      timeout: 10s
      retries: 18
      start_period: 300s

  # Runs once: creates the data view and saved searches.
  kibana-objects:
    <<: *setup
    command: [kibana]
    depends_on:
      kibana: { condition: service_healthy }
    environment:
      KIBANA_URL: https://kibana:5601
      ELASTIC_PASSWORD: ${ELASTIC_PASSWORD:?run ./up}
      NODE_EXTRA_CA_CERTS: /certs/ca.crt
    volumes: ['trust:/certs:ro']

  prometheus:
    <<: [*service, *reaches-nodes]
    image: prom/prometheus:v3.14.0
    depends_on:
      ftl: { condition: service_healthy }
    # Exemplars: the dots of Grafana's panels that lead to single transactions.
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --enable-feature=exemplar-storage
    volumes:
      - ../grafana/prometheus:/etc/prometheus:ro
      - prometheus:/prometheus
      - prometheus-secrets:/etc/prometheus/secrets:ro
    # Prometheus has no sign-in, so BIND does not apply. Other hosts see the metrics in Grafana and FTL.
    ports: ['127.0.0.1:${PROMETHEUS_PORT:-9090}:9090']
    healthcheck:
      test: [CMD, wget, --quiet, --spider, 'http://127.0.0.1:9090/-/ready']
      interval: 10s
      timeout: 5s
      retries: 6
      start_period: 20s

  alertmanager:
    <<: *service
    image: prom/alertmanager:v0.34.0
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --storage.path=/alertmanager
      - --cluster.listen-address=
    volumes:
      - ./alertmanager:/etc/alertmanager:ro
      - alertmanager:/alertmanager
    # It has no sign-in either. Without the variable, Docker picks a free port, because the host may have an Alertmanager of its own.
    ports: ['127.0.0.1:${ALERTMANAGER_PORT-}:9093']
    healthcheck:
      test: [CMD, wget, --quiet, --spider, 'http://127.0.0.1:9093/-/ready']
      interval: 10s
      timeout: 5s
      retries: 6
      start_period: 20s

  grafana:
    <<: *service
    image: grafana/grafana:12.2.0
    depends_on:
      security: { condition: service_completed_successfully }
    environment:
      # For the dashboard of single transactions. Grafana refuses an empty token.
      GRAFANA_FTL_TOKEN: ${GRAFANA_FTL_TOKEN:-none}
      # For the data source of records. The image sets each variable with the suffix `__FILE` to the content of that file.
      ELASTICSEARCH_USER: ftl_grafana
      ELASTICSEARCH_PASSWORD: *grafana-elasticsearch-password
      GF_ELASTICSEARCH_CA__FILE: /certs/ca.crt
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:?run ./up}
      GF_USERS_ALLOW_SIGN_UP: 'false'
      GF_ANALYTICS_REPORTING_ENABLED: 'false'
      # For the dashboard of single transactions. Grafana downloads the plugin at start-up, and runs without it if that fails.
      GF_PLUGINS_PREINSTALL: yesoreyeram-infinity-datasource@3.11.1
    volumes:
      - ../grafana/provisioning:/etc/grafana/provisioning:ro
      - grafana:/var/lib/grafana
      - trust:/certs:ro
    ports: ['${BIND:-127.0.0.1}:${GRAFANA_PORT:-3000}:3000']
    healthcheck:
      test: [CMD, wget, --quiet, --spider, 'http://127.0.0.1:3000/api/health']
      interval: 10s
      timeout: 5s
      retries: 6
      start_period: 30s

  # The demonstration: a network of FTL's own nodes. The services above treat it like any other network, and know only its logs and its
  # connection profile.
  demo-create:
    <<: *demo-step
    command: [create]
    depends_on:
      certificates: { condition: service_completed_successfully }
    restart: on-failure:3

  demo-profile:
    <<: *profile
    profiles: [demo]
    depends_on:
      demo-create: { condition: service_completed_successfully }
    environment:
      FABRIC_PROFILE: /data/network/connections/connection-org1.json
      FABRIC_WALLET: /data/network/crypto-config/peerOrganizations/org1.example.com/users
    volumes: ['profile:/profile', 'demo:/data:ro']

  orderer.example.com:
    <<: *demo
    command: [orderer, start]
    environment:
      FABRIC_CFG_PATH: /data/network/nodes/orderer.example.com
      ORDERER_FTL_TRACING_FILE: log/records.ndjson
      FTL_PORT: '8443'

  peer0.org1.example.com:
    <<: *demo-peer
    environment: { <<: *demo-peer-settings, FABRIC_CFG_PATH: /data/network/nodes/peer0.org1.example.com }

  peer1.org1.example.com:
    <<: *demo-peer
    environment: { <<: *demo-peer-settings, FABRIC_CFG_PATH: /data/network/nodes/peer1.org1.example.com }

  peer0.org2.example.com:
    <<: *demo-peer
    environment: { <<: *demo-peer-settings, FABRIC_CFG_PATH: /data/network/nodes/peer0.org2.example.com }

  peer1.org2.example.com:
    <<: *demo-peer
    environment: { <<: *demo-peer-settings, FABRIC_CFG_PATH: /data/network/nodes/peer1.org2.example.com }

  chaincode-assets:
    <<: *demo-step
    command: [chaincode, assets]

  chaincode-token:
    <<: *demo-step
    command: [chaincode, token]

  demo-deploy:
    <<: *demo-step
    command: [deploy]
    restart: on-failure:3

  demo-traffic:
    <<: *demo-step
    command: [traffic]
    depends_on:
      demo-deploy: { condition: service_completed_successfully }
      # Otherwise the chain would begin with a backlog.
      filebeat: { condition: service_started }

networks:
  fabric:
    name: ${FABRIC_DOCKER_NETWORK:-${COMPOSE_PROJECT_NAME}_fabric}
    external: ${FABRIC_DOCKER_NETWORK_EXISTS:-false}

volumes:
  certificates:
  trust:
  elasticsearch-secrets:
  ftl-secrets:
  logstash-secrets:
  filebeat-secrets:
  kibana-secrets:
  prometheus-secrets:
  profile:
  elasticsearch:
  logstash:
  filebeat:
  kibana:
  ftl:
  prometheus:
  alertmanager:
  grafana:
  demo:
