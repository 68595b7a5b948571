package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// The finders of this file judge a container by the image of the new release alone.

// isDefined reports whether the home is a Compose file or a manifest.
func (u transition) isDefined() bool { return u.Home != nil && u.after.Node.IsDefined() }

// hasOfficialStart is not certain for a container with its own command or image, which may call the official script.
func (u transition) hasOfficialStart() truth {
	if !u.isDefined() {
		return no
	}
	return max(maybe, truthOf(!u.after.Node.HasOwnStart))
}

// knowsAllSources is the certainty of a finding that a further variable or file could end.
func (u transition) knowsAllSources() truth {
	if !u.isDefined() {
		return no
	}
	return max(maybe, truthOf(len(u.after.Unread()) == 0))
}

func (u transition) mountAt(file string) (m deployment.Mount, isHidden bool) {
	if u.Home != nil {
		m, isHidden = u.after.Node.Hidden[file]
	}
	return m, isHidden
}

func (u transition) mountsKey() string {
	if u.after.Node.Definition.Kind == deployment.ComposeService {
		return "volumes"
	}
	return "volumeMounts"
}

func unreadMount(file string, m deployment.Mount) []cause {
	return []cause{{holds: maybe, name: file, evidence: m.Source + " hides " + file + " of the image, and could not be read"}}
}

// missingFile takes a file that the start script names.
func missingFile(u transition, names []string) []cause {
	m, isHidden := u.mountAt(names[0])
	switch {
	case !isHidden || m.Presence == deployment.Present:
		return nil
	case m.Presence == deployment.MayBePresent:
		return unreadMount(names[0], m)
	}
	return []cause{{holds: u.hasOfficialStart(), name: names[0], evidence: m.Source + " lacks " + names[0]}}
}

// mountedJar cannot tell the version of a jar, which the user may have replaced.
func mountedJar(u transition, _ []string) []cause {
	m, isHidden := u.mountAt(deployment.ServerJar)
	if !isHidden {
		return nil
	}

	holds := min(u.hasOfficialStart(), max(maybe, truthOf(m.Presence == deployment.Absent)))
	return []cause{{holds: holds, name: deployment.ServerJar, evidence: m.Source + " hides " + deployment.ServerJar}}
}

// oldDerbySchema takes the file, and the tables that it must create. LocalDataSourceServiceImpl runs that file at each start, and takes the
// copy in its jar only if the file is absent.
func oldDerbySchema(u transition, names []string) []cause {
	file := names[0]
	m, isHidden := u.mountAt(file)
	switch {
	case !isHidden || m.Presence == deployment.Absent:
		return nil
	case m.Presence == deployment.MayBePresent:
		return unreadMount(file, m)
	}

	created := tablesOf([]byte(m.Content))
	needed := officialTables(u.to, false)
	missing := slices.DeleteFunc(slices.Clone(names[1:]), func(table string) bool { return created[table] != "" || needed[table].options == "" })

	evidence := fmt.Sprintf("%s in %s does not create %s", file, m.Source, strings.Join(missing, ", "))
	return []cause{{holds: truthOf(len(missing) > 0), name: file, evidence: evidence}}
}

// ignoredFile finds a file whose lines the verdicts on settings do not cover. Its target shows that the new image ignores it.
func ignoredFile(u transition, _ []string) []cause {
	const file = upgradefacts.CustomProperties
	if !u.isDefined() || !u.drops(file) {
		return nil
	}

	source := u.after.Node.UnreadCustom
	wasRead := upgradefacts.ImagesWithCustomProperties.Contain(u.from.inTable())

	switch {
	case wasRead && source != "":
		return []cause{{
			holds: u.hasOfficialStart(), name: file, evidence: source + " is " + file + " in the container, and could not be read",
			edits: u.editKey(Remove, u.mountsKey(), "<the mount of "+file+", once you have moved its settings>", ""),
		}}
	case !wasRead && u.first && slices.Contains(u.after.UnusedFiles(), file):
		return []cause{{holds: maybe, name: file, evidence: file + " is mounted, and the image of " + u.from.String() + " ignores it too"}}
	}
	return nil
}

func unreadOverrides(u transition, _ []string) (all []cause) {
	if u.Home == nil {
		return nil
	}

	for _, file := range u.after.Node.Definition.Overrides {
		all = append(all, cause{holds: maybe, name: file, evidence: file + " also has the service " + u.after.Node.Name})
	}
	return all
}

