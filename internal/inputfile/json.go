package inputfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
)

// CheckJSON is the [Check] for what the tool writes as JSON: an object with the key "schema". Package json limits the depth.
func CheckJSON(prefix []byte) error {
	if len(prefix) > 2*LongPrefix {
		return nil
	}
	if len(prefix) >= LongPrefix && !bytes.Contains(prefix, []byte(`"schema"`)) {
		return fmt.Errorf(`the first %s have no key "schema"`, Size(LongPrefix))
	}
	err := DecodeJSON(prefix, &struct{}{})
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok && syntax.Offset >= int64(len(prefix)) {
		return nil
	}
	return err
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
