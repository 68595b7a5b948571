package inputfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
)

// MaxMistakes is the number of mistakes that [Join] lists.
const MaxMistakes = 100

const maxMessage = 2000

// Join is like [errors.Join] for the mistakes in a file. It leaves out all after MaxMistakes, and the end of very long ones.
func Join(mistakes []error) error {
	var shown []error
	for _, err := range mistakes {
		if len(shown) == MaxMistakes {
			shown = append(shown, fmt.Errorf("only %d mistakes are listed: correct them to see the others", MaxMistakes))
			break
		}
		if len(err.Error()) > maxMessage {
			err = fmt.Errorf("%.*w…", maxMessage, err)
		}
		shown = append(shown, err)
	}
	return errors.Join(shown...)
}

// DecodeJSON is like [json.Unmarshal], with the place of the mistake in its error.
func DecodeJSON(b []byte, into any) error {
	err := json.Unmarshal(b, into)
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return fmt.Errorf("%s: %w", position(b, syntax.Offset), err)
	}
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("%s: %w", position(b, wrong.Offset), err)
	}
	return err
}

// position names the last byte before an offset. It leaves out the line if there is only one, as in JSON lines.
func position(b []byte, offset int64) string {
	before := b[:max(0, min(int(offset), len(b))-1)]
	column := len(before) - bytes.LastIndexByte(before, '\n')
	if !bytes.Contains(bytes.TrimRight(b, "\n"), []byte("\n")) {
		return fmt.Sprintf("column %d", column)
	}
	return fmt.Sprintf("line %d, column %d", 1+bytes.Count(before, []byte("\n")), column)
}
