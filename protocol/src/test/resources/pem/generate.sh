#!/usr/bin/env bash
# Writes the test keys and certificates of this directory with OpenSSL 3. They protect nothing, and are checked in so that
# the tests need only a JDK.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
days=36500

for ca in ca public-ca; do
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$work/$ca.key" -subj "/CN=kq test $ca" \
    -days $days -out $ca.pem
done

# issue CA KEY MORE-NAMES USAGES [DAYS]
issue() {
  openssl req -new -key "$2" -subj "/CN=kq test" |
    openssl x509 -req -CA "$1.pem" -CAkey "$work/$1.key" -days "${5:-$days}" \
      -extfile <(printf 'subjectAltName=DNS:localhost,IP:127.0.0.1%s\nextendedKeyUsage=%s\n' "$3" "$4")
}
node() { issue ca "$1" ",URI:kq://node/$2" "${3:-serverAuth,clientAuth}"; }

openssl genrsa -traditional -out rsa-pkcs1.key 2048
openssl pkey -in rsa-pkcs1.key -out rsa-pkcs8.key
openssl rsa -in rsa-pkcs1.key -traditional -aes256 -passout pass:secret -out rsa-encrypted.key
node rsa-pkcs1.key 0 >rsa.pem

openssl ecparam -name prime256v1 -genkey -out ec-sec1.key
openssl pkey -in ec-sec1.key -out ec-pkcs8.key
openssl pkey -in ec-sec1.key -aes256 -passout pass:secret -out ec-encrypted.key
node ec-sec1.key 0 >ec.pem
node ec-sec1.key 0 clientAuth >ec-client-only.pem
node ec-sec1.key 0 serverAuth >ec-server-only.pem
openssl pkcs12 -export -in ec.pem -inkey ec-sec1.key -certfile ca.pem -name kq -passout pass: -out ec.p12
openssl pkcs12 -nodes -in ec.p12 -passin pass: -out ec-bag-attributes.pem
openssl crl2pkcs7 -nocrl -certfile ec.pem -out ec-pkcs7.pem
openssl req -x509 -key ec-sec1.key -subj "/CN=kq test" -days $days -addext keyUsage=keyEncipherment -out ec-no-signature.pem

# The rest have key and certificate in one file.
for curve in secp384r1 secp521r1 secp256k1; do
  openssl ecparam -name $curve -genkey -noout -out "$work/key"
  node "$work/key" 0 | cat "$work/key" - >$curve.pem
done
for id in 0 1 2; do
  openssl genpkey -algorithm ed25519 -out "$work/key"
  node "$work/key" $id | cat - "$work/key" >ed25519-node-$id.pem
done
openssl genpkey -algorithm ed448 -out "$work/key"
node "$work/key" 0 | cat - "$work/key" >ed448.pem
for name in public public-renewed public-expired; do
  openssl ecparam -name prime256v1 -genkey -noout -out "$work/key"
  [[ $name != *expired ]] || days=-1
  issue public-ca "$work/key" '' serverAuth $days | cat - "$work/key" >$name.pem
done
