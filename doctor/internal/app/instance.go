package app

import (
	"cmp"
	"fmt"
	"math"
	"net"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
)

// invalidInstance looks for settings with which the client or the server refuses the instance of the application.
func (a *application) invalidInstance() {
	a.groupInName()
	a.invalidPort()
	a.emptyGroup()
	a.invalidCluster()
	a.invalidHeartbeat()
	a.invalidWeight()
	a.longMetadata()
	a.missingInterface()
}

// groupInName looks for a name as the logs of Nacos show it, such as shop@@orders.
func (a *application) groupInName() {
	if name := peek(a.Main, discoveryPrefix+"service", "spring.application.name"); strings.Contains(name, "@@") {
		a.addUncertain("invalid-name", "The server can refuse a service with @@ in its name.", "The application registers "+name+".",
			"Write the group in "+discoveryPrefix+"group, and not in the name.")
	}
}

func (a *application) invalidPort() {
	const setting = discoveryPrefix + "port"
	if port, _ := strconv.Atoi(peek(a.Main, setting)); port > math.MaxUint16 {
		a.addUncertain("app-settings", "The server can refuse an instance with this port.", fmt.Sprintf("%s is %d.", setting, port),
			"Use a port up to 65535.")
	}
}

// emptyGroup looks for a setting such as ${GROUP:}, which replaces the default group. Source: NamingUtils.getGroupedName.
func (a *application) emptyGroup() {
	const setting = discoveryPrefix + "group"
	if a.Main.Has(setting) && a.get(a.Main, setting) == "" && !a.release.lacksGroup() {
		a.addUncertain("app-settings", "With an empty group, clients since 1.4.2 fail with \"groupName is blank\".",
			setting+" is set, and has no value. doctor has examined the default group.", "Remove the setting, or give it a value.")
	}
}

// missingInterface is a note, because the application may run on another machine.
func (a *application) missingInterface() {
	const setting = discoveryPrefix + "network-interface"
	name := a.get(a.Main, setting)
	if name == "" || !a.isResolved(name) || a.isSet(discoveryPrefix+"ip") {
		return
	}
	// On Windows, Java has its own names for interfaces.
	if _, err := net.InterfaceByName(name); err != nil && runtime.GOOS != "windows" {
		a.addUncertain("app-settings", "On this machine, the application fails with \"no such interface\".", setting+" is "+name+".",
			"Name an interface of the machine on which the application runs, or remove the setting.")
	}
}

// validCluster matches the names of clusters that Nacos accepts. Source: NamingUtils.checkInstanceIsLegal.
var validCluster = regexp.MustCompile(`^[0-9a-zA-Z-]*$`)

// invalidCluster looks for a name of a cluster that the client or the server refuses.
func (a *application) invalidCluster() {
	const (
		setting = discoveryPrefix + "cluster-name"
		next    = "Use only ASCII letters, digits and hyphens."
	)
	name := a.get(a.Main, setting)
	if !a.isResolved(name) || validCluster.MatchString(name) {
		return
	}

	evidence := setting + " is " + name + "."
	if libraries.IsAtLeast(a.clientVersion, 2, 2, 3) {
		a.addLack("invalid-name", "The application does not register, because its client refuses the name of the cluster.", evidence, next)
		return
	}

	a.addUncertain("invalid-name", "Most releases of Nacos refuse an instance with this name of a cluster.", evidence, next)
}

// invalidHeartbeat compares the interval with both timeouts. Source: NamingUtils.checkInstanceIsLegal since 1.4.1.
func (a *application) invalidHeartbeat() {
	// The starter copies each setting into the metadata, where the files can also put it themselves.
	milliseconds := func(setting, byDefault string) (int, error) {
		inMetadata := discoveryPrefix + "metadata.preserved." + strings.ReplaceAll(setting, "-", ".")
		return strconv.Atoi(cmp.Or(a.get(a.Main, discoveryPrefix+setting, inMetadata), byDefault))
	}
	interval, intervalErr := milliseconds("heart-beat-interval", "5000")
	unhealthy, unhealthyErr := milliseconds("heart-beat-timeout", "15000")
	removed, removedErr := milliseconds("ip-delete-timeout", "30000")
	if cmp.Or(intervalErr, unhealthyErr, removedErr) != nil || interval <= min(unhealthy, removed) {
		return
	}

	a.addUncertain("app-settings", "Clients since 1.4.1 do not register an instance whose heartbeat interval is longer than its timeouts.",
		fmt.Sprintf("heart-beat-interval is %d ms, heart-beat-timeout %d ms, and ip-delete-timeout %d ms.", interval, unhealthy, removed),
		"Lower the interval or raise the timeouts, below "+discoveryPrefix+"*. All three are in milliseconds.")
}

// invalidWeight concerns only clients of 1.x, because servers check the weight only over HTTP.
func (a *application) invalidWeight() {
	const setting = discoveryPrefix + "weight"
	weight, err := strconv.ParseFloat(peek(a.Main, setting), 64)
	if err == nil && libraries.Major(a.clientVersion) == 1 && (weight < 0 || weight > 10_000) {
		a.addUncertain("app-settings", "The server can refuse an instance with this weight.", fmt.Sprintf("%s is %v.", setting, weight),
			"Use a weight from 0 to 10000.")
	}
}

// longMetadata is a note, because a server can switch its check off. Source: DefaultParamChecker.
func (a *application) longMetadata() {
	const longest = 1024
	length := len("preserved.register.source" + "SPRING_CLOUD") // the starter adds this entry
	for _, name := range a.Main.Names() {
		if key, isMetadata := strings.CutPrefix(name, discoveryPrefix+"metadata."); isMetadata {
			length += utf8.RuneCountInString(key + peek(a.Main, name))
		}
	}
	if length > longest {
		a.addUncertain("app-settings", "By default, servers since 2.3 refuse an instance with this much metadata.",
			fmt.Sprintf("Its keys and values have %d characters, and the limit is %d.", length, longest), "Shorten "+discoveryPrefix+"metadata.")
	}
}
