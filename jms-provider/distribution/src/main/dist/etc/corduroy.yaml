# A standalone server for local clients. "corduroy server config" prints every setting.
node:
  data: /var/lib/corduroy

listen:
  # Turn on TLS and authentication before you change this to 0.0.0.0:9750; see docs/security.md.
  address: 127.0.0.1:9750

# tls:
#   enabled: true
#   certificates: /etc/corduroy/server.crt
#   private-key: /etc/corduroy/server.key

# login:
#   users: /etc/corduroy/users

# cluster:
#   nodes: [1=node1.example:9760, 2=node2.example:9760, 3=node3.example:9760]
#   secret-file: /etc/corduroy/cluster.secret
