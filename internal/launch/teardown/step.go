package teardown

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// Step undoes something. It may be taken twice, or although the run was killed before it did that thing.
type Step struct {
	// Description is what the step does: "resume node 1".
	Description string `json:"description"`
	// Action is a key of Actions, and Object what it acts on.
	Action string `json:"action"`
	Object string `json:"object"`
	// Place is where it acts: a working directory, or a Docker engine.
	Place string `json:"place,omitempty"`
	// Env has the environment variables of a command, as NAME=value.
	Env []string `json:"env,omitempty"`
}

// Actions take steps, by Step.Action.
type Actions map[string]func(context.Context, Step) error

const runAction, removeAction = "run", "remove-directory"

func builtIn() Actions {
	return Actions{
		runAction:    func(ctx context.Context, s Step) error { return shell.Run(ctx, s.Object, s.Place, s.Env) },
		removeAction: removeDirectory,
	}
}

// Command returns a step that runs a shell command in the present directory. It keeps the environment variables that select a
// deployment, but no others, which may be secret.
func Command(description, command string) Step {
	s := Step{Description: redact.Command(description), Action: runAction, Object: command}
	s.Place, _ = os.Getwd() // without one, any directory will do
	for _, name := range []string{"KUBECONFIG", "DOCKER_HOST", "DOCKER_CONTEXT"} {
		s.Env = append(s.Env, name+"="+os.Getenv(name))
	}
	return s
}

const directoryPrefix = "nacos-tck-chaos-"

// TempDir makes a directory that Close removes.
func (j *Journal) TempDir() (string, error) {
	dir, err := filepath.Abs(filepath.Join(os.TempDir(), directoryPrefix+rand.Text()[:12]))
	if err != nil {
		return "", err
	}
	if _, err := j.Add(Step{Description: "remove the directory " + dir, Action: removeAction, Object: dir}); err != nil {
		return "", err
	}
	return dir, os.Mkdir(dir, 0o700)
}

func removeDirectory(_ context.Context, s Step) error {
	if !strings.HasPrefix(filepath.Base(s.Object), directoryPrefix) {
		return fmt.Errorf("expected a directory that nacos-tck made, found %q", s.Object)
	}
	return os.RemoveAll(s.Object)
}
