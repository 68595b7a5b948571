package official

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// decoder has the rules by which the JSON library of a client rejects a whole answer. They are taken from its source, for a client that has no
// adapter. The zero value rejects nothing.
type decoder struct {
	// required properties must have a value. Those in notNull may also be absent.
	required, notNull names
	// types has the properties whose values the library does not convert.
	types map[string]jsonType
	// needsIntegers is true if the library rejects an integer that is written with a fraction or an exponent.
	needsIntegers bool
}

// names has names of properties, separated by spaces. Its keys are payload types, or the following kinds of objects.
type names map[string]string

const (
	anyResponse   = "response"
	login         = "login"
	serviceInfo   = "serviceInfo"
	host          = "hosts"
	changedConfig = "changedConfigs"
)

// jsonType is a type of JSON in words.
type jsonType string

const (
	aText    jsonType = "a text"
	aNumber  jsonType = "a number"
	aBoolean jsonType = "a boolean"
	another  jsonType = "an object or an array"
)

func typeOf(value any) jsonType {
	switch value.(type) {
	case string:
		return aText
	case float64:
		return aNumber
	case bool:
		return aBoolean
	}
	return another
}

const texts = "message requestId connectionId name groupName clusters checksum instanceId ip clusterName serviceName " +
	"content contentType md5 encryptedDataKey dataId group tenant accessToken"

// typesOfNacos has the properties that a client with strict types declares.
var typesOfNacos = merged(
	typed(aText, texts),
	typed(aNumber, "resultCode errorCode cacheMillis lastRefTime port weight lastModified tokenTtl"),
	typed(aBoolean, "healthy enabled ephemeral"),
)

func typed(t jsonType, properties string) map[string]jsonType {
	types := map[string]jsonType{}
	for name := range strings.FieldsSeq(properties) {
		types[name] = t
	}
	return types
}

// integerAsFloat matches a property that the clients declare as an integer, with a value such as 8080.0 or 1.0e4.
var integerAsFloat = regexp.MustCompile(`"(resultCode|errorCode|cacheMillis|lastRefTime|port|lastModified)"\s*:\s*-?\d+[.eE]`)

// decodePayload is decode for a whole answer or message. Only its text shows how the numbers are written.
func (d decoder) decodePayload(a api.Answer, kinds ...string) *match.Fault {
	if found := integerAsFloat.FindStringSubmatch(a.Body); found != nil && d.needsIntegers {
		return noInteger(found[1])
	}
	return d.decode(a.JSON(), kinds...)
}

// decode returns the first reason why the client cannot read an object of these kinds, or the objects in it.
func (d decoder) decode(object map[string]any, kinds ...string) *match.Fault {
	for _, name := range slices.Sorted(maps.Keys(object)) {
		if fault := d.decodeProperty(name, object[name]); fault != nil {
			return fault
		}
	}

	// A library finds a missing property only at the end of the object.
	for _, kind := range kinds {
		if fault := d.checkPresence(object, kind); fault != nil {
			return fault
		}
	}
	return nil
}

func (d decoder) checkPresence(object map[string]any, kind string) *match.Fault {
	for name := range strings.FieldsSeq(d.required[kind]) {
		if object[name] == nil {
			return lacking(name)
		}
	}

	for name := range strings.FieldsSeq(d.notNull[kind]) {
		if isNull(object, name) {
			return nullIn(name)
		}
	}
	return nil
}

func (d decoder) decodeProperty(name string, value any) *match.Fault {
	if want, isTyped := d.types[name]; isTyped && value != nil && typeOf(value) != want {
		return unusable("Answers have %s in `%s`, where clients need %s", typeOf(value), name, want)
	}
	if name != serviceInfo && name != host && name != changedConfig {
		return nil
	}

	items, isList := value.([]any)
	if !isList {
		items = []any{value}
	}

	for _, item := range items {
		object, isObject := item.(map[string]any)
		if !isObject {
			continue
		}
		if fault := d.decode(object, name); fault != nil {
			return fault
		}
	}
	return nil
}

func isNull(object map[string]any, name string) bool {
	value, isPresent := object[name]
	return isPresent && value == nil
}
