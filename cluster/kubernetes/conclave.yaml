# Three nodes and three trustees. Before `kubectl apply -f conclave.yaml`, choose three free addresses of the cluster's service range (here
# 10.96.71.1 to .3; write yours into the services below), make the cluster with them, and give Kubernetes its files:
#
#   conclave init --name example --chair alice --key alice.key --out made \
#       --node 1=10.96.71.1:7101,10.96.71.1:7201 --node 2=10.96.71.2:7101,10.96.71.2:7201 --node 3=10.96.71.3:7101,10.96.71.3:7201
#   kubectl create configmap conclave-genesis --from-file=made/genesis
#   kubectl create secret generic conclave-tls --from-file=made/certs/ca.pem \
#       $(for n in 1 2 3; do echo --from-file=made/certs/node$n.pem --from-file=made/certs/node$n.key; done)
#   kubectl create secret generic conclave-keys $(for n in 1 2 3; do echo --from-file=made/node$n.key; done)
#   kubectl create secret generic conclave-trustees $(for n in 1 2 3; do for file in secret cluster endpoints enrolment ca.pem; do \
#       echo --from-file=$n.$file=made/trustee$n/$file; done; done)
#
# When all pods are ready, remove the genesis. Otherwise pods with new volumes would found a second, empty cluster under the same id:
#
#   kubectl delete configmap conclave-genesis
#
# Keep made/certs/ca.key outside the cluster: anybody who has it can make certificates for nodes.
apiVersion: v1
kind: Service
metadata: { name: conclave, labels: { app.kubernetes.io/name: conclave } }
spec:
  clusterIP: None # headless: gives the pods their names
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: conclave }
  ports:
    - { name: peers, port: 7101 }
    - { name: clients, port: 7201 }
    - { name: http, port: 7301 }
---
# Nodes connect to IP addresses, and those of pods change. So each node has a service with a fixed address.
apiVersion: v1
kind: Service
metadata: { name: conclave-0, labels: { app.kubernetes.io/name: conclave } }
spec:
  clusterIP: 10.96.71.1
  publishNotReadyAddresses: true # a node that is not ready must be reachable for the others
  selector: { app.kubernetes.io/name: conclave, statefulset.kubernetes.io/pod-name: conclave-0 }
  ports:
    - { name: peers, port: 7101 }
    - { name: clients, port: 7201 }
---
# Nodes connect to IP addresses, and those of pods change. So each node has a service with a fixed address.
apiVersion: v1
kind: Service
metadata: { name: conclave-1, labels: { app.kubernetes.io/name: conclave } }
spec:
  clusterIP: 10.96.71.2
  publishNotReadyAddresses: true # a node that is not ready must be reachable for the others
  selector: { app.kubernetes.io/name: conclave, statefulset.kubernetes.io/pod-name: conclave-1 }
  ports:
    - { name: peers, port: 7101 }
    - { name: clients, port: 7201 }
---
# Nodes connect to IP addresses, and those of pods change. So each node has a service with a fixed address.
apiVersion: v1
kind: Service
metadata: { name: conclave-2, labels: { app.kubernetes.io/name: conclave } }
spec:
  clusterIP: 10.96.71.3
  publishNotReadyAddresses: true # a node that is not ready must be reachable for the others
  selector: { app.kubernetes.io/name: conclave, statefulset.kubernetes.io/pod-name: conclave-2 }
  ports:
    - { name: peers, port: 7101 }
    - { name: clients, port: 7201 }
