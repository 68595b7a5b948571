package official

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

// Measured clients and those that are read from their source describe a fault in the same words, so that they have one finding.

func lacking(property string) *match.Fault {
	return &match.Fault{Kind: reports.MissingProperty, Text: property}
}

func nullIn(property string) *match.Fault {
	return unusable("Answers have null in `%s`, which clients cannot read", property)
}

func noInteger(property string) *match.Fault {
	return unusable("Answers have a fraction or an exponent in `%s`, where clients need an integer", property)
}

func unasked(payloadType string) *match.Fault {
	if payloadType == tolerated.UnknownType {
		return &match.Fault{Kind: reports.WrongContent, Text: "The server sends a message of a type that clients do not know"}
	}
	return &match.Fault{Kind: reports.WrongContent, Text: "The server sends a `" + payloadType + "` that the client has not asked for"}
}

// unusable returns the fault of an answer that reports success.
func unusable(format string, args ...any) *match.Fault {
	return &match.Fault{Kind: reports.WrongSuccess, Text: fmt.Sprintf(format, args...)}
}
