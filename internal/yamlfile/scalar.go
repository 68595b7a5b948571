package yamlfile

import (
	"encoding/base64"
	"errors"
	"reflect"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// The tags that the library gives to values, and the only one that a file may write.
const (
	nullTag   = "!!null"
	boolTag   = "!!bool"
	intTag    = "!!int"
	floatTag  = "!!float"
	mergeTag  = "!!merge"
	binaryTag = "!!binary"
)

func (d *decoder) scalar(n *yaml.Node, path string, v reflect.Value) {
	if v.Kind() == reflect.String {
		s, err := text(n)
		if found := describe(n); err != nil {
			if isTagged(n) && redact.IsSecretName(path[strings.LastIndex(path, ".")+1:]) { // the tag is the start of the secret
				found = "a value that begins with !"
			}
			d.addError(n, path, "expected a text, found %s: %v", found, err)
		}
		v.SetString(s)
		return
	}
	expected := "a number"
	fits := n.Tag == intTag || n.Tag == floatTag
	switch v.Kind() {
	case reflect.Bool:
		expected = "true or false"
		fits = n.Tag == boolTag
	case reflect.Int:
		expected = "a whole number"
		fits = n.Tag == intTag
	}
	if fits && leadingZero.MatchString(n.Value) {
		d.addError(n, path, "expected %s without a leading 0, found %s, which YAML takes as octal", expected, shorten(n.Value))
		return
	}
	if !fits || isTagged(n) || n.Decode(v.Addr().Interface()) != nil {
		d.addError(n, path, "expected %s, found %s", expected, describe(n))
	}
}

var leadingZero = regexp.MustCompile(`^[-+]?0[\d_]+$`)

func isTagged(n *yaml.Node) bool { return n.Style&yaml.TaggedStyle != 0 }

// text returns the value of a node as a string. The error says what to do.
func text(n *yaml.Node) (string, error) {
	isBlock := n.Style&yaml.FlowStyle == 0
	switch {
	case n.Kind == yaml.SequenceNode && isBlock:
		return "", errors.New("write a single value after the key, or | if the lines below it are the text")
	case n.Kind == yaml.SequenceNode:
		return "", errors.New("put it in quotes if the brackets belong to the text, or else write a single value")
	case n.Kind == yaml.MappingNode && isBlock:
		return "", errors.New("write | after the key, so that the indented lines below it are the text")
	case n.Kind == yaml.MappingNode:
		return "", errors.New("put it in quotes if the braces belong to the text, or else write a single value")
	case n.Kind == yaml.ScalarNode && n.Tag == binaryTag:
		bytes, err := base64.StdEncoding.DecodeString(strings.Join(strings.Fields(n.Value), ""))
		if err != nil {
			return "", errors.New("expected base64 after !!binary: encode it")
		}
		return string(bytes), nil
	case n.Kind != yaml.ScalarNode || isTagged(n) || n.Anchor != "":
		return "", errors.New("put it in quotes")
	case n.Tag == nullTag:
		return "", errors.New(`write it, or "" for an empty one`)
	}
	return n.Value, nil
}

func shorten(s string) string { return plaintext.Cut(s, 41) }

// describe returns the name of a node in messages.
func describe(n *yaml.Node) string {
	switch {
	case n.Kind == yaml.AliasNode || n.Anchor != "":
		return "an anchor or a reference to one"
	case isTagged(n):
		return "the tag " + shorten(n.Tag)
	case n.Kind == yaml.SequenceNode:
		return "a list"
	case n.Kind == yaml.MappingNode:
		return "keys with values"
	case n.Tag == nullTag:
		return "nothing"
	case n.Tag == intTag || n.Tag == floatTag:
		return "the number " + shorten(n.Value)
	case n.Tag == boolTag:
		return "the truth value " + n.Value
	}
	return "the text " + shorten(strconv.Quote(n.Value))
}
