# The certificates of ../overlays/controllers. Apply this file after the directory, which creates their issuer:
#
#   kubectl apply -n kq -f deploy/k8s/certificates/controllers.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: kq-controller-0
spec:
  secretName: kq-controller-0-tls
  commonName: kq node 1000
  uris:
    - kq://node/1000
  dnsNames:
    - kq
    - kq.kq
    - kq.kq.svc
    - kq.kq.svc.cluster.local
    - kq-controller-0.kq-controller-headless
    - kq-controller-0.kq-controller-headless.kq
    - kq-controller-0.kq-controller-headless.kq.svc
    - kq-controller-0.kq-controller-headless.kq.svc.cluster.local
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
  name: kq-controller-1
spec:
  secretName: kq-controller-1-tls
  commonName: kq node 1001
  uris:
    - kq://node/1001
  dnsNames:
    - kq
    - kq.kq
    - kq.kq.svc
    - kq.kq.svc.cluster.local
    - kq-controller-1.kq-controller-headless
    - kq-controller-1.kq-controller-headless.kq
    - kq-controller-1.kq-controller-headless.kq.svc
    - kq-controller-1.kq-controller-headless.kq.svc.cluster.local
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
  name: kq-controller-2
spec:
  secretName: kq-controller-2-tls
  commonName: kq node 1002
  uris:
    - kq://node/1002
  dnsNames:
    - kq
    - kq.kq
    - kq.kq.svc
    - kq.kq.svc.cluster.local
    - kq-controller-2.kq-controller-headless
    - kq-controller-2.kq-controller-headless.kq
    - kq-controller-2.kq-controller-headless.kq.svc
    - kq-controller-2.kq-controller-headless.kq.svc.cluster.local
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
