# The release under test: TLS from a Secret per pod, and logins with passwords.
tls:
  enabled: true
listeners:
  client:
    protocol: SASL_SSL
