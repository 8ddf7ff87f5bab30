// The workload lin-kv: passes each request on to the service lin-kv. Broken: to seq-kv, which may be
// stale.
package main

import "example/maelstrom/node"

func main() {
	service := "lin-kv"
	if node.Broken {
		service = "seq-kv"
	}
	for _, kind := range []string{"read", "write", "cas"} {
		node.On(kind, func(request node.Body) node.Body { return node.Call(service, request) })
	}
	node.Run()
}
