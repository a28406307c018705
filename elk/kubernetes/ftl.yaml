apiVersion: v1
kind: Service
metadata:
  name: ftl
  namespace: ftl
  labels: { app.kubernetes.io/name: ftl }
spec:
  selector: { app.kubernetes.io/name: ftl }
  ports:
    - { name: http, port: 3850, targetPort: http }
    - { name: beats, port: 5044, targetPort: beats }
---
# The web page uses plain HTTP, so only pods of this namespace can reach it. Use `kubectl port-forward`, or an ingress controller with TLS.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ftl
  namespace: ftl
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: ftl } }
  policyTypes: [Ingress]
  ingress:
    - from: [{ podSelector: {} }]
      ports: [{ port: http }, { port: beats }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ftl
  namespace: ftl
  labels: { app.kubernetes.io/name: ftl }
spec:
  serviceName: ftl
  replicas: 1
  selector: { matchLabels: { app.kubernetes.io/name: ftl } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: ftl }
    spec:
      automountServiceAccountToken: false
      # Otherwise Kubernetes would set FTL_PORT to the address of the service ftl, which is not a port.
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      terminationGracePeriodSeconds: 60
      containers:
        - name: ftl
          image: fabric-ftl:0.6.0
          args: [start, --no-open]
          ports: [{ name: http, containerPort: 3850 }, { name: beats, containerPort: 5044 }]
          env:
            - { name: FTL_STORE, value: 'elasticsearch:https://ftl-es-http:9200' }
            - { name: FTL_ELASTICSEARCH_USER, value: ftl_server }
            - name: FTL_ELASTICSEARCH_PASSWORD
              valueFrom: { secretKeyRef: { name: passwords, key: FTL_SERVER_PASSWORD } }
            - { name: FTL_ELASTICSEARCH_CA, value: /certs/ca.crt }
            - { name: FTL_HOST, value: 0.0.0.0 }
            # How to create the first account, and a token for Prometheus: docs/operate/several-machines.md.
            - { name: FTL_SIGN_IN, value: required }
            # FTL moves the accounts file of an earlier release to Elasticsearch.
            - { name: FTL_ACCOUNTS_IN, value: elasticsearch }
            - { name: FTL_ACCOUNTS, value: /data/accounts.db }
            - { name: FTL_BEATS, value: '0.0.0.0:5044' }
            - { name: FTL_BEATS_CERTIFICATE, value: /certs/tls.crt }
            - { name: FTL_BEATS_KEY, value: /certs/tls.key }
            - { name: FTL_BEATS_CLIENT_CA, value: /certs/ca.crt }
            # Read the lines that Logstash has written to Elasticsearch.
            - { name: FTL_INBOX, value: 'true' }
            - { name: FTL_DEAD_LETTERS, value: /data/dead-letters.ndjson }
            - { name: FTL_LOG_LEVEL, value: info }
          # A restart cannot help a busy FTL, so only ten minutes without an answer cause one. The first start of a release may take an
          # hour to migrate a large store. There is no second pod, so a slow or lagging FTL stays ready.
          startupProbe: { httpGet: { path: /livez, port: http }, periodSeconds: 5, timeoutSeconds: 30, failureThreshold: 720 }
          readinessProbe: { httpGet: { path: /readyz, port: http }, periodSeconds: 10, timeoutSeconds: 30, failureThreshold: 6 }
          livenessProbe: { httpGet: { path: /livez, port: http }, periodSeconds: 30, timeoutSeconds: 30, failureThreshold: 20 }
          resources: { requests: { cpu: 250m, memory: 512Mi }, limits: { memory: 1Gi } }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
            - { name: certs, mountPath: /certs, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: {}
        - name: certs
          secret: { secretName: certificate-ftl, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        # With --contents, the ledger index needs about 1 KB for each transaction, plus its contents.
        resources: { requests: { storage: 1Gi } }
