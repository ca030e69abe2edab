# What overlays/prod has, and clients say who they are and do only what ACLs allow them. docs/deploy/kustomize.md says how to
# let somebody in.
#
#   kubectl apply -n kq -k deploy/k8s/overlays/closed
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

bases:
  - ../prod

configMapGenerator:
  - name: kq-settings
    behavior: merge
    literals:
      # Clients may show a certificate of the nodes' authority: its common name is theirs. Who shows none is
      # User:ANONYMOUS, who may do nothing until an ACL says otherwise.
      - KQ_CONF_TLS_CLIENT_AUTH=requested
      - KQ_CONF_AUTHORIZATION_ENABLED=true

      # May do everything, from outside of the pods as well. Commands in the pods may, by the nodes' certificates.
      - KQ_CONF_SUPER_USERS=User:admin
