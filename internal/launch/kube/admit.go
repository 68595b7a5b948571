package kube

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

// What the pods of a run request, in processors.
const (
	runnerCPU = 0.25
	signalCPU = 0.01
)

// planRunners returns a pod of which the namespace admits this number. It creates nothing.
func (d *Deployment) planRunners(ctx context.Context, count int) (template, error) {
	nacos := d.Running()[0]
	sent, err := d.options.programToSend()
	if err != nil {
		return template{}, err
	}
	if err := d.checkProgram(ctx, nacos); err != nil {
		return template{}, err
	}

	limits := readLimits(ctx, d.client)
	wanted := d.runnerPod(nacos, sent.processor, limits.fit(runnerCPU, count))
	t, admitted, err := d.admitWithUser(ctx, wanted, userOf(nacos, d.Container.Name))
	if err != nil {
		return t, fmt.Errorf("expected %s to admit a pod of nacos-tck: %w; %s", d.client.Place(), err, limits.remedy())
	}
	if err := limits.checkRoom(admitted, count); err != nil {
		return t, err
	}

	d.RunnerSidecars = sidecarsOf(admitted)
	d.warnAbout(admitted, nacos)
	return t, nil
}

// planSignals returns the pod that signals a pod of Nacos, if the namespace admits it. It creates nothing.
func (d *Deployment) planSignals(ctx context.Context, nacos kubectl.Pod) (template, error) {
	resources := readLimits(ctx, d.client).fit(signalCPU, len(d.Pods))
	t, _, err := d.admit(ctx, d.signalPod(nacos, resources))
	return t, err
}

// admitWithUser first leaves the user to the cluster, because OpenShift assigns one and refuses others. Then it tries the user of
// Nacos, which fits a policy that only demands a range, or nobody if Nacos names no user but root.
func (d *Deployment) admitWithUser(ctx context.Context, wanted template, user kubectl.User) (template, kubectl.Pod, error) {
	t, admitted, err := d.admit(ctx, wanted)
	if err == nil && userOf(admitted, agentName).RunAsUser != 0 {
		return t, admitted, nil
	}

	const nobody = 65534
	user.RunAsUser = cmp.Or(user.RunAsUser, nobody)
	wanted.Spec["securityContext"] = user
	return d.admit(ctx, wanted)
}

// admit applies the overrides, and creates the pod in a dry run: rules that refuse a pod would accept its Job, which then never gets
// a pod. It returns the template for the Job, and the pod as the cluster would store it.
func (d *Deployment) admit(ctx context.Context, wanted template) (t template, admitted kubectl.Pod, err error) {
	t, err = d.override(ctx, wanted)
	if err != nil {
		return t, admitted, fmt.Errorf("--kube-overrides: %w", err)
	}

	flags := []string{"--dry-run=server"}
	if d.options.Overrides != "" {
		flags = append(flags, "--validate=true") // otherwise the server drops a misspelled field silently
	}
	name := namePrefix + d.run
	output, err := d.client.Create(ctx, t.labelled(d.labels(name)).asPod(name), flags...)
	if err != nil {
		return t, admitted, err
	}

	if err := json.Unmarshal(output, &admitted); err != nil {
		return t, admitted, fmt.Errorf("kubectl create: expected a pod as JSON: %w", err)
	}
	return t, admitted, nil
}

// override lets kubectl apply Options.Overrides, because it knows by which key each list of a pod is merged.
func (d *Deployment) override(ctx context.Context, wanted template) (t template, err error) {
	if d.options.Overrides == "" {
		return wanted, nil
	}

	pod := wanted.asPod(namePrefix + d.run)
	output, err := d.client.Run(ctx, pod, "patch", "--local", "--filename=-", "--output=json", "--patch-file="+d.options.Overrides)
	if err != nil {
		return t, err
	}

	err = json.Unmarshal(output, &t)
	t.Metadata.Name = "" // the Job names its pods
	return t, err
}

// checkOverrides refuses the fields that a template would drop. The API server checks the spec.
func checkOverrides(file string) error {
	if file == "" {
		return nil
	}

	content, err := inputfile.Read(file, yamlfile.MaxSize)
	if err != nil {
		return fmt.Errorf("--kube-overrides: expected a file: %w", err)
	}

	if _, err := yamlfile.Documents(file, string(content)); errors.Is(err, inputfile.ErrLimit) {
		return fmt.Errorf("--kube-overrides: %w", err)
	}

	type metadata struct{ Labels, Annotations map[string]string }
	type pod struct {
		APIVersion string `yaml:"apiVersion"`
		Kind       string
		Metadata   metadata
		Spec       kubectl.Object
	}
	decoder := yaml.NewDecoder(bytes.NewReader(content))
	decoder.KnownFields(true)
	if err := decoder.Decode(&pod{}); err != nil {
		cause := strings.Join(strings.Fields(err.Error()), " ")
		return fmt.Errorf("--kube-overrides: expected a part of a pod in %s, such as spec: {priorityClassName: low}: %s", file, cause)
	}
	return nil
}

// meshProxies are the containers that Istio, Linkerd, Kuma and Consul inject.
var meshProxies = []string{"istio-proxy", "linkerd-proxy", "kuma-sidecar", "consul-dataplane"}

func sidecarsOf(runner kubectl.Pod) (names []string) {
	for _, c := range runner.Spec.LastingContainers() {
		if c.Name != agentName {
			names = append(names, c.Name)
		}
	}
	return names
}

// warnAbout tells the user what in an admitted pod can change the result of a run.
func (d *Deployment) warnAbout(admitted, nacos kubectl.Pod) {
	containers := admitted.Spec.LastingContainers()
	for _, c := range containers {
		limit := c.Resources.Limits["cpu"]
		if c.Name != agentName {
			d.options.say("the pods get the sidecar %s: a proxy adds to the measured latency, and if this run is killed, "+
				"its Job can stay until nacos-tck chaos undo --kube %s", c.Name, d.options.Name)
		} else if limit > 0 {
			d.options.say("each pod has a CPU limit of %s; a load near that limit shows as latency", limit)
		}
	}

	isProxy := func(c kubectl.Container) bool { return slices.Contains(meshProxies, c.Name) }
	if slices.ContainsFunc(nacos.Spec.LastingContainers(), isProxy) && !slices.ContainsFunc(containers, isProxy) {
		d.options.say("Nacos is in a service mesh, and the pods of nacos-tck are not; if the mesh demands mutual TLS, " +
			"ask for its sidecar with --kube-overrides")
	}
}
