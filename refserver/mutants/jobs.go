package mutants

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// OfJobs returns a mutant for each defect that each background job can have. Only a baseline detects them, so All lacks them.
func OfJobs() (all []Mutant) {
	const naming, config, restarted = "naming.sweep.old-data.", "config.sweep.old-data.", "naming.sweep.old-data-restarted."
	const pushes = naming + "pushes " + naming + "udp-pushes"
	withoutKey := []behaviour.JobDefect{behaviour.DoesNotRun}
	byName := []behaviour.JobDefect{behaviour.DoesNotRun, behaviour.IgnoresNamespace, behaviour.IgnoresGroup}
	byCluster := append(slices.Clone(byName), behaviour.IgnoresCluster)
	inOneNamespace := []behaviour.JobDefect{behaviour.DoesNotRun, behaviour.IgnoresGroup, behaviour.IgnoresCluster}
	ofStoredData := []behaviour.JobDefect{behaviour.RunsAfterRestart}

	add := func(id, checks string, change func(*behaviour.Behaviour)) {
		m := mutant("jobs."+id, "A background job has the defect "+id+".", change)
		m.Kills = strings.Fields(checks)
		all = append(all, m)
	}

	for _, row := range []struct {
		job     behaviour.Job
		defects []behaviour.JobDefect
		checks  string
	}{
		{behaviour.BeatCheck, byCluster, naming + "heartbeats"},
		{behaviour.HealthCheck, inOneNamespace, naming + "tcp-check"},
		{behaviour.HealthCheck, []behaviour.JobDefect{behaviour.IgnoresNamespace}, naming + "http-check"},
		{behaviour.ClientCleaner, withoutKey, naming + "silent-client"},
		{behaviour.ServiceCleaner, byName, naming + "emptied-service"},
		{behaviour.ServiceCleaner, ofStoredData, restarted + "unused-service"},
		{behaviour.MetadataCleaner, byCluster, naming + "edited-instance"},
		{behaviour.MetadataCleaner, ofStoredData, restarted + "edited-instance"},
		{behaviour.ServicePush, byCluster, pushes},
		{behaviour.ConfigDump, byName, config + "beta"},
		{behaviour.ConfigNotifier, byName, config + "listeners"},
		{behaviour.LongPollNotifier, byName, config + "long-polls"},
	} {
		for _, defect := range row.defects {
			fault := behaviour.JobFault{Job: row.job, Defect: defect}
			add(fmt.Sprint(row.job, ".", defect), row.checks, func(b *behaviour.Behaviour) { b.Mutation.Job = fault })
		}
	}

	// Other decisions give these defects. In the last three, twins share a result that only one of them should get.
	add("detection.does-not-run", naming+"silent-connection", func(b *behaviour.Behaviour) { b.Connections.DetectionInitial = time.Hour })
	add("client-cleaner.runs-early", naming+"silent-client", func(b *behaviour.Behaviour) { b.Cleaning.ClientExpiry -= 45 * time.Second })
	add("beat.renews-twins", naming+"heartbeats", func(b *behaviour.Behaviour) { b.Heartbeat.BeatRenewsNamesakes = true })
	add("health-check.shares-settings", naming+"http-check", func(b *behaviour.Behaviour) { b.HealthChecks.SharesSettings = true })
	add("push.shares-views", pushes, func(b *behaviour.Behaviour) { b.Push.SharesViews = true })
	return all
}
