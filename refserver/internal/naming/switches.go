package naming

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Switches are the settings that operators may change while the server runs, in the order in which they are shown.
// Those whose effect is not noted have none.
type Switches struct {
	Masters     []string           `json:"masters"`
	AdWeightMap map[string]float64 `json:"adWeightMap"`
	// DefaultPushCacheMillis is the cacheMillis of views, and how long address clients stay subscribed.
	DefaultPushCacheMillis int64 `json:"defaultPushCacheMillis"`
	// ClientBeatInterval is the interval that answers to beats ask for.
	ClientBeatInterval  int64      `json:"clientBeatInterval"`
	DefaultCacheMillis  int64      `json:"defaultCacheMillis"`
	DistroThreshold     java.Float `json:"distroThreshold"`
	HealthCheckEnabled  bool       `json:"healthCheckEnabled"` // beats are checked
	AutoChangeCheck     bool       `json:"autoChangeHealthCheckEnabled"`
	DistroEnabled       bool       `json:"distroEnabled"`
	EnableStandalone    bool       `json:"enableStandalone"`
	PushEnabled         bool       `json:"pushEnabled"` // views are renewed and pushed
	CheckTimes          int        `json:"checkTimes"`
	HTTPHealthParams    ProbePace  `json:"httpHealthParams"`
	TCPHealthParams     ProbePace  `json:"tcpHealthParams"`
	MySQLHealthParams   ProbePace  `json:"mysqlHealthParams"`
	IncrementalList     []string   `json:"incrementalList"`
	ServerStatusPeriod  int64      `json:"serverStatusSynchronizationPeriodMillis"`
	ServiceStatusPeriod int64      `json:"serviceStatusSynchronizationPeriodMillis"`
	DisableAddIP        bool       `json:"disableAddIP"`
	SendBeatOnly        bool       `json:"sendBeatOnly"`
	LightBeatEnabled    bool       `json:"lightBeatEnabled"` // told to beating clients
	// DoubleWriteEnabled is returned by lines that can be upgraded from 1.x.
	DoubleWriteEnabled *bool `json:"doubleWriteEnabled,omitempty"`
	// LimitedURLMap holds the status with which paths of v1 are refused.
	LimitedURLMap        map[string]int `json:"limitedUrlMap"`
	DistroServerExpired  int64          `json:"distroServerExpiredMillis"`
	PushGoVersion        string         `json:"pushGoVersion"`
	PushJavaVersion      string         `json:"pushJavaVersion"`
	PushPythonVersion    string         `json:"pushPythonVersion"`
	PushCVersion         string         `json:"pushCVersion"`
	PushCSharpVersion    string         `json:"pushCSharpVersion"`
	EnableAuthentication bool           `json:"enableAuthentication"`
	OverriddenStatus     *string        `json:"overriddenServerStatus"`   // the status that v1 reports and obeys
	DefaultEphemeral     bool           `json:"defaultInstanceEphemeral"` // the kind of registrations that name none
	HealthCheckWhiteList []string       `json:"healthCheckWhiteList"`
	Name                 string         `json:"name"`
	Checksum             *string        `json:"checksum"`
}

// ProbePace bounds the time between two probes, in milliseconds.
type ProbePace struct {
	Max    int        `json:"max"`
	Min    int        `json:"min"`
	Factor java.Float `json:"factor"`
}

func (s *Switches) pushCache() time.Duration { return millis(s.DefaultPushCacheMillis) }

func defaultSwitches(b behaviour.Behaviour) Switches {
	s := Switches{
		AdWeightMap: map[string]float64{}, DefaultPushCacheMillis: b.View.CacheMillis.Milliseconds(),
		ClientBeatInterval: b.Heartbeat.DefaultInterval.Milliseconds(), DefaultCacheMillis: 3000, DistroThreshold: 0.7,
		HealthCheckEnabled: true, AutoChangeCheck: true, DistroEnabled: true, EnableStandalone: true, PushEnabled: true,
		CheckTimes: 3, HTTPHealthParams: ProbePace{5000, 500, 0.85}, TCPHealthParams: ProbePace{5000, 1000, 0.75},
		MySQLHealthParams: ProbePace{3000, 2000, 0.65}, IncrementalList: []string{}, ServerStatusPeriod: 2000,
		ServiceStatusPeriod: 5000, LightBeatEnabled: true, LimitedURLMap: map[string]int{}, DistroServerExpired: 10000,
		PushGoVersion: "0.1.0", PushJavaVersion: "0.1.0", PushPythonVersion: "0.4.3", PushCVersion: "1.0.12",
		PushCSharpVersion: "0.9.0", DefaultEphemeral: b.Registration.DefaultEphemeral, HealthCheckWhiteList: []string{},
		Name: "00-00---000-NACOS_SWITCH_DOMAIN-000---00-00",
	}
	if b.V1.DoubleWriteSwitch {
		s.DoubleWriteEnabled = new(true)
	}
	return s
}

// Switches are the settings now. The maps and lists are shared and must not be changed.
func (r *Registry) Switches() Switches {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.switches
}

// SetSwitch changes one setting, with debug on this server alone and until it ends. An unknown entry changes nothing.
func (r *Registry) SetSwitch(entry, value string, debug bool) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer r.writes.LockKey(switchesKey{})()
	set := r.switchEntries()[entry]
	if set == nil || !r.b.Operations.ObeysSwitches {
		return nil
	}
	next := r.switches
	if err := set(&next, value); err != nil {
		if !r.b.Operations.ChecksSwitches {
			return nil
		}
		return err
	}
	if debug {
		r.useSwitches(next)
		return nil
	}
	return r.writes.Commit(SwitchesPut{next})
}

func (r *Registry) useSwitches(next Switches) {
	if !r.b.V1.DoubleWriteSwitch || next.DoubleWriteEnabled == nil { // another line may have written them
		next.DoubleWriteEnabled = defaultSwitches(r.b).DoubleWriteEnabled
	}
	resumed := next.PushEnabled && !r.switches.PushEnabled
	r.switches = next
	if resumed {
		r.resumePushes()
	}
}

// Status returns the status of the server: UP, unless operators override it. An invalid override keeps the previous
// status, because real servers then never read the switch again.
// Source: nacos 2.5.1 N/cluster/ServerStatus.java, ServerStatusManager.java:60-74; measured.
func (s Switches) Status(was string) string {
	if s.OverriddenStatus == nil || *s.OverriddenStatus == "" {
		return "UP"
	}
	switch now := *s.OverriddenStatus; now {
	case "UP", "DOWN", "STARTING", "PAUSED", "WRITE_ONLY", "READ_ONLY":
		return now
	}
	return was
}

// String is the kind as operators know it.
func (k Kind) String() string {
	return [...]string{"connection", "ephemeral address", "persistent address", "poller"}[k]
}
