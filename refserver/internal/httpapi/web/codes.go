package web

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// Error codes of the HTTP API itself.
const (
	CodeAccessDenied = 10001
	CodeDisabled     = 40001
	CodeMCPUnknown   = 50000
)

var codeTexts = map[int]string{
	failure.CodeParameterMissing: "parameter missing",
	CodeAccessDenied:             "access denied",
	failure.CodeParameterInvalid: "parameter validate error",
	naming.CodeMediaType:         "MediaType Error",
	failure.CodeResourceNotFound: "resource not found",
	failure.CodeResourceConflict: "resource conflict",
	config.CodeGrayOverLimit:     "config gray version version over max count",
	config.CodeRuleFormat:        "config gray rule format invalid",
	config.CodeRuleVersion:       "config gray rule version invalid",
	naming.CodeWeight:            "weight error",
	naming.CodeInstanceMetadata:  "instance metadata error",
	naming.CodeInstanceNotFound:  "instance not found",
	naming.CodeInstance:          "instance error",
	naming.CodeSelector:          "selector error",
	naming.CodeServiceExists:     "service already exist",
	naming.CodeServiceNotFound:   "service not exist",
	naming.CodeServiceNotDeleted: "service delete failure",
	naming.CodeNamespaceIllegal:  "illegal namespace",
	naming.CodeNamespaceUnknown:  "namespace not exist",
	naming.CodeNamespaceTaken:    "namespace already exist",
	naming.CodeIllegalState:      "illegal state",
	CodeDisabled:                 "API function disabled.",
	CodeMCPUnknown:               "MCP server not found",
}

// CodeText returns the message for a code in the envelope of v2.
func CodeText(code int) string { return cmp.Or(codeTexts[code], "server error") }
