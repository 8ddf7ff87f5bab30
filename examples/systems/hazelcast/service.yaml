name: hazelcast
compose: compose.yaml
timeout-scale: 3
registers:
  read:
    request: GET /hazelcast/rest/maps/registers/{key}
    none: 204
  write:
    request: POST /hazelcast/rest/maps/registers/{key}
    headers: {Content-Type: text/plain}
    body: "{value}"
