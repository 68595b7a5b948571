package snapshot

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/permission"
)

// MoveBetween takes a seed that someone wrote as meant for the release of the other side, where serve --snapshot would store it as it is.
func MoveBetween(before, after Snapshot) permission.Move {
	m := permission.Move{
		From: permission.SpellingOf(before.Version()), OldName: cmp.Or(before.Version(), "the first"),
		To: permission.SpellingOf(after.Version()), NewName: cmp.Or(after.Version(), "the second"),
	}
	if before.Seed.Snapshot == nil {
		m.From = m.To
	} else if after.Seed.Snapshot == nil {
		m.To = m.From
	}
	return m
}

// FingerprintOf returns what is compared of the hash of a password, "" if the server has not shown it.
func FingerprintOf(u seed.User) string {
	if u.PasswordHash != "" {
		return Hash(u.PasswordHash)
	}
	return u.PasswordFingerprint
}
