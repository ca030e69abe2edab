# The defaults give three small nodes WITHOUT TLS OR AUTHENTICATION. docs/deploy/kubernetes.md explains the values, and
# deploy/helm/examples has files for production.

global:
  imageRegistry: ""
  imagePullSecrets: []

image:
  registry: ""
  repository: kq
  # Default: the chart's appVersion. A digest overrides the tag.
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# The names are part of the cluster's identity. An upgrade that changes them is refused.
nameOverride: ""
fullnameOverride: ""
clusterDomain: cluster.local
commonLabels: {}
commonAnnotations: {}
# Further objects of the release. They are templates.
extraDeploy: []

# The number of brokers. Lowering it is refused until the last ones are decommissioned.
replicaCount: 3

quorum:
  # The number of voters: 1, 3 or 5. They are the first controllers if there are any, and otherwise the first brokers.
  size: 3
  # Keeps the votes on the brokers while controllers are added to a running cluster.
  onBrokers: false

resources:
  # No CPU limit: throttling would also stop the node's heartbeats.
  requests:
    cpu: 250m
    memory: 1Gi
  limits:
    memory: 1Gi
heapOpts: -XX:InitialRAMPercentage=15 -XX:MaxRAMPercentage=40

# Kubernetes does not let an upgrade change these. Volumes outlive the release.
persistence:
  size: 20Gi
  # "": the default class. "-": no class.
  storageClass: ""

# A second volume in each pod, for the Raft logs (docs/deploy/kubernetes.md). Not needed with controller-only nodes.
metadataVolume:
  # "": none.
  size: ""
  # "": that of persistence.
  storageClass: ""
  # Moves the logs back to the data volume, so that this one can be removed.
  vacate: false

# Controller-only nodes, with the ids 1000 and up. An empty value here takes that of the brokers.
controller:
  replicaCount: 0
  resources: {}
  heapOpts: ""
  persistence:
    size: 20Gi
    storageClass: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: []

# Node settings (docs/reference/config.md), such as `log.retention: 3d`.
config: {}

# Mirroring (docs/operate/mirroring.md).
mirror:
  # A Secret with NAME.properties for each source, and any key stores, mounted at /etc/kq/mirrors. "": no mirrors.
  existingSecret: ""
  # A volume with the jars of login plug-ins, such as {persistentVolumeClaim: {claimName: jars}} or {image: {reference: ...}}.
  pluginVolume: {}

# Tiered storage (docs/operate/tiered-storage.md), for topics with remote.storage.enable=true.
remoteStorage:
  # s3://bucket/prefix, or file:///directory on a volume that all pods share (extraVolumes). "": none.
  url: ""
  # The address of an S3-compatible server. "": Amazon S3.
  endpoint: ""
  region: ""
  # A Secret with an access key. "": the pod's role, such as the one that eks.amazonaws.com/role-arn names in
  # serviceAccount.annotations.
  existingSecret: ""
  accessKeyKey: access-key
  secretKeyKey: secret-key

# Restores a lost cluster from remoteStorage onto empty volumes (docs/deploy/kubernetes.md). It happens once, so these may stay set.
restore:
  # The id of the lost cluster: the directory under owners/ in the bucket. "": no restore.
  clusterId: ""
  # The time of the restore point, such as "2026-12-30T21:00:00Z". "": the newest.
  at: ""
  # Any of --all-records, --allow-loss, --latest-offsets and --no-expiry.
  options: []

tls:
  # TLS between nodes, which every listener protocol but PLAINTEXT needs. Switching it takes a full stop.
  enabled: false
  # "": each pod has a Secret POD-tls with tls.crt, tls.key and ca.crt, as cert-manager writes them.
  # Otherwise one Secret with ca.crt, and POD.crt and POD.key for each pod.
  existingSecret: ""

# protocol: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL. "" is SSL with tls.enabled, and otherwise PLAINTEXT.
# sslClientAuth: none, requested or required.
# existingSecret: a Secret with a tls.crt and tls.key that this listener presents instead of the node's certificate.
listeners:
  # Port 9092. The schema registry and the console ask for the same credentials.
  client:
    protocol: ""
    sslClientAuth: none
    existingSecret: ""
  # Port 9095, with externalAccess.
  external:
    protocol: SASL_SSL
    sslClientAuth: none
    existingSecret: ""

