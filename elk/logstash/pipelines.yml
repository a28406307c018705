# Filebeat ─▶ intake ─▶ the index ftl-inbox in Elasticsearch ◀─ FTL
- pipeline.id: intake
  path.config: /usr/share/logstash/pipeline/intake.conf
  # One worker keeps the lines in order, because decoding a log line depends on the lines before it.
  pipeline.workers: 1
  pipeline.ordered: true
  pipeline.batch.size: 1000
