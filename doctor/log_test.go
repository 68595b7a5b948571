package doctor_test

import (
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

func TestLogOfTheClient(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	g := NewWithT(t)
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: []seed.Config{{DataID: "a.yml", Content: "shop:\n  name: a"}}}))
	o := optionsFor(server)
	o.Config.DataID = "a.yml"
	with := func(line string) string {
		o.Log = filepath.Join(application(t, "out.log", "password=secret "+line+" accessToken=secret\n"), "out.log")
		return examine(t, o).Text()
	}
	for _, c := range []struct{ cause, bad, harmless string }{
		{"two libraries", "NoSuchMethodError: 'void com.alibaba.nacos.api.A.b()'", "ClassNotFoundException: org.example.A\n\tat com.alibaba.nacos.B"},
		{"exceed 1024", "Param 'Metadata' is illegal, the param length should not exceed 1024.", "Param 'Metadata' is set"},
		{"invalid value", "Instance 'heart beat interval' must less than 'heart beat timeout' and", "heartBeatInterval=5000"},
		{"invalid value", "instance format invalid: The weights range from 0.0 to 10000.0", "weight=1.0"},
		{"other type", "Current service a@@b is persistent service, can't register ephemeral instance.", "ephemeral=true"},
		{"cluster.conf", "unable to find local peer: 192.168.43.8:8848, all peers: []", "local peer: 192.168.43.8:8848"},
		{"of that type", "Failed to bind properties under 'spring.cloud.nacos.config.timeout' to int", "Failed to bind properties under 'shop'"},
		{"wait or listen", "There is no content for NacosPropertySource from dataId[a]", "NacosPropertySource {name='a'}"},
		{"through a proxy", "HttpProxyHandler$HttpProxyConnectException: http", "at java.net.SocksSocketImpl.connect"},
		{"DNS resolver", "Address types of NameResolver 'unix'", "NameResolver 'dns'"},
		{"cache folder", "failed to create cache dir: /a", "failed to read config cache file"},
		{"five reads", "ConfigQueryRequest is limited", "limitTime:5.0"},
		{"without the address", "endpoint is blank", "endpoint=''"},
		{"heartbeats", `The IPv4 address("nacos.shop") is incorrect`, "The IPv4 address is 10.0.0.1"},
		{"no cluster", "can not get cluster name in registry config 'service.vgroupMapping.a'", "[subscribe] service.vgroupMapping.a"},
		{"@LoadBalanced", "UnknownHostException: order-service", "UnknownHostException: my-shop.example"},
		{"@LoadBalanced", "RetryableException: 不知道这样的主机。 (orders) executing GET", "不知道这样的主机。 (my-shop.example)"},
		{"got nothing", "config[dataId=a.yml, group=DEFAULT_GROUP] is empty", "config[dataId=a, group=DEFAULT_GROUP] is empty"},
		{"got nothing", "Ignore the empty nacos configuration and get it based on dataId[a.yml] & group[DEFAULT_GROUP]", "dataId[a.yml]"},
		{"host of a URL", "No instances available for 10.0.0.1", "2 instances available for orders"},
		{"--service orders.", "No servers available for service: orders", "service: orders"},
		{"--service a/b.C:1.0.", "No provider available for the service a/b.C:1.0 from registry", "Refer dubbo service a/b.C:1.0"},
		{"ServerConfigs", "both serverlist  and  endpoint are empty", "endpoint is empty"},
		{"old copy", "[get-config] get snapshot ok, dataId=a", "LOCAL_SNAPSHOT_PATH:/a"},
		{"--client 1", "failed to req API: /nacos/v1/ns/instance after all servers", "GET /nacos/v1/ns/instance"},
		{"where the client runs", "Client not connected, current status:STARTING", "Redis client not connected"},
		{"where the client runs", "Client not connected, current sta", "MqttException: Client not connected"},
		{"where the client runs", "ErrCode:-400, ErrMsg:Client not connected.", "Client connected"},
		{"before the server", "403 unknown user!", "403 of the shop"},
		{"before the server", "[sub-server-error] no right, dataId=a", "no right to order"},
		{"keeps a token", "403 token expired!", "token.expire.seconds=18000"},
		{"valid account", "403 user not found!", "user not found: 7"},
		{"VPN", "TimeoutException: Waited 3000 milliseconds", "connect timeout:1000"},
		{"another address", "please check server localhost ,port 1 is available", "currentServerAddr: http://" + server.Addr()},
		{"namespace jobs", "[REGISTER-SERVICE] jobs registering service a", "[REGISTER-SERVICE] public registering service a"},
		{"none has the key", "Could not resolve placeholder 'shop.title'", "shop.title"},
		{"has not loaded", "Could not resolve placeholder 'shop.name'", "shop.name"},
	} {
		g.Expect(with(c.bad)).To(And(ContainSubstring(c.cause), ContainSubstring("is incomplete"), Not(ContainSubstring("=secret"))))
		g.Expect(with(c.harmless)).To(And(ContainSubstring(allIsWell), ContainSubstring("no further cause")), c.harmless)
	}
	o.Address.GRPC = testenv.ClosedAddress(t)
	g.Expect(with("TimeoutException: Waited 3000 milliseconds")).NotTo(ContainSubstring("VPN"))
	o.Log += ".missing"
	g.Expect(doctor.Examine(t.Context(), o)).Error().To(MatchError(ContainSubstring("out.log.missing")))
}

func TestLogIsComparedWithWhatWasExamined(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	server := refserver.RunT(t, refserver.WithLine(behaviour.Line30))
	o := optionsFor(server)
	o.Service.Name = "users"
	const notFound = "No instances available for users"
	g.Expect(examineLog(t, o, notFound).Findings).NotTo(ContainElement(HaveField("ID", "client-log")))
	g.Expect(examineLog(t, o, "403 unknown user!").Text()).To(ContainSubstring("without a valid account"))
	g.Expect(server.Register("users", "10.0.0.1", 80)).To(Succeed())
	g.Expect(examineLog(t, o, notFound).Text()).To(And(ContainSubstring("has instances now"), Not(ContainSubstring("host of a URL"))))
	g.Expect(examine(t, o).Text()).To(MatchRegexp(`not examined: .*--client 1`))
	o.Client = "1"
	g.Expect(examineLog(t, o, "client not connected,status:1").Text()).To(ContainSubstring("--client 2"))
	g.Expect(examineLog(t, o, "failed to req API:/nacos/v1/ns/instance").Text()).NotTo(ContainSubstring("--client 1"))
}
