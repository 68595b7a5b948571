package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube/agent"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

// targetVariable gives a command in a pod the user's flags of the target, for the commands that its reports suggest.
const targetVariable = "NACOS_TCK_TARGET_FLAGS"

// PodsGroup is the title of the flags for pods.
const PodsGroup = "Pods that nacos-tck starts with --kube"

// RegisterPods adds the flags that say how nacos-tck gets into a pod.
func (f *TargetFlags) RegisterPods(c *cobra.Command) {
	f.AddGroup(c, PodsGroup, func(flags *pflag.FlagSet) {
		flags.StringVar(&f.KubeImage, "kube-image", "", "`image` of nacos-tck; default: the image of Nacos, into which this program is copied")
		flags.StringVar(&f.KubeBinary, "kube-binary", "", "`file` of nacos-tck for Linux, to copy in place of this program")
		flags.StringVar(&f.KubeOverrides, "kube-overrides", "", "YAML or JSON `file` that is merged into the pods, as by kubectl patch")
	})
}

// RegisterInCluster adds --in-cluster, and the flags of RegisterPods.
func (f *TargetFlags) RegisterInCluster(c *cobra.Command) {
	f.AddGroup(c, PodsGroup, func(flags *pflag.FlagSet) {
		flags.BoolVar(&f.InCluster, "in-cluster", false, "run in a pod beside Nacos, not through port-forwards")
	})
	f.RegisterPods(c)
}

// Runners are pods in which a command runs again, with the addresses of the nodes in place of --kube.
type Runners struct {
	job     *kube.Job
	command *cobra.Command
	target  *TargetFlags
	// urls and env name the nodes and the login.
	urls string
	env  []string
}

// InPods finds the deployment, starts some pods beside it, and calls use.
func (f *TargetFlags) InPods(c *cobra.Command, count int, use func(*Runners) error) error {
	d, err := kube.Find(c.Context(), f.KubeOptions(Notifier(c)), slices.Concat(kube.ToForward, kube.ToRunPods))
	if err == nil {
		err = d.RequireRunning()
	}
	if err != nil {
		return Explain(c.Context(), err)
	}
	return f.WithRunners(c, d, count, use)
}

// WithRunners is InPods for a deployment that has been found. It removes the pods at the end, also after a panic.
func (f *TargetFlags) WithRunners(c *cobra.Command, d *kube.Deployment, count int, use func(*Runners) error) (err error) {
	ctx := c.Context()
	login, err := d.Login(ctx, f.Address)
	if err != nil {
		return Explain(ctx, err)
	}
	r := &Runners{command: c, target: f, env: []string{ // the session carries these, so no object of Kubernetes has them
		userVariable + "=" + login.User, passwordVariable + "=" + login.Password,
		accessKeyVariable + "=" + login.AccessKey, secretKeyVariable + "=" + login.SecretKey, targetVariable + "=" + f.Command(),
	}}
	if r.urls, err = d.InClusterURLs(ctx, f.TLS); err != nil {
		return Explain(ctx, err)
	}
	if r.job, err = d.StartRunners(ctx, count); err != nil {
		return Explain(ctx, err)
	}
	defer func() {
		if closeErr := r.job.Close(); closeErr != nil {
			err = exit.With(cmp.Or(exit.Code(err), reports.ExitFailed), errors.Join(errors.Unwrap(err), closeErr))
		}
	}()

	r.env = append(r.env, benchresult.SidecarsVariable+"="+strings.Join(d.RunnerSidecars, ", "))
	return exit.Defect(use(r))
}

// PodCommand is what one pod runs. It gets the flags of the local command too.
type PodCommand struct {
	// Args are the words after nacos-tck. Without names the local flags that it does not get.
	Args, Without []string
	// Files are local ones to send, by InputPath.
	Files []string
	// Out is the local directory for the files below agent.OutputDir. It is empty if there are none.
	Out string
	// Names are pairs of a path in the pod and the local one, which replaces it in the output.
	Names []string
	// Stdout and Stderr get whole lines. By default, they are those of the local command.
	Stdout, Stderr io.Writer
}

// InputPath returns where a pod has a local file. role tells files with the same name apart.
func InputPath(role, local string) string {
	return path.Join("nacos-tck-inputs", role, filepath.Base(local))
}

var (
	// localFlags are those that a pod never gets. The environment has its secrets.
	localFlags = []string{
		"kube", "kube-context", "kube-image", "kube-binary", "kube-overrides", "in-cluster",
		"password-from", "user", "password", "access-key", "secret-key",
	}
	// fileFlags name files to read.
	fileFlags = []string{"expectations", "baseline", "ca-cert", "client-cert", "client-key"}
)

