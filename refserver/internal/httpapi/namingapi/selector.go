package namingapi

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/tomcat"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// parseSelector reads the JSON of a selector, which is URL-encoded a second time within the parameter.
func (c call) parseSelector(text string) (naming.Selector, error) {
	if web.Blank(text) {
		return naming.Selector{Type: "none"}, nil
	}
	s, err := parseSelector(text)
	if err != nil && !c.B.Services.ChecksSelectors {
		return naming.Selector{Type: "none"}, nil
	}
	if err == nil && s.Type == "label" && c.B.V1.SelectorTypeFirst && !namesExpression(text) {
		return s, missingMember()
	}
	if e := (*naming.Error)(nil); errors.As(err, &e) && c.B.V1.SelectorTypeFirst {
		switch {
		case e.Code == naming.CodeSelector:
			return s, c.classicSelectorError(text)
		case e.Flavour == naming.Checked:
			return s, &naming.Error{Flavour: naming.Checked, Status: http.StatusBadRequest, Message: "parse expression failed!"}
		}
	}
	return s, err
}

// classicSelectorError is the error of 1.x for a selector with an unknown type.
func (c call) classicSelectorError(text string) error {
	decoded, err := url.QueryUnescape(text)
	if err != nil {
		return naming.InvalidArgument("%s", tomcat.BadEscape(text))
	}
	var object map[string]any
	_ = json.Unmarshal([]byte(decoded), &object) // object stays nil for other JSON
	if _, ok := object["type"]; !ok {
		return missingMember()
	}
	return unknownSelector(memberText(object, "type"))
}

// namesExpression reports whether the JSON of a selector has an expression.
func namesExpression(text string) bool {
	decoded, _ := url.QueryUnescape(text) // parseSelector has read it
	var object map[string]any
	_ = json.Unmarshal([]byte(decoded), &object)
	_, ok := object["expression"]
	return ok
}

// missingMember is the error for a missing member of a JSON object.
func missingMember() error {
	return web.Unexpected(`Cannot invoke "com.fasterxml.jackson.databind.JsonNode.asText()" because the return value of "com.fasterxml.jackson.databind.JsonNode.get(String)" is null`)
}

func parseSelector(text string) (naming.Selector, error) {
	decoded, err := url.QueryUnescape(text)
	if err != nil {
		return naming.Selector{}, naming.InvalidArgument("%s", tomcat.BadEscape(text))
	}
	var node any
	if err := json.NewDecoder(strings.NewReader(decoded)).Decode(&node); err != nil && !errors.Is(err, io.EOF) {
		return naming.Selector{}, &web.Unreadable{Status: http.StatusSwitchingProtocols, Reason: err.Error()}
	}
	object, _ := node.(map[string]any)
	kind := memberText(object, "type")
	expression := memberText(object, "expression")
	switch kind {
	case "none":
		return naming.Selector{Type: kind}, nil
	case "label":
		labels, ok := naming.ParseLabels(expression)
		if !ok {
			return naming.Selector{}, failure.NewChecked(http.StatusInternalServerError, naming.CodeServerError, "Selector parses failed: parse expression failed!")
		}
		return naming.Selector{Type: kind, Expression: expression, Labels: labels}, nil
	}
	return naming.Selector{}, failure.NewChecked(http.StatusBadRequest, naming.CodeSelector, "not match any type of selector!")
}

// memberText returns a scalar member as text, "null" for null, and empty text for other members.
func memberText(object map[string]any, name string) string {
	switch value, given := object[name]; value := value.(type) {
	case string:
		return value
	case float64, bool:
		return string(web.Encode(value))
	case nil:
		if given {
			return "null"
		}
	}
	return ""
}

// showSelector returns the JSON of a selector over v1.
func (c call) showSelector(s naming.Selector) json.RawMessage {
	if c.B.V1.SelectorContext {
		return selectorJSON(s, "")
	}
	if s.Type != "label" {
		return web.Encode(map[string]string{"type": s.Type})
	}
	return web.Encode(struct {
		Type       string   `json:"type"`
		Expression string   `json:"expression"`
		Labels     []string `json:"labels"`
	}{s.Type, s.Expression, s.Labels})
}

// showSelectorV2 returns the JSON of a selector over v2, which has two properties named type.
func showSelectorV2(s naming.Selector) json.RawMessage {
	class := "NoneSelector"
	if s.Type == "label" {
		class = "LabelSelector"
	}
	return selectorJSON(s, class)
}

// selectorJSON returns the JSON of a selector. If a class is given, it is a first property named type.
func selectorJSON(s naming.Selector, class string) json.RawMessage {
	members := []string{`"type":` + string(web.Encode(s.Type))}
	context := "NONE"
	if s.Type == "label" {
		if s.Expression != "" {
			members = append(members, `"expression":`+string(web.Encode(s.Expression)))
		}
		members = append(members, `"labels":`+string(web.Encode(s.Labels)))
		context = "CMDB"
	}
	if class != "" {
		members = slices.Concat([]string{`"type":"` + class + `"`}, members[1:], members[:1])
	}
	return json.RawMessage("{" + strings.Join(members, ",") + `,"contextType":"` + context + `"}`)
}
