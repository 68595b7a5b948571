package behaviour

import "time"

// Cluster decides how the members of a cluster watch each other and share their data. A single server ignores it. C/
// stands for core/src/main/java/com/alibaba/nacos/core/.
type Cluster struct {
	// Instances are shared service by service, and a service belongs to one member. Otherwise they are shared client by client.
	// Source: nacos 1.4.8 N/core/DistroMapper.java:83-141; 2.5.1 N/web/DistroIpPortTagGenerator.java.
	SharesServices bool
	// The delay between a change and its message to the other members.
	// Source: nacos 2.5.1 C/distributed/distro/DistroConstants.java:24-68; measured 1.4.8, 2.5.1, 3.0.3.
	SyncDelay time.Duration
	// The delay before a failed message is sent again. Source: as SyncDelay.
	SyncRetryDelay time.Duration
	// Changes are sent only to members that are UP. They wait for the others.
	// Source: nacos 2.5.1 N/consistency/ephemeral/distro/v2/DistroClientTransportAgent.java:213.
	SyncNeedsUp bool
	// The interval at which a member compares the instances that it is responsible for with those of the others.
	// Source: as SyncDelay.
	VerifyPeriod time.Duration
	// The delay before a starting member asks for all instances again, if no other member answered. Source: as SyncDelay.
	LoadRetryDelay time.Duration
	// A change is accepted from any member. Otherwise only from the one that is responsible for it: then lists stay complete
	// when a partition ends.
	// Source: nacos 2.5.1 N/consistency/ephemeral/distro/v2/DistroClientDataProcessor.java:139-156; measured 2.5.1.
	TakesForeignChanges bool
	// A starting member is responsible for its part of the instances before clients can reach it, so that it removes live ones if
	// its start takes long. Source: measured 3.0.3.
	OwnsWhileStarting bool
	// Writes of v1 go to the member that is responsible. Source: nacos 2.5.1 N/web/DistroFilter.java:75-150.
	ForwardsV1 bool
	// Writes of v2 and v3 go to the member that is responsible. Otherwise other members keep such instances for themselves.
	// Source: nacos 2.5.1 N/web/NamingConfig.java:31-71 (they do not); measured 2.5.1, 3.0.3; for 3.2.4 alibaba/nacos#15262.
	ForwardsV2 bool
	// How long a forwarded request may take. Source: nacos 2.5.1 N/web/DistroFilter.java:62-64.
	ForwardTimeout time.Duration
	// The errors for a forwarded request whose member refused the connection, did not accept it, did not answer, or ended, for
	// which the first one is the default. Source: measured 1.4.8, 2.5.1, 3.0.3.
	RefusedText, ConnectTimeoutText, ReadTimeoutText, ResetText string

	// The delay of the first report to another member, and the interval of further ones, which go to one member at a time.
	// Source: nacos 2.5.1 C/cluster/ServerMemberManager.java:490-717.
	ReportInitial, ReportPeriod time.Duration
	// The interval of reports to all members that are not UP, 0 for none. Source: as ReportInitial.
	DownReportPeriod time.Duration
	// How long a report may take, and how long to a member that is not UP, 0 for the same.
	// Source: nacos 1.4.8 common/src/main/java/com/alibaba/nacos/common/http/DefaultHttpClientFactory.java:28-38; 2.5.1
	// C/cluster/remote/ClusterRpcClientProxy.java:62.
	ReportTimeout, ConnectTimeout time.Duration
	// A report without answer counts as a failure. Otherwise it ends the connection, and reports fail without one.
	// Source: nacos 1.4.8 C/cluster/MemberUtil.java:124-151; 2.5.1 C/cluster/ServerMemberManager.java:550-717.
	TimeoutFails bool
	// A member that refuses connections is DOWN at once. Source: as TimeoutFails; measured 1.4.8, 2.5.1.
	RefusedIsDown bool
	// A member is DOWN after more than this number of failures in a row, and SUSPICIOUS before. Source: as TimeoutFails.
	MaxFailures int
	// A new member is UP before its first report. Otherwise it is DOWN.
	// Source: nacos 1.4.8 C/cluster/ServerMemberManager.java:309-318; 2.5.1 C/cluster/ServerMemberManager.java:392-399.
	StartsUp bool

	// Members compare their copies with the responsible member and repair them. Otherwise copies are renewed as they are.
	// Source: nacos 2.5.1 C/distributed/distro/task/verify/DistroVerifyTimedTask.java:67.
	Verifies bool
	// A message that has not reached a member is sent again. Source: as SyncDelay.
	RetriesSync bool
	// A starting member gets all instances from another one. Source: measured 3.0.3.
	LoadsSnapshot bool
	// The removal of an instance reaches the other members. Source: measured 1.4.8, 2.5.1, 3.0.3.
	SyncsRemovals bool
	// Copies have the weight and metadata of their instances. Source: measured 2.5.1.
	SyncsAttributes bool
	// The copy of a client ends when no member has renewed it for as long as clients may be silent.
	// Source: nacos 2.5.1 N/core/v2/client/manager/impl/ConnectionBasedClientManager.java:133-142; measured 2.5.1.
	CopiesExpire bool
	// Members are sorted before the responsible one is chosen. Otherwise each puts itself first, and they disagree.
	// Source: nacos 2.5.1 N/core/DistroMapper.java:78-138.
	SortsOwners bool
	// The others take over the instances of a member that is DOWN. Source: as SortsOwners.
	TakesOver bool
	// Changes of ephemeral instances that come from other members are pushed to subscribers. Source: measured 2.5.1.
	PushesRemoteChanges bool
	// Listeners are told of configurations that were written at other members. Source: measured 2.5.1.
	NotifiesRemoteChanges bool
	// A durable write fails without a majority. Otherwise the member acknowledges it and applies it to its own memory only.
	// Source: measured 1.4.8, 2.5.1.
	NeedsMajority bool
	// A member keeps its log when it stops. Otherwise durable writes are lost when a majority restarts. Source: measured 2.5.1.
	KeepsLog bool
	// A member applies the durable writes that it missed while it was cut off or down. Source: measured 1.4.8, 2.5.1.
	AppliesMissedWrites bool
	// Compare-and-set of a configuration sees the writes of all members. Otherwise only those that have reached this one.
	// Source: measured 2.5.1.
	SharedCAS bool
	// How long a member waits before it applies a durable write of another one, and when it applies it again, 0 for never.
	// Source: measured 1.4.8, 2.5.1, 3.0.3.
	ApplyDelay, ApplyAgainAfter time.Duration
	// The member list shows the elected leader. Otherwise each member shows itself. Source: measured 1.4.8, 2.5.1, 3.0.3.
	ShowsLeader bool
}

