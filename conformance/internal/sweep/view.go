package sweep

import (
	"archive/zip"
	"cmp"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// outcome is what has become of a request.
type outcome string

const (
	accepted   outcome = "accepted"
	refused    outcome = "refused"
	forbidden  outcome = "forbidden"
	noRoute    outcome = "not served"
	unanswered outcome = "not answered"
)

// view is the part of an answer that is the same on all correct servers.
type view struct {
	Outcome outcome `json:"outcome"`
	// Facts has values by their paths, such as "hosts[{address} 11].weight". An entry of a list has the number of its copies.
	Facts map[string]string `json:"facts,omitempty"`
}

// The properties that count. All others are ignored: times, checksums of lists, and what no client reads.
var (
	// stored properties show the effect of a write.
	stored = strings.Fields(`weight healthy enabled ephemeral metadata protectThreshold expression type path expectedResponseCode
		defaultCheckPort healthyCheckPort useIPPort4Check useInstancePortForCheck content desc configTags appName use effect schema betaIps
		grayRule quota maxSize namespaceShowName namespaceDesc globalAdmin data`)
	// derived properties count only in the answer to the request of a case.
	derived = strings.Fields(`ip port clusterName serviceName service name groupName group namespaceId namespace tenant dataId md5 contentType
		count totalCount pageNumber pagesAvailable ipCount healthyInstanceCount clusterCount configCount succCount skipCount
		unrecognizedCount opType grayName originalContent updatedContent clientType username role resource action code cacheData snapshotData`)
	// echoed properties count only if the case has chosen their value. Otherwise they depend on the user and the plugins of the server.
	echoed = strings.Fields(`createUser encryptedDataKey`)
	// required properties have other values on each server.
	required = strings.Fields(`id accessToken tokenTtl clientId clientBeatInterval cacheMillis lastModified lastModifiedTime createTime modifyTime`)
	// identifying properties tell the entries of a list apart. The first list that an entry has a part of is used.
	identifying = [][]string{
		{"ip", "port"}, {"dataId"}, {"username", "role", "resource", "action"}, {"name", "serviceName", "clusterName"}, {"namespace"},
	}
	// keyed properties are objects whose keys are data.
	keyed = strings.Fields(`clusterMap lisentersGroupkeyStatus listenersStatus files`)
)

const (
	// present is the value of a property that must only exist.
	present = "any value"
	// wholeBody is the path of an answer that is no JSON object.
	wholeBody = "data"
)

// successCodes are the codes of answers that are no errors. A heartbeat for an unknown instance is none.
var successCodes = []float64{0, http.StatusOK, float64(api.V1.BeatAccepted), float64(api.V1.BeatUnknown)}

func outcomeOf(r *description.Route, a api.Answer, body map[string]any) outcome {
	code, _ := body["code"].(float64)
	// Some releases answer a failed write with status 200, and with false, the cause or nothing.
	isFailedWrite := r.IsWrite() && (body[wholeBody] == false || a.Body == "" || strings.HasPrefix(a.Body, "caused:"))

	switch {
	case a.IsMissing():
		return unanswered
	case a.IsRefused():
		return forbidden
	case a.LacksRoute() || (a.Type == "ErrorResponse" && body["errorCode"] == float64(wire.CodeNoHandler)):
		return noRoute
	case a.Type != "" && a.Acknowledged():
		return accepted
	case a.Status != http.StatusOK || !slices.Contains(successCodes, code) || isFailedWrite:
		return refused
	}
	return accepted
}

// viewer makes the view of one answer.
type viewer struct {
	route *description.Route
	// names replaces the random names of an attempt by their variables.
	names *strings.Replacer
	// showsEffect is true for a read after a write. isPage is true for a part of a list, of which only the length counts.
	showsEffect, isPage bool

	facts map[string]string
}

func (v viewer) view(a api.Answer) view {
	body := decode(v.names.Replace(unzip(a.Body)))
	result := outcomeOf(v.route, a, body)
	if result != accepted {
		return view{Outcome: result}
	}

	v.facts = map[string]string{}
	if v.route.Shows != nil {
		for _, name := range *v.route.Shows {
			if find(body, name) != nil {
				v.facts[name] = present
			}
		}
		return view{accepted, v.facts}
	}

	// The words with which a server acknowledges a write belong to the strict tier.
	if _, hasDetails := body[wholeBody].(map[string]any); v.route.IsWrite() && !hasDetails {
		delete(body, wholeBody)
	}
	if code, _ := body["code"].(float64); code <= http.StatusOK {
		delete(body, "code")
	}
	v.addObject("", body)
	return view{accepted, v.facts}
}

// decode returns a JSON object as it is, and any other body as the property wholeBody.
func decode(body string) map[string]any {
	var value any
	if json.Unmarshal([]byte(body), &value) != nil {
		value = body
	}
	if object, isObject := value.(map[string]any); isObject {
		return object
	}

	// A long poll lists configurations in any order.
	if list, isPolled := strings.CutSuffix(strings.TrimSpace(body), "%01"); isPolled {
		value = sortedList(list, "%01")
	}
	return map[string]any{wholeBody: value}
}

// unzip returns the files of an archive as JSON, and any other body unchanged.
func unzip(body string) string {
	const longestFile = 1 << 16
	if !strings.HasPrefix(body, "PK") {
		return body
	}
	r, err := zip.NewReader(strings.NewReader(body), int64(len(body)))
	if err != nil {
		return body
	}

	contents := map[string]string{}
	for _, f := range r.File {
		file, err := f.Open()
		if err != nil || strings.HasPrefix(f.Name, ".") { // scenarios test the metadata, by importing it
			continue
		}
		content, _ := io.ReadAll(io.LimitReader(file, longestFile)) // a damaged file differs
		contents[f.Name] = string(content)
	}

	encoded, _ := json.Marshal(map[string]any{"files": contents})
	return string(encoded)
}

// find returns the first property with a name at any depth, nil if there is none.
func find(value any, name string) any {
	inner, _ := value.([]any)
	if object, isObject := value.(map[string]any); isObject {
		if object[name] != nil {
			return object[name]
		}
		inner = slices.Collect(maps.Values(object))
	}

	for _, part := range inner {
		if found := find(part, name); found != nil {
			return found
		}
	}
	return nil
}

func (v viewer) addObject(parent string, object map[string]any) {
	for name, value := range object {
		path := strings.TrimPrefix(parent+"."+name, ".")
		inner, isObject := value.(map[string]any)
		list, isList := value.([]any)

		switch {
		case isList:
			v.facts[path] = ""
			v.addList(path, list)
		case isObject && slices.Contains(keyed, name):
			v.facts[path] = ""
			for key, entry := range inner {
				v.addEntry(entryPath(path, key), entry)
			}
		case isObject && name != "metadata":
			v.addObject(path, inner)
		case v.route.ShowsOthers && !strings.Contains(path, "["): // totals count the data of others
		default:
			v.addProperty(path, name, value)
		}
	}
}

func (v viewer) addProperty(path, name string, value any) {
	text := textOf(value)
	switch name {
	case "configTags":
		text = sortedList(text, ",")
	case "opType": // a database pads it
		text = strings.TrimSpace(text)
	case "grayRule":
		text = textOf(decode(text))
	}

	switch {
	case slices.Contains(stored, name), slices.Contains(echoed, name) && strings.Contains(text, "{id}"):
		v.facts[path] = text
	case v.showsEffect || text == "":
	case slices.Contains(derived, name):
		v.facts[path] = text
	case slices.Contains(required, name):
		v.facts[path] = present
	}
}

func (v viewer) addList(path string, list []any) {
	for i, entry := range list {
		name := identify(entry)
		isOwn := strings.Contains(name, "{id}") || strings.Contains(name, "{address}")

		switch {
		case v.route.ShowsOthers && !isOwn:
		case v.route.Ordered:
			v.addEntry(fmt.Sprintf("%s[%d]", path, i), entry)
		case v.isPage:
			count(v.facts, path+"[]", "1")
		default:
			object, _ := entry.(map[string]any)
			v.addEntry(entryPath(path, name), object)
		}
	}
}

func (v viewer) addEntry(path string, entry any) {
	count(v.facts, path, "1")
	if object, isObject := entry.(map[string]any); isObject {
		v.addObject(path, object)
	} else {
		v.facts[path+".value"] = textOf(entry)
	}
}

// entryPath keeps the last opening bracket for the beginning of the name.
func entryPath(list, name string) string {
	return list + "[" + strings.ReplaceAll(name, "[", "(") + "]"
}

func isEntry(path string) bool { return strings.HasSuffix(path, "]") && strings.Contains(path, "[") }

// count adds copies of an entry.
func count(facts map[string]string, path, copies string) {
	before, _ := strconv.Atoi(facts[path])
	more, _ := strconv.Atoi(copies)
	facts[path] = strconv.Itoa(before + more)
}

// identify returns the name of an entry of a list.
func identify(entry any) string {
	object, isObject := entry.(map[string]any)
	if !isObject {
		return textOf(entry)
	}

	for i, names := range identifying {
		var parts []string
		for _, name := range names {
			parts = append(parts, textOf(object[name]))
		}
		if cmp.Or(parts...) == "" {
			continue
		}
		if isAddress := i == 0; !isAddress {
			parts = append(parts, cmp.Or(textOf(object["group"]), textOf(object["groupName"])))
		}
		if slices.Contains(names, "dataId") {
			parts = append(parts, cmp.Or(textOf(object["tenant"]), textOf(object["namespaceId"])))
		}
		return strings.Join(strings.Fields(strings.Join(parts, " ")), " ")
	}
	return ""
}

// textOf returns "" for all values that mean nothing to a client, and abbreviates long ones.
func textOf(value any) string {
	const longest = 160
	text, isText := value.(string)
	if !isText && value != nil {
		encoded, _ := json.Marshal(value) // it was JSON
		text = strings.TrimPrefix(string(encoded), "{}")
	}

	if len(text) > longest {
		return fmt.Sprintf("%s (%d bytes, CRC %08x)", plaintext.Cut(text, longest/2), len(text), crc32.ChecksumIEEE([]byte(text)))
	}
	return text
}

func sortedList(list, separator string) string {
	return strings.Join(slices.Sorted(strings.SplitSeq(list, separator)), separator)
}
