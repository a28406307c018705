apiVersion: v1
kind: ServiceAccount
metadata:
  name: filebeat
  namespace: ftl
---
# Autodiscover asks the API which pods and containers run on this node, and which workloads they belong to.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ftl-filebeat
rules:
  - { apiGroups: [''], resources: [pods, namespaces, nodes], verbs: [get, list, watch] }
  - { apiGroups: [apps], resources: [replicasets], verbs: [get, list, watch] }
  - { apiGroups: [batch], resources: [jobs], verbs: [get, list, watch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ftl-filebeat
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ftl-filebeat }
subjects: [{ kind: ServiceAccount, name: filebeat, namespace: ftl }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: filebeat
  namespace: ftl
  labels: { app.kubernetes.io/name: filebeat }
spec:
  selector: { matchLabels: { app.kubernetes.io/name: filebeat } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: filebeat }
    spec:
      serviceAccountName: filebeat
      terminationGracePeriodSeconds: 30
      # Nodes with peers may have taints, but their logs are needed too.
      tolerations: [{ operator: Exists, effect: NoSchedule }]
      containers:
        - name: filebeat
          image: docker.elastic.co/beats/filebeat:9.5.3
          args: [-e, -c, /etc/filebeat/filebeat.yml, --strict.perms=false]
          ports: [{ name: alive, containerPort: 5066 }]
          env:
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            # Use ftl:5044 to bypass Logstash.
            - { name: SHIP_TO, value: 'logstash:5044' }
            - name: NODE_NAME
              valueFrom: { fieldRef: { fieldPath: spec.nodeName } }
          # Filebeat counts as live while it responds. If the receiver is down, Filebeat is not ready, but it is not restarted.
          livenessProbe:
            httpGet: { path: /, port: alive }
            initialDelaySeconds: 30
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            exec: { command: [filebeat, test, output, -c, /etc/filebeat/filebeat.yml, --strict.perms=false] }
            periodSeconds: 60
            timeoutSeconds: 20
          resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 256Mi } }
          # Only root can read the kubelet's logs.
          securityContext:
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL], add: [DAC_READ_SEARCH] }
          volumeMounts:
            - { name: config, mountPath: /etc/filebeat, readOnly: true }
            - { name: certs, mountPath: /certs, readOnly: true }
            - { name: data, mountPath: /usr/share/filebeat/data }
            - { name: logs, mountPath: /var/log, readOnly: true }
      volumes:
        - name: config
          configMap: { name: filebeat-config }
        - name: certs
          secret: { secretName: certificate-filebeat, defaultMode: 0400 }
        # The read position of each file. It survives the pod, so that nothing is sent again.
        - name: data
          hostPath: { path: /var/lib/ftl-filebeat, type: DirectoryOrCreate }
        - name: logs
          hostPath: { path: /var/log, type: Directory }
