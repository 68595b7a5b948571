package official

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/tolerated"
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

// messagesOfTypes has the answers whose situation follows from their type. Over HTTP, HealthChecked stands for a heartbeat.
var messagesOfTypes = map[string][]tolerated.Message{
	ServerChecked:   {tolerated.ServerCheck},
	HealthChecked:   {tolerated.KeepAlive},
	InstanceChanged: {tolerated.Registration},
	Published:       {tolerated.Publication},
}

// Accept reads the answer to a request. Over gRPC, Nacos answers it with the payload type.
func (c Client) Accept(a api.Answer, payloadType string) *match.Fault {
	// A refused health check does no harm by itself, and not every SDK looks at its outcome. A client with needsOutcome does: it reads
	// resultCode if success is missing, which no change of a single property shows.
	isRefusedCheck := a.Type == HealthChecked && c.isRefusal(a)
	if isRefusedCheck && c.sdk.isMeasured() && !c.needsOutcome && c.sdk.judge(a, tolerated.KeepAlive) == nil {
		return nil
	}
	return c.accept(a, payloadType, messagesOfTypes[payloadType]...)
}

func (c Client) accept(a api.Answer, payloadType string, messages ...tolerated.Message) *match.Fault {
	const longestBody = 30

	if c.isRefusal(a) {
		return &match.Fault{Kind: reports.Refused}
	}
	if c.needsTrue && payloadType == Published && !strings.EqualFold(strings.Trim(a.Body, " "), "true") {
		return unusable("Publications are answered with `%s` in place of `true`", plaintext.Cut(plaintext.Line(a.Body), longestBody))
	}
	if c.API != api.GRPC {
		return c.sdk.judge(a, messages...)
	}

	hasNoData := payloadType == InstanceChanged || payloadType == HealthChecked
	if a.Type != payloadType && (c.checksAllTypes || !hasNoData) {
		return unusable("Answers have the type %s in place of `%s`", match.Quote(a.Type), payloadType)
	}

	object := a.JSON()
	switch {
	case object == nil:
		return unusable("Answers of the type `%s` are no JSON objects", payloadType)
	case c.needsOutcome && payloadType != ServerChecked && object["success"] == nil && object["resultCode"] == nil:
		return lacking("resultCode")
	}
	return cmp.Or(c.decodePayload(a, anyResponse, payloadType), c.sdk.judge(a, messages...))
}

// isRefusal leaves an answer that contradicts itself to the measurements, because the SDKs differ in the property that they believe.
func (c Client) isRefusal(a api.Answer) bool {
	if c.API != api.GRPC {
		return a.Status != http.StatusOK
	}

	object := Plain(a).JSON()
	code, hasCode := object["resultCode"].(float64)
	isContradicted := c.sdk.isMeasured() && object["success"] == true
	return a.IsMissing() || a.Type == "ErrorResponse" || (hasCode && code != wire.CodeSuccess && !isContradicted)
}

// Served reads the answer to Read like a client that tolerates every form.
func (c Client) Served(a api.Answer) api.ServedConfig {
	if c.API == api.GRPC {
		a = Plain(a)
	}
	return c.API.ServedConfig(a, nil)
}

// Content reads the answer to Read.
func (c Client) Content(a api.Answer) (string, *match.Fault) { return c.content(a, tolerated.Config) }

// ChangedContent reads the answer to Read for a listener.
func (c Client) ChangedContent(a api.Answer) (string, *match.Fault) {
	return c.content(a, tolerated.ListenedConfig)
}

func (c Client) content(a api.Answer, message tolerated.Message) (string, *match.Fault) {
	if c.Served(a).NotFound && !a.LacksRoute() {
		return "", nil
	}
	if fault := c.accept(a, ConfigRead, message); fault != nil {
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
	const otherError = "Reads of a missing configuration get another error than \"not found\""
	served := c.Served(a)

	switch {
	case served.Content != "":
		return &match.Fault{Kind: reports.WrongContent, Text: "Reads of a missing configuration get a content"}
	case a.IsMissing(), a.LacksRoute():
		return &match.Fault{Kind: reports.Refused}
	case a.Type == "ErrorResponse":
		return &match.Fault{Kind: reports.WrongError, Text: otherError}
	case !served.NotFound && !c.isRefusal(a) && a.JSON()["success"] != false: // an empty content is as good
		return nil
	}

	fault := c.sdk.judge(a, tolerated.MissingConfig)
	if fault != nil && !served.NotFound && slices.Contains([]string{"errorCode", tolerated.Status}, fault.Property) {
		fault.Kind = reports.WrongError
		fault.Text = otherError
	}
	return fault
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
		return cmp.Or(c.decodePayload(a), c.sdk.judge(a, tolerated.Notification))
	}
	return c.accept(a, Listening, listenMessage(a))
}

func listenMessage(a api.Answer) tolerated.Message {
	if changed, _ := a.JSON()["changedConfigs"].([]any); len(changed) > 0 {
		return tolerated.ListenChanged
	}
	return tolerated.ListenUnchanged
}

// ListenFault returns what breaks the client in an answer to Listen over gRPC that reports success. A notification may make up for it, but
// only the answer reports a change that has come before the request, or while the client was not connected.
func (c Client) ListenFault(a api.Answer) *match.Fault {
	if c.isRefusal(a) {
		return nil
	}
	return c.sdk.judge(a, listenMessage(a))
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
	return token, cmp.Or(c.decode(a.JSON(), login), c.sdk.judge(a, tolerated.Login))
}