// Faster returns the decisions with all times of members among themselves n times shorter.
func (c Cluster) Faster(n int) Cluster {
	for _, d := range []*time.Duration{
		&c.SyncDelay, &c.SyncRetryDelay, &c.VerifyPeriod, &c.LoadRetryDelay, &c.ForwardTimeout, &c.ReportInitial, &c.ReportPeriod,
		&c.DownReportPeriod, &c.ReportTimeout, &c.ConnectTimeout,
	} {
		*d /= time.Duration(n)
	}
	return c
}

func cluster25() Cluster {
	return Cluster{
		SyncDelay: time.Second, SyncRetryDelay: 3 * time.Second, SyncNeedsUp: true, VerifyPeriod: 5 * time.Second,
		LoadRetryDelay: 30 * time.Second, TakesForeignChanges: true, OwnsWhileStarting: true, ForwardsV1: true,
		ForwardTimeout:     2 * time.Second,
		RefusedText:        "org.apache.http.conn.HttpHostConnectException: Connect to {address} [/{host}] failed: Connection refused",
		ConnectTimeoutText: "org.apache.http.conn.ConnectTimeoutException: Connect to {address} [/{host}] failed: Connect timed out",
		ReadTimeoutText:    "java.net.SocketTimeoutException: Read timed out",
		ReportInitial:      5 * time.Second, ReportPeriod: 2 * time.Second, DownReportPeriod: 5 * time.Second, ReportTimeout: 3 * time.Second,
		MaxFailures: 3, StartsUp: true,
		Verifies: true, RetriesSync: true, LoadsSnapshot: true, SyncsRemovals: true, SyncsAttributes: true, CopiesExpire: true,
		SortsOwners: true, TakesOver: true, PushesRemoteChanges: true, NotifiesRemoteChanges: true,
		NeedsMajority: true, KeepsLog: true, AppliesMissedWrites: true, SharedCAS: true, ShowsLeader: true,
	}
}

func cluster14() Cluster {
	c := cluster25()
	c.SharesServices = true
	c.SyncDelay = 2 * time.Second
	c.SyncRetryDelay = 7 * time.Second
	c.SyncNeedsUp = false
	c.ResetText = "java.net.SocketException: Connection reset"
	c.DownReportPeriod = 0
	c.ConnectTimeout = 5 * time.Second
	c.TimeoutFails = true
	c.RefusedIsDown = true
	c.StartsUp = false
	return c
}

func cluster30() Cluster {
	c := cluster25()
	c.RefusedText = "org.apache.hc.client5.http.HttpHostConnectException: Connect to http://{address} [/{host}] failed: Connection refused"
	c.ConnectTimeoutText = "org.apache.hc.client5.http.ConnectTimeoutException: Connect to http://{address} [/{host}] failed: Connect timed out"
	return c
}
