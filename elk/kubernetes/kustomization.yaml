# The stack in a Kubernetes cluster: `kubectl apply -k elk/kubernetes`. Prepare these first:
#
#   passwords.env     from passwords.env.example
#   certificates/     CERTIFICATES=elk/kubernetes/certificates node elk/setup/setup.ts certificates
#   eck               Elastic's operator, which creates Elasticsearch and Kibana from eck/. To use existing servers, remove that line and
#                     change the addresses in setup.yaml, ftl.yaml and logstash.yaml.
#
# Generated names have no hash suffix, because the operator's objects could not follow a changing name. After changing settings or secrets,
# restart the workloads that use them (`kubectl rollout restart`).
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: ftl
labels:
  - pairs: { app.kubernetes.io/part-of: ftl }
resources:
  - namespace.yaml
  - eck
  - ../logstash
  - setup.yaml
  - ftl.yaml
  - logstash.yaml
  - filebeat.yaml
generatorOptions:
  disableNameSuffixHash: true
configMapGenerator:
  - name: filebeat-config
    files: [filebeat.yml]
secretGenerator:
  - name: passwords
    envs: [passwords.env]
  - name: certificate-elasticsearch
    files: [certificates/elasticsearch/ca.crt, certificates/elasticsearch/tls.crt, certificates/elasticsearch/tls.key]
  - name: certificate-kibana
    files: [certificates/kibana/ca.crt, certificates/kibana/tls.crt, certificates/kibana/tls.key]
  - name: certificate-ftl
    files: [certificates/ftl/ca.crt, certificates/ftl/tls.crt, certificates/ftl/tls.key]
  - name: certificate-logstash
    files: [certificates/logstash/ca.crt, certificates/logstash/tls.crt, certificates/logstash/tls.key]
  - name: certificate-filebeat
    files: [certificates/filebeat/ca.crt, certificates/filebeat/tls.crt, certificates/filebeat/tls.key]
