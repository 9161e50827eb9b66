disable_mlock = true
api_addr      = "http://$(MUSTER_NODE):8200"
cluster_addr  = "http://$(MUSTER_NODE):8201"
listener "tcp" {
  address     = "0.0.0.0:8200"
  tls_disable = true
}
storage "raft" {
  path                   = "/opt/vault/data"
  node_id                = "$(MUSTER_NODE)"
  performance_multiplier = 1
  retry_join { leader_api_addr = "http://vault1:8200" }
}
