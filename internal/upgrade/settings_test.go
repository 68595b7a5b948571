package upgrade

import (
	"encoding/base64"
	"math/rand/v2"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

func TestTheTableIsConsistent(t *testing.T) {
	g := NewWithT(t)
	for _, s := range Settings() {
		found, _ := FindProperty(s.Name)
		g.Expect(found).To(Equal(s), "an earlier row hides this row")
		g.Expect(s.Renamed.Old).To(BeElementOf(OldIsIgnored, OldIsRead, OldIsOverridden, OldIsReused, OldIsFatal))
		if s.Renamed.To != "" {
			next, _ := FindProperty(s.Renamed.To)
			_, isRead := next.In(s.Renamed.Since)
			g.Expect([]bool{isRead, next.IsLocal, next.IsSecret}).To(Equal([]bool{true, s.IsLocal, s.IsSecret}), s.Name)
		}

		for _, each := range release.All() {
			r, _ := s.In(each.Version)
			_, isValid := r.Read(r.Default)
			g.Expect(isValid || r.Default == "").To(BeTrue(), "the default of %s in %s", s.Name, each.Version)
			g.Expect(r.Invalid).To(BeElementOf(StopsStart, FailsLater, IsIgnored))

			for variable, images := range s.Images {
				set, _ := FindVariable(variable, each.Version)
				g.Expect(set.Name == s.Name || !images.Contain(each.Version)).To(BeTrue(), "%s in %s", variable, each.Version)
			}
		}
	}
}

func TestLocalSettingsLeadNowhere(t *testing.T) {
	const outward = `(?i)\*|^db\.|platform|member|address|\.port|path|dir|url|host|ldap|oidc|\.type$|istio|k8s|export|registry|cmdb|^[a-z_]+$`
	for _, s := range Settings() {
		if s.IsLocal {
			NewWithT(t).Expect(s.Name).NotTo(MatchRegexp(outward))
		}
	}
}

func TestSpellings(t *testing.T) {
	for name, expected := range map[string]string{
		"server.tomcat.base-dir": "server.tomcat.basedir", "db.pool.config.minimum-idle": "db.pool.config.minimumIdle", "db.url[1]": "db.url*",
		"NACOS_AUTH_ENABLE": "nacos.core.auth.enabled", "nacos.naming.expire-instance": "", "nacos.core.auth.enable": "",
	} {
		s, _ := FindSetting(name)
		NewWithT(t).Expect(s.Name).To(Equal(expected), name)
	}
}

func TestEveryReleaseGetsTheSameKeyFromStandardBase64(t *testing.T) {
	g := NewWithT(t)
	random := rand.NewChaCha8([32]byte{1})
	for size := range 200 {
		key := make([]byte, size)
		random.Read(key)

		for _, takes := range []string{"Base64", "Base64 or text", "strict Base64 or text"} {
			for _, encoding := range []*base64.Encoding{base64.StdEncoding, base64.RawStdEncoding} {
				meaning, isValid := Reading{Takes: takes}.Read(encoding.EncodeToString(key))
				g.Expect(meaning).To(Equal(string(key)))
				g.Expect(isValid).To(Equal(size >= 32))
			}
		}
		for takes := range kinds {
			g.Expect(func() { Reading{Takes: takes}.Read(string(key)) }).NotTo(Panic())
		}
	}
}
