# The whole stack on one host: Filebeat ─▶ Logstash ─▶ Elasticsearch ◀─ FTL (collector, API, page), with Kibana, Prometheus and Grafana.
#
#     cp .env.example .env      # and fill in the passwords
#     docker compose up --detach
#
# Needs Docker Engine 26 or newer, because each service mounts a subpath of the certificates volume. These containers use the log driver
# `local`, so that Filebeat, which reads the files of the driver `json-file`, ships Fabric's logs but not the stack's own.
name: ftl

x-service: &service
  restart: unless-stopped
  logging: { driver: local }
  security_opt: ['no-new-privileges:true']

# This label makes Compose restart the public servers when the names change, because they read their certificates only at start-up.
x-certificate-names: &certificate-names
  ftl.certificate-names: ${CERTIFICATES_NAMES-}

# Only `certificates` builds the image, because concurrent builds of one tag fail. No registry has it.
x-image: &image
  image: fabric-ftl:0.4.0
  pull_policy: never

x-setup: &setup
  <<: *image
  entrypoint: [node, --disable-sigusr1, /app/elk/setup/setup.js]
  # The image's own health check requests FTL's web page.
  healthcheck: { disable: true }
  restart: on-failure:3
  logging: { driver: local }
  security_opt: ['no-new-privileges:true']

