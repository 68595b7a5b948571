// Command company stands for two services of a company's Kubernetes, for ../run.sh. It prints its address, and serves until it is killed.
//
//	company proxy ADDRESS                   an HTTP proxy that connects every client to ADDRESS
//	company injector HOST CERTIFICATE KEY   an admission webhook that adds a sidecar, as Istio does
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
)

func main() {
	switch args := os.Args[1:]; {
	case len(args) == 2 && args[0] == "proxy":
		log.Fatal(http.Serve(listen("127.0.0.1"), proxyTo(args[1])))
	case len(args) == 4 && args[0] == "injector":
		log.Fatal(http.ServeTLS(listen(args[1]), http.HandlerFunc(inject), args[2], args[3]))
	default:
		log.Fatal("expected: proxy ADDRESS, or injector HOST CERTIFICATE KEY")
	}
}

func listen(host string) net.Listener {
	listener, err := net.Listen("tcp", net.JoinHostPort(host, "0"))
	if err != nil {
		log.Fatal(err)
	}

	fmt.Println(listener.Addr())
	return listener
}

func proxyTo(address string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		server, err := net.Dial("tcp", address)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		defer server.Close()

		client, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			return
		}
		fmt.Fprint(client, "HTTP/1.1 200 OK\r\n\r\n")

		// The client reports a connection that breaks.
		go func() {
			defer client.Close()
			_, _ = io.Copy(client, server)
		}()
		_, _ = io.Copy(server, client)
	}
}

// sidecar is a JSON patch with a container that runs until it is told to end.
const sidecar = `[{"op": "add", "path": "/spec/containers/-", "value": {"name": "istio-proxy", "image": %q,
	"imagePullPolicy": "IfNotPresent", "command": ["sh", "-c", "trap exit TERM; sleep 86400 & wait"]}}]`

func inject(w http.ResponseWriter, r *http.Request) {
	var review struct {
		Request struct {
			UID    string
			Object struct {
				Spec struct{ Containers [1]struct{ Image string } }
			}
		}
	}
	if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}

	patch := fmt.Appendf(nil, sidecar, review.Request.Object.Spec.Containers[0].Image)
	response := map[string]any{"uid": review.Request.UID, "allowed": true, "patchType": "JSONPatch", "patch": patch}
	w.Header().Set("Content-Type", "application/json")
	err := json.NewEncoder(w).Encode(map[string]any{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": response})
	if err != nil {
		log.Print(err)
	}
}
