apiVersion: v1
kind: Service
metadata:
  name: logstash
  namespace: ftl
  labels: { app.kubernetes.io/name: logstash }
spec:
  selector: { app.kubernetes.io/name: logstash }
  ports: [{ name: beats, port: 5044, targetPort: beats }]
---
# A StatefulSet with its own volume, so that the queue outlives the pod.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: logstash
  namespace: ftl
  labels: { app.kubernetes.io/name: logstash }
spec:
  serviceName: logstash
  replicas: 1
  selector: { matchLabels: { app.kubernetes.io/name: logstash } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: logstash }
    spec:
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      terminationGracePeriodSeconds: 120
      containers:
        - name: logstash
          image: docker.elastic.co/logstash/logstash:9.5.3
          ports: [{ name: beats, containerPort: 5044 }]
          env:
            - { name: ELASTICSEARCH_URL, value: 'https://ftl-es-http:9200' }
            - { name: LS_JAVA_OPTS, value: -Xms512m -Xmx512m }
            - name: LOGSTASH_PASSWORD
              valueFrom: { secretKeyRef: { name: passwords, key: LOGSTASH_PASSWORD } }
          startupProbe:
            exec: { command: [curl, --fail, --silent, --show-error, 'http://127.0.0.1:9600/_node/pipelines/intake'] }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 30
          readinessProbe:
            tcpSocket: { port: beats }
            periodSeconds: 10
          livenessProbe:
            exec: { command: [curl, --fail, --silent, --show-error, 'http://127.0.0.1:9600/_node/pipelines/intake'] }
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          resources: { requests: { cpu: 500m, memory: 1Gi }, limits: { memory: 1536Mi } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: settings, mountPath: /usr/share/logstash/config/logstash.yml, subPath: logstash.yml, readOnly: true }
            - { name: settings, mountPath: /usr/share/logstash/config/pipelines.yml, subPath: pipelines.yml, readOnly: true }
            - { name: pipeline, mountPath: /usr/share/logstash/pipeline, readOnly: true }
            - { name: data, mountPath: /usr/share/logstash/data }
            - { name: certs, mountPath: /certs, readOnly: true }
      volumes:
        - name: settings
          configMap: { name: logstash-settings }
        - name: pipeline
          configMap: { name: logstash-pipeline }
        - name: certs
          secret: { secretName: certificate-logstash, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 5Gi } }
