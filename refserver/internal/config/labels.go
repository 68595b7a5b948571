package config

import (
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
)

// RuleLabels is the type of rules that select connections by their labels.
const RuleLabels = "tagv2"

// labelRule is a parsed rule: a connection matches if it matches all conditions of one alternative.
// Source: nacos 3.2.2 config/src/main/java/com/alibaba/nacos/config/server/model/gray/singletag/SingleTagMatchGrayRule.java,
// multitag/MultiTagMatchGrayRule.java beside it; not measured.
type labelRule [][]labelCondition

// labelCondition is met if a label has one of these values.
type labelCondition struct {
	label  string
	values []string
}

const labelName = `[a-zA-Z0-9-_:.]+`

var labelExpression = regexp.MustCompile(`^\s*(` + labelName + `)\s*=\s*(` + labelName + `(?:\s*,\s*` + labelName + `)*)\s*$`)

// parseLabels parses the expression of a rule, such as region=hz,sh&&app=web||region=bj. Only version 1.1.0 has && and ||.
func parseLabels(rule Rule) (parsed labelRule, ok bool) {
	alternatives := []string{rule.Expr}
	if rule.Version == "1.1.0" {
		alternatives = strings.Split(rule.Expr, "||")
	}
	for _, alternative := range alternatives {
		var all []labelCondition
		for text := range strings.SplitSeq(alternative, "&&") {
			parts := labelExpression.FindStringSubmatch(text)
			if parts == nil || slices.ContainsFunc(all, func(c labelCondition) bool { return c.label == parts[1] }) {
				return nil, false
			}
			values := strings.Split(parts[2], ",")
			for i := range values {
				values[i] = strings.TrimSpace(values[i])
			}
			all = append(all, labelCondition{parts[1], values})
		}
		parsed = append(parsed, all)
	}
	return parsed, true
}

func (r labelRule) matches(labels map[string]string) bool {
	return slices.ContainsFunc(r, func(all []labelCondition) bool {
		return !slices.ContainsFunc(all, func(c labelCondition) bool {
			value, given := labels[c.label]
			return !given || !slices.Contains(c.values, value)
		})
	})
}

// Error codes of rules for variants.
const (
	CodeRuleFormat  = 20011
	CodeRuleVersion = 20012
)

// checkRule rejects a rule that no client could match.
func checkRule(rule Rule) error {
	known := rule.Version == ruleVersion && (rule.Type == RuleBeta || rule.Type == RuleTag || rule.Type == RuleLabels) ||
		rule.Type == RuleLabels && rule.Version == "1.1.0"
	if !known {
		return failure.NewChecked(http.StatusBadRequest, CodeRuleVersion, "config gray rule version invalid")
	}
	if _, ok := parseLabels(rule); rule.Type == RuleLabels && !ok {
		return failure.NewChecked(http.StatusBadRequest, CodeRuleFormat, "config gray rule format invalid")
	}
	return nil
}

// PublishGray stores a variant with its own name. The transport checks names and content first.
func (c *Store) PublishGray(p Publication, name string, rule Rule) error {
	p.Key = c.stored(p.Key)
	if err := c.checkAdvanced(p); err != nil {
		return err
	}
	if err := checkRule(rule); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.lock(p.Key)()
	return c.publishGray(p, name, rule)
}

// RemoveGray deletes a variant by its name. It fails if there is none, as the real server does with embedded storage.
func (c *Store) RemoveGray(key Key, name string, by Author) error {
	key = c.stored(key)
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.lock(key)()
	old := c.entries[key].gray(name)
	if err := c.removeGray(key, name, by, false); err != nil {
		return err
	}
	if c.b.LabelRemovalFails && old.Rule.Type == RuleLabels && key.Namespace == c.Namespace("") {
		return failure.NewUnexpected("%s", textVariantIsMissing)
	}
	return nil
}
