# Filebeat for a host or for Docker: reads what Fabric's nodes write and ships it, line by line and unaltered, to Logstash or straight
# to FTL. Nothing is decoded here: a record's ID and the chain of records are made of the bytes of the line as the node wrote it.
#
#   SHIP_TO           who receives: Logstash (logstash:5044), or the Beats source of FTL (ftl:5044); the protocol is the same
#   SHIP_CA           PEM file of the authority that signed the receiver's certificate
#   SHIP_CERTIFICATE  PEM files by which this Filebeat shows who it is
#   SHIP_KEY
#   FTL_RECORDS       records of FTL's own nodes, one JSON object a line
#   FABRIC_LOGS       stock logs of Go peers and orderers, console or JSON
#   CONTAINER_LOGS    logs of containers, as Docker's json-file driver keeps them
#
# At least one of the three kinds of files must be there; a pattern that matches nothing does no harm. Each pattern also covers
# the rotated files (`.1`, `.2.gz`, `-20261121`), which hold the rest of a file that was rotated while Filebeat was stopped or behind.
#
# In a container, run Filebeat with `--uts host`, or set `name`. Otherwise it sends the container's ID as the name of the host.
filebeat.inputs:
  - type: filestream
    id: ftl-records
    paths:
      - '${FTL_RECORDS:/var/log/fabric/*.ndjson}'
      - '${FTL_RECORDS:/var/log/fabric/*.ndjson}.[0-9]*'
      - '${FTL_RECORDS:/var/log/fabric/*.ndjson}-[0-9]*'
    # Filebeat decompresses only gzip.
    prospector.scanner.exclude_files: &unreadable ['\.(zst|xz|bz2|lz4|zip|tmp)$']
    # A new file can get the inode of a deleted one, and a compressed file has a new inode. The first bytes identify both.
    file_identity.fingerprint: ~
    # A file may be compressed or deleted before it is read to its end.
    compression: auto
    close.on_state_change.removed: false
    clean_removed: false
    # A block's record with some thousand transactions is one line.
    message_max_bytes: 16777216

  - type: filestream
    id: fabric-logs
    paths:
      - '${FABRIC_LOGS:/var/log/fabric/*.log}'
      - '${FABRIC_LOGS:/var/log/fabric/*.log}.[0-9]*'
      - '${FABRIC_LOGS:/var/log/fabric/*.log}-[0-9]*'
    prospector.scanner.exclude_files: *unreadable
    file_identity.fingerprint: ~
    compression: auto
    close.on_state_change.removed: false
    clean_removed: false
    message_max_bytes: 16777216

  - type: filestream
    id: containers
    paths:
      - '${CONTAINER_LOGS:/var/lib/docker/containers/*/*-json.log}'
      - '${CONTAINER_LOGS:/var/lib/docker/containers/*/*-json.log}.[0-9]*'
    prospector.scanner.exclude_files: *unreadable
    file_identity.fingerprint: ~
    compression: auto
    close.on_state_change.removed: false
    clean_removed: false
    prospector.scanner.symlinks: true
    message_max_bytes: 16777216
    # Takes the line out of the driver's JSON and joins the pieces of long ones. Standard output and standard error are read together, as
    # the container wrote them: our nodes write records to the one and their log to the other.
    parsers:
      - container:
          stream: all
          format: docker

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

# No processors: name of the host, path and offset of the line are there without.
processors: []

# Filebeat makes no index and no template: it writes to no Elasticsearch.
setup.template.enabled: false
setup.ilm.enabled: false

logging.level: info
logging.to_stderr: true
