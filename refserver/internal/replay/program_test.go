package replay

import (
	_ "embed" // for definitions
	"errors"
	"fmt"

	"github.com/itchyny/gojq"
)

// definitions are jq functions that programs of scenarios may call.
//
//go:embed definitions.jq
var definitions string

// program is a jq program that reduces an answer to one value. Its input is the body, parsed when it is JSON; $status is
// the HTTP status and $uid the text that makes the names of the scenario unique.
type program struct{ code *gojq.Code }

// UnmarshalYAML implements yaml.InterfaceUnmarshaler.
func (p *program) UnmarshalYAML(decode func(any) error) error {
	var text string
	if err := decode(&text); err != nil {
		return err
	}
	compiled, err := compile(text)
	if err != nil {
		return err
	}
	*p = *compiled
	return nil
}

func compile(text string) (*program, error) {
	query, err := gojq.Parse(definitions + "\n" + text)
	if err != nil {
		return nil, fmt.Errorf("jq program %q: %w", text, err)
	}
	code, err := gojq.Compile(query, gojq.WithVariables([]string{"$status", "$uid"}))
	if err != nil {
		return nil, fmt.Errorf("jq program %q: %w", text, err)
	}
	return &program{code}, nil
}

func (p *program) run(body any, status int, uid string) (any, error) {
	results := p.code.Run(body, status, uid)
	first, ok := results.Next()
	if !ok {
		return nil, errors.New("expected one value of the jq program, found none")
	}
	if err, failed := first.(error); failed {
		return nil, err
	}
	if _, more := results.Next(); more {
		return nil, errors.New("expected one value of the jq program, found more")
	}
	return first, nil
}

// result is the value to record: that of the program, or a text that says why there is none.
func (p *program) result(body any, status int, uid string) any {
	v, err := p.run(body, status, uid)
	if err != nil {
		return fmt.Sprintf("no value: %v, status %d, body %s", err, status, excerpt(jsonText(body)))
	}
	return v
}
