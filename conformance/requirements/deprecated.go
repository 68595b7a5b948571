package requirements

import (
	"fmt"
	"strings"
)

// UnmarshalYAML reads "(after, until]".
//
// Deprecated: use the windows that Load returns.
func (w *Window) UnmarshalYAML(b []byte) error {
	text := strings.Trim(strings.TrimSpace(string(b)), `"'`)
	parsed, valid := parseWindow(text)
	if !valid {
		return fmt.Errorf(`expected an interval such as "(15s, 20.6s]", found %q`, text)
	}
	*w = parsed
	return nil
}
