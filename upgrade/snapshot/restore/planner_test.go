package restore

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// takenFrom returns the head of a snapshot with contents of a release.
func takenFrom(version string, fields ...string) string {
	return "snapshot: {time: now, contents: true, format: " + fmt.Sprint(snapshot.CurrentFormat) + ", nodes: [{address: a, version: " + version + "}], " + strings.Join(fields, ", ") + "}\n"
}

// planned returns a planner that has compared two snapshots, without a server. Each edit changes the planner before it plans.
func planned(t *testing.T, wanted, server string, edits ...func(*planner)) *planner {
	source := parse(t, wanted)
	p := &planner{
		Client: &client.Client{API: api.V1}, found: parse(t, server), wanted: source.Items(), undone: replacementsIn(source),
		missing: map[snapshot.Key]bool{}, changed: map[snapshot.Key]bool{},
	}

	present := p.found.Items()
	for key, it := range p.wanted {
		p.missing[key] = present[key].Count == 0
		p.changed[key] = present[key].Count > 0 && !isSame(it, present[key])
	}

	for _, edit := range edits {
		edit(p)
	}
	p.plan(source)
	p.dropDoubtfulSteps(source)
	return p
}

func updating(p *planner) { p.mayUpdate = true }
func on1x(p *planner)     { p.is1x = true }
func basic(p *planner)    { p.hasBasicConfigs = true }

func TestWhatAReleaseCanTakeOfASnapshot(t *testing.T) {
	const (
		encryptedBeta   = "configs: [{dataId: a, content: x}, {dataId: a, beta: 127.9.9.9, content: x, encryptedDataKey: k}]"
		plainBeta       = "configs: [{dataId: a, content: x}, {dataId: a, beta: 127.9.9.9, content: x}]"
		inTenant        = "configs: [{dataId: a, tenantPublic: true, content: x}]"
		bothKinds       = "services: [{name: a, instances: [{ip: 127.9.0.1, port: 9}]}, {name: b, ephemeralInstances: 1, instances: [{ip: 127.9.0.1, port: 9}]}]"
		withoutContents = "snapshot: {time: now}\n"
	)

	twins := func(content string) string {
		return "configs: [{dataId: a, tenantPublic: true, content: x}, {dataId: a, content: " + content + "}]"
	}
	checked := func(checker string) string { return strings.Replace(uncheckedDB, "NONE", checker, 1) }
	allowed := func(resources ...string) string {
		return `permissions: [{role: dev, action: r, resource: "` + strings.Join(resources, `"}, {role: dev, action: r, resource: "`) + `"}]`
	}

	for name, c := range map[string]struct {
		wanted, server string
		edit           func(*planner)
		plan           string
	}{
		"a beta on a basic server":      {withBeta, "", basic, "create configuration a | cannot beta a: the server has no betas"},
		"a data key on a basic server":  {config("x, encryptedDataKey: k"), takenFrom("2.5.1"), basic, "cannot configuration a: it is encrypted, and the server stores no"},
		"plain text on a basic server":  {config("x, decrypted: true"), takenFrom("2.5.1"), basic, "create configuration a"},
		"details on a basic server":     {config("x, desc: d"), "", basic, "create configuration a: the server may drop its desc"},
		"a data key on 2.2":             {config("x, encryptedDataKey: k"), takenFrom("2.2.3"), nil, "create configuration a: with its data key, over gRPC"},
		"the data key of a beta on 2.2": {encryptedBeta, takenFrom("2.2.3") + config("x"), nil, "cannot beta a: it is encrypted, and 2.2.3 gives no"},
		"the data key of a beta on 2.3": {encryptedBeta, takenFrom("2.3.0") + config("x"), nil, "create beta a: with its data key"},
		"a beta that has lost its key": {
			encryptedBeta, takenFrom("2.3.0") + plainBeta, nil, "cannot beta a: the server has it without its data key, which embedded storage drops",
		},
		"a beta of a blocked configuration": {
			strings.Replace(withBeta, "content: x", "contentHash: 'sha256:1'", 1), "", nil,
			"cannot configuration a: the snapshot has only the hash | cannot beta a: its configuration cannot be created",
		},

		"the tenant public":              {inTenant, takenFrom("2.3.0"), nil, "create configuration a in the tenant \"public\": in the default namespace"},
		"a twin with the same content":   {twins("x"), takenFrom("2.3.0"), nil, "create configuration a | create configuration a in the tenant \"public\": as the configuration"},
		"a twin with another content":    {twins("y"), takenFrom("2.3.0"), nil, "create configuration a | cannot configuration a in the tenant"},
		"a twin on the server":           {inTenant, takenFrom("2.3.0") + config("x"), nil, "cannot configuration a in the tenant"},
		"both kinds of instances":        {bothKinds, "", nil, "create persistent instance 127.9.0.1:9 of a | cannot persistent instance 127.9.0.1:9 of b"},
		"both kinds of instances on 1.4": {bothKinds, "", on1x, "create persistent instance | create persistent instance"},

		"a check without its password": {withoutContents + checked("MYSQL"), plainDB, nil, "create cluster setting DEFAULT of db: without the password"},

		"an update of an item in doubt":      {config("x, desc: d"), takenFrom("2.5.1", "unread: [{part: configDetails, cause: failed}]") + config("x"), updating, ""},
		"a permission of an unknown release": {allowed("a:*:*") + "\n" + config("x"), "snapshot: {time: now, unread: [{part: version, cause: failed}]}", nil, "create configuration a"},
		"a further node without a version":   {allowed("a:*:*"), takenFrom("2.5.1", "unread: [{part: version, node: b, cause: failed}]"), nil, "create permission"},
		"unread permissions":                 {allowed("a:*:*"), takenFrom("2.5.1", "unread: [{part: permissions, cause: failed}]"), nil, ""},
		"a further permission":               {allowed("a:*:*", "b:*:*"), allowed("a:*:*"), nil, "create permission r on b:*:*"},
		"a permission that granted nothing":  {takenFrom("2.0.4") + allowed("public:*:config/*", "b:*:*"), takenFrom("3.2.2"), nil, "create permission r on b:*:* | leave out permission"},
	} {
		t.Run(name, func(t *testing.T) {
			var edits []func(*planner)
			if c.edit != nil {
				edits = append(edits, c.edit)
			}

			p := planned(t, c.wanted, c.server, edits...)
			expectLines(t, &Plan{Steps: p.steps, omitted: p.omitted}, c.plan)
		})
	}
}

func TestOnlyAMySQLCheckOfASnapshotWithoutContentsLacksItsPassword(t *testing.T) {
	const withoutContents = "snapshot: {time: now}\n"
	checked := func(checker string) string { return strings.Replace(uncheckedDB, "NONE", checker, 1) }

	for wanted, isLost := range map[string]bool{
		withoutContents + checked("MYSQL"):              true,
		withoutContents + checked("MYSQL, password: p"): false,
		withoutContents + checked("NONE"):               false,
		takenFrom("2.5.1") + checked("MYSQL"):           false,
		checked("MYSQL"):                                false,
	} {
		NewWithT(t).Expect(planned(t, wanted, plainDB).steps[0].Without != "").To(Equal(isLost), wanted)
	}
}

func TestAPublicationReplacesOnlyTheContentThatThePlanHasSeen(t *testing.T) {
	beta := func(fields string) string { return "configs: [{dataId: a, beta: 127.9.9.9, content: x" + fields + "}]" }

	for name, c := range map[string]struct{ wanted, server, checksum string }{
		"a creation":           {config("x"), "", noChecksum},
		"an update":            {config("x, desc: d"), config("x"), api.MD5("x")},
		"an encrypted content": {config("x, desc: d, encryptedDataKey: k"), config("x, encryptedDataKey: k"), ""},
		"a beta":               {beta(", appName: shop"), beta(""), ""},
	} {
		steps := planned(t, c.wanted, takenFrom("2.5.1")+c.server, updating).steps
		NewWithT(t).Expect(steps[0].write.Header["casMd5"]).To(Equal(c.checksum), name)
	}
}

func TestALargeContentTakesAnotherWay(t *testing.T) {
	for _, c := range []struct {
		sign         string
		count        int
		is1x, isGRPC bool
	}{{"中", maxForm / 8, false, false}, {"x", maxForm, false, true}, {"x", maxForm, true, false}} {
		g := NewWithT(t)
		p := planner{Client: &client.Client{API: api.V1}, is1x: c.is1x}
		large := seed.Config{Content: strings.Repeat(c.sign, c.count), EncryptedDataKey: "k"}

		step := Step{write: p.publication(large, api.Config{})}
		p.fitSize(&step, large, api.Config{})
		payload, isGRPC := step.write.Payload.(wire.ConfigPublishRequest)

		g.Expect(step.write.Form == nil).To(BeTrue(), "%+v", c)
		g.Expect(isGRPC).To(Equal(c.isGRPC), "%+v", c)
		g.Expect(payload.AdditionMap[snapshot.DataKeyAttribute] == "k").To(Equal(c.isGRPC), "%+v", c)
	}
}

