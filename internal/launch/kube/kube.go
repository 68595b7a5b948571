// Package kube reaches a Nacos that runs as a StatefulSet on Kubernetes, causes its faults, and runs commands in pods beside it. It
// installs nothing, and talks to the cluster only through the user's kubectl. See docs/kubernetes.md.
package kube

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
)

// Options say where Nacos is. The fields are the flags of the command line.
type Options struct {
	// Name is NAMESPACE or NAMESPACE/STATEFULSET.
	Name string
	// Context is one of kubectl, by default the current one.
	Context string
	// PasswordFrom is SECRET/KEY, or empty.
	PasswordFrom string
	// Image has nacos-tck at /nacos-tck. Without it, pods of the run have the image of Nacos, and get Binary or else this program.
	Image, Binary string
	// Overrides is a file with a strategic merge patch for the pods of the run, or empty.
	Overrides string
	// DeleteClaims allows the fault cluster.Erase to delete a PersistentVolumeClaim.
	DeleteClaims bool
	// Wait is how long pods may take to run. 0 is no time for those of Nacos, and a default for those of the run.
	Wait time.Duration
	// Notify, if set, receives messages for the user.
	Notify func(string)
}

// The forms of names in Kubernetes. None begins with a hyphen, so kubectl takes none for a flag.
const (
	labelForm = `[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?`
	nameForm  = `[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?`
)

var (
	validTarget = regexp.MustCompile(`^` + labelForm + `(/` + nameForm + `)?$`)
	validSecret = regexp.MustCompile(`^` + nameForm + `/[-\w.]+$`)
)

// Check returns an error for wrong usage. It runs nothing.
func (o Options) Check() error {
	switch {
	case !validTarget.MatchString(o.Name):
		return fmt.Errorf("--kube: expected NAMESPACE or NAMESPACE/STATEFULSET, such as nacos or default/nacos, found %q", o.Name)
	case o.PasswordFrom != "" && !validSecret.MatchString(o.PasswordFrom):
		// The value is not shown, because it may be the password.
		return errors.New("--password-from: expected SECRET/KEY, such as nacos-admin/password, found another text")
	case o.Image != "" && o.Binary != "":
		return errors.New("expected one of --kube-image and --kube-binary, found both")
	}
	return checkOverrides(o.Overrides)
}

// Namespace returns that of Name.
func (o Options) Namespace() string {
	namespace, _, _ := strings.Cut(o.Name, "/")
	return namespace
}

func (o Options) say(format string, args ...any) {
	launch.Options{Notify: o.Notify}.Say(format, args...)
}

// Login returns the address with the password of Options.PasswordFrom, if that is set. It reads no other Secret.
func (d *Deployment) Login(ctx context.Context, a fixtures.Address) (fixtures.Address, error) {
	if d.options.PasswordFrom == "" {
		return a, nil
	}
	name, key, _ := strings.Cut(d.options.PasswordFrom, "/")
	secret, err := kubectl.Get[struct{ Data map[string]string }](ctx, d.client, "secrets", name)
	if err != nil {
		return a, fmt.Errorf("--password-from: %w", err)
	}
	content, err := base64.StdEncoding.DecodeString(secret.Data[key])
	a.Password = strings.TrimRight(string(content), "\r\n") // a Secret that was made from a file often ends with a line break
	if err != nil || a.Password == "" {
		return a, fmt.Errorf("--password-from: expected a password at the key %s of the Secret %s, found none", key, name)
	}
	a.User = cmp.Or(a.User, launch.Administrator)
	return a, nil
}
