package plan

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// concern is why a setting needs the operator's attention. Each has a rule in rules.yaml.
type concern string

const (
	isRefused       concern = "refused"
	failsLater      concern = "fails later"
	differs         concern = "differs"
	isDropped       concern = "dropped"
	inDroppedFile   concern = "dropped file"
	hasOldName      concern = "old name"
	hasVitalOldName concern = "vital old name"
	hasFatalName    concern = "fatal name"
	isOverridden    concern = "overridden"
	hasNewDefault   concern = "default"
)

const settingsProbe = "settings"

func vitalOr(row upgradefacts.Setting, ofVital, ofOthers concern) concern {
	if row.IsVital {
		return ofVital
	}

	return ofOthers
}

// concernedSettings takes a concern, and a topic if the rule is only for that topic.
func concernedSettings(u transition, names []string) (all []cause) {
	settings := u.settings
	if u.Home == nil {
		settings = u.likelyConcerns()
	}

	for _, s := range settings {
		if s.matters == no || !slices.Equal(s.ruleNames(), names) {
			continue
		}

		c := cause{holds: s.matters, name: s.Name, evidence: plaintext.Cut(s.String(), 300), edits: u.editsFor(s)}
		if s.concern == isRefused {
			c.name = u.settingName(s.Name)
		}
		all = append(all, c)
	}
	return all
}

// ruleNames returns the names of the rule that reports the setting.
func (s Setting) ruleNames() []string {
	special := []string{string(s.concern), s.topic}
	if slices.ContainsFunc(known().Rules, func(r rule) bool { return r.Probe == settingsProbe && slices.Equal(r.Names, special) }) {
		return special
	}

	return special[:1]
}

// likelyConcerns stands in for the verdicts if no files were read. It has the changes that most deployments meet.
func (u transition) likelyConcerns() (all []Setting) {
	for _, row := range upgradefacts.Settings() {
		if row.Topic == "" && row.Renamed.To == "" {
			continue
		}

		before, wasRead := row.In(u.from.inTable())
		if !wasRead {
			continue
		}

		shipped := value{name: row.Name, raw: before.Default, text: before.Default, isSet: true}
		s, _ := u.judgeDefault(row)
		if row.Renamed.IsBetween(u.from.inTable(), u.to.inTable()) {
			shipped.doubt = noHome
			s = u.judgeRename(row, shipped)
		} else if after := u.use(row, u.to, shipped.raw); after.isRead && !after.isValid {
			s = u.judgeInvalid(row, u.use(row, u.from, shipped.raw), after, shipped)
		}

		s = s.of(row, u.property(row.Name), "")
		hasSpecialAdvice := len(s.ruleNames()) > 1
		if hasSpecialAdvice || (s.concern != hasNewDefault && s.concern != hasOldName) {
			all = append(all, s)
		}
	}

	return all
}

// missingSecret leaves a secret that is set under its old name, but refused, to the rule for refused secrets.
func missingSecret(u transition, names []string) []cause {
	row, _ := upgradefacts.FindProperty(names[0])
	isReported := slices.ContainsFunc(u.settings, func(s Setting) bool {
		return s.topic == row.Topic && s.concern == isRefused && s.matters == yes
	})
	v := u.property(names...)

	return []cause{u.demand(v, v.text == "" && !isReported)}
}
