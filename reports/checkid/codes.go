package checkid

import (
	_ "embed"
	"strings"
)

// codes is collected from the source of the checks by make generate.
//
//go:embed codes.txt
var codes string

// ReasonCodes returns the reason codes of all kinds of runs, sorted.
func ReasonCodes() []string { return strings.Fields(codes) }
