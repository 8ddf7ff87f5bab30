name: galera-sync-wait
compose: compose.yaml
timeout-scale: 3
registers:
  client: python3 client.py {host} {port} 1
