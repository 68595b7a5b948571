package doctor

import (
	"regexp"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
)

// knownMessages have causes that the requests of doctor do not show. A pattern must not match free text, which can have secrets.
var knownMessages = []struct {
	pattern *regexp.Regexp
	// needsWorkingServer is true for a message that a problem of the server or of the settings also causes.
	needsWorkingServer bool
	title, next        string
}{
	{ // Source: alibaba/nacos#1020, #4049, #4549 and #7707
		pattern: regexp.MustCompile(`(NoSuchMethodError|NoClassDefFoundError|AbstractMethodError|ClassNotFoundException|call the method|did not exist)` +
			`:?\s+('\S+ |Could not initialize class )?` +
			`(com.alibaba.(nacos|cloud|boot)|org.springframework.(cloud|boot)|com.fasterxml|com.google|io.grpc)[\w./$]*`),
		title: "A library is missing, or the versions of two libraries do not fit each other.",
		next: "Find the library of this class with mvn dependency:tree. Keep one nacos-client without nacos-api and nacos-common, " +
			"and use the Spring Boot and Spring Cloud that the starter is made for.",
	},
	{ // Source: alibaba/nacos#11809
		pattern: regexp.MustCompile(`ProxyConnectException|Unable to tunnel through proxy|proxyconnect tcp`),
		title:   "The client connects through a proxy, which fails.",
		next:    "Add the server to -Dhttp.nonProxyHosts or NO_PROXY, or switch off the proxy of the system or the IDE.",
	},
	{ // Source: grpc/grpc-java#9770 and #10853
		pattern: regexp.MustCompile(`UnsupportedAddressTypeException|NameResolver 'unix'`),
		title:   "gRPC lacks its DNS resolver, as in a jar that was merged from several.",
		next:    "Merge the files in META-INF/services too, for example with the ServicesResourceTransformer of maven-shade-plugin.",
	},
	{ // Source: DiskCache, and alibaba/nacos#3479
		pattern: regexp.MustCompile(`failed to (create cache|write cache for dom)`),
		title:   "The client cannot write its cache folder.",
		next:    "Let its user write to ~/nacos, or name another folder with -DJM.SNAPSHOT.PATH.",
	},
	{ // Source: Limiter of the Java client; limiter.go and config_client.go of the Go SDK
		pattern: regexp.MustCompile(`client-side current limit|ConfigQueryRequest is limited`),
		title:   "The client itself refuses more than five reads of a configuration in a second.",
		next:    "Read once and listen to changes. The Go SDK 2.2.4 returns an empty text for such a read: use 2.2.5 or later.",
	},
	{ // Source: ServerListManager, and alibaba/spring-cloud-alibaba#3314
		pattern: regexp.MustCompile(`endpoint is blank`),
		title:   "A client for configurations was created without the address of a server.",
		next:    "Set serverAddr. In Spring, set " + app.ConfigPrefix + "server-addr in bootstrap.yml or in the file with the import.",
	},
	{ // Source: the Go SDK and the Python SDK
		pattern: regexp.MustCompile(`both server ?list +and +endpoint are empty|server configs not found in properties`),
		title:   "A client was created without the address of a server.",
		next:    "Set ServerConfigs in Go, or server_address in Python. Check that the variable or the file with the address is read.",
	},
	{ // Source: NacosConfigService
		pattern: regexp.MustCompile(`\[get-config\] get snapshot ok`), needsWorkingServer: true,
		title: "A read has failed, so the client uses its old copy of the configuration, if it has one.",
		next:  "Look for the reason after \"get from server error\" in its config.log, and restart the application.",
	},
	{ // Source: alibaba/nacos#2060
		pattern: regexp.MustCompile(`There is no content for NacosPropertySource`), needsWorkingServer: true,
		title: "The configuration of a @NacosPropertySource was missing when the application read it.",
		next: "Examine the data id and the group of that annotation. A new configuration is served a moment after its publication, " +
			"so code that publishes and reads at once must wait or listen.",
	},
	{ // Source: alibaba/nacos#5291
		pattern: regexp.MustCompile(`The IPv4 address\("[\w.-]+"\) is incorrect`),
		title:   "A DNS query for the server has failed. After that, client 1.4.1 sends no more heartbeats.",
		next:    "Use client 1.4.2 or later.",
	},
	{ // Source: DefaultParamChecker
		pattern: regexp.MustCompile(`Param '[\w/]+' is illegal(, the param length should not exceed \d+|, illegal characters)?`),
		title:   "A request of the client has an invalid parameter.",
		next:    "Correct that value: it is empty, too long or has an invalid character. Since 2.3, servers check more parameters than before.",
	},
	{ // Source: BindException of Spring Boot
		pattern: regexp.MustCompile(`Failed to bind properties under '[\w.-]*nacos[\w.-]*'( to [\w.]+)?`),
		title:   "Spring cannot use the value of a setting.",
		next:    "Give the setting a value of that type, and check its indentation.",
	},
	{ // Source: NamingUtils.checkInstanceIsLegal and InstanceUtil
		pattern: regexp.MustCompile(`'heart beat interval' must less than 'heart beat timeout'|` +
			`'clusterName' should be characters with only 0-9a-zA-Z-|The weights range from [\d.]+ to [\d.]+`),
		title: "The client cannot register, because its instance has an invalid value.",
		next:  "Correct that value in the settings or the code of the client. Intervals and timeouts are in milliseconds.",
	},
	{ // Source: EphemeralClientOperationServiceImpl. The type stays while a service has no instances, and then no list shows it.
		pattern: regexp.MustCompile(`is (persistent|ephemeral) service, can't register (persistent|ephemeral) instance`), needsWorkingServer: true,
		title: "The client cannot register, because the service has the other type.",
		next:  "Change the setting ephemeral of the client, or remove the instances and delete the service.",
	},
	{ // Source: RaftPeerSet of 1.x, and alibaba/nacos#1056
		pattern: regexp.MustCompile(`unable to find local peer: [\w.:-]+`),
		title:   "A node of the cluster does not find its own address in cluster.conf.",
		next:    "Write this address in cluster.conf, not 127.0.0.1, or set nacos.inetutils.ip-address to the address that is listed there.",
	},
	{ // Source: NettyClientChannelManager of Seata
		pattern: regexp.MustCompile(`can not get cluster name in registry config '[\w.-]+'|no available service 'null' found`),
		title:   "The transaction group of Seata has no cluster.",
		next: "Set " + model.MappingInNacos + "GROUP where config.type of Seata points to. GROUP must be exactly the transaction group: " +
			"a hyphen does not match an underscore. Since Seata 1.1, vgroup_mapping is not read.",
	},
	{
		pattern: regexp.MustCompile(`(?m)UnknownHostException: (Failed to resolve ')?[\w-]+([\s:']|$)|` +
			`(No such host is known|不知道这样的主机。) \([\w-]+\)`), // on Windows
		needsWorkingServer: true,
		title:              "The application asks DNS for a name that may be that of a service.",
		next:               "If it is, put @LoadBalanced on the RestTemplate or WebClient.Builder, or lb:// in the route, and add " + app.LoadBalancerStarter + ".",
	},
	{ // Source: alibaba/spring-cloud-alibaba#517
		pattern: regexp.MustCompile(`(No instances available for |service not found: \w+@@)(localhost|\d+(\.\d+){3})\b`),
		title:   "The load balancer takes the host of a URL for the name of a service.",
		next:    "With @LoadBalanced, write the name of the service in the URL. Call addresses with another RestTemplate.",
	},
	{ // Source: ClientWorker, SecurityProxy, alibaba/nacos#7751 and #12719, and nacos-group/nacos-sdk-go#821
		pattern: regexp.MustCompile(`token (expired|invalid)!|Invalid signature`), needsWorkingServer: true,
		title: "The client keeps a token that the server no longer accepts.",
		next: "Restart and upgrade it. Java clients 2.0.0 to 2.0.3 on one CPU and the Go SDK 2.2.9 do not renew the token. " +
			"Java clients before 2.5.0 keep it after the key of the server has changed.",
	},
	{ // Source: NacosClientAuthServiceImpl, and alibaba/nacos#4723 and #12509
		pattern: regexp.MustCompile(`user not found!|unknown user!`), needsWorkingServer: true,
		title: "The server accepts doctor, but a client sends requests without a valid account.",
		next: "Give the account to each client that code or a library creates. A client that started before the server has no token " +
			"until its next login, in Java up to 5 s later: start it when the server is ready. " +
			"If it happens rarely, use Java client 2.4.2 or later: " +
			"earlier ones can lose the token while they renew it.",
	},
	{ // Source: ClientWorker and ServerHttpAgent of 1.4.1, and alibaba/nacos#6354
		pattern: regexp.MustCompile(`\[sub-server-error\] no right`), needsWorkingServer: true,
		title: "The server accepts doctor, but has refused a read of the client with 403.",
		next: "Check the account of the client and its rights in that namespace. A client that started before the server has no token " +
			"until its next login: start it when the server is ready.",
	},
	{ // Source: alibaba/nacos#8455 and #12288, and nacos-group/nacos-sdk-go#639
		pattern: regexp.MustCompile(`TimeoutException: Waited \d+ milliseconds|error reading server preface`), needsWorkingServer: true,
		title: "The server answers doctor, but the client has got no answer over gRPC.",
		next: "Switch off a VPN or the proxy of the system. If hostname -i is slow, add the name of this machine to its hosts file. " +
			"Otherwise look for a lack of CPU or long garbage collections on both sides.",
	},
}
