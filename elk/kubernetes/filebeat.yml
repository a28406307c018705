# Filebeat on each node of a Kubernetes cluster. It ships the lines of containers whose pod asks for it, by the annotation
#
#     co.elastic.logs/enabled: 'true'
#
# line by line and unaltered: a record's ID and the chain of records are made of the bytes of the line as the node wrote it.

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
        # The kubelet is still compressing these.
        prospector.scanner.exclude_files: ['\.tmp$']
        prospector.scanner.symlinks: true
        # A new file can get the inode of a deleted one, and a compressed file has a new inode. The first bytes identify both.
        file_identity.fingerprint: ~
        # A file may be compressed or deleted before it is read to its end.
        compression: auto
        close.on_state_change.removed: false
        clean_removed: false
        # A block's record with some thousand transactions is one line.
        message_max_bytes: 16777216
        # Takes the line out of what the runtime puts around it (CRI, or Docker's JSON) and joins the pieces of long ones. Standard
        # output and standard error are read together, as the container wrote them.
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

# What is not acknowledged is read again after a restart; a receiver knows it by its ID.
queue.mem:
  events: 4096
  flush.min_events: 1024
  flush.timeout: 1s
filebeat.shutdown_timeout: 10s

# Which pod and container a line is of comes with autodiscover; the rest of the metadata says nothing to a trace.
processors: []

# Filebeat makes no index and no template: it writes to no Elasticsearch.
setup.template.enabled: false
setup.ilm.enabled: false

# Where the kubelet asks whether it is alive; it tells figures and no settings.
http.enabled: true
http.host: '${POD_IP}'
http.port: 5066

logging.level: info
logging.to_stderr: true
