# What the rolling upgrade changes.
resources:
  requests: {memory: 1280Mi}
  limits: {memory: 1280Mi}
sasl:
  enabledMechanisms: [SCRAM-SHA-512, GSSAPI]
  kerberos:
    existingSecret: kq-kerberos
config:
  # So that a fourth node gets its replicas sooner.
  balancer.settle.time: 1m
