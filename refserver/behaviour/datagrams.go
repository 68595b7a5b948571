package behaviour

import "time"

// Datagrams decides how subscribers without a connection get pushes over UDP.
type Datagrams struct {
	// Subscribers over HTTP get pushes. Otherwise everyone who names a port is listed as a subscriber, but gets none.
	// Source: nacos 3.2.0 N/core/InstanceOperatorClientImpl.java:190-201 (they get none); not measured.
	Pushes bool
	// A datagram that is not acknowledged for this long is sent again or given up.
	// Source: nacos 2.5.1 N/constants/Constants.java:71-76; measured 1.4.8, 2.5.1.
	AckTimeout time.Duration
	// The maximum number of times that a datagram is sent.
	// Source: nacos 2.5.1 N/remote/udp/UdpConnector.java:133-183; measured 1.4.8, 2.5.1.
	Sends int
	// A datagram contains the instance list as text. Otherwise it contains it as an object.
	// Source: nacos 2.5.1 N/push/UdpPushService.java:180-193; measured 1.4.8, 2.5.1.
	ListAsText bool
	// Datagrams of at least this many bytes are compressed.
	// Source: nacos 2.5.1 N/push/UdpPushService.java:180-193; measured 1.4.8, 2.5.1.
	CompressFrom int
	// Clients whose version has only a major number get no pushes.
	// Source: nacos 1.4.8 N/push/ClientInfo.java:35-110, 2.0.4 N/push/v1/ClientInfo.java:36-55 (their parser finds no
	// version, 2.0.4 fails); nacos 2.5.1 N/push/ClientInfo.java:35-60.
	NeedsMinorVersion bool
	// Only readers with a valid address become subscribers, listed by their resolved ip. A real 1.4.8 that cannot
	// resolve a name breaks the subscribers of that service; this is not copied.
	// Source: nacos 1.4.8 N/controllers/InstanceController.java:672-687; measured 1.4.8, 2.5.1.
	NeedsAddress bool
	// The client version 1.2.3.x sorts before 1.2.3. Source: measured 2.5.1 (it does not), 2.5.5 and 3.0.3 (with a newer parser).
	SnapshotsAreOlder bool
	// A client that polls a service is a subscriber, identified by address, clusters and agent, until it stops polling
	// for the time of the switch defaultPushCacheMillis. Otherwise an address is one client that subscribes to
	// services.
	// Source: nacos 1.4.8 N/push/PushService.java:137-142, 218-308, 479-489; nacos 2.5.1
	// N/core/InstanceOperatorClientImpl.java:179-187.
	Pollers bool
	// The interval at which subscribers that stopped polling are removed. No subscriber gets pushes before the first
	// removal.
	// Source: nacos 1.4.8 N/push/PushService.java:101-107.
	PollerPeriod time.Duration
}
