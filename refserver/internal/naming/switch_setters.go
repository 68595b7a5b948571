package naming

import (
	"encoding/json"
	"maps"
	"math"
	"regexp"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

type setter func(s *Switches, value string) error

// switchEntries are the settings that can be written.
func (r *Registry) switchEntries() map[string]setter {
	entries := switchEntries()
	if !r.b.V1.ProbeSwitches {
		maps.DeleteFunc(entries, func(name string, _ setter) bool { return strings.HasSuffix(name, "HealthParams") })
	}
	if r.b.V1.BatchSwitch {
		entries["batch"] = r.setAll
	}
	if r.b.V1.DoubleWriteSwitch {
		entries["doubleWriteEnabled"] = func(s *Switches, v string) error {
			s.DoubleWriteEnabled = new(ParseLenientBool(v))
			return nil
		}
	}
	if !r.b.V1.CSharpSwitch {
		set := entries["pushVersion"]
		entries["pushVersion"] = func(s *Switches, v string) error {
			version := s.PushCSharpVersion
			if err := set(s, v); err != nil {
				return err
			}
			if kind, _, _ := strings.Cut(v, ":"); kind == "csharp" {
				s.PushCSharpVersion = version
				return unsupportedClient(kind)
			}
			return nil
		}
	}
	return entries
}

// setAll replaces all settings; those that the value leaves out get their start values.
func (r *Registry) setAll(s *Switches, v string) error {
	next := defaultSwitches(r.b)
	if err := json.Unmarshal([]byte(v), &next); err != nil {
		return unexpected("errCode: 101, errMsg: Nacos deserialize for class [com.alibaba.nacos.naming.misc.SwitchDomain] failed, cause error[%v].  ", err)
	}
	next.EnableStandalone = s.EnableStandalone
	for _, p := range []ProbePace{next.HTTPHealthParams, next.TCPHealthParams} {
		if err := p.check(); err != nil {
			return err
		}
	}
	*s = next
	return nil
}

func unsupportedClient(kind string) error {
	return InvalidArgument("unsupported client type: %s", kind)
}

// switchEntries are the settings that can be written on some line, by the names under which they are.
func switchEntries() map[string]setter {
	return map[string]setter{
		"distroThreshold":    setDistroThreshold,
		"clientBeatInterval": whole(func(s *Switches) *int64 { return &s.ClientBeatInterval }, math.MinInt64, ""),
		"pushVersion":        setPushVersion,
		"pushCacheMillis": whole(func(s *Switches) *int64 { return &s.DefaultPushCacheMillis },
			10000, "min cache time for http or tcp is too small(<10000)"),
		"defaultCacheMillis": whole(func(s *Switches) *int64 { return &s.DefaultCacheMillis },
			1000, "min default cache time  is too small(<1000)"),
		"masters":     func(s *Switches, v string) error { s.Masters = strings.Split(v, ","); return nil },
		"distro":      flag(func(s *Switches) *bool { return &s.DistroEnabled }),
		"check":       flag(func(s *Switches) *bool { return &s.HealthCheckEnabled }),
		"pushEnabled": flag(func(s *Switches) *bool { return &s.PushEnabled }),
		"serviceStatusSynchronizationPeriodMillis": whole(func(s *Switches) *int64 { return &s.ServiceStatusPeriod },
			5000, "serviceStatusSynchronizationPeriodMillis is too small(<5000)"),
		"serverStatusSynchronizationPeriodMillis": whole(func(s *Switches) *int64 { return &s.ServerStatusPeriod },
			1000, "serverStatusSynchronizationPeriodMillis is too small(<15000)"),
		"healthCheckTimes":             setCheckTimes,
		"disableAddIP":                 flag(func(s *Switches) *bool { return &s.DisableAddIP }),
		"sendBeatOnly":                 flag(func(s *Switches) *bool { return &s.SendBeatOnly }),
		"limitedUrlMap":                setLimitedURLs,
		"overriddenServerStatus":       setOverriddenStatus,
		"defaultInstanceEphemeral":     flag(func(s *Switches) *bool { return &s.DefaultEphemeral }),
		"distroServerExpiredMillis":    whole(func(s *Switches) *int64 { return &s.DistroServerExpired }, math.MinInt64, ""),
		"lightBeatEnabled":             lenientFlag(func(s *Switches) *bool { return &s.LightBeatEnabled }),
		"autoChangeHealthCheckEnabled": lenientFlag(func(s *Switches) *bool { return &s.AutoChangeCheck }),
		"httpHealthParams":             probeInterval(func(s *Switches) *ProbePace { return &s.HTTPHealthParams }, true),
		"tcpHealthParams":              probeInterval(func(s *Switches) *ProbePace { return &s.TCPHealthParams }, true),
		"mysqlHealthParams":            probeInterval(func(s *Switches) *ProbePace { return &s.MySQLHealthParams }, false),
	}
}

func flag(field func(*Switches) *bool) setter {
	return func(s *Switches, v string) error {
		*field(s) = strings.EqualFold(v, "true")
		return nil
	}
}

func lenientFlag(field func(*Switches) *bool) setter {
	return func(s *Switches, v string) error {
		*field(s) = ParseLenientBool(v)
		return nil
	}
}

// whole sets a whole number. It refuses numbers below least with a message.
func whole(field func(*Switches) *int64, least int64, message string) setter {
	return func(s *Switches, v string) error {
		n, err := strconv.ParseInt(v, 10, 64)
		if err != nil {
			return notANumber(v)
		}
		if n < least {
			return InvalidArgument("%s", message)
		}
		*field(s) = n
		return nil
	}
}

func notANumber(v string) error { return InvalidArgument("%s", java.NotANumber(v)) }

func setDistroThreshold(s *Switches, v string) error {
	f, err := strconv.ParseFloat(v, 32)
	if err != nil {
		return notANumber(v)
	}
	if f <= 0 {
		text, _ := java.Float(f).MarshalJSON() // what was parsed has a text
		return InvalidArgument("distroThreshold can not be zero or negative: %s", text)
	}
	s.DistroThreshold = java.Float(f)
	return nil
}

func setCheckTimes(s *Switches, v string) error {
	n, err := strconv.ParseInt(v, 10, 32)
	if err != nil {
		return notANumber(v)
	}
	s.CheckTimes = int(n)
	return nil
}

var versionSyntax = regexp.MustCompile(`^[0-9]+\.[0-9]+\.[0-9]+$`)

func setPushVersion(s *Switches, v string) error {
	parts := strings.Split(v, ":")
	if len(parts) < 2 {
		return unexpected("Index 1 out of bounds for length 1")
	}
	if !versionSyntax.MatchString(parts[1]) {
		return InvalidArgument(`illegal version, must match: [0-9]+\.[0-9]+\.[0-9]+`)
	}
	fields := map[string]*string{
		"java": &s.PushJavaVersion, "python": &s.PushPythonVersion, "c": &s.PushCVersion,
		"go": &s.PushGoVersion, "csharp": &s.PushCSharpVersion,
	}
	field := fields[parts[0]]
	if field == nil {
		return unsupportedClient(parts[0])
	}
	*field = parts[1]
	return nil
}

// setLimitedURLs replaces the map; an empty value leaves it, so that it cannot be emptied again.
func setLimitedURLs(s *Switches, v string) error {
	if v == "" {
		return nil
	}
	limited := map[string]int{}
	for entry := range strings.SplitSeq(v, ",") {
		parts := strings.Split(entry, ":")
		if len(parts) < 2 {
			return InvalidArgument("invalid input for limited urls")
		}
		if parts[0] == "" {
			return InvalidArgument("url can not be empty, url: ")
		}
		status, err := strconv.ParseInt(parts[1], 10, 32)
		if err != nil {
			return notANumber(parts[1])
		}
		if status <= 0 {
			return InvalidArgument("illegal normal status code: %d", status)
		}
		limited[parts[0]] = int(status)
	}
	s.LimitedURLMap = limited
	return nil
}

func setOverriddenStatus(s *Switches, v string) error {
	if v == "null" {
		v = ""
	}
	s.OverriddenStatus = &v
	return nil
}

func probeInterval(field func(*Switches) *ProbePace, checks bool) setter {
	return func(s *Switches, v string) error {
		var p ProbePace
		if err := json.Unmarshal([]byte(v), &p); err != nil {
			return InvalidArgument("json param invalid.")
		}
		if checks {
			if err := p.check(); err != nil {
				return err
			}
		}
		*field(s) = p
		return nil
	}
}

func (p ProbePace) check() error {
	switch {
	case p.Min < 500:
		return InvalidArgument("min check time for http or tcp is too small(<500)")
	case p.Max < 3000:
		return InvalidArgument("max check time for http or tcp is too small(<3000)")
	case p.Factor < 0 || p.Factor > 1:
		return InvalidArgument("malformed factor")
	}
	return nil
}
