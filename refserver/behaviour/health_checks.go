package behaviour

import "time"

// HealthChecks decides how persistent instances are probed and how the results change their health. Ephemeral
// instances, and clusters with an unknown type of checker, are never probed. Services.ManualHealth and
// Services.PersistentHealth decide about setting the health by request.
type HealthChecks struct {
	// Persistent instances are probed.
	// Source: nacos 2.5.1 N/healthcheck/v2/HealthCheckTaskV2.java:110-128.
	Probes bool
	// Ephemeral instances that are registered over HTTP are probed too.
	// Source: nacos 2.5.1 N/core/v2/client/impl/IpPortBasedClient.java:133-141.
	ProbesEphemeral bool
	// Instances with the checker NONE are probed over TCP.
	// Source: nacos 2.5.1 N/healthcheck/v2/processor/HealthCheckProcessorV2Delegate.java:55-61.
	ProbesNone bool
	// One task, with one interval, probes the instances of a cluster of a service. Otherwise one task probes everything
	// that is registered at an address.
	// Source: nacos 1.4.8 N/healthcheck/HealthCheckTask.java:60; 2.5.1
	// N/core/v2/client/impl/IpPortBasedClient.java:133-141.
	TaskPerCluster bool
	// The minimum delay of the first probe. Since 2.5 there is an earlier run that rarely finds instances; it is not
	// copied.
	// Source: nacos 2.5.1 N/healthcheck/v2/HealthCheckTaskV2.java:71-86; measured 1.4.8, 2.0.4, 2.5.1, 3.0.3.
	FirstDelay time.Duration
	// The maximum random addition to FirstDelay. Real servers add up to 5 s, but mostly short times; only these are copied,
	// to make runs comparable.
	// Source: as FirstDelay; measured: one in three below 0.6 s.
	FirstSpread time.Duration
	// The switch check turns probes off.
	// Source: nacos 2.5.1 N/healthcheck/v2/HealthCheckTaskV2.java:153-161.
	ObeysCheckSwitch bool
	// A cluster can name one port that is probed for all of its instances.
	// Source: nacos 2.5.1 N/core/v2/metadata/ClusterMetadata.java:35-44.
	ObeysCheckPort bool
	// The timeout of a connect, and of each read from a database.
	// Source: nacos 2.5.1 N/healthcheck/v2/processor/TcpHealthCheckProcessor.java:62,
	// N/misc/HttpClientManager.java:164-171.
	Timeout time.Duration
	// The timeout of each read from an HTTP endpoint. It is configured as 500 ms, but checked only every second.
	// Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3: 0.5 to 1.5 s, endpoints that take 0.7 s stay healthy.
	AnswerTimeout time.Duration
	// A refused TCP connection makes an instance unhealthy after one check. Otherwise it counts like a timeout.
	// Source: nacos 2.5.1 N/healthcheck/v2/processor/TcpHealthCheckProcessor.java:200-203.
	RefusedAtOnce bool
	// A TCP probe needs data from the instance, not only a connection.
	// Source: nacos 2.5.1 N/healthcheck/v2/processor/TcpHealthCheckProcessor.java:181-214 (it does not).
	ReadsTCP bool
	// An HTTP probe succeeds on the status that the cluster expects, not on 200.
	// Source: nacos 2.5.1 N/healthcheck/v2/processor/HttpHealthCheckProcessor.java:127-171.
	ObeysExpectedCode bool
	// An HTTP probe that is answered with 503, or with 302 without a target, counts like a timeout. Otherwise it makes an
	// instance unhealthy after one check.
	// Source: nacos 2.5.1 N/healthcheck/v2/processor/HttpHealthCheckProcessor.java:127-171.
	BusyCounts bool
	// An HTTP probe fails on status 205. On all lines it fails on 204 and 304, because the HTTP library needs a body.
	// Source: measured 2.5.1, 3.0.3.
	ResetContentCounts bool
	// HTTP probes follow redirects, and only a redirect loop fails. Otherwise every redirect fails; 301, 303, 307 and
	// 308 do so even without a target.
	// Source: measured 2.5.1, 3.0.3.
	FollowsRedirects bool
	// An HTTP connect timeout makes an instance unhealthy after one check.
	// Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3.
	DeafAtOnce bool
	// A failed GET is repeated once, and only the second result counts: at once after a connection reset, and after 1 s
	// or the time of Retry-After after 429 and 503.
	// Source: measured 3.0.3, whose HTTP library does so; older ones do not, nor does that of 3.2.2 after 429.
	Repeats bool
	// HTTP probes accept gzip. Source: measured 1.4.8; later ones do not.
	AcceptsGzip bool
	// The header Connection of HTTP probes. Source: measured.
	ConnectionHeader string
	// A change of health needs as many equal results in a row as the switch healthCheckTimes says. Otherwise one is enough.
	// Source: nacos 2.5.1 N/healthcheck/v2/processor/HealthCheckCommonV2.java:102.
	ObeysCheckTimes bool
	// Check counters survive a change of health and a re-registration.
	// Source: nacos 1.4.8 N/healthcheck/HealthCheckStatus.java; 2.5.1
	// N/core/v2/client/impl/IpPortBasedClient.java:112-128.
	CountsSurvive bool
	// The first successful check is pushed although nothing changed.
	// Source: nacos 1.4.8 N/healthcheck/HealthCheckCommon.java:147-160, N/core/Instance.java:56.
	AnnouncesFirstPass bool
	// Instances are removed when they turn unhealthy.
	// Source: nacos 2.5.1 N/healthcheck/v2/processor/HealthCheckCommonV2.java:145.
	RemovesUnhealthy bool
	// A change of health is persisted.
	// Source: nacos 2.5.1 N/healthcheck/v2/PersistentHealthStatusSynchronizer.java:42-47.
	StoresHealth bool
	// Equal results count although other results came between them. Source: measured 2.3.2, 3.1.0 (they do not).
	CountsAddUp bool
	// A stored change of health removes the metadata of the instance. Source: measured 2.3.2, 3.1.0 (it does not).
	LosesMetadata bool
	// The settings of the first cluster apply to the whole service. Source: measured 2.3.2, 3.1.0 (they do not).
	SharesSettings bool
}