func TestWhatTheRestoreOfABackupPutsBack(t *testing.T) {
	const (
		ofInstance = `{kind: persistent instance, namespace: public, name: "DEFAULT_GROUP@@db", member: "MEMBER", written: {weight: "2"}}`
		ofRole     = "{kind: role, name: bob, member: dev, deleted: true}"
		ofUser     = "{kind: user, name: bob, deleted: true}"
		ofBeta     = `{kind: beta, namespace: public, name: "DEFAULT_GROUP@@a", deleted: true}`
		otherBob   = `users: [{name: bob, passwordHash: "$2a$04$....................................................x"}]`
	)

	backupOf := func(data string, rows ...string) string {
		member := snapshot.InstanceKey(seed.Service{}, seed.Instance{IP: "127.9.0.1", Port: 9}).Member
		return "snapshot: {time: now, contents: true, replaced: [" + strings.ReplaceAll(strings.Join(rows, ", "), "MEMBER", member) + "]}\n" + data
	}
	checked := func(fields string) string { return strings.Replace(plainDB, "port: 9", "port: 9, "+fields, 1) }

	for name, c := range map[string]struct{ backup, server, plan string }{
		"the written weight":       {backupOf(uncheckedDB, ofInstance), instance("weight: 2"), "update persistent instance"},
		"a health set by hand":     {backupOf(uncheckedDB, ofInstance), instance("weight: 2, healthy: false"), "conflict persistent instance"},
		"a health set by a check":  {backupOf(plainDB, ofInstance), checked("weight: 2, healthy: false"), "update persistent instance"},
		"a check that is new":      {backupOf(uncheckedDB, ofInstance), checked("weight: 2, healthy: false"), "update persistent instance"},
		"a role with its user":     {backupOf(developer, ofUser, ofRole), "", "create user bob | create role dev"},
		"a role of a deleted user": {backupOf(developer, ofRole), "", "conflict role dev of bob: it needs user bob"},
		"a role of another person": {backupOf(developer, ofUser, ofRole), otherBob, "conflict user bob: " + otherPassword + " | conflict role dev"},
		"a role of the same user":  {backupOf(developer, ofUser, ofRole), bob, "create role dev"},
		"a beta by itself":         {backupOf(withBeta, ofBeta), "", "conflict beta a"},
	} {
		t.Run(name, func(t *testing.T) {
			p := planned(t, c.backup, c.server)
			expectLines(t, &Plan{Steps: p.steps, conflicts: p.conflicts}, c.plan)
		})
	}
}

func TestWhatABackupCannotBringBackOfAUser(t *testing.T) {
	for server, limit := range map[string]string{
		bob: "with the SQL that sets its old hash",
		takenFrom("2.5.1", "storage: embedded") + bob:                               "because no API sets a hash",
		strings.Replace(bob, "name: bob", "name: bob, password: p}, {name: eve", 1): "because the server does not show its hash",
	} {
		NewWithT(t).Expect(planned(t, "", server).limitOfBackup(userKey("bob"))).To(HaveSuffix(limit))
	}
}

func TestOnlyADurableItemThatNoAPIShowsIsBlocked(t *testing.T) {
	var p planner
	p.blockNotShown([]compare.NotShown{
		{Key: userKey("bob")}, {Key: userKey("eve"), Fields: []string{"password"}}, {Key: snapshot.Key{Kind: snapshot.Ephemeral}},
	})

	NewWithT(t).Expect(p.steps).To(ConsistOf(HaveField("Key", userKey("bob"))))
}

func TestTheStatementsPutBackOnlyWhatDiffers(t *testing.T) {
	const administrator = bob + "roles: [{role: ROLE_ADMIN, user: bob}, {role: dev, user: bob}]"

	for server, statements := range map[string][]any{
		administrator: nil,
		bob:           {"INSERT INTO roles (username, role) VALUES ('bob', 'ROLE_ADMIN');"},
		strings.Replace(administrator, `."`, `x"`, 1): {HavePrefix("UPDATE users")},
	} {
		NewWithT(t).Expect(planned(t, administrator, server).statements(parse(t, administrator))).To(ConsistOf(statements...), server)
	}

	for text, literal := range map[string]string{"a'b": "'a''b'", `a\`: "X'615c'", "a\n": "X'610a'"} {
		NewWithT(t).Expect(sqlText(text)).To(Equal(literal))
	}
}

func TestACatchUpOfSomeNamespacesAlsoReadsThoseThatItMayDelete(t *testing.T) {
	g := NewWithT(t)
	o := Options{Only: []string{"public"}, CatchUp: NewCopy()}
	g.Expect(o.CatchUp.Record(equalSides(parse(t, "namespaces: [{id: prod, name: prod}, {id: gone, name: gone}]")))).To(Succeed())

	g.Expect(o.namespacesToRead(parse(t, prod))).To(ConsistOf("public", "gone"))
}

func TestOnlyRowsThatTheSnapshotLacksKeepAnAccount(t *testing.T) {
	const ofReader = `permissions: [{role: dev, resource: "prod:*:*", action: r}]`

	role := snapshot.RoleKey(seed.Role{Role: "dev", User: "bob"})
	twoUsers := strings.Replace(reader, "roles: [", "roles: [{role: dev, user: nacos}, ", 1)

	for name, c := range map[string]struct {
		wanted, server string
		key            snapshot.Key
		dependents     int
	}{
		"a role of the server":         {"", reader, userKey("bob"), 1},
		"a role of the snapshot":       {developer, reader, userKey("bob"), 0},
		"a permission of the server":   {bob, reader, role, 1},
		"a permission of the snapshot": {bob + ofReader, reader, role, 0},
		"a role that keeps a user":     {bob, twoUsers, role, 0},
	} {
		NewWithT(t).Expect(planned(t, c.wanted, c.server).dependents([]snapshot.Key{role})[c.key]).To(HaveLen(c.dependents), name)
	}
}
