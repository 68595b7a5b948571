// Package kubectl calls the user's kubectl, which has the user's logins, for one context and one namespace. No argument passes through a
// shell.
package kubectl

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Client is kubectl for one context and one namespace.
type Client struct {
	Context, Namespace string

	program string
}

// answerTime is the time limit of a call. A login plugin may wait for a browser.
const answerTime = 2 * time.Minute

type programKey struct{}

// WithProgram makes New use this file in place of the kubectl on the PATH, so that parallel tests of commands have a cluster each.
func WithProgram(ctx context.Context, path string) context.Context {
	return context.WithValue(ctx, programKey{}, path)
}

// New finds kubectl. Without a context it takes the current one, so that the run stays there when the user switches to another.
func New(ctx context.Context, kubeContext, namespace string) (*Client, error) {
	chosen, _ := ctx.Value(programKey{}).(string)
	program, err := exec.LookPath(cmp.Or(chosen, "kubectl"))
	if err != nil {
		return nil, fmt.Errorf("--kube: expected kubectl on the PATH: %w", err)
	}
	c := &Client{Context: kubeContext, Namespace: namespace, program: program}
	if kubeContext != "" {
		return c, nil
	}
	current, err := c.Run(ctx, nil, "config", "view", "--output=jsonpath={.current-context}")
	if err != nil {
		return nil, err
	}
	c.Context = strings.TrimSpace(string(current))
	// In a pod there is no context, and kubectl uses the service account. Elsewhere it would try port 8080 of this machine.
	if c.Context == "" && os.Getenv("KUBERNETES_SERVICE_HOST") == "" {
		return nil, errors.New("--kube: expected a current context of kubectl, found none: set KUBECONFIG, or name one with --kube-context")
	}
	return c, nil
}

// Place names the context and the namespace for the user.
func (c *Client) Place() string {
	if c.Context == "" {
		return "namespace " + c.Namespace
	}
	return "context " + c.Context + ", namespace " + c.Namespace
}

// Command returns a call that has not started. Ctrl-C in the terminal does not reach it, because the clean-up still needs it.
func (c *Client) Command(args ...string) *exec.Cmd {
	command := exec.Command(c.program, c.arguments(args)...)
	ignoreTerminal(command)
	return command
}

func (c *Client) arguments(args []string) []string {
	place := []string{"--namespace=" + c.Namespace}
	if c.Context != "" {
		place = append(place, "--context="+c.Context)
	}
	return slices.Concat(place, args)
}

// Run returns the output of a call. input, unless nil, is sent as JSON.
func (c *Client) Run(ctx context.Context, input any, args ...string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	command := exec.CommandContext(ctx, c.program, c.arguments(args)...)
	command.WaitDelay = time.Second
	if args[0] == "delete" {
		// A preference can make kubectl ask first. Without an answer it deletes nothing, and exits with 0.
		command.Env = append(os.Environ(), "KUBERC=off")
	}
	if input != nil {
		content, err := json.Marshal(input)
		if err != nil {
			return nil, err
		}
		command.Stdin = bytes.NewReader(content)
	}
	var diagnostics bytes.Buffer
	command.Stderr = &diagnostics
	output, err := command.Output()
	if err == nil {
		return output, nil
	}
	if ctx.Err() != nil {
		return nil, fmt.Errorf("kubectl %s: %w", args[0], ctx.Err())
	}
	return nil, fmt.Errorf("kubectl %s: %s", args[0], cmp.Or(Message(diagnostics.String()), err.Error()))
}

// Message returns what kubectl has written to stderr as one line, without its warnings and its log.
func Message(diagnostics string) string {
	var lines []string
	for line := range strings.Lines(diagnostics) {
		isLog := strings.Contains(line, ".go:") && strings.Contains(line, "] ")
		if !isLog && !strings.HasPrefix(line, "Warning:") {
			lines = append(lines, strings.Fields(line)...)
		}
	}
	return plaintext.Cut(strings.Join(lines, " "), 700)
}

// List returns the objects of a resource, such as "pods". flags can select some.
func List[T any](ctx context.Context, c *Client, resource string, flags ...string) ([]T, error) {
	var list struct{ Items []T }
	err := c.decode(ctx, &list, slices.Concat([]string{"get", resource, "--output=json"}, flags))
	return list.Items, err
}

// ErrNotFound is the error of Get for an object that does not exist.
var ErrNotFound = errors.New("not found")

// Get returns one object.
func Get[T any](ctx context.Context, c *Client, resource, name string) (object T, err error) {
	err = c.decode(ctx, &object, []string{"get", resource + "/" + name, "--output=json", "--ignore-not-found"})
	return object, err
}

func (c *Client) decode(ctx context.Context, result any, args []string) error {
	output, err := c.Run(ctx, nil, args...)
	switch {
	case err != nil:
		return err
	case len(bytes.TrimSpace(output)) == 0:
		return fmt.Errorf("%s: %w", args[1], ErrNotFound)
	}
	if err := json.Unmarshal(output, result); err != nil {
		return fmt.Errorf("kubectl %s %s: expected JSON: %w", args[0], args[1], err)
	}
	return nil
}

// Create creates an object, and returns the objects as the server has stored them.
func (c *Client) Create(ctx context.Context, object any, flags ...string) ([]byte, error) {
	// The server validates too, and kubectl would first download its whole schema.
	return c.Run(ctx, object, slices.Concat([]string{"create", "--filename=-", "--validate=false", "--output=json"}, flags)...)
}

// Delete begins to delete an object, such as "pod/nacos-0". It does not wait: kubectl can wait forever for a pod that has been replaced.
// The caller confirms the deletion with a read.
func (c *Client) Delete(ctx context.Context, object string) error {
	_, err := c.Run(ctx, nil, "delete", object, "--wait=false", "--ignore-not-found")
	return err
}
