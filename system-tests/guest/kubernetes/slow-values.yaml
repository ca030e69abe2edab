# All that the suite changes because emulation is slow. ../README.md lists it. The phases add the JVM options.
config:
  metadata.election.timeout: 10s
  broker.session.timeout: 45s
  broker.heartbeat.interval: 4s
  replica.lag.time.max: 90s
  disk.stall.timeout: 60s
  drain.timeout: 60s
  coordination.shards: 1
startupProbe: {periodSeconds: 10, timeoutSeconds: 30, failureThreshold: 150}
readinessProbe: {periodSeconds: 15, timeoutSeconds: 30}
livenessProbe: {periodSeconds: 60, timeoutSeconds: 60}
terminationGracePeriodSeconds: 300