sasl:
  enabledMechanisms: [SCRAM-SHA-512, SCRAM-SHA-256, PLAIN]
  # For GSSAPI (docs/deploy/logins.md). Further sasl.kerberos.* settings go into `config`.
  kerberos:
    # A Secret with a krb5.conf and the nodes' keytab. Nodes reload a changed keytab.
    existingSecret: ""
    # With $(POD_NAME) in it, each pod has its own.
    keytabKey: keytab

authorization:
  # Enforces ACLs. Needs tls.enabled.
  enabled: false
  superUsers: ["User:admin"]

# Single sign-on to the console (docs/deploy/logins.md). Further console.oidc.* settings go into `config`.
oidc:
  # "": none.
  issuer: ""
  clientId: ""
  # Has the client's secret. "": a public client.
  existingSecret: ""
  clientSecretKey: client-secret

service:
  type: ClusterIP
  annotations: {}

# One Service per pod, for clients outside of Kubernetes.
externalAccess:
  enabled: false
  # Each pod advertises POD.DOMAIN, which must resolve to its Service and be in its certificate.
  domain: ""
  # Also exposes the schema registry, on port 8081.
  schemaRegistry: false
  # Allows exposing a port that has no TLS or admits anonymous clients, also through service.type.
  allowInsecure: false
  service:
    # LoadBalancer, or ClusterIP behind a gateway that passes TLS through.
    type: LoadBalancer
    # The port that clients connect to.
    port: 9095
    annotations: {}
    # Also the addresses that the NetworkPolicy admits. Default: all.
    loadBalancerSourceRanges: []

networkPolicy:
  enabled: true
  # The peers that may reach the client, registry and admin ports. Default: the pods of this namespace.
  clients:
    - podSelector: {}
  # The peers that may reach the external listener, such as a gateway's pods, besides loadBalancerSourceRanges.
  # With neither, everyone may.
  external: []
  # The peers that may reach the admin port, with metrics.serviceMonitor.
  monitoring:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring

pdb:
  # Without it, a node drain can stop a second pod, also during an upgrade.
  create: true

# These need the Prometheus operator, and Grafana's sidecar. `labels` are for their selectors.
metrics:
  serviceMonitor:
    enabled: false
    # KqWorkOverdue then fires within 30 s of a stall.
    interval: 10s
    labels: {}
  prometheusRule:
    enabled: false
    labels: {}
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"

# Applied after every install and upgrade. Removing an entry deletes nothing.
provisioning:
  # - name: orders
  #   partitions: 6
  #   replicationFactor: 3
  #   config: {retention.ms: 30d}
  topics: []
  # - name: billing
  #   existingSecret: billing-kq
  #   key: password
  users: []
  # - name: analysts
  #   members: [billing]        # all of them: others are removed
  userGroups: []
  # - principal: User:billing   # or Group:analysts
  #   role: consumer            # or producer, or `operations: [Read, Describe]`
  #   topics: [orders]          # also groups, transactionalIds, subjects and `cluster: true`
  #   groups: [billing]
  #   patternType: literal      # or prefixed
  #   permission: allow         # or deny
  #   hosts: []
  acls: []

# The nodes' account. It has no token and no permissions.
serviceAccount:
  create: true
  name: ""
  annotations: {}

# hard: each pod needs a machine of its own. soft: it prefers one. `affinity` replaces this.
podAntiAffinityPreset: soft
affinity: {}
# Default: across zones, where possible.
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
priorityClassName: ""
podLabels: {}
podAnnotations: {}
extraEnvVars: []
extraVolumes: []
extraVolumeMounts: []

# The kubelet restarts a node that has not opened its admin port after periodSeconds times failureThreshold.
startupProbe: {periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 60}
readinessProbe: {periodSeconds: 5, timeoutSeconds: 5}
livenessProbe: {periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 6}

# How long a restarted pod must be ready before the next one is stopped.
minReadySeconds: 10
# Covers preStop (60 s, and KQ_REQUEST_TIMEOUT if you set it), drain.timeout (20 s) and closing the logs (30 s).
terminationGracePeriodSeconds: 120

# On OpenShift, leaves out the three ids below: restricted-v2 rejects them, and assigns its own.
adaptToOpenShift: true
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
containerSecurityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

# The Jobs that check, roll and provision, and the pod of `helm test`.
jobs:
  resources:
    requests:
      cpu: 100m
      memory: 256Mi
    limits:
      memory: 512Mi
  podAnnotations: {}
  # Such as KQ_REQUEST_TIMEOUT or KQ_CLI_OPTS.
  extraEnvVars: []
  # A Job goes on after Helm stops waiting for it, for at most this long.
  activeDeadlineSeconds: 86400
