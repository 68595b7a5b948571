package compare

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// Text lists the differences for a terminal.
func (d Diff) Text() string {
	var t snapshot.Table
	for _, how := range []snapshot.How{snapshot.Missing, snapshot.Changed, snapshot.New} {
		for _, c := range d.Changes {
			if c.How == how && c.Excuse == "" {
				t.Add(string(how), c.String())
			}
		}
	}
	for _, c := range d.Changes {
		if c.Excuse != "" {
			t.Add("note", c.String())
		}
	}
	for _, each := range d.NotShown {
		t.Add("not shown", each.String())
	}
	for _, each := range d.DisagreedBefore {
		t.Add("disagree", "in the first: "+snapshot.DescribeDisagreement(each))
	}
	for _, each := range d.DisagreedAfter {
		t.Add("disagree", "in the second: "+snapshot.DescribeDisagreement(each))
	}
	for _, u := range d.UnreadBefore {
		t.Add("not read", "in the first: "+snapshot.DescribeUnread(u))
	}
	for _, u := range d.UnreadAfter {
		t.Add("not read", "in the second: "+snapshot.DescribeUnread(u))
	}
	if t.Len() > 0 {
		t.WriteString("\n")
	}
	if lost := d.Losses(snapshot.Missing); lost != "" {
		fmt.Fprintf(&t, "Missing: %s.\n", lost)
	}
	if changed := d.Losses(snapshot.Changed); changed != "" {
		fmt.Fprintf(&t, "Changed: %s.\n", changed)
	}
	if !d.HasLoss() {
		fmt.Fprintf(&t, "Nothing is missing or changed of what was compared: %s.\n", snapshot.Counts(d.Kept()))
	}
	if len(d.DisagreedAfter) > 0 {
		t.WriteString("The nodes of the second do not agree.\n")
	}
	return t.String() + d.Line("Not compared")
}
