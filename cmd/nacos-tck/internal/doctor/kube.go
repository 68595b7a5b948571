package doctor

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube/diagnosis"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// examineKube examines the objects of a StatefulSet, and the servers in those pods that run.
func (f *doctorFlags) examineKube(c *cobra.Command) (err error) {
	ctx := c.Context()
	rights := kube.ToForward
	if f.target.InCluster {
		rights = slices.Concat(rights, kube.ToRunPods)
	}
	d, err := kube.Find(ctx, f.target.KubeOptions(cli.Notifier(c)), rights)
	if err == nil {
		f.Address, err = d.Login(ctx, f.Address)
	}
	if err != nil {
		return cli.Explain(ctx, err)
	}
	forward, err := d.Forward(ctx)
	if err != nil {
		return cli.Explain(ctx, err)
	}
	defer forward.Close()

	facts := diagnosis.Facts{Deployment: d, Members: map[string][]api.Member{}}
	report := &doctor.Report{Target: d.String(), Findings: []doctor.Finding{}, NotExamined: []string{"the servers, because no pod runs"}}
	if running := d.Running(); len(running) > 0 {
		f.Address = forward.Address(ctx, f.Address, running...)
		if report, err = f.examineServers(c, d); err != nil {
			return err
		}
		facts.Members = membersOf(ctx, f.Address, running)
		facts.HasGRPC = slices.Contains(fixtures.LinesWith(fixtures.GRPC), report.Line)
	}
	addKubeFindings(ctx, report, facts)
	return cli.Doubt(forward.Interruption, f.print(c, report))
}

func (f *doctorFlags) examineServers(c *cobra.Command, d *kube.Deployment) (*doctor.Report, error) {
	if !f.target.InCluster {
		report, err := doctor.Examine(c.Context(), f.Options)
		if err != nil {
			return nil, exit.Usage("%w", err)
		}
		report.NotExamined = append(report.NotExamined, "the way from other pods to the servers (--in-cluster)")
		return report, nil
	}
	var output bytes.Buffer
	failure := f.target.WithRunners(c, d, 1, func(r *cli.Runners) error {
		return r.Run(0, cli.PodCommand{Args: []string{"doctor", "--json"}, Without: []string{"json"}, Stdout: &output})
	})
	var report doctor.Report
	if code := exit.Code(failure); code != reports.ExitExpected && code != reports.ExitFailed || output.Len() == 0 {
		return nil, failure
	}
	if err := json.Unmarshal(output.Bytes(), &report); err != nil {
		return nil, fmt.Errorf("expected the report of the pod: %w", err)
	}
	return &report, nil
}

// membersOf leaves out the pods that show no list. The report of the servers says why.
func membersOf(ctx context.Context, address fixtures.Address, pods []kubectl.Pod) map[string][]api.Member {
	lists := map[string][]api.Member{}
	nodes, _ := address.Nodes() // the examination has checked it
	for i, node := range nodes {
		server, err := fixtures.Connect(ctx, node, fixtures.GRPC)
		if err != nil {
			continue
		}
		if listed := members.List(ctx, server.Target().HTTPOptions()); len(listed) > 0 {
			lists[pods[i].Metadata.Name] = listed
		}
		server.Close()
	}
	return lists
}

func addKubeFindings(ctx context.Context, report *doctor.Report, facts diagnosis.Facts) {
	report.Examined = append(report.Examined, "pods, storage and probes of "+facts.Deployment.String())
	var err error
	if facts.Services, err = facts.Deployment.Services(ctx); err == nil {
		facts.KnowsServices = true
		report.Examined = append(report.Examined, "ports of its Services")
	} else {
		report.NotExamined = append(report.NotExamined, fmt.Sprintf("its Services (%v)", err))
	}
	if len(facts.Members) > 0 {
		report.Examined = append(report.Examined, "members against pods")
	} else {
		report.NotExamined = append(report.NotExamined, "whether the members are the pods, because no node shows its members")
	}
	report.NotExamined = append(report.NotExamined, "Ingresses and NetworkPolicies")

	var problems, notes []doctor.Finding
	for _, f := range slices.Concat(facts.Findings(), report.Findings) {
		if f.Level == doctor.Problem {
			problems = append(problems, f)
		} else {
			notes = append(notes, f)
		}
	}
	report.Findings = append(append(report.Findings[:0], problems...), notes...)
}
