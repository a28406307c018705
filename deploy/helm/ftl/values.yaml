image:
  # Where `docker build --file deploy/Dockerfile` was pushed to.
  repository: fabric-ftl
  # Empty: the chart's appVersion.
  tag: ''
  pullPolicy: IfNotPresent
imagePullSecrets: []

# More than one needs `elasticsearch.url`. Every pod collects and serves: docs/operate/replicas.md
replicas: 1

# The content of ftl.yaml: every key of docs/reference/configuration.md but those that the chart sets itself (store, host, port, beats, otlp…).
#   config:
#     retention: 30d
#     deliver:
#       - { address: 'peer0.org1:7051', tlsRoots: /fabric/tlsca.pem, mspId: Org1MSP, msp: /fabric/msp }
config: {}

# Finds the Fabric pods and follows their logs, with a read-only Role in each namespace that it reads.
kubernetes:
  # auto: if `namespace` is set, or if nothing else can bring records (beats, elasticsearch, or logs, nodes, blocks, deliver or networks in config).
  enabled: auto
  # One, or several with commas. Empty: the release's.
  namespace: ''
  # CPU and memory of pods from the metrics server. Only an account that has this right can grant it.
  metrics: true

# HTTPS for the page and the API. Without it, use `kubectl port-forward` or an ingress controller with TLS.
tls:
  # Existing secret of the type kubernetes.io/tls, with the name of the service or of the host that people open.
  certificateSecret: ''

# Existing secret with the key `token`, which /metrics asks for. Empty: the chart makes one.
metricsTokenSecret: ''

# Existing secret with the key `key.pem`, the private key that signs evidence files. Empty: one pod keeps a key on its volume, and the
# chart makes a key for several. Set it if Helm cannot ask the cluster, as with `helm template`, which makes a new key each time.
evidenceKeySecret: ''

# Lets Filebeat and Logstash send logs to port 5044. Senders need a client certificate, unless `config.allowAnonymousSenders` is true.
# Name their CA in `config.beatsClientCa`: the key ca.crt of `certificateSecret` is the file /etc/ftl-beats/ca.crt.
beats:
  enabled: false
  # Existing secret of the type kubernetes.io/tls.
  certificateSecret: ''
  # Without a certificate, where nobody else can listen.
  plainText: false

# Lets applications send spans of OpenTelemetry to port 4318, over OTLP/HTTP or OTLP/gRPC.
otlp:
  enabled: false
  # Existing secret of the type kubernetes.io/tls.
  certificateSecret: ''
  # Without a certificate, where nobody else can listen.
  plainText: false
  # Existing secret with the key `token`, which applications have to send. It is required, unless `config.allowAnonymousSenders` is true.
  tokenSecret: ''

# Records are in SQLite on the persistent volume, unless this names an Elasticsearch.
elasticsearch:
  # https://HOST:9200, or https://HOST:9200/PREFIX
  url: ''
  # Such as ftl_server. For the accounts in Elasticsearch, which several replicas need, it also needs `all` on `accounts@PREFIX*`.
  user: ''
  # Existing secrets. A password or an API key, not both.
  passwordSecret: { name: '', key: password }
  apiKeySecret: { name: '', key: apiKey }
  # Its certificate authority. Without a name: those that the system trusts.
  caSecret: { name: '', key: ca.crt }

persistence:
  # Without it everything that FTL has stored is lost with the pod. With Elasticsearch, it still has the ledger index.
  enabled: true
  size: 10Gi
  # Empty: the cluster's default.
  storageClass: ''

service:
  type: ClusterIP
  port: 3850

# Only these may connect to FTL. `kubectl port-forward` works in any case.
networkPolicy:
  enabled: true
  # Pods of the same namespace. Add Prometheus or an ingress controller of another one.
  from:
    - podSelector: {}

# For the Prometheus Operator.
serviceMonitor:
  enabled: false
  interval: 30s
  # What the operator selects monitors by.
  labels: {}
  # With tls.certificateSecret: how Prometheus checks the certificate, such as { serverName: ftl.example.com }.
  tlsConfig: {}

resources:
  requests: { cpu: 250m, memory: 512Mi }
  limits: { memory: 1Gi }

# Volumes with logs, blocks, certificates, and where they are mounted.
volumes: []
volumeMounts: []
# Further environment variables.
env: []

podAnnotations: {}
nodeSelector: {}
tolerations: []
# Empty: several pods prefer different nodes.
affinity: {}