services:
  # Creates a CA, a certificate for each service, and the token with which Prometheus reads FTL's metrics. Later runs keep the CA, and
  # replace the servers' certificates if CERTIFICATES_NAMES has changed.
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
    volumes: ['certificates:/certs']

  elasticsearch:
    <<: *service
    image: docker.elastic.co/elasticsearch/elasticsearch:9.5.3
    labels: *certificate-names
    depends_on:
      certificates: { condition: service_completed_successfully }
    environment:
      node.name: elasticsearch
      cluster.name: ftl
      discovery.type: single-node
      bootstrap.memory_lock: 'true'
      # Prevents a record from creating an index with the name of an alias, which would have no mapping.
      action.auto_create_index: '-ftl-records,-ftl-traces,+*'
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
      ELASTIC_PASSWORD: ${ELASTIC_PASSWORD:?see .env.example}
      ES_JAVA_OPTS: -Xms${ELASTICSEARCH_HEAP:-1g} -Xmx${ELASTICSEARCH_HEAP:-1g}
    ulimits:
      memlock: { soft: -1, hard: -1 }
      nofile: { soft: 65536, hard: 65536 }
    volumes:
      - elasticsearch:/usr/share/elasticsearch/data
      - type: volume
        source: certificates
        target: /usr/share/elasticsearch/config/certs
        read_only: true
        volume: { subpath: elasticsearch }
    ports: ['${BIND:-127.0.0.1}:9200:9200']
    healthcheck:
      test:
        - CMD-SHELL
        - >-
          curl --fail --silent --show-error --cacert config/certs/ca.crt --user "elastic:$$ELASTIC_PASSWORD"
          'https://localhost:9200/_cluster/health?wait_for_status=yellow&timeout=5s'
      interval: 10s
      timeout: 10s
      retries: 12
      start_period: 60s

  # Runs once: creates roles, users and passwords.
  security:
    <<: *setup
    command: [security]
    depends_on:
      elasticsearch: { condition: service_healthy }
    environment:
      ELASTICSEARCH_URL: https://elasticsearch:9200
      ELASTIC_PASSWORD: ${ELASTIC_PASSWORD:?see .env.example}
      KIBANA_PASSWORD: ${KIBANA_PASSWORD:?see .env.example}
      FTL_PASSWORD: ${FTL_PASSWORD:?see .env.example}
      LOGSTASH_PASSWORD: ${LOGSTASH_PASSWORD:?see .env.example}
      # The default is a password that Grafana has anyway.
      GRAFANA_ELASTICSEARCH_PASSWORD: &grafana-elasticsearch-password ${GRAFANA_ELASTICSEARCH_PASSWORD:-${GRAFANA_PASSWORD:?see .env.example}}
      NODE_EXTRA_CA_CERTS: /certs/ca.crt
    volumes: &ftl-certificate
      - type: volume
        source: certificates
        target: /certs
        read_only: true
        volume: { subpath: ftl }

  # Collector, API and web page. Creates its templates and indices at its start.
  ftl:
    <<: [*image, *service]
    labels: *certificate-names
    depends_on:
      security: { condition: service_completed_successfully }
    environment:
      FTL_STORE: elasticsearch:https://elasticsearch:9200
      FTL_ELASTICSEARCH_USER: ftl
      FTL_ELASTICSEARCH_PASSWORD: ${FTL_PASSWORD:?see .env.example}
      FTL_ELASTICSEARCH_CA: /certs/ca.crt
      # Read the lines that Logstash has written to Elasticsearch.
      FTL_INBOX: 'true'
      # For Filebeats that bypass Logstash.
      FTL_BEATS: 0.0.0.0:5044
      FTL_BEATS_CERTIFICATE: /certs/tls.crt
      FTL_BEATS_KEY: /certs/tls.key
      FTL_BEATS_CLIENT_CA: /certs/ca.crt
      FTL_DEAD_LETTERS: /data/dead-letters.ndjson
      FTL_LOG_LEVEL: info
      FTL_RETENTION: ${FTL_RETENTION-}
      FTL_HOST: 0.0.0.0
      # How to create the first account: docs/operate/several-machines.md.
      FTL_SIGN_IN: required
      FTL_ACCOUNTS: /data/accounts.db
      # The service `certificates` creates this token, and gives it to Prometheus too.
      FTL_METRICS_TOKEN_FILE: /certs/metrics-token
      # The source of the nodes' charts on FTL's pages.
      FTL_PROMETHEUS_URL: http://prometheus:9090
    volumes:
      # The accounts, and the ledger index in ftl-data/.
      - ftl:/data
      - type: volume
        source: certificates
        target: /certs
        read_only: true
        volume: { subpath: ftl }
    ports: ['${BIND:-127.0.0.1}:3850:3850', '${BIND:-127.0.0.1}:5045:5044']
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
      LOGSTASH_PASSWORD: ${LOGSTASH_PASSWORD:?see .env.example}
      LINES_PER_SYNC: ${LOGSTASH_LINES_PER_SYNC:-1024}
      LS_JAVA_OPTS: -Xms${LOGSTASH_HEAP:-512m} -Xmx${LOGSTASH_HEAP:-512m}
    volumes:
      - ./logstash/logstash.yml:/usr/share/logstash/config/logstash.yml:ro
      - ./logstash/pipelines.yml:/usr/share/logstash/config/pipelines.yml:ro
      - ./logstash/pipeline:/usr/share/logstash/pipeline:ro
      - logstash:/usr/share/logstash/data
      - type: volume
        source: certificates
        target: /certs
        read_only: true
        volume: { subpath: logstash }
    ports: ['${BIND:-127.0.0.1}:5044:5044']
    healthcheck:
      # Ask for the pipeline by name, because otherwise Logstash answers 200 even if the pipeline has not started.
      test: [CMD, curl, --fail, --silent, --show-error, 'http://127.0.0.1:9600/_node/pipelines/intake']
      interval: 10s
      timeout: 5s
      retries: 12
      start_period: 90s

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
      - type: volume
        source: certificates
        target: /certs
        read_only: true
        volume: { subpath: filebeat }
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
      SERVER_PUBLICBASEURL: https://localhost:5601
      SERVER_SSL_ENABLED: 'true'
      SERVER_SSL_CERTIFICATE: /certs/tls.crt
      SERVER_SSL_KEY: /certs/tls.key
      ELASTICSEARCH_HOSTS: https://elasticsearch:9200
      ELASTICSEARCH_USERNAME: kibana_system
      ELASTICSEARCH_PASSWORD: ${KIBANA_PASSWORD:?see .env.example}
      ELASTICSEARCH_SSL_CERTIFICATEAUTHORITIES: /certs/ca.crt
      XPACK_SECURITY_ENCRYPTIONKEY: ${KIBANA_ENCRYPTION_KEY:?see .env.example}
      XPACK_ENCRYPTEDSAVEDOBJECTS_ENCRYPTIONKEY: ${KIBANA_ENCRYPTION_KEY:?see .env.example}
      XPACK_REPORTING_ENCRYPTIONKEY: ${KIBANA_ENCRYPTION_KEY:?see .env.example}
      TELEMETRY_OPTIN: 'false'
    volumes:
      - kibana:/usr/share/kibana/data
      - type: volume
        source: certificates
        target: /certs
        read_only: true
        volume: { subpath: kibana }
    ports: ['${BIND:-127.0.0.1}:5601:5601']
    healthcheck:
      test:
        - CMD-SHELL
        - curl --fail --silent --cacert /certs/ca.crt https://localhost:5601/api/status | grep -q '"level":"available"'
      interval: 10s
      timeout: 10s
      retries: 18
      start_period: 90s

  # Runs once: creates the data view and saved searches.
  kibana-objects:
    <<: *setup
    command: [kibana]
    depends_on:
      kibana: { condition: service_healthy }
    environment:
      KIBANA_URL: https://kibana:5601
      ELASTIC_PASSWORD: ${ELASTIC_PASSWORD:?see .env.example}
      NODE_EXTRA_CA_CERTS: /certs/ca.crt
    volumes: *ftl-certificate

  prometheus:
    <<: *service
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
      - type: volume
        source: certificates
        target: /etc/prometheus/secrets
        read_only: true
        volume: { subpath: prometheus }
    # Prometheus has no sign-in, so BIND does not apply. Other hosts see the metrics in Grafana and FTL.
    ports: ['127.0.0.1:9090:9090']
    healthcheck:
      test: [CMD, wget, --quiet, --spider, 'http://127.0.0.1:9090/-/ready']
      interval: 10s
      timeout: 5s
      retries: 6
      start_period: 20s

  grafana:
    <<: *service
    image: grafana/grafana:12.2.0
    depends_on:
      prometheus: { condition: service_healthy }
      security: { condition: service_completed_successfully }
    environment:
      # For the dashboard of single transactions. Grafana refuses an empty token.
      GRAFANA_FTL_TOKEN: ${GRAFANA_FTL_TOKEN:-none}
      # For the data source of records. The image sets each variable with the suffix `__FILE` to the content of that file.
      ELASTICSEARCH_USER: ftl_grafana
      ELASTICSEARCH_PASSWORD: *grafana-elasticsearch-password
      GF_ELASTICSEARCH_CA__FILE: /certs/ca.crt
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:?see .env.example}
      GF_USERS_ALLOW_SIGN_UP: 'false'
      GF_ANALYTICS_REPORTING_ENABLED: 'false'
      # For the dashboard of single transactions. Grafana downloads the plugin at start-up, and runs without it if that fails.
      GF_PLUGINS_PREINSTALL: yesoreyeram-infinity-datasource@3.11.1
    volumes:
      - ../grafana/provisioning:/etc/grafana/provisioning:ro
      - grafana:/var/lib/grafana
      - type: volume
        source: certificates
        target: /certs
        read_only: true
        volume: { subpath: ftl }
    ports: ['${BIND:-127.0.0.1}:3000:3000']
    healthcheck:
      test: [CMD, wget, --quiet, --spider, 'http://127.0.0.1:3000/api/health']
      interval: 10s
      timeout: 5s
      retries: 6
      start_period: 30s

volumes:
  certificates:
  elasticsearch:
  logstash:
  filebeat:
  kibana:
  ftl:
  prometheus:
  grafana:
