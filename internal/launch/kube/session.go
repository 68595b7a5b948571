package kube

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/agent"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
)

// Where nacos-tck is in a container: in its own image, and in the image of Nacos after it was sent there.
const (
	ownProgram  = "/nacos-tck"
	sentProgram = agent.Dir + "/nacos-tck"
)

// stopFile ends a container, also one that has not got its program.
const stopFile = agent.Dir + "/" + agent.StopFile

// These scripts are constant, and the only argument is the size of the program.
const (
	awaitProgram = `trap exit TERM; n=0; until [ -x ` + sentProgram + ` ]; do ` +
		`[ $n -lt 600 ] && [ ! -e ` + stopFile + ` ] || exit 0; n=$((n+1)); sleep 1; done; exec ` + sentProgram + ` kube agent idle`
	receiveProgram = `p=` + sentProgram + `; head -c "$0" >$p.part && chmod +x $p.part && mv $p.part $p && exec $p kube agent session`
)

// agentContainer returns a container in which an agent waits for its session.
func (d *Deployment) agentContainer(name string, security kubectl.Object) kubectl.Object {
	container := kubectl.Object{
		"name": name, "image": d.Container.Image, "imagePullPolicy": "IfNotPresent", "command": []string{"sh", "-c", awaitProgram},
		"securityContext": security, "terminationMessagePolicy": "FallbackToLogsOnError",
		"env": []kubectl.Object{{"name": "TMPDIR", "value": agent.Dir}},
	}
	if d.options.Image != "" {
		container["image"] = d.options.Image
		container["command"] = []string{ownProgram, "kube", "agent", "idle"}
	}
	return container
}

// Session is the connection to an agent in a pod.
type Session struct {
	*agent.Client
	Pod string

	command *exec.Cmd
}

// openSession starts the agent in a container of agentContainer.
func (d *Deployment) openSession(ctx context.Context, pod, container string) (*Session, error) {
	start := []string{ownProgram, "kube", "agent", "session"}
	var content []byte
	sent, err := d.options.programToSend()
	if sent.path != "" {
		content, err = os.ReadFile(sent.path)
		start = []string{"sh", "-c", receiveProgram, strconv.Itoa(len(content))}
	}
	if err != nil {
		return nil, err
	}
	s := &Session{Pod: pod, command: d.client.Command(append([]string{"exec", "--stdin", pod, "--container=" + container, "--"}, start...)...)}
	var diagnostics bytes.Buffer
	s.command.Stderr = &diagnostics
	s.command.WaitDelay = time.Second
	in, errIn := s.command.StdinPipe()
	out, errOut := s.command.StdoutPipe()
	if err := errors.Join(errIn, errOut, s.command.Start()); err != nil {
		return nil, err
	}
	defer context.AfterFunc(ctx, s.kill)()
	_, _ = io.Copy(in, bytes.NewReader(content)) // if that fails, no agent answers
	if s.Client, err = agent.Connect(in, out); err == nil {
		return s, nil
	}
	in.Close()
	s.wait()
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return nil, fmt.Errorf("expected nacos-tck to start in the pod %s: %s; the pod needs a static binary for its processor (--kube-binary), "+
		"or an image of this version (--kube-image)", pod, cmp.Or(kubectl.Message(diagnostics.String()), err.Error()))
}

// closingTime is how long an agent may take to end its faults.
const closingTime = 15 * time.Second

// close ends the tasks of the agent, and with it the container.
func (s *Session) close() {
	s.Close()
	s.wait()
}

func (s *Session) wait() {
	defer time.AfterFunc(closingTime, s.kill).Stop()
	_ = s.command.Wait() // the container may end before kubectl has its exit code
}

func (s *Session) kill() { _ = s.command.Process.Kill() } // it may have ended
