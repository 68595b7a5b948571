package refserver_test

import (
	"net"
	"net/http"
	"net/url"
	"strconv"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire"
)

func TestLine14HasNoGRPCPort(t *testing.T) {
	server := refserver.RunT(t, refserver.WithLine(behaviour.Line14))
	if address := server.GRPCAddr() + server.ClusterAddr(); address != "" {
		t.Errorf("expected no gRPC port, found %s", address)
	}
	address := net.JoinHostPort(server.Host(), strconv.Itoa(server.Port()+1000))
	if conn, err := net.DialTimeout("tcp", address, time.Second); err == nil {
		conn.Close()
		t.Errorf("expected nobody to listen on %s", address)
	}
	server.Restart()
	if server.Services() != nil {
		t.Errorf("expected no services after a restart, found %v", server.Services())
	}
}

func TestLine14ReadsFormsWithAuthentication(t *testing.T) {
	authentication := refserver.WithAuthentication(refserver.PasswordAuthentication("secret"))
	server := refserver.RunT(t, refserver.WithLine(behaviour.Line14), authentication)

	form := url.Values{"serviceName": {"orders"}, "ip": {"192.0.2.1"}, "port": {"8080"}, "username": {"nacos"}, "password": {"secret"}}
	request := wire.HTTPRequest{Method: http.MethodPost, Path: "/v1/ns/instance", Form: form}
	answer := wire.HTTPOptions{Address: server.Addr(), ContextPath: "/nacos"}.Send(t.Context(), request, time.Minute)
	if answer.Body != "ok" {
		t.Errorf("expected ok, found %d %s", answer.Status, answer.Body)
	}
}
