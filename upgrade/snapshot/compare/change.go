package compare

import (
	"encoding/json"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// Change is an item that differs.
type Change struct {
	snapshot.Key
	How snapshot.How `json:"how"`
	// Detail names the attributes that differ. It has no contents, data keys or values of metadata, which can be secrets.
	Detail string `json:"detail,omitempty"`
	// Count is 1, or the number by which the ephemeral instances of a service differ.
	Count  int    `json:"count"`
	Reason Reason `json:"reason,omitempty"`

	// Excuse is the reason in words, if that reason makes the change no loss.
	Excuse string `json:"excuse,omitempty"`
	// Republished is true for the reasons Republished and BetaReleased.
	Republished bool `json:"republished,omitempty"`

	// Areas names the areas in which a permission grants more or less.
	Areas string `json:"-"`
	// HasOtherHealth and HasOtherValues say how an instance differs. Its values are the weight, the metadata and whether it is enabled.
	HasOtherHealth bool `json:"otherHealth,omitempty"`
	HasOtherValues bool `json:"otherValues,omitempty"`
	// IsMadeUnhealthy is true for an instance without a health check that is no longer healthy.
	IsMadeUnhealthy bool `json:"-"`
}

// IsLoss reports whether something of the first snapshot is missing or changed without an excuse.
func (c Change) IsLoss() bool { return c.How != snapshot.New && !c.Reason.isExcuse() }

func (c Change) String() string {
	text := c.Key.String()
	for _, remark := range []string{c.Detail, c.Excuse} {
		if remark != "" {
			text += ": " + remark
		}
	}

	return text
}

// UnmarshalJSON also reads the event logs of releases before 0.5.0, which have an excuse but no reason.
func (c *Change) UnmarshalJSON(text []byte) error {
	type withoutMethods Change
	if err := json.Unmarshal(text, (*withoutMethods)(c)); err != nil {
		return err
	}

	if c.Reason == "" && c.Excuse != "" {
		c.Reason = ExcusedInLog
	}

	return nil
}
