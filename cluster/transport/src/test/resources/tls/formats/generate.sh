#!/bin/sh
# Regenerates the test keys in this directory. They protect nothing.
set -e
openssl genpkey -quiet -algorithm rsa -out rsa.key
openssl genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-256 -out ec.key
openssl genpkey -algorithm ed25519 -out ed25519.key
openssl ecparam -genkey -name secp521r1 -out p521.key
for name in rsa ec ed25519 p521; do
    openssl req -x509 -key $name.key -subj /CN=$name -addext subjectAltName=IP:127.0.0.1 -days 36500 -out $name.pem
done
openssl pkey -in rsa.key -traditional -out rsa-pkcs1.key
openssl pkey -in rsa.key -traditional -aes256 -passout pass:changeit -out rsa-pkcs1-aes.key
openssl pkey -in ec.key -traditional -out ec-sec1.key
openssl pkey -in ec.key -traditional -des3 -passout pass:changeit -out ec-sec1-des3.key
openssl pkey -in ed25519.key -aes256 -passout pass:changeit -out ed25519-aes.key
