# One Logstash between Filebeat and Elasticsearch. Its pipelines are listed in pipelines.yml.
node.name: logstash
path.data: /usr/share/logstash/data

# Only the health check inside the container can reach the API.
api.http.host: 127.0.0.1
api.http.port: 9600

log.level: info
log.format: json

pipeline.ecs_compatibility: v8
# Events in flight are written out before Logstash ends.
pipeline.unsafe_shutdown: false

# Lines are written to disk before Logstash acknowledges them to Filebeat.
queue.type: persisted
queue.max_bytes: 1gb
queue.page_capacity: 64mb
# With 1, an acknowledged line survives a power failure too, but each line waits for the disk.
queue.checkpoint.writes: ${LINES_PER_SYNC:1024}
