# ../prod with the metadata quorum on three controller-only nodes (ids 1000 to 1002), so that it outlives any two brokers.
# It needs six machines, and the certificates of ../../certificates/controllers.yaml. See docs/deploy/kustomize.md.
#
#   kubectl apply -n kq -k deploy/k8s/overlays/controllers
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

bases:
  - ../prod

resources:
  - statefulset.yaml
  - service.yaml
  - poddisruptionbudget.yaml
  - networkpolicy.yaml

patchesStrategicMerge:
  - brokers-networkpolicy.yaml

configMapGenerator:
  - name: kq-settings
    behavior: merge
    literals:
      # With this list, new controllers bootstrap a NEW cluster. To convert a running one, follow docs/deploy/kustomize.md.
      - KQ_CONF_METADATA_PEERS=1000@kq-controller-0.kq-controller-headless:9094,1001@kq-controller-1.kq-controller-headless:9094,1002@kq-controller-2.kq-controller-headless:9094
