package doctor

import (
	"cmp"
	"net"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"

	"golang.org/x/net/http/httpproxy"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
)

// checkEnvironment looks for variables that change what a client does. The client may be started with others, so all findings are notes.
func (x *examination) checkEnvironment() {
	if x.target.Dial != nil { // the clients of such a network do not run on this machine
		return
	}
	host, _, _ := net.SplitHostPort(x.target.HTTP)
	properties := javaProperties()
	x.proxyOfJava(host, properties)
	x.replacedNamespace(properties)
	if !x.isJava { // Java does not read these variables
		x.proxyVariables(host)
	}
}

// javaProperties returns the options -Dname=value in the variables that Java or its usual start scripts read.
func javaProperties() map[string]string {
	properties := map[string]string{}
	for _, variable := range []string{"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "JAVA_OPTS", "_JAVA_OPTIONS"} {
		for option := range strings.FieldsSeq(os.Getenv(variable)) {
			name, value, _ := strings.Cut(option, "=")
			properties[strings.Trim(name, `"'`)] = strings.Trim(value, `"'`)
		}
	}
	return properties
}

// proxyOfJava includes the proxy for HTTPS, which gRPC also uses without TLS. Source: ProxyDetectorImpl of grpc-java.
func (x *examination) proxyOfJava(host string, properties map[string]string) {
	matchesHost := func(pattern string) bool {
		matches, _ := path.Match(pattern, host) // a pattern that is not valid matches nothing
		return matches
	}
	if isLoopback(host) || slices.ContainsFunc(strings.Split(properties["-Dhttp.nonProxyHosts"], "|"), matchesHost) {
		return
	}
	options := lists.Filter([]string{"-Dhttp.proxyHost", "-Dhttps.proxyHost", "-DsocksProxyHost"}, func(name string) bool { return properties[name] != "" })
	if len(options) > 0 {
		x.addUncertain("client-proxy", "Java clients connect through a proxy, which doctor has not used.",
			"The Java options in the environment have "+lists.Enumerate(options)+".", "Add "+host+" to -Dhttp.nonProxyHosts, or remove the proxy.")
	}
}

// proxyVariables does not print the proxy, whose URL can have a password.
func (x *examination) proxyVariables(host string) {
	settings := httpproxy.FromEnvironment()
	settings.HTTPProxy = cmp.Or(settings.HTTPProxy, settings.HTTPSProxy) // gRPC uses the second one
	proxy, _ := settings.ProxyFunc()(&url.URL{Scheme: "http", Host: x.target.HTTP})
	if proxy != nil {
		x.addUncertain("client-proxy", "Clients in Go and Python connect through a proxy, which doctor has not used.",
			"HTTP_PROXY or HTTPS_PROXY is set, and NO_PROXY does not have "+host+".", "Add "+host+" to NO_PROXY and no_proxy, or remove the proxy.")
	}
}

// replacedNamespace looks for values that win over the namespace in the settings. Source: InitUtils, ParamUtil and TenantUtil.
func (x *examination) replacedNamespace(properties map[string]string) {
	const variable = "ALIBABA_ALIWARE_NAMESPACE"
	for _, source := range []struct{ name, value, purpose string }{
		{variable, os.Getenv(variable), "services and configurations"},
		{"-Dtenant.id", properties["-Dtenant.id"], "services and configurations"},
		{"-Dnamespace", properties["-Dnamespace"], "services"},
	} {
		if source.value != "" && source.value != x.Namespace {
			x.addUncertain("namespace", "The environment replaces the namespace of Java clients for "+source.purpose+".",
				source.name+" is "+source.value+".", "Remove it, or examine that namespace with --namespace.")
		}
	}
}
