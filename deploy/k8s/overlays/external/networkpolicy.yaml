# Admits every address to the external listener and the schema registry only. Narrow it to your clients' networks if you
# can. Under Cilium an ipBlock matches no pod, so a gateway then needs a podSelector.
- op: add
  path: /spec/ingress/-
  value:
    ports:
      - port: 9095
      - port: 8081
