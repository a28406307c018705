# Filebeat on each node of a Kubernetes cluster. It ships the logs of the pods that have this annotation:
#
#     co.elastic.logs/enabled: 'true'
#
# Lines are shipped unaltered, because record IDs and the hash chain of records are computed from the bytes that the node wrote.

# Sent as the name of the host. The default is the name of the pod, which changes with each new pod.
name: '${NODE_NAME}'

filebeat.autodiscover:
  providers:
    - type: kubernetes
      node: '${NODE_NAME}'
      hints.enabled: true
      hints.default_config:
        enabled: false
        type: filestream
        # The ID outlives a restart of the container, because the folder does. A new ID would read its files again.
        id: 'pod-${data.kubernetes.pod.uid}-${data.kubernetes.container.name}'
        # This folder also has the rotated files (`0.log.20261121-102030`). /var/log/containers links only to the current one.
        paths:
          - '/var/log/pods/${data.kubernetes.namespace}_${data.kubernetes.pod.name}_${data.kubernetes.pod.uid}/${data.kubernetes.container.name}/*.log*'
        # Skip the files that the kubelet is still compressing.
        prospector.scanner.exclude_files: ['\.tmp$']
        prospector.scanner.symlinks: true
        # Identify files by their first bytes, because a new file can reuse an inode, and a compressed file gets a new inode.
        file_identity.fingerprint: ~
        # A file may be compressed or deleted before it is read to its end.
        compression: auto
        close.on_state_change.removed: false
        clean_removed: false
        # Allow long lines, because the record of a block with thousands of transactions is a single line.
        message_max_bytes: 16777216
        # Extracts each line from the runtime's wrapper (CRI, or Docker's JSON), and joins split lines. Standard output and standard error
        # are read together, as the container wrote them.
        parsers:
          - container:
              stream: all
              format: auto

output.logstash:
  hosts: ['${SHIP_TO:logstash:5044}']
  # One connection, so that the lines of a file arrive in their order.
  worker: 1
  loadbalance: false
  pipelining: 2
  bulk_max_size: 2048
  compression_level: 3
  ssl:
    enabled: true
    certificate_authorities: ['${SHIP_CA:/certs/ca.crt}']
    certificate: '${SHIP_CERTIFICATE:/certs/tls.crt}'
    key: '${SHIP_KEY:/certs/tls.key}'
    verification_mode: full

# Unacknowledged lines are sent again after a restart. The receiver recognises duplicates by their IDs.
queue.mem:
  events: 4096
  flush.min_events: 1024
  flush.timeout: 1s
filebeat.shutdown_timeout: 10s

# No processors are needed, because autodiscover adds each line's pod and container, and traces use no other metadata.
processors: []

# Filebeat creates no index and no template, because it does not write to Elasticsearch.
setup.template.enabled: false
setup.ilm.enabled: false

# The endpoint for the kubelet's liveness probe. It exposes statistics, but no settings.
http.enabled: true
http.host: '${POD_IP}'
http.port: 5066

logging.level: info
logging.to_stderr: true
