# One for each node: the URI says which one it is, and only who has such a name may connect to the ports of nodes. The
# other names are what clients dial; localhost is for `kubectl port-forward`. Two more than there are pods, to scale out.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: kq-0
spec:
  secretName: kq-0-tls
  commonName: kq node 0
  uris:
    - kq://node/0
  dnsNames:
    - kq
    - kq.kq
    - kq.kq.svc
    - kq.kq.svc.cluster.local
    - kq-0.kq-headless
    - kq-0.kq-headless.kq
    - kq-0.kq-headless.kq.svc
    - kq-0.kq-headless.kq.svc.cluster.local
    - localhost
  ipAddresses:
    - 127.0.0.1
  usages:
    - digital signature
    - server auth
    - client auth
  privateKey:
    algorithm: ECDSA
    size: 256
    encoding: PKCS8
    rotationPolicy: Always
  issuerRef:
    name: kq
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: kq-1
spec:
  secretName: kq-1-tls
  commonName: kq node 1
  uris:
    - kq://node/1
  dnsNames:
    - kq
    - kq.kq
    - kq.kq.svc
    - kq.kq.svc.cluster.local
    - kq-1.kq-headless
    - kq-1.kq-headless.kq
    - kq-1.kq-headless.kq.svc
    - kq-1.kq-headless.kq.svc.cluster.local
    - localhost
  ipAddresses:
    - 127.0.0.1
  usages:
    - digital signature
    - server auth
    - client auth
  privateKey:
    algorithm: ECDSA
    size: 256
    encoding: PKCS8
    rotationPolicy: Always
  issuerRef:
    name: kq
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: kq-2
spec:
  secretName: kq-2-tls
  commonName: kq node 2
  uris:
    - kq://node/2
  dnsNames:
    - kq
    - kq.kq
    - kq.kq.svc
    - kq.kq.svc.cluster.local
    - kq-2.kq-headless
    - kq-2.kq-headless.kq
    - kq-2.kq-headless.kq.svc
    - kq-2.kq-headless.kq.svc.cluster.local
    - localhost
  ipAddresses:
    - 127.0.0.1
  usages:
    - digital signature
    - server auth
    - client auth
  privateKey:
    algorithm: ECDSA
    size: 256
    encoding: PKCS8
    rotationPolicy: Always
  issuerRef:
    name: kq
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: kq-3
spec:
  secretName: kq-3-tls
  commonName: kq node 3
  uris:
    - kq://node/3
  dnsNames:
    - kq
    - kq.kq
    - kq.kq.svc
    - kq.kq.svc.cluster.local
    - kq-3.kq-headless
    - kq-3.kq-headless.kq
    - kq-3.kq-headless.kq.svc
    - kq-3.kq-headless.kq.svc.cluster.local
    - localhost
  ipAddresses:
    - 127.0.0.1
  usages:
    - digital signature
    - server auth
    - client auth
  privateKey:
    algorithm: ECDSA
    size: 256
    encoding: PKCS8
    rotationPolicy: Always
  issuerRef:
    name: kq
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: kq-4
spec:
  secretName: kq-4-tls
  commonName: kq node 4
  uris:
    - kq://node/4
  dnsNames:
    - kq
    - kq.kq
    - kq.kq.svc
    - kq.kq.svc.cluster.local
    - kq-4.kq-headless
    - kq-4.kq-headless.kq
    - kq-4.kq-headless.kq.svc
    - kq-4.kq-headless.kq.svc.cluster.local
    - localhost
  ipAddresses:
    - 127.0.0.1
  usages:
    - digital signature
    - server auth
    - client auth
  privateKey:
    algorithm: ECDSA
    size: 256
    encoding: PKCS8
    rotationPolicy: Always
  issuerRef:
    name: kq
