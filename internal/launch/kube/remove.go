package kube

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/members"
)

// clusterConf is the member list in the official image. Nacos watches it.
const clusterConf = "/home/nacos/conf/cluster.conf"

// replaceMembers runs in the container of Nacos, which alone sees the file. It reads the members from its input, as data. It restores the
// file when its input ends or is silent for 30 s.
const replaceMembers = `f=` + clusterConf + `; old=$(cat $f) && read -r new || exit 1
put() { printf '%s\n' "$1" | tr , '\n' >${f%/*}/members.new && mv ${f%/*}/members.new $f; }
trap : HUP PIPE TERM
put "$new" || exit 1
echo replaced
while [ -n "$(timeout 30 head -n 1)" ]; do :; done
put "$old"`

// canReplaceMembers returns why the member lists cannot be changed, or nil.
func (d *Deployment) canReplaceMembers(ctx context.Context) error {
	const probe = `test -w ` + clusterConf + ` && command -v timeout`
	_, err := d.client.Run(ctx, nil, "exec", d.Pods[0].Metadata.Name, "--container="+d.Container.Name, "--", "sh", "-c", probe)
	if err != nil {
		return errors.New("it needs sh, timeout and a writable " + clusterConf + " in the container of Nacos")
	}
	return nil
}

// remove changes the member lists of the nodes that stay. It reports no effect: a changed file does not prove that a node has read it.
func (c *Cluster) remove(ctx context.Context, f cluster.Fault, pods []kubectl.Pod) (cluster.Undo, error) {
	var staying []int
	for node := range pods {
		if !slices.Contains(f.Nodes, node) {
			staying = append(staying, node)
		}
	}
	var kept []string
	for _, m := range members.List(ctx, c.Nodes()[staying[0]].HTTPOptions()) {
		if slices.ContainsFunc(staying, func(node int) bool { return isAt(pods[node], m.Address) }) {
			kept = append(kept, m.Address)
		}
	}
	if len(kept) != len(staying) {
		return nil, fmt.Errorf("expected a member for each of the %d pods that stay, found %q: the account must be able to list them", len(staying), kept)
	}
	return faults.OnEach(ctx, staying, func(node int) (cluster.Undo, error) {
		return c.deployment.holdMembers(ctx, pods[node].Metadata.Name, kept)
	})
}

// holdMembers gives a node a member list until the Undo.
func (d *Deployment) holdMembers(ctx context.Context, pod string, list []string) (cluster.Undo, error) {
	const heartbeat = 3 * time.Second
	command := d.client.Command("exec", "--stdin", pod, "--container="+d.Container.Name, "--", "sh", "-c", replaceMembers)
	var diagnostics bytes.Buffer
	command.Stderr = &diagnostics
	command.WaitDelay = time.Second
	in, errIn := command.StdinPipe()
	out, errOut := command.StdoutPipe()
	if err := errors.Join(errIn, errOut, command.Start()); err != nil {
		return nil, err
	}
	kill := func() { _ = command.Process.Kill() } // it may have ended
	restore := func(ctx context.Context) (cluster.Effect, error) {
		defer context.AfterFunc(ctx, kill)()
		in.Close()
		if err := command.Wait(); err != nil {
			return "", fmt.Errorf("change %s in the pod %s: %w %s", clusterConf, pod, err, kubectl.Message(diagnostics.String()))
		}
		return "", nil
	}
	defer context.AfterFunc(ctx, kill)()
	fmt.Fprintln(in, strings.Join(list, ","))
	if _, err := bufio.NewReader(out).ReadString('\n'); err != nil {
		_, cause := restore(ctx)
		return nil, errors.Join(cause, errors.New("the member list of the pod "+pod+" was not changed"))
	}
	go func() {
		for err := error(nil); err == nil; time.Sleep(heartbeat) {
			_, err = io.WriteString(in, "alive\n")
		}
	}()
	return restore, nil
}
