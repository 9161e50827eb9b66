# SPDX-License-Identifier: Apache-2.0
# Three members on Kubernetes (docs/musterd/deployment.md#kubernetes). Set `image`, `store` and
# `while_leading`, then:
#   kubectl create secret generic muster --from-literal=api.token="$(openssl rand -hex 32)"
#   kubectl apply -f statefulset.yaml
apiVersion: v1
kind: ConfigMap
metadata: {name: muster}
data:
  musterd.yaml: |
    node: ${POD_NAME}
    members: [muster-0, muster-1, muster-2]
    bootstrap: all
    state: /var/lib/muster/state
    store: {host: redis}
    api: {listen: "0.0.0.0:8008", token_file: /etc/muster-secrets/api.token}
    while_leading: [sleep, infinity]
---
apiVersion: v1
kind: Service
metadata: {name: muster}
spec:
  clusterIP: None
  # musterctl must also reach a member that is not ready.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: muster}
  ports: [{name: api, port: 8008, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: muster}
spec:
  # A leader needs two of the three voters.
  maxUnavailable: 1
  # No pod is ready during a Redis outage, which would otherwise block every node drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: muster}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: muster}
spec:
  serviceName: muster
  replicas: 3
  # No member of a new cluster is ready until all have started.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: muster}
  template:
    metadata:
      labels: {app.kubernetes.io/name: muster}
    spec:
      # Longer than the longest action plus stop_timeout.
      terminationGracePeriodSeconds: 150
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 990
        fsGroup: 990
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          # One voter per machine. Remove this to try it on a single one.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: muster}
      containers:
        - name: musterd
          image: registry.example/muster
          args: [--config, /etc/muster/musterd.yaml]
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          ports: [{name: api, containerPort: 8008}]
          # Passes without Redis, so that an outage restarts nothing.
          livenessProbe:
            httpGet: {path: /livez, port: api}
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: api}
            periodSeconds: 2
            timeoutSeconds: 2
          # Add what your program needs. A CPU limit could delay lease renewals.
          resources:
            requests: {cpu: 50m, memory: 64Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: state, mountPath: /var/lib/muster}
            - {name: config, mountPath: /etc/muster, readOnly: true}
            - {name: secrets, mountPath: /etc/muster-secrets, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: config
          configMap: {name: muster}
        - name: secrets
          secret: {secretName: muster, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
