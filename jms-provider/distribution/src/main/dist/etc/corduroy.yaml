# A standalone server for local clients. "corduroy server config" prints every setting.
node:
  data: /var/lib/corduroy

listen:
  # 0.0.0.0:9750 needs login.users, and should have TLS; see docs/security.md.
  address: 127.0.0.1:9750

# tls:
#   enabled: true
#   certificates: /etc/corduroy/server.crt
#   private-key: /etc/corduroy/server.key

# login:
#   users: /etc/corduroy/users

# Nodes on other hosts need the secret, or cluster.tls.
# cluster:
#   nodes: [1=node1.example:9760, 2=node2.example:9760, 3=node3.example:9760]
#   secret-file: /etc/corduroy/cluster.secret
