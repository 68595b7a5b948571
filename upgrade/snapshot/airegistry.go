package snapshot

import (
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// The AI registry of Nacos 3 keeps its files as configurations and its endpoints as services, but since 3.2 its index in tables of its
// own. A restore of the files alone would give a registry that does not work, so snapshots leave out all of it.
//
// Source: nacos 3.2.2 ai/src/main/java/com/alibaba/nacos/ai/constant/Constants.java, SkillUtils, AgentSpecUtils, PromptUtils.

// AIRegistry is its name among the omissions.
const AIRegistry = "the AI registry"

var (
	aiConfigGroups = regexp.MustCompile(
		`^(mcp-(server|server-versions|tools|resources)|nacos-ai-prompt|nacos_internal|(agentspec|prompt)__.*|skill_.+__.+)$`)
	aiServiceGroups = []string{"mcp-endpoints", "agent-endpoints"}
)

// isAIConfig needs more than the group where users could have chosen the same one, as with "agent" or "skill_center".
func isAIConfig(c seed.Config) bool {
	isMarked := slices.ContainsFunc(c.Tags, func(tag string) bool { return strings.HasPrefix(tag, "nacos.internal.config=") })
	isSkillIndex := strings.HasPrefix(c.Group, "skill_") && c.DataID == "skill_index.json"
	return isMarked || isSkillIndex || aiConfigGroups.MatchString(c.Group)
}

// WithoutAIRegistry leaves out the items of the AI registry, and counts them. It keeps those that are among the known items of a
// user: before Nacos 3, these groups were ordinary ones.
func (s Snapshot) WithoutAIRegistry(known Items) Snapshot {
	if release.Compare(s.Version(), "3.0.0") < 0 || s.IsBackup() {
		return s
	}
	isKnown := func(key Key) bool { return known[key].Count > 0 }
	all := len(s.Configs) + len(s.Services)
	s.Configs = slices.DeleteFunc(slices.Clone(s.Configs), func(c seed.Config) bool { return isAIConfig(c) && !isKnown(KeyOf(c)) })
	s.Services = slices.DeleteFunc(slices.Clone(s.Services), func(each seed.Service) bool {
		return slices.Contains(aiServiceGroups, each.Group) && !isKnown(ServiceKey(Service, each, ""))
	})
	about := s.About()
	about.AIRegistry += all - len(s.Configs) - len(s.Services)
	s.Seed.Snapshot = &about
	return s
}
