# Three nodes with TLS, or three hosts with shards. docs/redis.md shows how to create the secrets and to provide the image.
apiVersion: v1
kind: ConfigMap
metadata:
  name: synod
  labels: {app: synod}
data:
  synod.properties: |
    synod.node = ${HOSTNAME}
    synod.cluster = main
    # The first members. Add later ones with 'synod members add'. Hosts join by themselves.
    synod.members = synod-0@synod-0.synod-nodes:7371,synod-1@synod-1.synod-nodes:7371,synod-2@synod-2.synod-nodes:7371
    # For production, change this to false now, and set SYNOD_BOOTSTRAP=true for the first start only: see 'A setting for one start'
    # in docs/installation.md. Otherwise pods with empty volumes may bootstrap a second, empty one.
    synod.bootstrap = true
    synod.listen = 0.0.0.0:7371
    synod.resp.listen = 0.0.0.0:6371
    synod.admin.listen = 0.0.0.0:8371
    synod.data = /var/lib/synod/data
    synod.keys = /etc/synod/keys/${HOSTNAME}
    synod.users = /etc/synod/keys/users
    # With shards, other hosts and redirected clients use this name. The certificate of the pod must have it.
    synod.host.address = ${HOSTNAME}.synod-nodes:7371
    # Choose the number of shards before the first start.
    #synod.kv.shards = 16
    #synod.kv.state = disk
---
# The names of the nodes. A new cluster is ready when its members have met, so they must find each other before.
apiVersion: v1
kind: Service
metadata:
  name: synod-nodes
  labels: {app: synod}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: synod}
  ports:
    - {name: nodes, port: 7371}
    - {name: admin, port: 8371}
---
# For clients: any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: synod
  labels: {app: synod}
spec:
  selector: {app: synod}
  ports:
    - {name: redis, port: 6371}
    - {name: nodes, port: 7371}
    - {name: admin, port: 8371}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: synod
  labels: {app: synod}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: synod}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: synod
  labels: {app: synod}
spec:
  serviceName: synod-nodes
  replicas: 3
  # All members must run before one of them is ready.
  podManagementPolicy: Parallel
  # A rolling update ignores the disruption budget, and stops a second pod while one is down. The script 'update' does not.
  # The null removes the default of an earlier manifest, which Kubernetes refuses beside this type.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels: {app: synod}
  template:
    metadata:
      labels: {app: synod}
    spec:
      # The default of 30 s is too short: a node may need 40 s to close, after the rest of its application.
      terminationGracePeriodSeconds: 90
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: synod}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: synod}
      securityContext:
        runAsNonRoot: true
        runAsUser: 7371
        fsGroup: 7371
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: synod
          image: localhost/synod:0.1.0-SNAPSHOT
          imagePullPolicy: IfNotPresent
          ports:
            - {name: redis, containerPort: 6371}
            - {name: nodes, containerPort: 7371}
            - {name: admin, containerPort: 8371}
          # The heap is for 1 GB of data, the default of synod.replication.max-data. The rest of the limit is for
          # RocksDB, the buffers of connections, and the JVM.
          env:
            - {name: SYNOD_JAVA_OPTS, value: -Xmx3g}
          # Settings for one start, such as SYNOD_BOOTSTRAP.
          envFrom:
            - configMapRef: {name: synod-once, optional: true}
          resources:
            requests: {cpu: 500m, memory: 5Gi}
            limits: {memory: 5Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          # A node reads its log before it answers: this may take minutes.
          startupProbe:
            httpGet: {path: /live, port: admin, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /live, port: admin, scheme: HTTPS}
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /ready, port: admin, scheme: HTTPS}
            timeoutSeconds: 10
            periodSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /var/lib/synod}
            - {name: tmp, mountPath: /tmp}
            - {name: configuration, mountPath: /etc/synod/synod.properties, subPath: synod.properties}
            - {name: keys, mountPath: /etc/synod/keys}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: configuration
          configMap: {name: synod}
        - name: keys
          projected:
            defaultMode: 0440
            sources:
              - secret: {name: synod-users}
              - secret:
                  name: synod-0
                  items: [{key: ca.crt, path: synod-0/ca.crt}, {key: tls.crt, path: synod-0/tls.crt}, {key: tls.key, path: synod-0/tls.key}]
              - secret:
                  name: synod-1
                  items: [{key: ca.crt, path: synod-1/ca.crt}, {key: tls.crt, path: synod-1/tls.crt}, {key: tls.key, path: synod-1/tls.key}]
              - secret:
                  name: synod-2
                  items: [{key: ca.crt, path: synod-2/ca.crt}, {key: tls.crt, path: synod-2/tls.crt}, {key: tls.key, path: synod-2/tls.key}]
              # For later pods, so that adding one restarts no other.
              - secret:
                  name: synod-3
                  optional: true
                  items: [{key: ca.crt, path: synod-3/ca.crt}, {key: tls.crt, path: synod-3/tls.crt}, {key: tls.key, path: synod-3/tls.key}]
              - secret:
                  name: synod-4
                  optional: true
                  items: [{key: ca.crt, path: synod-4/ca.crt}, {key: tls.crt, path: synod-4/tls.crt}, {key: tls.key, path: synod-4/tls.key}]
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 20Gi
