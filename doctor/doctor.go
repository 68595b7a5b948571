// Package doctor finds out why a client cannot connect to a Nacos server, or does not find a service or a configuration. It does what
// the client does, with the client's account, and concludes only from that. Lists for administrators add hints. It changes nothing.
//
// # Ids of findings
//
// Programs read these ids from --json, so they never change. Search for an id in quotes to find its causes.
//
//   - Reaching the server: main-port, tls, certificate, grpc-port, long-connection, long-poll, shared-connection, unregistered,
//     setup-ack, connection-limit, rate-limit, server-list, load-balancer, clock, assumption
//   - Accounts: login, token, permission, server-identity
//   - The client: client-version, client-log, client-proxy, seata-cluster
//   - Names: invalid-name, namespace, other-place, public-namespace, empty-namespace
//   - Services: no-instances, no-usable-instance, unhealthy-instances, protection-threshold, local-address, instance-address,
//     repeated-address, instance-type
//   - Configurations: no-config, similar-config, config-not-served, config-content, config-beta, config-listener, config-differs,
//     config-failover
//   - The servers: function-mode, server-error, server-status, member-state, raft-leader, raft-format, no-answer, gray-releases,
//     upgrade-mode, mixed-versions
//   - The files of an application: app-address, app-settings, app-import, app-refresh, app-dependency, app-encoding, app-unresolved
//   - Kubernetes, from fixtures/launch/kube/diagnosis: kube-pod, kube-members, kube-service-port, kube-node-port,
//     kube-headless-service, kube-storage, kube-readiness
package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app"
	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Options say what to examine.
type Options struct {
	Address fixtures.Address
	// Client is the version of the Java client that has a problem: "2.3.0". Other clients that use HTTP are like "1". If it is
	// empty, the client uses gRPC where the server has it.
	Client string
	// Service is a service that clients do not see; it may be empty. Empty parts have the defaults of clients.
	Service api.Service
	// Config is a configuration that clients do not find; it may be empty.
	Config api.Config
	// App is a configuration file of a Spring application, their folder, or that of the project; it may be empty. The application has
	// the values for what the other options leave empty. Environment variables count as they do for it.
	App string
	// Profiles are the value of spring.profiles.active. They also activate the Maven profiles with these ids.
	Profiles string
	// Log is a file of at most 16 MiB with the output or an error message of the client; it may be empty.
	Log string
	// Hold is how long to keep a gRPC connection and a long poll open, to find out whether a proxy ends them.
	Hold time.Duration
	// Wait is how long to wait for a server that is starting.
	Wait time.Duration
	// DialInstances opens and closes a TCP connection to at most 20 instances of the examined services. It sends no data.
	// It has no effect if Address has a Network.
	DialInstances bool
}

// Level is the importance of a finding.
type Level = finding.Level

// A problem is something that the server has shown, or that the files prove. A note may keep clients from working, too.
const (
	Problem = finding.Problem
	Note    = finding.Note
)

// Finding is one cause of trouble.
type Finding = finding.Finding

// Report is the result of an examination.
type Report struct {
	// Target is the URL of the server. Version and Line are empty if the main port cannot be used.
	Target  string `json:"target"`
	Version string `json:"version,omitempty"`
	Line    string `json:"line,omitempty"`
	// GRPC is host:port of the port that clients since 2.0 use.
	GRPC string `json:"grpc"`
	// Application says what was taken from the files of Options.App.
	Application []string `json:"application,omitempty"`
	// Examined lists what was examined, in order. The report says nothing about what NotExamined lists.
	Examined    []string `json:"examined"`
	NotExamined []string `json:"notExamined,omitempty"`
	// Findings begin with the problems.
	Findings []Finding `json:"findings"`
	// Incomplete is true if a note is about something that could not be found out, so that there may be a problem nevertheless.
	Incomplete bool `json:"incomplete,omitempty"`
	// KnownDefects are those of the release that the server reports, the most important first. They were not looked for.
	KnownDefects []KnownDefect `json:"knownDefects,omitempty"`

	// overridable are the findings about settings that a configuration on the server can still change.
	overridable []Finding
}

// KnownDefect is a defect of an official release.
type KnownDefect struct {
	ID     string `json:"id"`
	Effect string `json:"effect"`
	// Remedy is a sentence about the release that ends it.
	Remedy string `json:"remedy"`
}

// HasProblem reports whether a finding is a problem.
func (r *Report) HasProblem() bool {
	return slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Level == Problem })
}

// unanswered is the id of the finding for a read that the server has failed to answer.
const unanswered = "no-answer"

// HasUnansweredRead reports whether the result is incomplete because the server has failed to answer a read.
func (r *Report) HasUnansweredRead() bool { return r.has(unanswered) }

// Examine examines a server, or each one of a list. It returns an error if the options or the files of the application are wrong.
// What is wrong with the servers is in the report.
func Examine(ctx context.Context, o Options) (*Report, error) {
	report := &Report{Examined: []string{}, Findings: []Finding{}}
	clients, err := clientsOf(o, report)
	if err != nil {
		return nil, err
	}
	log, err := readLog(o.Log)
	if err != nil {
		return nil, err
	}
	byClient := make([][]*examination, len(clients))
	for i, c := range clients {
		if byClient[i], err = examinationsOf(c, o); err != nil {
			return nil, err
		}
	}
	all := slices.Concat(byClient...)
	var running sync.WaitGroup
	for _, x := range all {
		running.Go(func() { x.run(ctx) })
	}
	running.Wait()
	for _, x := range all {
		x.adviseMainPort(all)
	}
	report.applyDoubts(all, o.App != "")
	for _, nodes := range byClient {
		report.merge(join(ctx, nodes))
	}
	report.seataCluster(all)
	report.reachInstances(ctx, all, o)
	if o.Log != "" {
		report.explainLog(log, all)
	}
	report.hideSecrets(clients)
	slices.SortStableFunc(report.Findings, func(a, b Finding) int { return levelRank[a.Level] - levelRank[b.Level] })
	return report, nil
}

// clientsOf returns the clients that the options describe. It adds what is wrong with an application to the report.
func clientsOf(o Options, report *Report) ([]model.Client, error) {
	if o.Client != "" && libraries.Major(o.Client) == 0 && !strings.HasPrefix(o.Client, "0.") {
		return nil, fmt.Errorf("client %q: expected a version such as 2.3.0", o.Client)
	}

	flags := model.Flags{Address: o.Address, Client: o.Client, Service: o.Service, Config: o.Config}
	if o.App == "" {
		return []model.Client{model.ClientOfFlags(flags)}, nil
	}

	found, err := app.Examine(app.Options{Flags: flags, Path: o.App, Profiles: o.Profiles})
	if err != nil {
		return nil, err
	}

	report.Application = found.Facts
	report.overridable = found.Overridable
	report.merge(&Report{Examined: found.Examined, NotExamined: found.NotExamined, Findings: found.Findings, Incomplete: found.Incomplete})
	return found.Clients, nil
}

var levelRank = map[Level]int{Problem: 0, Note: 1}
