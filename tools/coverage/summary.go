package main

import (
	"encoding/xml"
	"fmt"
	"io"
	"path"
	"regexp"
	"strings"
)

var (
	handler = regexp.MustCompile(`(Controller(V\d)?|RequestHandler)$`)
	// outOfScope matches the classes for AI, plugins, the pages of the console and the traffic between nodes.
	outOfScope = regexp.MustCompile(`/ai/|Copilot|Plugin|Redirect|/(Raft|Distro\w*|Communication|UpgradeOps)(Controller|RequestHandler)|` +
		`ClusterSync|ServerLoaderInfo|ServerReloader`)
)

// unreached has the methods in scope that no run is meant to reach. The patterns are for "version Class.method".
var unreached = []struct {
	methods *regexp.Regexp
	reason  string
}{
	{regexp.MustCompile(`NacosCluster\w+\.(leave|report|\w+Lookup|updateNodes|deleteNodes)`), "changes the members"},
	{regexp.MustCompile(`CoreOps\w+\.raftOps`), "changes Raft"},
	{regexp.MustCompile(`ConfigOps\w+\.(.*importDerby|updateLocalCache|.*convertToResult|lambda\$null)`), "replaces the database or the cache"},
	{regexp.MustCompile(`ConfigOps\w+\.derbyOps`), "runs SQL on the whole database"},
	{regexp.MustCompile(`ServerLoader\w+\.(.*smartReload|getRemoteIp|reloadCount)`), "disconnects other clients"},
	{regexp.MustCompile(`\.(getAnnouncement|getConsoleUiGuide|updatePassword)$`), "serves the pages of the console"},
	{regexp.MustCompile(`Controller\.(serviceStatus|checksum|serverStatus|distroStatus|getClusterStates|getResponsibleServer4Service)$`), "serves other nodes"},
	{regexp.MustCompile(`\.handlerConfigConflict$`), "needs a read while the server replaces its copy of a configuration"},
	{regexp.MustCompile(` ApiController\.|\.rt4Service$`), "serves clients or consoles before Nacos 1.0"},
	{regexp.MustCompile(`^1\.4\S+ HealthController\.(update|checkers)$`), "Nacos 1.4 with authentication refuses the request in a filter"},
	{regexp.MustCompile(`^1\.4\S+ CapacityController\.|^2\.5.*\.getConfigHistoryInfoDetail$`), "its SQL fails on the embedded database of this release"},
}

// report is the XML report of JaCoCo.
type report struct {
	Classes []struct {
		Name    string   `xml:"name,attr"`
		Methods []method `xml:"method"`
	} `xml:"package>class"`
}

type method struct {
	Name     string    `xml:"name,attr"`
	Line     int       `xml:"line,attr"`
	Counters []counter `xml:"counter"`
}

type counter struct {
	Type    string `xml:"type,attr"`
	Missed  int    `xml:"missed,attr"`
	Covered int    `xml:"covered,attr"`
}

func (m method) counter(kind string) counter {
	for _, c := range m.Counters {
		if c.Type == kind {
			return c
		}
	}
	return counter{}
}

func (c counter) String() string {
	return fmt.Sprintf("%d of %d", c.Covered, c.Covered+c.Missed)
}

// tally counts methods or branches. The excused ones are not reached, and are part of the total.
type tally struct{ reached, excused, total int }

func (t *tally) add(c counter, isExcused bool) {
	t.reached += c.Covered
	t.total += c.Covered + c.Missed
	if isExcused {
		t.excused += c.Missed
	}
}

func (t tally) String() string {
	return fmt.Sprintf("%d reached (%d %%), %d excused, %d in all", t.reached, 100*t.reached/max(t.total, 1), t.excused, t.total)
}

func reasonFor(version, name string) string {
	for _, row := range unreached {
		if row.methods.MatchString(version + " " + name) {
			return row.reason
		}
	}
	return ""
}

// summarize prints each method in scope that is not fully reached, and the totals.
func summarize(out io.Writer, version string, content []byte) error {
	var r report
	if err := xml.Unmarshal(content, &r); err != nil {
		return fmt.Errorf("read the report of JaCoCo: %w", err)
	}

	var methods, branches tally
	for _, class := range r.Classes {
		if !handler.MatchString(class.Name) || outOfScope.MatchString(class.Name) {
			continue
		}
		for _, m := range class.Methods {
			name := path.Base(class.Name) + "." + m.Name
			isExcused := m.counter("METHOD").Covered == 0 && reasonFor(version, name) != ""
			switch {
			case strings.HasPrefix(m.Name, "<"): // a constructor
				continue
			case isExcused:
				fmt.Fprintf(out, "excused   %s: %s\n", name, reasonFor(version, name))
			case m.counter("METHOD").Covered == 0:
				fmt.Fprintf(out, "missed    %s:%d, branches %s\n", name, m.Line, m.counter("BRANCH"))
			case m.counter("BRANCH").Missed > 0:
				fmt.Fprintf(out, "in part   %s:%d, branches %s\n", name, m.Line, m.counter("BRANCH"))
			}
			methods.add(m.counter("METHOD"), isExcused)
			branches.add(m.counter("BRANCH"), isExcused)
		}
	}

	fmt.Fprintf(out, "methods: %s\nbranches: %s\n", methods, branches)
	return nil
}
