# A cluster of kq. Apply one of the overlays, not this: they say how large a node is. See docs/deploy/kustomize.md.
#
# Every kubectl from 1.20 on can render these files; newer ones warn that `bases` and `patchesStrategicMerge` have got
# other names.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - serviceaccount.yaml
  - services.yaml
  - statefulset.yaml
  - poddisruptionbudget.yaml
  - networkpolicy.yaml

# The settings of all nodes: KQ_CONF_ and the key of docs/reference/config.md in capitals, with _ for dots. A node does
# not start with one that it does not know. The ConfigMap's name ends in a hash of what is in it, so that ../roll.sh
# sees which pods run with outdated settings.
configMapGenerator:
  - name: kq-settings
    literals:
      # The number at the end of the pod's name.
      - KQ_CONF_NODE_ID=auto

      # A directory in the volume: the volume's own may have a lost+found that only root can read.
      - KQ_CONF_DATA_DIRS=/var/lib/kq/data

      # Clients are told the pod's own name, kq-0.kq-headless.<namespace>.svc.<cluster's domain>.
      - KQ_CONF_LISTENERS=0.0.0.0:9092
      - KQ_CONF_METADATA_LISTENER=0.0.0.0:9093
      - KQ_CONF_NODE_LISTENER=0.0.0.0:9094
      - KQ_CONF_ADMIN_LISTENER=0.0.0.0:8080

      # Whoever may read the metrics reaches the web console on the same port, too: there it only shows.
      - KQ_CONF_CONSOLE_READONLY=true

      # The schema registry has a port of its own, so that its clients need not reach the console.
      - KQ_CONF_SCHEMA_REGISTRY_LISTENER=0.0.0.0:8081

      # The voters: pods 0 to 2, however many there are. It counts when the cluster is born; who votes later is changed
      # by `kq cluster add-voter` and `remove-voter`.
      - KQ_CONF_METADATA_PEERS=0@kq-0.kq-headless:9094,1@kq-1.kq-headless:9094,2@kq-2.kq-headless:9094

      - KQ_CONF_LOG_FORMAT=json
