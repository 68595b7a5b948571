package behaviour

// Metrics decides which of Nacos' own metrics are exposed to Prometheus. Those of the Java virtual machine, of
// libraries and of the database are not exposed.
type Metrics struct {
	// The gauges of nacos_monitor as module.name, separated by blanks. Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3.
	Gauges string
	// Each module of a connection has a gauge longConnection.
	// Source: nacos 2.5.1 core/src/main/java/com/alibaba/nacos/core/remote/ConnectionManager.java:254-266; measured
	// 3.0.3 (none before).
	ModuleConnections bool
	// The names of the timers in nacos_timer_seconds about configurations, separated by blanks.
	// Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3.
	ConfigTimers string
	// Subscriptions and registrations are counted by client protocol. Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3.
	Shares bool
	// gRPC calls are counted and timed. Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3.
	Calls bool
	// The prefix of the metrics of Raft groups, empty for none. Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3.
	Raft string
	// The metrics of HTTP requests have the label error, and no names of handled exceptions.
	// Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3.
	LabelsErrors bool
	// The label uri of requests to unknown paths, and of other requests that ended before a controller.
	// Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3.
	UnknownPath, OtherPath string
}

// gauges of lines 1.4 and on, of 2.0 and on, and of 2.5 and on.
const (
	gauges14 = "config.configCount config.dumpTask config.getConfig config.longPolling config.notifyTask config.publish " +
		"naming.avgPushCost naming.failedPush naming.httpHealthCheck naming.ipCount naming.leaderStatus naming.maxPushCost " +
		"naming.serviceCount naming.tcpHealthCheck naming.totalPush"
	gauges20 = gauges14 + " config.notifyClientTask naming.mysqlHealthCheck naming.subscriberCount " +
		"naming.totalPushCostForAvg naming.totalPushCountForAvg"
	gauges25 = gauges20 + " config.fuzzySearch core.longConnection naming.emptyPush " +
		"naming.pushPendingTaskCount naming.serviceChangedEventQueueSize naming.serviceSubscribedEventQueueSize"
)

func metrics25() Metrics {
	return Metrics{
		Gauges: gauges25, ModuleConnections: true, ConfigTimers: "dumpRt readConfigRt writeConfigRt", Shares: true, Calls: true, Raft: "nacos_monitor",
		UnknownPath: "/**", OtherPath: "root",
	}
}

func metrics14() Metrics {
	return Metrics{Gauges: gauges14 + " naming.mysqlhealthCheck", ConfigTimers: "notifyRt", UnknownPath: "/**", OtherPath: "root"}
}

func metrics20() Metrics {
	return Metrics{Gauges: gauges20 + " config.longConnection", UnknownPath: "/**", OtherPath: "root"}
}

func metrics30() Metrics {
	m := metrics25()
	m.Raft = "nacos_monitor_summary"
	m.LabelsErrors = true
	m.UnknownPath = "NOT_FOUND"
	m.OtherPath = "UNKNOWN"
	return m
}
