package behaviour

import "time"

// line14 returns Nacos 1.4 as differences from 2.0: services own instances, and HTTP is the only transport.
func line14() Behaviour {
	b := line20()
	b.Server.Version = "1.4.8"
	b.Registration.ObeysGenerator = true
	b.Framework.WrapsUploadErrors = false
	b.Framework.JSONSource = streamUtils
	b.Server.GRPC = false
	b.beats14()
	b.instances14()
	b.services14()
	b.http14()
	b.pushes14()
	b.checks14()
	b.Durable.Model = oldModel
	b.Upgrade = Upgrade{}
	b.Raft = Raft{
		ClusterGroups: "naming_persistent_service",
		InstanceGroup: "naming_persistent_service", ServiceGroup: "naming_persistent_service", MetadataGroup: "naming_persistent_service",
		ConfigTimeout: 5 * time.Second, NamingTimeout: 10 * time.Second, StaleLeader: 7 * time.Second,
	}
	b.Config = config14()
	b.ConfigHTTP = configHTTP14()
	b.Metrics = metrics14()
	b.Operations = Operations{
		RemovesMembers: true, RemovesQuietly: true, QueriesDerby: true, BecomesReady: true, ObeysSwitches: true, ChecksSwitches: true,
	}
	b.Auth = auth14()
	b.Cluster = cluster14()
	return b
}

func (b *Behaviour) checks14() {
	c := &b.HealthChecks
	c.TaskPerCluster = true
	c.CountsSurvive = true
	c.AnnouncesFirstPass = true
	c.AcceptsGzip = true
	c.StoresHealth = false
}

func (b *Behaviour) beats14() {
	h := &b.Heartbeat
	h.ChecksServices = true
	h.ExpiryNeedsAddress = true
	h.KnowsPersistent = true
	h.ComparesCluster = true
	h.FullBeatUsesOwnService = false
	h.FullBeatNeedsAddress = true
	h.FullBeatNullMetadata = true
	h.OperationalTimeouts = false
	h.InvalidTimeoutIsZero = false
	h.OperationalInterval = false
	h.InvalidIntervalIsZero = false
	h.SkipKey = ""
	h.ServiceExempts = false
	h.LightBeatFlagOnUnknown = false
	h.ChecksParameters = false
	h.NullBeatFails = false
}

func (b *Behaviour) instances14() {
	r := &b.Registration
	r.ReplacesAcrossClusters = false
	r.ExclusiveKinds = false
	r.SharesBeats = true
	r.KeepsHealth = true
	r.KeepsID = true
	r.SmallIDs = true
	r.Apps = true
	r.LeastWeight = 0.01
	r.MostWeight = 10000
	b.Deregister.ComparesCluster = true
	b.Deregister.VainChanges = true
	m := &b.Metadata
	m.Operational = false
	m.Overlays = false
	m.OutlivesService = false

	v := &b.View
	v.Cached = false
	v.KindOfInstance = true
	v.DetailOfCluster = true
	v.AssumesEphemeral = false
	v.ProtectionNeedsMetadata = false
	v.NegativeThresholdIsZero = false
	v.HealthyOnlyBeforeProtection = false
	v.CountsDisabled = true
}

func (b *Behaviour) services14() {
	s := &b.Services
	s.V1CreatesPersistent = false
	s.KindOutlivesInstances = false
	s.DeleteNeedsEmpty = false
	s.DeleteWithdraws = true
	s.RefusesAsArgument = true
	s.NameSyntax = `[0-9a-zA-Z@.:_-]+`
	s.ClusterSyntax = `[0-9a-zA-Z-]+`
	s.KeepsClusters = true
	s.ManualHealth = true
	s.ListsGroupless = true

	c := &b.Cleaning
	c.ClientExpiry = 0
	c.EmptyServiceInitial = 50 * time.Second
	c.EmptyServicePeriod = 30 * time.Second
	c.EmptyServiceExpiry = 0
	c.EmptyServicePasses = 5
}

func (b *Behaviour) http14() {
	h := &b.HTTP
	h.ReadsPostForms = false
	h.ServesEarlyV2 = false
	h.ServesLoader = false
	h.AcceptsDom = true
	h.NamesMethodParameters = true
	h.TellsCharset = false
	h.SecuresAnswers = true
	h.ExplainsUnacceptable = false
	h.UnreadableAccept = 0

	b.V1 = V1{
		ClassicLists: true, ClassicWrites: true, StatusesNeedService: true, BatchNeedsTargets: true,
		SelectorTypeFirst: true, ClassicServiceLists: true, NamesMember: "services", UnknownNamespaceFails: true,
		SubscribersOfPrefix: true, ClassicCatalog: true, KeepsSeparators: true, MetricsOfServices: true, PushPackets: true, RaftServices: true,
		BatchSwitch: true, PeerRoutes: true, PeersSeeServices: true, DomRoutes: true,
	}
	b.Texts = Texts{
		ServiceExists: "specified service already exists, serviceName : %s",
		DeleteUnknown: "specified service not exist, serviceName : %s",
		GetUnknown:    "service %[2]s is not found!",
		BadService:    "dom name can only have these characters: 0-9a-zA-Z-._:, current: %s",
		BadCluster:    "cluster name can only have these characters: 0-9a-zA-Z-, current: %s",
		NoService:     "no service %s found!",
		PatchUnknown:  "instance not found",
		StillChecked:  "health check is still working, service: %s",
	}
}

func (b *Behaviour) pushes14() {
	p := &b.Push
	p.Delay = time.Second
	p.Tick = time.Millisecond
	p.OnFirstSubscribe = false
	p.Retries = false
	p.StopsWithSwitch = false
	p.SubscriberClusters = true
	d := &b.Datagrams
	d.NeedsAddress = true
	d.Pollers = true
	d.PollerPeriod = 20 * time.Second
	b.View.ReadersCacheLess = true
}
