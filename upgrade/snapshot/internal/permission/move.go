package permission

import (
	"fmt"
	"strings"
)

// Move leads from the release of one snapshot to that of another.
type Move struct {
	From, To Spelling
	// OldName and NewName are the versions, for messages.
	OldName, NewName string
}

// Translate returns a resource that grants as much as possible of the same after the move, and nothing more, if there is one.
func (m Move) Translate(resource string) (translated string, found bool) {
	candidates := []string{resource}
	if rest, inDefault := cutDefaultNamespace(resource); inDefault {
		onlyServices, _ := narrow(rest, "naming/")
		switch {
		case m.From == SpelledPublic && m.To != SpelledPublic:
			candidates = []string{emptyPrefix + rest}
		case m.From != SpelledPublic && m.To == SpelledPublic:
			candidates = []string{publicPrefix + rest, publicPrefix + onlyServices}
		}
	}
	had := m.From.Grants(resource)
	for _, candidate := range candidates {
		if m.To.Grants(candidate).within(had) {
			return candidate, true
		}
	}
	return "", false
}

// SpelledWithPublic returns a resource as Nacos 3 spells it.
func SpelledWithPublic(resource string) string {
	if rest, inDefault := cutDefaultNamespace(resource); inDefault {
		return publicPrefix + rest
	}
	return resource
}

// Remark says what to know about a resource that is written after a move.
func (m Move) Remark(resource, written string) string {
	var remarks []string
	had := m.From.Grants(resource)
	has := m.To.Grants(written)
	if written != resource {
		remarks = append(remarks, fmt.Sprintf("written as %s, which means on %s what it meant on %s", written, m.NewName, m.OldName))
	}
	switch {
	case len(has) == 0:
		remarks = append(remarks, fmt.Sprintf("it grants nothing on %s, where the default namespace is empty, as in :*:*", m.NewName))
	case !had.within(has):
		remarks = append(remarks, fmt.Sprintf("it grants less in the default namespace on %s than on %s", m.NewName, m.OldName))
	}
	if rest, inDefault := strings.CutPrefix(written, emptyPrefix); inDefault && m.To == SpelledAsSent && m.From != SpelledAsSent {
		if onlyServices, possible := narrow(rest, "naming/"); possible {
			remarks = append(remarks, fmt.Sprintf("on %s, clients over gRPC also need %s", m.NewName, publicPrefix+onlyServices))
		}
	}
	return strings.Join(remarks, "; ")
}
