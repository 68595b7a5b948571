package deployment

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// The official images run as root, and write below /home/nacos and /tmp. Whether a server starts with fewer rights or less memory
// depends on the owners of its volumes and on its load, which no definition shows. So the plan reports no problem for a restriction,
// but it also does not say that the server starts.

type securityContext struct {
	IsReadOnly string `yaml:"readOnlyRootFilesystem"`
	IsNotRoot  string `yaml:"runAsNonRoot"`
	User       string `yaml:"runAsUser"`
}

// Restrictions names the parts of a definition with which the platform can stop the container.
func (s *Server) Restrictions() []string {
	names := slices.Clone(s.Node.restrictions)
	if limit := s.Node.memoryLimit; limit > 0 && limit < s.heapBytes("JVM_XMX") {
		names = append(names, "a memory limit below JVM_XMX")
	}
	return names
}

func (n *Node) restrictIf(holds bool, name string) {
	if holds {
		n.restrictions = append(n.restrictions, name)
	}
}

func (p pod) addRestrictions(n *Node, c podContainer) {
	n.memoryLimit = bytesOf(c.Resources.Limits.Memory)
	n.restrictIf(c.Security.IsReadOnly == "true", "readOnlyRootFilesystem")
	n.restrictIf(cmp.Or(c.Security.IsNotRoot, p.spec.Security.IsNotRoot) == "true", "runAsNonRoot")
	n.restrictIf(!isRoot(cmp.Or(c.Security.User, p.spec.Security.User)), "runAsUser")

	// The kubelet creates no container while a key is missing, even if Nacos does not read the variable.
	for _, each := range c.Env {
		if each.From == nil || cmp.Or(each.From.ConfigMap, each.From.Secret) == nil {
			continue
		}

		found := p.objects.find(each.From.ConfigMap, each.From.Secret)
		_, hasKey := found.data[found.Key]
		n.restrictIf(found.data != nil && !hasKey && !found.Optional, printable("the key "+found.Key+" of "+found.source))
	}
}

func (s service) addRestrictions(n *Node) {
	n.memoryLimit = bytesOf(cmp.Or(textOf(s.Deploy.Resources.Limits.Memory), textOf(s.MemoryLimit)))
	n.restrictIf(textOf(s.IsReadOnly) == "true", "read_only")
	n.restrictIf(!isRoot(textOf(s.User)), "a user other than root")
}

func isRoot(userAndGroup string) bool {
	user, _, _ := strings.Cut(userAndGroup, ":")
	return user == "" || user == "0" || user == "root"
}

var memorySize = regexp.MustCompile(`^([\d.]+)([kmg]?)i?b?$`)

// bytesOf returns 0 for a size that is not known. It takes each unit as binary, so it never underestimates a limit.
func bytesOf(size string) float64 {
	found := memorySize.FindStringSubmatch(strings.ToLower(size))
	if found == nil {
		return 0
	}

	number, _ := strconv.ParseFloat(found[1], 64)
	return number * map[string]float64{"": 1, "k": 1 << 10, "m": 1 << 20, "g": 1 << 30}[found[2]]
}
