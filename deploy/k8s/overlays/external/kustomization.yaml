# overlays/closed, with a listener for clients outside of Kubernetes. A Kafka client connects to every broker, so each
# pod has a load balancer and a DNS name of its own. Set your domain in statefulset.yaml; docs/deploy/kustomize.md has the steps.
#
#   kubectl apply -n kq -k deploy/k8s/overlays/external
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

bases:
  - ../closed

resources:
  - services.yaml

configMapGenerator:
  - name: kq-settings
    behavior: merge
    literals:
      # Every address can connect. With `requested`, a client without a certificate would be logged in as
      # User:ANONYMOUS: it could list the brokers and send requests of the maximum size. This applies to all client
      # listeners and to the web console.
      - KQ_CONF_TLS_CLIENT_AUTH=required

patchesStrategicMerge:
  - statefulset.yaml

patchesJson6902:
  - target:
      group: networking.k8s.io
      version: v1
      kind: NetworkPolicy
      name: kq
    path: networkpolicy.yaml
