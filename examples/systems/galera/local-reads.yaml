name: galera-local-reads
compose: compose.yaml
timeout-scale: 3
registers:
  client: python3 client.py {host} {port} 0
