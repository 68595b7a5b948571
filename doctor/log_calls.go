package doctor

import (
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
)

const (
	loggedAddress = `(\[[\da-f:]+\]|[\w.-]+):(\d+)\b`
	connectError  = `(?:[Cc]onnect(?:ion)? (?:refused|timed out)|No route to host|(?:Network|Host) is unreachable|拒绝连接|连接超时)`
	// errorDetail is what Java and Netty add to a connectError.
	errorDetail = `(?:: no further information|: getsockopt|: connect| after \d+ ms| \((?:Host unreachable|` + connectError + `)\))?`
)

// failedConnections match a connection that was not established, and have its host and its port.
var failedConnections = []*regexp.Regexp{
	regexp.MustCompile(connectError + errorDetail + `(?:: [\w.-]*/| \()` + loggedAddress),                     // Netty, .NET
	regexp.MustCompile(`ailed to connect to (?:server )?[\w.-]*/` + loggedAddress),                            // OkHttp, Dubbo
	regexp.MustCompile(`Connect to (?:https?://)?` + loggedAddress + `(?: \[\S+\])? (?:failed|timed out)`),    // Apache HttpClient
	regexp.MustCompile(`"https?://` + loggedAddress + `[^"\s]*": ` + connectError),                            // RestTemplate
	regexp.MustCompile(`dial tcp ` + loggedAddress + `: `),                                                    // Go
	regexp.MustCompile(`connect E(?:CONNREFUSED|TIMEDOUT|HOSTUNREACH|NETUNREACH) ` + loggedAddress),           // Node.js
	regexp.MustCompile(`host='([\w.-]+)', port=(\d+)\): Max retries .*(?:NewConnection|ConnectTimeout)Error`), // Python
}

// failedCalls match such a connection behind a load balancer, and have the name of the service.
var failedCalls = []*regexp.Regexp{
	regexp.MustCompile(connectError + errorDetail + ` executing [A-Z]+ https?://([\w-]+)/`), // Feign
	regexp.MustCompile(`request for "https?://([\w-]+)/[^"\s]*": ` + connectError),          // RestTemplate
}

// loggedCalls looks for failed connections to instances. It quotes nothing, because URLs can have secrets.
func (r *Report) loggedCalls(log clientLog, instances []instance) {
	failed := map[string]bool{}
	for _, pattern := range failedConnections {
		for _, parts := range pattern.FindAllStringSubmatch(string(log), -1) {
			failed[parts[1]+":"+parts[2]] = true
		}
	}
	if listed := lists.Filter(instances, func(i instance) bool { return failed[i.address] }); len(listed) > 0 {
		r.addUncertain("instance-address", "The client has found instances, but could not connect to their addresses.",
			"The log has a failed connection to "+lists.Enumerate(listed)+".", addressAdvice)
		return
	}
	for _, pattern := range failedCalls {
		if parts := log.last(pattern); parts != nil && !strings.EqualFold(parts[1], "localhost") {
			r.addUncertain("instance-address", "If "+parts[1]+" is a service, the client could not connect to the address of an instance.",
				"The log has a failed connection for http://"+parts[1]+".",
				"Examine it with --service "+parts[1]+" --dial-instances. "+addressAdvice)
		}
	}
}