func refusedOptions(u transition, _ []string) (all []cause) {
	if u.Home == nil {
		return nil
	}

	for _, name := range deployment.OptionVariables {
		if options := strings.Join(u.after.RefusedOptions(name), " "); options != "" {
			holds := max(maybe, truthOf(!u.after.Node.HasOwnStart))
			all = append(all, cause{holds: holds, name: name, evidence: name + " has " + options, edits: u.setVariable(name, "<its value without "+options+">")})
		}
	}
	return all
}

func wrongShell(u transition, _ []string) []cause {
	if !u.isDefined() || !u.after.HasWrongShell() {
		return nil
	}

	key := "command"
	if u.after.Node.Definition.Kind == deployment.ComposeService {
		key = "entrypoint"
	}
	return []cause{{
		holds: u.hasOfficialStart(), name: key, evidence: "the container runs docker-startup.sh with sh",
		edits: u.editKey(Change, key, key, key+": [bash, bin/docker-startup.sh]"),
	}}
}

// oldJava finds a Java before 17.
func oldJava(u transition, _ []string) (truth, string) {
	if u.Home == nil || u.after.Java() == 0 {
		return maybe, "the version of Java is not known"
	}
	return truthOf(u.after.Java() < deployment.Java17), fmt.Sprintf("the unit starts Java %d", u.after.Java())
}

// newAddress finds a container whose Raft files outlast its address.
func newAddress(u transition, _ []string) (truth, string) {
	keepsFiles := u.isDefined() && !u.before.Node.LosesRaftData
	return truthOf(keepsFiles && u.before.MayChangeAddress()), "the definition gives the server no fixed address"
}

func refusedSizes(u transition, _ []string) (all []cause) {
	if !u.isDefined() {
		return nil
	}

	for _, name := range u.after.RefusedSizes() {
		edits := u.setVariable(name, "<a whole number with m or g, such as 512m>")
		all = append(all, cause{holds: u.hasOfficialStart(), name: name, evidence: name + " is not a size that Java takes", edits: edits})
	}
	return all
}

func tooLargeHeap(u transition, _ []string) []cause {
	if !u.isDefined() || !u.after.HasTooLargeInitialHeap() {
		return nil
	}

	return []cause{{
		holds: u.knowsAllSources(), name: "JVM_XMS", evidence: "JVM_XMS is above JVM_XMX; the default of both is 1g",
		edits: u.setVariable("JVM_XMS", valueOfOther("JVM_XMX")),
	}}
}

// missingDatabase is not certain of a host that Kubernetes can supply from a Service, such as MYSQL_SERVICE_HOST from the Service mysql.
// Nor is it certain of the account, which only the database can refuse, unless the address is missing too.
func missingDatabase(u transition, _ []string) (all []cause) {
	if u.knowsAllSources() != yes || !u.after.NeedsDatabase() {
		return nil
	}

	isPod := u.after.Node.Definition.Kind != deployment.ComposeService
	for _, name := range u.after.MissingForDatabase() {
		mayBeLink := isPod && strings.HasSuffix(name, "_SERVICE_HOST")
		isAccount := name == "MYSQL_SERVICE_USER" || name == "MYSQL_SERVICE_PASSWORD"
		lacksMore := slices.ContainsFunc(all, func(c cause) bool { return c.holds == yes })
		holds := max(maybe, truthOf(lacksMore || (!mayBeLink && !isAccount)))
		all = append(all, cause{holds: holds, name: name, evidence: name + " is not set", edits: u.set(name, u.wanted(name))})
	}
	return all
}

// keepsRaftFiles is no for a container without a lasting volume for them: the new container then has no old log to read.
func (u transition) keepsRaftFiles() truth {
	return truthOf(u.Home == nil || !u.before.Node.LosesRaftData || u.volumesDoubt() != "")
}

// keepsDatabase is no only for a single server that starts with a new Derby. A new member of a cluster gets the tables of the leader.
func (u transition) keepsDatabase() truth {
	isLost := u.Home != nil && u.before.Node.LosesData && u.volumesDoubt() == ""
	return truthOf(!isLost || min(u.single(), u.embedded()) != yes)
}

// volumesDoubt names what can keep the data of a container, although no known volume does.
func (u transition) volumesDoubt() string {
	if u.before.Value("nacos.home").IsSet() || u.before.Variable("BASE_DIR").IsSet() {
		return "your own folder for the server"
	}
	return u.before.Node.UnknownVolumes
}
