package orders_test

import (
	"context"
	"crypto/tls"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/config"
	"github.com/nacos-tck/nacos-tck/refserver/naming"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// The manual refers to "go doc" for package refserver, so it shows all names that were not deprecated.

func _() {
	_ = refserver.Always
	_ = refserver.EffectDone
	_ = refserver.EffectIgnored
	_ = refserver.EffectNotFound
	_ = refserver.EffectRefused
	_ = refserver.EffectUnserved
	_ = refserver.EventClosed
	_ = refserver.EventDropped
	_ = refserver.EventOpened
	_ = refserver.EventReceived
	_ = refserver.EventRefused
	_ = refserver.EventRequest
	_ = refserver.EventResponse
	_ = refserver.EventSent
	_ = refserver.EventStreamEnded
	_ = refserver.EventStreamOpened
	_ = refserver.EventUnanswered
	_ = refserver.ExistingVariable
	_ = refserver.GRPC
	_ = refserver.HTTP
	_ = refserver.MaxPort
	_ = refserver.PortStep
	_ = refserver.StatusPath
	_ = refserver.UDP
	_ = refserver.VerbBeat
	_ = refserver.VerbDeregister
	_ = refserver.VerbGet
	_ = refserver.VerbList
	_ = refserver.VerbListen
	_ = refserver.VerbPublish
	_ = refserver.VerbRegister
	_ = refserver.VerbRemove
	_ = refserver.VerbSubscribe
	_ = refserver.VerbUnlisten
	_ = refserver.VerbUnsubscribe
	_ = refserver.VerbUnwatch
	_ = refserver.VerbUpdate
	_ = refserver.VerbWatch

	has[func() []string](refserver.ConfigProperties)
	has[func() refserver.ConfigSettings](refserver.DefaultConfigSettings)
	has[func() refserver.HTTPLimits](refserver.DefaultHTTPLimits)
	has[func(string) refserver.InstanceOption](refserver.InCluster)
	has[func(string) refserver.InstanceOption](refserver.InGroup)
	has[func(string) refserver.InstanceOption](refserver.InNamespace)
	has[func(string, string, string) (*tls.Config, error)](refserver.LoadTLS)
	has[func(...refserver.Option) (*refserver.Server, error)](refserver.New)
	has[func(int, ...refserver.Option) (*refserver.Cluster, error)](refserver.NewCluster)
	has[func(string) refserver.Authentication](refserver.PasswordAuthentication)
	has[func(string) (refserver.Seed, error)](refserver.ReadSeed)
	has[func(refserver.T, int, ...refserver.Option) *refserver.Cluster](refserver.RunCluster)
	has[func(refserver.T, ...refserver.Option) *refserver.Server](refserver.RunT)
	has[func(context.Context, []string, ...refserver.Option) (*refserver.AddressServer, error)](refserver.StartAddressServer)
	has[func(io.Writer) refserver.Option](refserver.WithAccessLog)
	has[func(refserver.Authentication) refserver.Option](refserver.WithAuthentication)
	has[func(behaviour.Behaviour) refserver.Option](refserver.WithBehaviour)
	has[func(func() time.Time) refserver.Option](refserver.WithClock)
	has[func(net.Listener) refserver.Option](refserver.WithClusterListener)
	has[func(refserver.TLS) refserver.Option](refserver.WithClusterTLS)
	has[func(refserver.ConfigSettings) refserver.Option](refserver.WithConfigSettings)
	has[func(refserver.ConnectionLimits) refserver.Option](refserver.WithConnectionLimits)
	has[func(net.Listener) refserver.Option](refserver.WithConsoleListener)
	has[func(int) refserver.Option](refserver.WithConsolePort)
	has[func(string) refserver.Option](refserver.WithDataDir)
	has[func(func(ctx context.Context, network string, address string) (net.Conn, error)) refserver.Option](refserver.WithDialer)
	has[func(time.Duration) refserver.Option](refserver.WithElectionTimeout)
	has[func(int) refserver.Option](refserver.WithFasterCluster)
	has[func(refserver.HTTPLimits) refserver.Option](refserver.WithHTTPLimits)
	has[func(*tls.Config) refserver.Option](refserver.WithHTTPS)
	has[func(string) refserver.Option](refserver.WithHost)
	has[func() refserver.Option](refserver.WithHostPerNode)
	has[func(behaviour.Line) refserver.Option](refserver.WithLine)
	has[func(net.Listener, net.Listener) refserver.Option](refserver.WithListeners)
	has[func(*slog.Logger) refserver.Option](refserver.WithLogger)
	has[func(string, ...string) refserver.Option](refserver.WithMembers)
	has[func(*memnet.Network) refserver.Option](refserver.WithMemoryNetwork)
	has[func(map[string]string) refserver.InstanceOption](refserver.WithMetadata)
	has[func(func() (net.PacketConn, error)) refserver.Option](refserver.WithPacketListener)
	has[func(int) refserver.Option](refserver.WithPort)
	has[func(*refserver.Record) refserver.Option](refserver.WithRecord)
	has[func(func(refserver.IncomingRequest) *refserver.Failure) refserver.Option](refserver.WithRequestFilter)
	has[func(int) refserver.Option](refserver.WithRequestLogSize)
	has[func(refserver.Seed) refserver.Option](refserver.WithSeed)
	has[func(time.Duration) refserver.Option](refserver.WithStartupDelay)
	has[func() refserver.Option](refserver.WithStatusPage)
	has[func(refserver.TLS) refserver.Option](refserver.WithTLS)
	has[func(float64) refserver.InstanceOption](refserver.WithWeight)
}

func _(x *refserver.Action) {
	has[refserver.Verb](x.Verb)
	has[string](x.Namespace)
	has[string](x.Group)
	has[string](x.Name)
	has[string](x.Clusters)
	has[*refserver.Host](x.Instance)
	has[bool](x.IsLight)
	has[string](x.MD5)
	has[refserver.Effect](x.Effect)
	has[string](x.Reason)
}

func _(x *refserver.AddressServer) {
	has[func() string](x.Addr)
	has[func() error](x.Close)
	has[func(...string)](x.SetServers)
}

func _(x *refserver.Authentication) {
	has[accounts.Settings](x.Settings)
	has[bool](x.Shipped)
	has[string](x.Administrator)
	has[string](x.Password)
	has[func(behaviour.Auth) error](x.Check)
	has[func() int64](x.Life)
	has[func(behaviour.Auth) accounts.Settings](x.LineDefaults)
	has[func() bool](x.On)
}

func _(x *refserver.Cluster) {
	has[func() []string](x.Addrs)
	has[func(time.Duration)](x.Advance)
	has[func() error](x.Close)
	has[func(int, int, time.Duration)](x.Delay)
	has[func(int, int, float64)](x.Drop)
	has[func(int) error](x.Erase)
	has[func()](x.Heal)
	has[func(int) error](x.Kill)
	has[func(int) *refserver.Server](x.Node)
	has[func(...int)](x.Partition)
	has[func(int)](x.Pause)
	has[func(int) error](x.Remove)
	has[func(int, ...refserver.Option) error](x.Replace)
	has[func(int)](x.Resume)
	has[func(int, bool)](x.SetListed)
	has[func() int](x.Size)
	has[func(context.Context, ...int) error](x.Start)
	has[func(int) error](x.Stop)
	has[func(context.Context) error](x.WaitConverged)
}

func _(x *refserver.ConfigSettings) {
	has[int](x.MaxContent)
	has[bool](x.LimitCheck)
	has[int](x.ClusterQuota)
	has[int](x.GroupQuota)
	has[int](x.TenantQuota)
	has[int](x.MaxSize)
	has[int](x.MaxAggrCount)
	has[int](x.MaxAggrSize)
	has[bool](x.PrometheusTargets)
	has[func(string, string) error](x.Set)
}

func _(x *refserver.ConnectionLimits) {
	has[int](x.Total)
	has[int](x.PerClientIP)
	has[map[string]int](x.ByClientIP)
	has[map[string]int](x.ByApp)
	has[func(behaviour.Connections) error](x.Check)
}

func _(x *refserver.ConsoleError) {
	has[int](x.Port)
	has[error](x.Err)
	has[func() string](x.Error)
	has[func() error](x.Unwrap)
}

func _(x *refserver.DataError) {
	has[error](x.Err)
	has[func() string](x.Error)
	has[func() error](x.Unwrap)
}

func _(refserver.Effect) {}

func _(x *refserver.Event) {
	has[int](x.Seq)
	has[time.Time](x.Time)
	has[string](x.Server)
	has[refserver.EventKind](x.Kind)
	has[string](x.Protocol)
	has[string](x.Connection)
	has[refserver.Message](x.Message)
	has[string](x.Query)
	has[int](x.Status)
	has[int](x.Code)
	has[string](x.RequestID)
	has[int](x.ReplyTo)
	has[bool](x.Injected)
	has[bool](x.ByClient)
	has[[]refserver.Action](x.Actions)
	has[bool](x.Compressed)
	has[func(string) string](x.Header)
	has[func() url.Values](x.Params)
}

func _(refserver.EventKind) {}

func _(x *refserver.Failure) {
	has[int](x.Status)
	has[int](x.Code)
	has[string](x.Message)
	has[bool](x.Typed)
}

func _(x *refserver.HTTPLimits) {
	has[int](x.Connections)
	has[int](x.HeaderBytes)
	has[time.Duration](x.Silence)
	has[int](x.Requests)
	has[func() error](x.Check)
	has[func(net.Listener) net.Listener](x.Listener)
	has[func(http.Handler) *http.Server](x.Server)
}

func _(x *refserver.Host) {
	has[string](x.IP)
	has[int](x.Port)
	has[string](x.Cluster)
	has[float64](x.Weight)
	has[bool](x.Healthy)
	has[bool](x.Enabled)
	has[bool](x.Ephemeral)
	has[map[string]string](x.Metadata)
}

func _(x *refserver.IncomingRequest) {
	has[refserver.Request](x.Request)
	has[func(string) string](x.Value)
}

func _(refserver.InstanceOption) {}

func _(x *refserver.MembersError) {
	has[error](x.Err)
	has[func() string](x.Error)
	has[func() error](x.Unwrap)
}

func _(x *refserver.Message) {
	has[string](x.Operation)
	has[map[string]string](x.Headers)
	has[string](x.Body)
	has[func(string) string](x.Header)
}

func _(refserver.Option) {}

func _(x *refserver.PortError) {
	has[string](x.What)
	has[int](x.Port)
	has[error](x.Err)
	has[func() string](x.Error)
	has[func() error](x.Unwrap)
}

func _(x *refserver.Record) {
	has[func() []refserver.Event](x.Events)
	has[func() int](x.Len)
	has[func() int](x.Lost)
	has[func(context.Context, int, func(refserver.Event) bool) (refserver.Event, error)](x.Wait)
}

func _(x *refserver.Request) {
	has[time.Time](x.Time)
	has[string](x.Protocol)
	has[string](x.Operation)
	has[string](x.Client)
	has[string](x.Query)
	has[string](x.Body)
	has[int](x.Status)
}

func _(x *refserver.Seed) {
	has[*seed.Snapshot](x.Snapshot)
	has[[]seed.Namespace](x.Namespaces)
	has[[]seed.Service](x.Services)
	has[[]seed.Config](x.Configs)
	has[[]seed.User](x.Users)
	has[[]seed.Role](x.Roles)
	has[[]seed.Permission](x.Permissions)
	has[[]seed.Capacity](x.Capacities)
	has[[]seed.Switch](x.Switches)
	has[func() (seed.Seed, []string)](x.Applicable)
	has[func() error](x.Check)
	has[func() bool](x.IsZero)
	has[func(string) string](x.Position)
	has[func(io.Writer) error](x.Write)
}

func _(x *refserver.SeedError) {
	has[error](x.Err)
	has[func() string](x.Error)
	has[func() error](x.Unwrap)
}

func _(x *refserver.Server) {
	has[func(refserver.Event, *refserver.Event) []refserver.Action](x.Actions)
	has[func() string](x.Addr)
	has[func(time.Duration)](x.Advance)
	has[func(refserver.Seed) error](x.Apply)
	has[func() behaviour.Behaviour](x.Behaviour)
	has[func(string) bool](x.BlackHole)
	has[func(int, func(refserver.Request) bool, func(body string) string)](x.ChangeNext)
	has[func(int, func(refserver.Message) bool, func(refserver.Message) refserver.Message)](x.ChangePushes)
	has[func()](x.ClearFaults)
	has[func() []naming.ClientInfo](x.Clients)
	has[func() error](x.Close)
	has[func(string) bool](x.CloseConnection)
	has[func()](x.CloseConnections)
	has[func() string](x.ClusterAddr)
	has[func(string) config.Key](x.ConfigKey)
	has[func() []config.ClientListener](x.ConfigListeners)
	has[func() []config.Config](x.Configs)
	has[int](len(x.Connections()))
	has[func() string](x.ConsoleAddr)
	has[func(time.Duration)](x.DelayPushes)
	has[func(string, string, int, ...refserver.InstanceOption) error](x.Deregister)
	has[func(bool)](x.DropBeats)
	has[func(int, func(refserver.Message) bool)](x.DropPushes)
	has[func(io.Writer) error](x.Dump)
	has[func(string) bool](x.EndStream)
	has[func() bool](x.External)
	has[func(int, func(refserver.Request) bool, refserver.Failure)](x.FailNext)
	has[func(string) bool](x.ForgetConnection)
	has[func() string](x.GRPCAddr)
	has[func() []config.Gray](x.GrayConfigs)
	has[func() string](x.Host)
	has[func(naming.ServiceKey) []refserver.Host](x.Hosts)
	has[func(naming.ServiceKey) []naming.Instance](x.Instances)
	has[func(string) naming.ServiceKey](x.Key)
	has[func() []naming.Namespace](x.Namespaces)
	has[func() time.Time](x.Now)
	has[func()](x.Pause)
	has[func() []accounts.Permission](x.Permissions)
	has[func() int](x.Port)
	has[func(context.Context, string, refserver.Message) (refserver.Message, error)](x.Push)
	has[func(context.Context, string, string) error](x.PushUDP)
	has[func(config.Publication) error](x.PutConfig)
	has[func(naming.Namespace) error](x.PutNamespace)
	has[func(accounts.Permission) error](x.PutPermission)
	has[func(string, string, ...string) error](x.PutUser)
	has[func(bool)](x.RefuseConnections)
	has[func(string, string, int, ...refserver.InstanceOption) error](x.Register)
	has[func(int)](x.RejectGRPC)
	has[func(config.Key) error](x.RemoveConfig)
	has[func(string) int](x.RequestCount)
	has[func() []refserver.Request](x.Requests)
	has[func(string, string) error](x.ResetConnection)
	has[func() error](x.Restart)
	has[func()](x.RestartKeepingState)
	has[func()](x.Resume)
	has[func()](x.RevokeTokens)
	has[func() []accounts.Role](x.Roles)
	has[func() []naming.ServiceState](x.Services)
	has[func(time.Duration)](x.SetBeatInterval)
	has[func() []refserver.SnapshotLoad](x.SnapshotLoads)
	has[func(context.Context) error](x.Start)
	has[func(string, string, int, ...refserver.InstanceOption) error](x.StopBeats)
	has[func() []naming.Subscription](x.Subscribers)
	has[func() string](x.URL)
	has[func() []accounts.User](x.Users)
}

func _(x *refserver.SnapshotLoad) {
	has[bool](x.IsFromLeader)
}

func _(refserver.T) {}

func _(x *refserver.TLS) {
	has[*tls.Config](x.Config)
	has[bool](x.Only)
	has[func(behaviour.Connections) error](x.Check)
}

func _(refserver.Verb) {}
