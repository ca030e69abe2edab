# An authority of this cluster's own: nodes trust whom it certifies, and nobody else. Clients need its certificate:
# ca.crt in any of the Secrets kq-0-tls, kq-1-tls, ... If you have an authority already, have nodes.yaml name its Issuer.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: kq-self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: kq-authority
spec:
  isCA: true
  commonName: kq authority
  secretName: kq-authority
  # cert-manager renews it after two thirds of these ten years. Clients need the renewed ca.crt before the old one expires.
  duration: 87600h
  privateKey:
    algorithm: ECDSA
    size: 256
    # cert-manager does not reissue the nodes' certificates when it renews their CA. With a new CA key (its default from
    # 1.18 on), nodes that were renewed before and after that would reject each other.
    rotationPolicy: Never
  issuerRef:
    name: kq-self-signed
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: kq
spec:
  ca:
    secretName: kq-authority
