package runbook

import "fmt"

// wayBack has two ways to the old release. The first keeps the changes since the upgrade.
func (r Runbook) wayBack(index int) *step {
	h := r.Hops[index]
	s := newStep("").list(h.FindingsBack)
	r.backWithCurrentData(s, h)
	r.backFromBackups(s, index)
	s.say("After either way, compare:").run(r.tck(`snapshot diff before-%d.yaml "$NODES"`, index+1))
	s.say("If it shows losses, `snapshot restore --update` lists what it can put back, as after the upgrade.")
	return s.say("Before you try this step again, unpack the new release to an empty `$NEW`. Otherwise the Raft logs of the two " +
		"attempts mix. Also move `data.before` and `data.failed` out of `$OLD`.")
}

func (r Runbook) backWithCurrentData(s *step, h Hop) {
	rehearsed := "The rehearsal has not taken this way; `--rollback` does so for its last step."
	if h.WentBack {
		rehearsed = "The rehearsal includes this way; see its result at the top."
	}
	s.say("**With the current data.** %s New tables and columns can stay.", rehearsed)
	if r.changesMode(h) {
		s.say("It is open only while double write is on. Stop all writes of persistent instances first, and move gRPC clients to HTTP.")
	}
	s.say("On one replaced node after the other:")
	s.run(append(stop("$NEW"), `mv "$OLD/data" "$OLD/data.before" && cp -a "$NEW/data" "$OLD/"`, r.start("$OLD", ""), awaitReadiness(h.From))...)
	if !h.crosses("3.0.0") {
		return
	}
	s.say("Nacos 3 has copied each configuration of the default namespace to the tenant `public`, and the old release does not " +
		"update these copies. At the next upgrade, a copy brings back a deleted configuration, or keeps the nodes from starting.")
	if r.HasDatabase {
		s.say("Delete the copies when all nodes run the old release, before you allow changes again:")
		s.run(deleteCopies("config_info", "data_id, group_id, md5"), deleteCopies("config_info_gray", "data_id, group_id, gray_name, md5"))
	}
}

// deleteCopies returns the command that deletes the rows of the tenant public which equal one of the default namespace in some columns.
// Nacos 3 marks one row of each pair with its own author. A pair without that mark is the operator's, and clients of 2.2 may read it.
func deleteCopies(table, columns string) string {
	const isCopy = `p.tenant_id = 'public' AND d.tenant_id = '' AND 'nacos_namespace_migrate' IN (p.src_user, d.src_user)`
	return fmt.Sprintf(`mysql $DB -e "DELETE p FROM %[1]s p JOIN %[1]s d USING (%[2]s) WHERE %[3]s"`, table, columns, isCopy)
}

func (r Runbook) backFromBackups(s *step, index int) {
	s.say("**From the backups,** if that fails. All changes since the backup are lost. First stop all nodes:")
	s.run(append(stop("($OLD|$NEW)"),
		`[ ! -d "$OLD/data.before" ] || { mv "$OLD/data" "$OLD/data.failed" && mv "$OLD/data.before" "$OLD/data"; }`)...)
	if r.HasDatabase {
		s.say("Then load the dump:").run(fmt.Sprintf("mysql $DB < before-%d.sql", index+1))
	}
	s.say("Then start all nodes, without waiting for one to be ready:").run(r.start("$OLD", ""))
}
