package client

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/buger/jsonparser"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// A property that an answer lacks decodes as its zero value, so an instance without "enabled" would be saved as disabled. The table has
// the properties from which a snapshot takes values, and that every release of Nacos sends. Other implementations have their own answers.
//
// It lacks what Nacos itself leaves out if the value is null: the texts of health checkers, and the expression of a selector.

// properties is a row of the table.
type properties struct {
	// route is a path. parameter, unless it is empty, tells the reads of one path apart.
	route, parameter string
	// since and before limit the releases.
	since, before string
	// of is the path of the objects. It passes through lists, and * stands for all values of an object.
	of string
	// required and nullable have names with blanks between them. A server can be set up to leave out each null, so a nullable
	// property is required only in an answer that has a null.
	required, nullable string
}

const (
	ofInstances = "ip port weight healthy enabled ephemeral metadata"
	ofServices  = "protectThreshold metadata selector"
	ofSwitches  = "defaultPushCacheMillis defaultCacheMillis clientBeatInterval distroThreshold distroEnabled healthCheckEnabled " +
		"autoChangeHealthCheckEnabled checkTimes pushEnabled lightBeatEnabled sendBeatOnly disableAddIP enableStandalone " +
		"defaultInstanceEphemeral distroServerExpiredMillis serverStatusSynchronizationPeriodMillis serviceStatusSynchronizationPeriodMillis " +
		"limitedUrlMap httpHealthParams.factor httpHealthParams.max httpHealthParams.min tcpHealthParams.factor tcpHealthParams.max " +
		"tcpHealthParams.min mysqlHealthParams.factor mysqlHealthParams.max mysqlHealthParams.min"
)

var propertyTable = []properties{
	{route: "/v1/auth/users", of: "pageItems", required: "username"},
	{route: "/v1/auth/roles", of: "pageItems", required: "role username"},
	{route: "/v1/auth/permissions", of: "pageItems", required: "role resource action"},
	{route: "/v1/console/namespaces", parameter: "show", nullable: "namespaceDesc"},
	{route: "/v1/console/namespaces", of: "data", required: "namespace namespaceShowName"},
	{route: "/v1/console/namespaces", since: snapshot.FirstListingDescriptions, of: "data", nullable: "namespaceDesc"},
	{route: "/v1/cs/configs", parameter: "search", of: "pageItems", required: "dataId group tenant"},
	{route: "/v1/cs/configs", parameter: "show", nullable: "type appName configTags desc use effect schema"},
	{route: "/v1/cs/configs", parameter: "show", since: snapshot.FirstWithDataKeys, nullable: "encryptedDataKey"},
	{route: "/v1/cs/configs", parameter: "beta", required: "data"},
	{route: "/v1/cs/configs", parameter: "beta", of: "data", required: "betaIps", nullable: "appName"},
	{route: "/v1/ns/catalog/service", of: "service", required: ofServices},
	{route: "/v1/ns/catalog/service", of: "clusters", required: "healthChecker.type metadata useIPPort4Check defaultCheckPort"},
	{route: "/v1/ns/catalog/service", before: "2.0.0", of: "clusters", required: "defCkport"},
	{route: "/v1/ns/catalog/instances", of: "list", required: ofInstances},
	{route: "/v1/ns/operator/switches", required: ofSwitches},

	{route: "/v3/auth/user/list", of: "data.pageItems", required: "username"},
	{route: "/v3/auth/role/list", of: "data.pageItems", required: "role username"},
	{route: "/v3/auth/permission/list", of: "data.pageItems", required: "role resource action"},
	{route: "/v3/admin/core/namespace/list", of: "data", required: "namespace namespaceShowName", nullable: "namespaceDesc"},
	{route: "/v3/admin/cs/config/list", of: "data.pageItems", required: "dataId groupName namespaceId"},
	{route: "/v3/admin/cs/config", of: "data", nullable: "type appName configTags desc encryptedDataKey"},
	{route: "/v3/admin/cs/config/beta", required: "data"},
	{route: "/v3/admin/cs/config/beta", of: "data", required: "grayRule", nullable: "appName"},
	{route: "/v3/admin/ns/service", of: "data", required: ofServices},
	{route: "/v3/admin/ns/service", of: "data.clusterMap.*", required: "healthChecker.type metadata useInstancePortForCheck healthyCheckPort"},
	{route: "/v3/admin/ns/instance/list", of: "data", required: ofInstances},
	{route: "/v3/admin/ns/client/publish/list", of: "data", required: "namespaceId"},
	{route: "/v3/admin/ns/ops/switches", of: "data", required: ofSwitches},
}

func (p properties) appliesTo(r api.Request, version string) bool {
	isOfRead := p.route == r.Path && (p.parameter == "" || r.Query.Has(p.parameter))
	if !isOfRead || !snapshot.IsNacos(version) {
		return false
	}

	isTooOld := p.since != "" && snapshot.IsBefore(version, p.since)
	isTooNew := p.before != "" && !snapshot.IsBefore(version, p.before)

	return !isTooOld && !isTooNew
}

// nullValue does not match within a string, where the quote is escaped.
var nullValue = regexp.MustCompile(`[^\\]":\s*null`)

// checkProperties returns an error for the first property that the answer to a request lacks.
func checkProperties(r api.Request, version, answer string) error {
	for _, row := range propertyTable {
		if !row.appliesTo(r, version) {
			continue
		}

		body := bytes.TrimSpace([]byte(answer))
		for name := range strings.FieldsSeq(row.required) {
			if !has(body, row.of, name) {
				return Require(false, "the property "+name)
			}
		}
		for name := range strings.FieldsSeq(row.nullable) {
			if !has(body, row.of, name) && nullValue.Match(body) {
				return Require(false, "the property "+name)
			}
		}
	}

	return nil
}

// has reports whether each object at a path has a property. Both have dots between their names. A missing part of the path is no
// concern of the table, because the reader of each list checks that it is there.
func has(body []byte, path, property string) bool {
	hasAll := true
	eachObject(body, strings.FieldsFunc(path, func(r rune) bool { return r == '.' }), func(object []byte) {
		_, _, _, err := jsonparser.Get(object, strings.Split(property, ".")...)
		hasAll = hasAll && err == nil
	})

	return hasAll
}

// eachObject takes JSON that has been decoded before, and so has no errors.
func eachObject(value []byte, path []string, visit func(object []byte)) {
	switch {
	case bytes.HasPrefix(value, []byte("[")):
		_, _ = jsonparser.ArrayEach(value, func(row []byte, _ jsonparser.ValueType, _ int, _ error) { eachObject(row, path, visit) })
	case !bytes.HasPrefix(value, []byte("{")):
	case len(path) == 0:
		visit(value)
	case path[0] == "*":
		_ = jsonparser.ObjectEach(value, func(_, child []byte, _ jsonparser.ValueType, _ int) error {
			eachObject(child, path[1:], visit)
			return nil
		})
	default:
		child, _, _, _ := jsonparser.Get(value, path[0])
		eachObject(child, path[1:], visit)
	}
}
