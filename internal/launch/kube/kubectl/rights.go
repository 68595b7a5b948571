package kubectl

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// Right allows one verb on a resource in the namespace.
type Right struct {
	// Group is that of the API, "" for the core. Resource can have a subresource: "pods/exec".
	Group, Resource, Verb string
	// Name limits the right to one object, unless it is empty.
	Name string
}

func (r Right) String() string { return strings.TrimSpace(r.Verb + " " + r.Resource + " " + r.Name) }

// Rights returns the rights for some verbs on a resource.
func Rights(group, resource string, verbs ...string) (all []Right) {
	for _, verb := range verbs {
		all = append(all, Right{Group: group, Resource: resource, Verb: verb})
	}
	return all
}

// Missing returns those of the rights that the user lacks. It asks for all in one call.
func (c *Client) Missing(ctx context.Context, rights []Right) ([]Right, error) {
	var reviews []Object
	for _, r := range rights {
		resource, subresource, _ := strings.Cut(r.Resource, "/")
		attributes := Object{
			"namespace": c.Namespace, "group": r.Group, "resource": resource, "subresource": subresource, "verb": r.Verb, "name": r.Name,
		}
		reviews = append(reviews, Object{
			"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview", "spec": Object{"resourceAttributes": attributes},
		})
	}
	output, err := c.Create(ctx, Object{"apiVersion": "v1", "kind": "List", "items": reviews})
	if err != nil {
		return nil, err
	}
	var missing []Right
	answers := json.NewDecoder(bytes.NewReader(output))
	for _, r := range rights {
		var review struct{ Status struct{ Allowed bool } }
		if err := answers.Decode(&review); err != nil {
			return nil, fmt.Errorf("kubectl create: expected an answer on the right to %s: %w", r, err)
		}
		if !review.Status.Allowed {
			missing = append(missing, r)
		}
	}
	return missing, nil
}

// Role returns the manifest of the smallest Role with the rights.
func Role(namespace string, rights []Right) string {
	var resources []Right
	verbs := map[Right][]string{}
	for _, r := range rights {
		resource := Right{Group: r.Group, Resource: r.Resource, Name: r.Name}
		if verbs[resource] == nil {
			resources = append(resources, resource)
		}
		if !slices.Contains(verbs[resource], r.Verb) {
			verbs[resource] = append(verbs[resource], r.Verb)
		}
	}
	text := fmt.Sprintf("apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: nacos-tck, namespace: %q}\nrules:\n", namespace)
	for _, r := range resources {
		names := ""
		if r.Name != "" {
			names = fmt.Sprintf(", resourceNames: [%q]", r.Name)
		}
		text += fmt.Sprintf("- {apiGroups: [%q], resources: [%s]%s, verbs: [%s]}\n", r.Group, r.Resource, names, strings.Join(verbs[r], ", "))
	}
	return text
}
