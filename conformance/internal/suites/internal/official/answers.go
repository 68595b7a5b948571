package official

import (
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The functions of this file and of lists.go read an answer as the client does. They return nil if the client can use it.

// The payload types of answers.
const (
	ServerChecked   = "ServerCheckResponse"
	HealthChecked   = "HealthCheckResponse"
	InstanceChanged = "InstanceResponse"
	Subscribed      = "SubscribeServiceResponse"
	Queried         = "QueryServiceResponse"
	Published       = "ConfigPublishResponse"
	ConfigRead      = "ConfigQueryResponse"
	Listening       = "ConfigChangeBatchListenResponse"
)

// Accept reads the answer to a request. Over gRPC, Nacos answers it with the payload type.
func (c Client) Accept(a api.Answer, payloadType string) *match.Fault {
	if c.isRefusal(a) {
		return &match.Fault{Kind: reports.Refused}
	}
	if c.API != api.GRPC {
		return nil
	}

	hasNoData := payloadType == InstanceChanged || payloadType == HealthChecked
	if a.Type != payloadType && (c.checksAllTypes || !hasNoData) {
		return unusable("Answers have the type %s in place of `%s`", match.Quote(a.Type), payloadType)
	}

	object := a.JSON()
	switch {
	case object == nil:
		return unusable("Answers of the type `%s` are no JSON objects", payloadType)
	case !c.readsSuccess || payloadType == ServerChecked || payloadType == Subscribed:
	case object["success"] == false:
		return unusable("Answers of the type `%s` have `success: false` without an error", payloadType)
	case object["success"] == nil && object["resultCode"] == nil:
		return lacking("resultCode")
	}
	return c.decodePayload(a, anyResponse, payloadType)
}

func (c Client) isRefusal(a api.Answer) bool {
	if c.API != api.GRPC {
		return a.Status != http.StatusOK
	}

	code, hasCode := a.JSON()["resultCode"].(float64)
	return a.IsMissing() || a.Type == "ErrorResponse" || (hasCode && code != wire.CodeSuccess)
}

// Content reads the answer to Read.
func (c Client) Content(a api.Answer) (string, *match.Fault) {
	if c.API.ServedConfig(a, nil).NotFound && !a.LacksRoute() {
		return "", nil
	}
	if fault := c.Accept(a, ConfigRead); fault != nil {
		return "", fault
	}
	if c.API != api.GRPC {
		return a.Body, nil
	}

	content, isText := a.JSON()["content"].(string)
	if !isText {
		return "", lacking("content")
	}
	return content, nil
}

// AcceptMissing reads the answer to Read for a configuration that does not exist, as a client with NeedsNotFound does.
func (c Client) AcceptMissing(a api.Answer) *match.Fault {
	served := c.API.ServedConfig(a, nil)

	switch {
	case served.Content != "":
		return &match.Fault{Kind: reports.WrongContent, Text: "Reads of a missing configuration get a content"}
	case a.IsMissing(), a.LacksRoute():
		return &match.Fault{Kind: reports.Refused}
	case c.isRefusal(a) && (!served.NotFound || a.Type == "ErrorResponse"):
		return &match.Fault{Kind: reports.WrongError, Text: "Reads of a missing configuration get another error than \"not found\""}
	}
	return nil
}

// Changed reads a notification, or the answer to Listen. It reports whether the client learns that the configuration has changed.
func (c Client) Changed(a api.Answer, config api.Config) (bool, *match.Fault) {
	if fault := c.acceptChanges(a); fault != nil {
		return false, fault
	}

	changed := a.ChangedConfigs()
	isOwn := func(other api.Config) bool { return other.DataID == config.DataID && other.Group == config.Group }
	at := slices.IndexFunc(changed, isOwn)

	switch {
	case at < 0 && len(changed) == 0 && (c.API == api.GRPC || strings.TrimSpace(a.Body) == ""):
		return false, nil
	case at < 0:
		return false, unusable("Notifications of listeners do not name the data id and the group that have changed")
	case changed[at].Namespace != c.Tenant && !c.ignoresTenant:
		return false, unusable("Notifications of listeners name %s, and the client has asked for %s", tenant(changed[at].Namespace), tenant(c.Tenant))
	}
	return true, nil
}

func (c Client) acceptChanges(a api.Answer) *match.Fault {
	if a.Type == "ConfigChangeNotifyRequest" {
		return c.decodePayload(a, anyRequest)
	}
	return c.Accept(a, Listening)
}

func tenant(name string) string {
	if name == "" {
		return "no tenant"
	}
	return "the tenant " + match.Quote(name)
}

// Token reads the answer to a login.
func (c Client) Token(a api.Answer) (string, *match.Fault) {
	if a.Status != http.StatusOK {
		return "", &match.Fault{Kind: reports.Refused}
	}

	token, _ := a.JSON()["accessToken"].(string)
	if token == "" {
		return "", lacking("accessToken")
	}
	return token, c.decode(a.JSON(), login)
}