---
# A drain evicts one node at a time, and only while the other two are ready, because two of three are a majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: conclave }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app.kubernetes.io/name: conclave } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: conclave, labels: { app.kubernetes.io/name: conclave } }
spec:
  serviceName: conclave
  replicas: 3 # the nodes in the genesis; do not scale, because that adds no nodes to the cluster
  # Start all pods at once. A node is ready only when a majority runs, so with an ordered start the first would never be ready. But with
  # Parallel an update does not check the pods that it has not replaced yet. maxUnavailable (if this Kubernetes has it) and the preStop hook
  # below do that.
  podManagementPolicy: Parallel
  # An update replaces the next pod when the last one has been ready (caught up and voting) for 10 seconds.
  minReadySeconds: 10
  updateStrategy: { type: RollingUpdate, rollingUpdate: { maxUnavailable: 1 } }
  selector: { matchLabels: { app.kubernetes.io/name: conclave } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: conclave }
      annotations: { prometheus.io/scrape: 'true', prometheus.io/port: '7301' }
    spec:
      terminationGracePeriodSeconds: 630 # 10 minutes for preStop, 30 seconds to transfer leadership and stop
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999, seccompProfile: { type: RuntimeDefault } }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: { matchLabels: { app.kubernetes.io/name: conclave } }
              topologyKey: kubernetes.io/hostname
      containers:
        - name: conclaved
          image: conclave:0.1.0
          command:
            - bash
            - -c
            - |
              n=$((${HOSTNAME##*-} + 1))
              # A secret's files belong to root, and a key that others may read is refused.
              install -m 0400 "/tls/node$n.key" /run/conclave/tls.key
              install -m 0400 "/keys/node$n.key" /run/conclave/node.key
              first=()
              [[ ! -f /genesis/genesis ]] || first=(--bootstrap /genesis/genesis)
              exec conclaved --node-id "$n" --node-key /run/conclave/node.key "${first[@]}" \
                --listen-peer 0.0.0.0:7101 --listen-client 0.0.0.0:7201 --http-address 0.0.0.0:7301 \
                --tls-ca /tls/ca.pem --tls-certificate "/tls/node$n.pem" --tls-key /run/conclave/tls.key
          ports:
            - { name: peers, containerPort: 7101 }
            - { name: clients, containerPort: 7201 }
            - { name: http, containerPort: 7301 }
          lifecycle:
            preStop:
              exec:
                command:
                  - bash
                  - -c
                  - |
                    # Keep the majority: this node goes on serving until all others are ready, for 10 minutes at most. If it has no majority
                    # anyway, it stops at once. To stop all nodes at once: kubectl delete --grace-period=1.
                    ready() {
                      timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/7301" && printf "GET /readyz HTTP/1.0\r\n\r\n" >&3 &&
                        read -r _ status _ <&3 && [[ $status = 200 ]]' _ "$1" 2>/dev/null
                    }
                    while ((SECONDS < 600)); do
                      missing=
                      for pod in conclave-0 conclave-1 conclave-2; do
                        [[ $pod = "$HOSTNAME" ]] || ready "$pod.conclave" || missing+=" $pod"
                      done
                      [[ $missing ]] && ready 127.0.0.1 || exit 0
                      [[ $said = "$missing" ]] || echo "preStop: not stopping yet, because others are not ready:$missing" >/proc/1/fd/2
                      said=$missing
                      sleep 1
                    done
          # A start may have to rebuild the state from the log. The larger the log, the longer that takes. The other probes begin when
          # /livez answers.
          startupProbe: { httpGet: { path: /livez, port: http }, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 720 }
          livenessProbe: { httpGet: { path: /livez, port: http }, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 3 }
          readinessProbe: { httpGet: { path: /readyz, port: http }, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 1 }
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 2Gi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/conclave }
            - { name: genesis, mountPath: /genesis, readOnly: true }
            - { name: tls, mountPath: /tls, readOnly: true }
            - { name: keys, mountPath: /keys, readOnly: true }
            - { name: private, mountPath: /run/conclave }
      volumes:
        - name: genesis
          configMap: { name: conclave-genesis, optional: true }
        - name: tls
          secret: { secretName: conclave-tls, defaultMode: 0440 }
        - name: keys
          secret: { secretName: conclave-keys, defaultMode: 0440 }
        - name: private
          emptyDir: { medium: Memory }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 20Gi } }
---
# The trustees of sealed and secret polls join the cluster at their first start. Whoever administers this Kubernetes can read all ballots
# (docs/operating/TRUSTEES.md). Leave their volumes out of snapshots and backups: they have the seeds of secret polls.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: conclave-trustee, labels: { app.kubernetes.io/name: conclave-trustee } }
spec:
  serviceName: conclave-trustee # no such service is needed, because a trustee listens on no port
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app.kubernetes.io/name: conclave-trustee } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: conclave-trustee }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999, seccompProfile: { type: RuntimeDefault } }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: { matchLabels: { app.kubernetes.io/name: conclave-trustee } }
              topologyKey: kubernetes.io/hostname
      containers:
        - name: trustee
          image: conclave:0.1.0
          command:
            - bash
            - -ec
            - |
              n=$((${HOSTNAME##*-} + 1))
              # `cluster` is copied last, so that it shows that the directory is complete.
              [[ -f /data/trustee/cluster ]] || for file in secret endpoints enrolment ca.pem cluster; do
                install -D -m 0600 "/made/$n.$file" "/data/trustee/$file"
              done
              # Kubernetes opens a volume's files to the group at each mount, and such a secret is refused.
              chmod -R go= /data/trustee
              exec conclave trustee run /data/trustee
          resources:
            requests: { cpu: 50m, memory: 128Mi }
            limits: { memory: 1Gi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: made, mountPath: /made, readOnly: true }
      volumes:
        - name: made
          secret: { secretName: conclave-trustees, defaultMode: 0440, optional: true }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 20Gi } } # for its own replay of the log
