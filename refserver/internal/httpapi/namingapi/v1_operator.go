package namingapi

import (
	"cmp"
	"encoding/json"
	"runtime"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

func v1SetHealth(c call) (any, error) {
	healthy := c.Params.Optional("healthy", c.Params.Optional("valid", ""))
	if healthy == "" {
		return nil, naming.InvalidArgument("Param 'healthy' is required.")
	}
	grouped, nameErr := c.Params.Required("serviceName")
	ip, port, addressErr := c.address()
	if err := cmp.Or(nameErr, addressErr); err != nil {
		return nil, err
	}
	cluster := c.Params.Optional("clusterName", c.B.Registration.DefaultCluster)
	return web.TextBody("ok"), c.registry.SetHealth(c.key(c.namespace(), grouped), grouped, cluster, ip, port, naming.ParseLenientBool(healthy))
}

func v1HealthServer(c call) (any, error) {
	kind := ""
	if c.B.V1.RaftServices {
		kind = "raft "
	}
	return map[string]string{
		"msg": "Hello! I am Nacos-Naming and healthy! total services: " + kind + strconv.Itoa(c.registry.Totals().Services) +
			", local port:" + strconv.Itoa(c.MainPort()),
	}, nil
}

func v1Switches(c call) (any, error) {
	s := c.registry.Switches()
	if !c.B.HTTP.RenamesVersions {
		return s, nil
	}
	checksum := json.RawMessage("null")
	if c.B.HTTP.OmitsSwitchChecksum {
		checksum = nil
	}
	type no = *struct{}
	return struct {
		naming.Switches
		NoGo     no              `json:"pushGoVersion,omitempty"`
		NoJava   no              `json:"pushJavaVersion,omitempty"`
		NoPython no              `json:"pushPythonVersion,omitempty"`
		NoC      no              `json:"pushCVersion,omitempty"`
		NoCSharp no              `json:"pushCSharpVersion,omitempty"`
		Go       string          `json:"pushVersionOfGo"`
		Java     string          `json:"pushVersionOfJava"`
		Python   string          `json:"pushVersionOfPython"`
		C        string          `json:"pushVersionOfC"`
		CSharp   string          `json:"pushVersionOfCsharp"`
		Checksum json.RawMessage `json:"checksum,omitempty"`
	}{
		Switches: s, Go: s.PushGoVersion, Java: s.PushJavaVersion, Python: s.PushPythonVersion, C: s.PushCVersion,
		CSharp: s.PushCSharpVersion, Checksum: checksum,
	}, nil
}

func v1SetSwitch(c call) (any, error) {
	debug, debugErr := spring.Boolean.Read(c.Params, "debug", false)
	_, missing := c.Params.All("entry", "value")
	if err := cmp.Or(debugErr, missing); err != nil {
		return nil, err
	}
	return web.TextBody("ok"), c.registry.SetSwitch(c.Params["entry"], c.Params["value"], debug)
}

type statusOnly struct {
	Status string `json:"status"`
}

type metrics struct {
	statusOnly
	Services      int `json:"serviceCount"`
	Instances     int `json:"instanceCount"`
	Subscriptions int `json:"subscribeCount"`
	// RaftTasks and ResponsibleServices are nil on lines whose metrics do not have them.
	RaftTasks           *int `json:"raftNotifyTaskCount,omitempty"`
	ResponsibleServices *int `json:"responsibleServiceCount,omitempty"`
	// Responsible is nil over v2 and v3.
	Responsible        *int `json:"responsibleInstanceCount,omitempty"`
	Clients            int  `json:"clientCount"`
	Connections        int  `json:"connectionBasedClientCount"`
	EphemeralAddresses int  `json:"ephemeralIpPortClientCount"`
	PersistentAddress  int  `json:"persistentIpPortClientCount"`
	ResponsibleClients int  `json:"responsibleClientCount"`
	// machineMetrics is nil over v3.
	*machineMetrics
	owned naming.Totals
}

// machineMetrics has the load of the machine. Only the memory is measured.
type machineMetrics struct {
	CPU    wire.Double `json:"cpu"`
	Load   wire.Double `json:"load"`
	Memory wire.Double `json:"mem"`
}

func (c call) metrics() metrics {
	t := c.registry.Totals()
	var mem runtime.MemStats
	runtime.ReadMemStats(&mem)
	return metrics{
		statusOnly: statusOnly{c.status()},
		Services:   t.Services, Instances: t.Instances, Subscriptions: t.Subscriptions, Clients: t.Clients,
		Connections: t.Connections, EphemeralAddresses: t.EphemeralAddresses, PersistentAddress: t.Permanent,
		ResponsibleClients: t.OwnedClients, owned: t, machineMetrics: &machineMetrics{Memory: wire.Double(float64(mem.HeapAlloc) / float64(mem.Sys))},
	}
}

func v1Metrics(c call) (any, error) {
	if c.B.API.RemovesDeprecated && !c.B.API.OpensClient {
		return statusOnly{"UP"}, nil
	}
	if !c.B.V1.MetricsOfClients {
		return c.serviceMetrics(), nil
	}
	if text := c.Params.Optional("onlyStatus", "true"); strings.EqualFold(text, "true") {
		return statusOnly{c.status()}, nil
	}
	m := c.metrics()
	m.Responsible = &m.owned.OwnedInstances
	if c.B.V1.MetricsOfServices {
		m.RaftTasks = new(0)
		m.ResponsibleServices = &m.owned.OwnedServices
	}
	if c.B.V1.PeerRoutes && !c.B.V1.PeersSeeServices {
		m.ResponsibleServices = new(0)
		m.Responsible = new(0)
	}
	return m, nil
}

// serviceMetrics counts services and instances. A single server is responsible for all of them.
func (c call) serviceMetrics() any {
	m := c.metrics()
	return struct {
		statusOnly
		Services             int `json:"serviceCount"`
		Instances            int `json:"instanceCount"`
		Tasks                int `json:"raftNotifyTaskCount"`
		ResponsibleServices  int `json:"responsibleServiceCount"`
		ResponsibleInstances int `json:"responsibleInstanceCount"`
		*machineMetrics
	}{m.statusOnly, m.Services, m.Instances, 0, m.owned.OwnedServices, m.owned.OwnedInstances, m.machineMetrics}
}

func v2Metrics(c call) (any, error) {
	only, err := spring.BoxedBoolean.Read(c.Params, "onlyStatus", true)
	if err != nil || only {
		return statusOnly{c.status()}, err
	}
	return c.metrics(), nil
}

func v1PushState(c call) (any, error) {
	detail, detailErr := spring.Boolean.ReadStrict(c.Params, "detail", false)
	reset, resetErr := spring.Boolean.ReadStrict(c.Params, "reset", false)
	if err := cmp.Or(detailErr, resetErr); err != nil {
		return nil, err
	}
	return c.pushState(detail, reset), nil
}

func v1DistroClient(c call) (any, error) {
	address, err := c.Params.All("ip", "port")
	return map[string]string{"responsibleServer": c.owner(strings.Join(address, ":"))}, err
}

func v1LogLevel(c call) (any, error) { return web.TextBody("ok"), c.Params.LogLevel() }
