# Three nodes on three machines, which speak TLS: each has a certificate in a Secret, which has to be there first.
# docs/deploy/kustomize.md says how.
#
#   kubectl apply -n kq -k deploy/k8s/overlays/prod
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

bases:
  - ../../base

patchesStrategicMerge:
  - statefulset.yaml

# Where your cluster gets the image from (deploy/image.sh makes it):
#images:
#  - name: kq
#    newName: registry.example.org/kq

# More settings, or other values for those of the base:
#configMapGenerator:
#  - name: kq-settings
#    behavior: merge
#    literals:
#      - KQ_CONF_LOG_RETENTION=3d
