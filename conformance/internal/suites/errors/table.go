package errors

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// operation returns a valid request. The service of the instance exists, the other one does not.
type operation func(v *api.Version, i api.Instance, other api.Service) api.Request

// operations are the requests that the table makes invalid, by name.
var operations = map[string]operation{
	"create-service": func(v *api.Version, _ api.Instance, other api.Service) api.Request {
		return v.CreateService(other, nil)
	},
	"update-service": func(v *api.Version, i api.Instance, _ api.Service) api.Request {
		return v.UpdateService(i.Service, map[string]string{"protectThreshold": "0"})
	},
	"get-service":    func(v *api.Version, i api.Instance, _ api.Service) api.Request { return v.GetService(i.Service) },
	"delete-service": func(v *api.Version, i api.Instance, _ api.Service) api.Request { return v.DeleteService(i.Service) },
	"register": func(v *api.Version, i api.Instance, other api.Service) api.Request {
		i.Service = other
		return v.Register(i)
	},
	"update-instance": func(v *api.Version, i api.Instance, _ api.Service) api.Request { return v.Update(i) },
	"get-instance":    func(v *api.Version, i api.Instance, _ api.Service) api.Request { return v.GetInstance(i) },
	"update-metadata": func(v *api.Version, i api.Instance, _ api.Service) api.Request {
		return v.UpdateMetadata(i.Service, "a=1", i)
	},
	"set-switch": func(v *api.Version, _ api.Instance, _ api.Service) api.Request {
		return v.SetSwitch("noSuchSwitch", "1")
	},
}

// invalid is a request with an invalid parameter, which is left out if it has no value.
type invalid struct {
	operation, parameter, value string
	// text is a part of the error.
	text string
}

// step is the name of the request in recordings.
func (r invalid) step() string {
	if r.value == "" {
		return r.operation + " without " + r.parameter
	}
	return r.operation + " with " + r.parameter + "=" + shorten(r.value)
}

// creates reports whether the request would create a service with a name if it were accepted.
func (r invalid) creates() bool {
	return (r.operation == "create-service" || r.operation == "register") && (r.parameter != "serviceName" || r.value != "")
}

func shorten(value string) string {
	if len(value) > 20 {
		return fmt.Sprintf("%s… (%d characters)", value[:5], len(value))
	}
	return value
}

func (r invalid) request(v *api.Version, i api.Instance, other api.Service) api.Request {
	request := operations[r.operation](v, i, other).Without(r.parameter)
	if r.value != "" {
		request = request.With(r.parameter, r.value)
	}
	return request
}

// table has the invalid requests by requirement. Registrations with invalid parameters are in the area lifecycle.
var table = []struct {
	requirement string
	requests    []invalid
}{
	{"missing-parameter", []invalid{
		missing("create-service", "serviceName"), missing("update-service", "serviceName"), missing("get-service", "serviceName"),
		missing("delete-service", "serviceName"), missing("update-instance", "serviceName"), missing("update-instance", "ip"),
		missing("update-instance", "port"), missing("get-instance", "serviceName"), missing("get-instance", "ip"),
		missing("get-instance", "port"), missing("update-metadata", "serviceName"), missing("update-metadata", "metadata"),
		missing("set-switch", "entry"), missing("set-switch", "value"),
	}},
	{"characters", []invalid{
		illegal("create-service", "serviceName", "a b", "serviceName"), illegal("create-service", "serviceName", "a服务", "serviceName"),
		illegal("create-service", "groupName", "a b", "group"), illegal("create-service", "namespaceId", "a.b", "namespaceId/tenant"),
		illegal("get-service", "serviceName", "a b", "serviceName"), illegal("get-instance", "ip", "not an ip", "ip"),
		illegal("update-instance", "clusterName", "a b", "cluster"),
	}},
	{"lengths", []invalid{
		tooLong("create-service", "serviceName", 512, "serviceName"), tooLong("create-service", "groupName", 128, "group"),
		tooLong("create-service", "namespaceId", 64, "namespaceId/tenant"), tooLong("update-instance", "clusterName", 64, "cluster"),
		tooLong("get-instance", "ip", 128, "ip"),
		{"create-service", "metadata", "k=" + strings.Repeat("v", 1024), longerThan("Metadata", 1024)},
		{"update-instance", "metadata", "k=" + strings.Repeat("v", 1024), longerThan("Metadata", 1024)},
	}},
	{"ports", []invalid{
		{"update-instance", "port", "65536", portText}, {"update-instance", "port", "-1", portText}, {"get-instance", "port", "http", portText},
	}},
	{"metadata", []invalid{
		{"create-service", "metadata", "abc", "metadata format incorrect:abc"}, {"update-instance", "metadata", "abc", "metadata format incorrect:abc"},
	}},
	{"numbers", []invalid{
		{"create-service", "protectThreshold", "half", "half"}, {"register", "weight", "heavy", "heavy"},
	}},
}

const portText = "Param 'port' is illegal, the value should be between 0 and 65535."

func missing(operation, parameter string) invalid {
	return invalid{operation, parameter, "", "'" + parameter + "'"}
}

func illegal(operation, parameter, value, name string) invalid {
	return invalid{operation, parameter, value, fmt.Sprintf("Param '%s' is illegal, illegal characters should not appear in the param.", name)}
}

// tooLong returns a request with one character more than allowed.
func tooLong(operation, parameter string, most int, name string) invalid {
	return invalid{operation, parameter, strings.Repeat("x", most+1), longerThan(name, most)}
}

func longerThan(name string, most int) string {
	return fmt.Sprintf("Param '%s' is illegal, the param length should not exceed %d.", name, most)
}
