apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata:
  name: ftl
  namespace: ftl
spec:
  version: 9.5.3
  http:
    tls:
      certificate: { secretName: certificate-elasticsearch }
  nodeSets:
    - name: default
      count: 3
      config:
        # Prevents a record from creating an index with the name of an alias, which would have no mapping.
        action.auto_create_index: '-ftl-records,-ftl-traces,+*'
        # Memory mapping is off, so that the host's settings need no change. Elasticsearch is faster with it.
        node.store.allow_mmap: false
      podTemplate:
        spec:
          containers:
            - name: elasticsearch
              resources: { requests: { cpu: '1', memory: 2Gi }, limits: { memory: 2Gi } }
      volumeClaimTemplates:
        - metadata: { name: elasticsearch-data }
          spec:
            accessModes: [ReadWriteOnce]
            resources: { requests: { storage: 50Gi } }
