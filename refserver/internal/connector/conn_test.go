package connector

import (
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// countingListener counts the writes on its connections.
type countingListener struct {
	net.Listener
	writes *atomic.Int64
}

func (l countingListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	return countingConn{conn, l.writes}, err
}

type countingConn struct {
	net.Conn
	writes *atomic.Int64
}

func (c countingConn) Write(b []byte) (int, error) {
	c.writes.Add(1)
	return c.Conn.Write(b)
}

func TestResponsesOfAnyLengthArriveAndShortOnesNeedOneWrite(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	limits := DefaultLimits()
	server := limits.Server(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		length, _ := strconv.Atoi(r.URL.RawQuery)
		io.WriteString(w, strings.Repeat("x", length))
	}))
	defer server.Close()
	var writes atomic.Int64
	go server.Serve(limits.Listener(countingListener{listener, &writes}))

	lengths := []int{0, 5000, 7900, 100_000}
	for below := range 200 { // with the headers, one of these fills a buffer exactly
		lengths = append(lengths, writeBuffer-below, 2*writeBuffer-below)
	}
	client := &http.Client{Timeout: time.Minute}
	for _, length := range lengths {
		writes.Store(0)
		response, err := client.Get("http://" + listener.Addr().String() + "/?" + strconv.Itoa(length))
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(response.Body)
		response.Body.Close()
		if err != nil || string(body) != strings.Repeat("x", length) {
			t.Fatalf("expected %d bytes, found %d: %v", length, len(body), err)
		}
		if length <= 7900 && writes.Load() != 1 {
			t.Errorf("expected one write for %d bytes, found %d", length, writes.Load())
		}
	}
}
