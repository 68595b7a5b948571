package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// published are the beginnings of the secrets that Nacos has shipped, or has shown in its manuals.
var published = []string{"SecretKey0123456789", "U2VjcmV0S2V5MDEyMzQ1Njc4", "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg"}

// publishedIdentity is the shipped value of the server identity.
const publishedIdentity = "security"

// publishedValue finds the secrets that the servers use now, or that the step begins to use.
func publishedValue(u transition, names []string) (truth, string) {
	if u.Home == nil {
		return no, ""
	}

	now := u.publishedIn(u.before, names)
	switch later := u.publishedIn(u.nodeAfter().At(u.to.inTable()), names); {
	case len(now) > 0:
		return truthOf(u.first), "a published value is in " + strings.Join(now, " and ")
	case len(later) > 0:
		return yes, fmt.Sprintf("Nacos %s begins to use the published value in %s", u.to, strings.Join(later, " and "))
	}
	return no, ""
}

func (u transition) publishedIn(s *deployment.Server, names []string) (found []string) {
	if !u.asksForLogin(s) {
		return nil
	}

	for _, name := range names {
		text := effectiveText(s, name)
		if text == publishedIdentity || slices.ContainsFunc(published, func(secret string) bool { return strings.HasPrefix(text, secret) }) {
			found = append(found, name)
		}
	}
	return found
}

// asksForLogin is also true for Nacos 3 without a login for clients, which by default protects its console and its admin API.
func (u transition) asksForLogin(s *deployment.Server) bool {
	isOn := func(name string) bool { return !strings.EqualFold(effectiveText(s, name), "false") }

	protectsAdmins := release.Compare(s.Version, "3.0.0") >= 0 && (isOn("nacos.core.auth.admin.enabled") || isOn("nacos.core.auth.console.enabled"))
	return u.isSeenAskingForLogin() || protectsAdmins || s.Facts.Authentication.Value != deployment.Off
}

// effectiveText returns the value that a release uses for a property, which can be its default. It is empty if the release does not
// read that property, or if a source that could not be read may set it.
func effectiveText(s *deployment.Server, property string) string {
	row, _ := upgradefacts.FindProperty(property)
	reading, isRead := row.In(s.Version)

	switch v := s.Value(property); {
	case !isRead:
		return ""
	case v.IsSet():
		return strings.TrimSpace(v.Text)
	case v.Doubt != "":
		return ""
	}
	return reading.Default
}
