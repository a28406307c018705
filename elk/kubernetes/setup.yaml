# Creates roles, users and passwords, and then Kibana's data view and searches. Each step can be repeated safely.
apiVersion: batch/v1
kind: Job
metadata:
  name: setup-security
  namespace: ftl
spec:
  backoffLimit: 10
  template:
    metadata:
      labels: { app.kubernetes.io/name: setup }
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: setup
          image: fabric-ftl:0.6.0
          command: [node, --disable-sigusr1, /app/elk/setup/setup.js]
          args: [security]
          env:
            - { name: ELASTICSEARCH_URL, value: 'https://ftl-es-http:9200' }
            - { name: NODE_EXTRA_CA_CERTS, value: /certs/ca.crt }
            - name: ELASTIC_PASSWORD
              valueFrom: { secretKeyRef: { name: ftl-es-elastic-user, key: elastic } }
            - name: FTL_PASSWORD
              valueFrom: { secretKeyRef: { name: passwords, key: FTL_PASSWORD } }
            - name: FTL_SERVER_PASSWORD
              valueFrom: { secretKeyRef: { name: passwords, key: FTL_SERVER_PASSWORD } }
            - name: LOGSTASH_PASSWORD
              valueFrom: { secretKeyRef: { name: passwords, key: LOGSTASH_PASSWORD } }
          resources: { requests: { cpu: 50m, memory: 128Mi }, limits: { memory: 256Mi } }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: certs, mountPath: /certs, readOnly: true }]
      volumes:
        - name: certs
          secret: { secretName: certificate-ftl, defaultMode: 0440 }
---
apiVersion: batch/v1
kind: Job
metadata:
  name: setup-kibana
  namespace: ftl
spec:
  backoffLimit: 10
  template:
    metadata:
      labels: { app.kubernetes.io/name: setup }
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: setup
          image: fabric-ftl:0.6.0
          command: [node, --disable-sigusr1, /app/elk/setup/setup.js]
          args: [kibana]
          env:
            - { name: KIBANA_URL, value: 'https://ftl-kb-http:5601' }
            - { name: NODE_EXTRA_CA_CERTS, value: /certs/ca.crt }
            - name: ELASTIC_PASSWORD
              valueFrom: { secretKeyRef: { name: ftl-es-elastic-user, key: elastic } }
          resources: { requests: { cpu: 50m, memory: 128Mi }, limits: { memory: 256Mi } }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: certs, mountPath: /certs, readOnly: true }]
      volumes:
        - name: certs
          secret: { secretName: certificate-ftl, defaultMode: 0440 }
