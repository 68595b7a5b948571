package kube

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
)

// Rights are those of the user in the namespace that some part of a run needs.
type Rights = []kubectl.Right

// A WebSocket needs the verb get. Since Kubernetes 1.35 it also needs create, as the older protocol of kubectl does.
var (
	toFind = slices.Concat(kubectl.Rights("apps", "statefulsets", "list"), kubectl.Rights("", "pods", "get", "list"))
	toExec = kubectl.Rights("", "pods/exec", "get", "create")

	// ToForward is for Deployment.Forward.
	ToForward = kubectl.Rights("", "pods/portforward", "get", "create")
	// ToReadServices is for Deployment.Services.
	ToReadServices = kubectl.Rights("", "services", "list")
	// ToRunPods is for Deployment.StartRunners, and for signals. A pod is only created in a dry run, to learn whether the rules admit it.
	ToRunPods = slices.Concat(
		kubectl.Rights("batch", "jobs", "create", "delete"), kubectl.Rights("", "pods", "create"), toExec, kubectl.Rights("", "events", "list"),
	)
	// ToFitPods adds to ToRunPods, and no run requires it: pods then fit the quotas, and a read of the Job confirms its deletion.
	ToFitPods = slices.Concat(
		kubectl.Rights("", "resourcequotas", "list"), kubectl.Rights("", "limitranges", "list"), kubectl.Rights("batch", "jobs", "list"),
	)
	// ToUndo is for Undo.
	ToUndo = slices.Concat(kubectl.Rights("batch", "jobs", "list", "delete"), kubectl.Rights("", "pods", "list"), toExec)

	toDeletePods   = kubectl.Rights("", "pods", "delete")
	toDeleteClaims = kubectl.Rights("", "persistentvolumeclaims", "get", "delete")
	toFilter       = slices.Concat(kubectl.Rights("", "pods/ephemeralcontainers", "update"), toExec)
)

// ToCauseFaults returns the rights for all faults.
func (o Options) ToCauseFaults() Rights {
	rights := slices.Concat(toDeletePods, ToRunPods, toFilter)
	if o.DeleteClaims {
		rights = append(rights, toDeleteClaims...)
	}
	return rights
}

// Role returns the manifest of the smallest Role with which Find works and the run has these further rights.
func (o Options) Role(further Rights) string { return kubectl.Role(o.Namespace(), o.rights(further)) }

func (o Options) rights(further Rights) Rights {
	rights := slices.Concat(toFind, further)
	if secret, _, isNamed := strings.Cut(o.PasswordFrom, "/"); isNamed {
		rights = append(rights, kubectl.Right{Resource: "secrets", Verb: "get", Name: secret})
	}
	return rights
}

// requireRights returns an error with the Role that the user lacks.
func requireRights(ctx context.Context, client *kubectl.Client, rights Rights) error {
	missing, err := client.Missing(ctx, rights)
	if err != nil || len(missing) == 0 {
		return err
	}
	return fmt.Errorf("expected the rights of this Role in %s; ask for them, or print the whole Role with nacos-tck kube role:\n%s",
		client.Place(), strings.TrimSpace(kubectl.Role(client.Namespace, missing)))
}

// lackOf returns an error if one of the needed rights is missing.
func lackOf(needed, missing Rights) error {
	var names []string
	for _, right := range needed {
		if slices.Contains(missing, right) {
			names = append(names, right.String())
		}
	}
	if len(names) == 0 {
		return nil
	}
	return fmt.Errorf("it needs the rights to %s; see nacos-tck kube role chaos", strings.Join(names, ", "))
}
