# The settings of the chart. docs/operating/CONTAINERS.md explains how to install and operate it.

# Build the image with cluster/container/Dockerfile, and push it to a registry of your own.
image:
  repository: conclave
  tag: ''  # default: the chart's appVersion
  pullPolicy: IfNotPresent
  pullSecrets: []

# The name of the objects, with at most 24 characters. Default: the release's name. It is part of the
# nodes' addresses, so it can never change.
fullnameOverride: ''

# Three nodes survive the loss of one, and five the loss of two. Before you lower this number, remove
# the last pods' nodes from the cluster.
replicas: 3

# These settings count only when the cluster is founded.
founding:
  name: ''  # of the assembly; default: the name of the objects
  officer: ''  # required: the member id of the first officer, such as alice
  officerName: ''
  reads: members  # or public
  # An operator may manage the nodes and make join tokens, and nothing else.
  operator: ''
  operatorKey: ''  # the output of `conclave key show --public`
  # Each new pod and each lost volume uses the join token once.
  tokenNodes: 10
  tokenDays: 365

# To continue from a backup instead of founding a new assembly: that on the first pod's volume, or
# else the off-site copy.
restore:
  cluster: ''  # the id of the lost cluster, with which the names of its backups' folders begin
  keySecret: ''  # a Secret whose item `key` is a key file or recovery code with the power nodes

# The address of the web pages. Default: https:// and ingress.host, or without that
# http://localhost:8080, for `kubectl port-forward`.
site: ''

# Required with site or ingress.host: the addresses or networks from which the ingress controller
# connects. The gateway serves only them and `kubectl port-forward`, and trusts their X-Forwarded-For.
proxies: []

ingress:
  host: ''  # without a host there is no Ingress
  className: ''
  tlsSecret: ''  # default: NAME-tls, which cert-manager can fill
  annotations: {}

# Without a relay, nobody gets mail. After each change, the first pod sends a test mail.
mail:
  relay: ''  # smtps://HOST:465, or smtp://HOST:587 for STARTTLS
  from: ''
  officer: ''  # the address of founding.officer, for the test mail and for alerts
  secret: ''  # a Secret with the item `login`, USER:PASSWORD, and for a private relay `ca`, in PEM

services:
  web: {type: ClusterIP, annotations: {}}  # plain HTTP, for the Ingress
  client: {type: ClusterIP, annotations: {}}  # TLS, for the command line and for agents

# Each pod has two volumes, so that its backups outlive its data. Kubernetes cannot change these
# settings later.
storage:
  data: {size: 20Gi, className: ''}
  backups: {size: 20Gi, className: ''}

backupHours: 24

# Each pod copies its backups off the site, with rclone.
offsite:
  copyTo: ''  # REMOTE:PATH
  secret: ''  # a Secret whose item `rclone.conf` defines REMOTE

# Both need the Prometheus operator, and are left out if its resource types are missing.
monitoring:
  podMonitor: true
  rules: true  # they cover all assemblies, so one release for each Prometheus needs them
  labels: {}  # by which your Prometheus selects them, such as {release: kube-prometheus-stack}

# required: each pod needs a machine of its own. preferred: for a trial on fewer machines.
antiAffinity: required
topologyKey: kubernetes.io/hostname
nodeSelector: {}
tolerations: []
priorityClassName: ''
podAnnotations: {}

# An update replaces the next pod when the previous pod has been ready for this long.
minReadySeconds: 10
# A node that is told to stop goes on for at most this long if the quorum depends on it.
holdSeconds: 300
# Keeps the state machine version after an upgrade, so that `helm rollback` remains possible.
holdRaise: false

# Set this to null where the platform assigns the ids, as OpenShift does.
userId: 999

resources:
  setup: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 1Gi}}
  node: {requests: {cpu: 500m, memory: 512Mi}, limits: {memory: 2Gi}}
  web: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 1Gi}}
  mailer: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 1Gi}}
  trustee: {requests: {cpu: 50m, memory: 128Mi}, limits: {memory: 1Gi}}
  backup: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 1Gi}}