// task returns the command as the agent runs it, and the pairs of PodCommand.Names with those of its files.
func (r *Runners) task(p PodCommand) (command agent.Command, names []string, err error) {
	command = agent.Command{Args: append(slices.Clone(p.Args), "--target="+r.urls), Env: r.env, Files: map[string][]byte{}}
	files := map[string]string{}
	for _, local := range p.Files {
		files[InputPath("", local)] = local
	}
	r.command.Flags().Visit(func(flag *pflag.Flag) {
		if slices.Contains(localFlags, flag.Name) || slices.Contains(p.Without, flag.Name) {
			return
		}
		for _, value := range r.target.values(flag) {
			if slices.Contains(fileFlags, flag.Name) && value != "" {
				files[InputPath(flag.Name, value)] = value
				value = InputPath(flag.Name, value)
			}
			command.Args = append(command.Args, "--"+flag.Name+"="+value)
		}
	})
	for _, inPod := range slices.Sorted(maps.Keys(files)) {
		if command.Files[inPod], err = inputfile.Read(files[inPod], yamlfile.MaxSize); err != nil {
			return command, nil, exit.Usage("%w", err)
		}
		names = append(names, inPod, files[inPod])
	}
	return command, slices.Concat(p.Names, names), nil
}

// PodRun is a command that runs in a pod.
type PodRun struct {
	*agent.Run
	runners *Runners
	session *kube.Session
	out     string
	chunks  bytes.Buffer
}

// Start starts a command in one of the pods.
func (r *Runners) Start(pod int, p PodCommand) (*PodRun, error) {
	command, names, err := r.task(p)
	if err != nil {
		return nil, err
	}
	stdout := cmp.Or(p.Stdout, r.command.OutOrStdout())
	stderr := cmp.Or(p.Stderr, r.command.ErrOrStderr())
	local := strings.NewReplacer(names...)
	run := &PodRun{runners: r, session: r.job.Sessions[pod], out: p.Out}
	run.Run = run.session.Start(agent.Task{Command: &command}, func(e agent.Event) {
		switch {
		case e.Chunk != nil:
			run.chunks.Write(*e.Chunk)
		case e.Stdout != "":
			fmt.Fprint(stdout, local.Replace(e.Stdout))
		default:
			fmt.Fprintln(stderr, plaintext.Line(local.Replace(strings.TrimSuffix(e.Stderr, "\n"))))
		}
	})
	return run, nil
}

// leftovers is what the user must know about a pod that has not finished.
const leftovers = "if the pod was killed, its journal is lost, so look on the server for configurations, persistent instances, " +
	"namespaces and accounts with tck- in their names"

// Finish waits for the command, and writes its files. When ctx ends, the command is interrupted and cleans up first. The error has the
// exit code of the command.
func (p *PodRun) Finish(ctx context.Context) error {
	defer context.AfterFunc(ctx, p.Stop)()
	result, err := p.Wait(context.WithoutCancel(ctx))
	if err != nil { // this says nothing about the server
		return exit.With(reports.ExitInconclusive, fmt.Errorf("%w; %s", p.runners.job.Explain(ctx, p.session, err), leftovers))
	}
	if p.out != "" {
		if _, err := agent.ReceiveFiles(&p.chunks, p.out); err != nil {
			return exit.Defect(err)
		}
	}
	if result.Exit == reports.ExitExpected {
		return nil
	}
	return exit.With(result.Exit, nil)
}

// Run is Start and Finish.
func (r *Runners) Run(pod int, p PodCommand) error {
	run, err := r.Start(pod, p)
	if err != nil {
		return err
	}
	return run.Finish(r.command.Context())
}

// RunInPod runs a command with these flags in one pod, and brings its files back.
func (f *ResultFlags) RunInPod(c *cobra.Command, target *TargetFlags, args ...string) (err error) {
	const expectations = "written-expectations.yaml"
	p := PodCommand{Args: args, Without: []string{"out", "write-expectations"}, Out: f.Out}
	if f.writeExpectations != "" {
		inPod := path.Join(agent.OutputDir, expectations)
		p.Args = append(p.Args, "--write-expectations="+inPod)
		p.Names = append(p.Names, inPod, f.writeExpectations)
	}
	if f.Out != "" {
		p.Args = append(p.Args, "--out="+agent.OutputDir)
		p.Names = append(p.Names, agent.OutputDir, f.Out)
	} else {
		if p.Out, err = os.MkdirTemp("", "nacos-tck-"); err != nil {
			return exit.Defect(err)
		}
		defer os.RemoveAll(p.Out)
	}
	err = target.InPods(c, 1, func(r *Runners) error { return r.Run(0, p) })
	if f.writeExpectations == "" {
		return err
	}
	return cmp.Or(exit.Defect(moveIfWritten(filepath.Join(p.Out, expectations), f.writeExpectations)), err)
}

// moveIfWritten also works between file systems.
func moveIfWritten(from, to string) error {
	content, err := os.ReadFile(from)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = atomicfile.Write(to, 0o644, func(w io.Writer) error {
			_, err := w.Write(content)
			return err
		})
	}
	return cmp.Or(err, os.Remove(from))
}
