package snapshot

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// statements returns the SQL for what no API writes: the hashes of passwords, and the role of administrators.
func (p *planner) statements(wanted Snapshot) (all []string) {
	current := map[string]seed.User{}
	for _, u := range p.found.Users {
		current[u.Name] = u
	}
	for _, u := range wanted.Users {
		shown := fingerprintOf(current[u.Name])
		differs := shown != "" && shown != fingerprintOf(u)
		if u.PasswordHash != "" && (differs || p.missing[Key{Kind: User, Name: u.Name}]) {
			all = append(all, fmt.Sprintf("UPDATE users SET password = %s WHERE username = %s;", sqlText(u.PasswordHash), sqlText(u.Name)))
		}
	}
	for _, r := range wanted.Roles {
		if r.Role == administratorRole && p.missing[roleKey(r)] {
			all = append(all, fmt.Sprintf("INSERT INTO roles (username, role) VALUES (%s, %s);", sqlText(r.User), sqlText(r.Role)))
		}
	}
	return all
}

// sqlText returns a literal. Databases and their modes disagree about backslashes, and terminals about control characters, so such a
// text is written in the hexadecimal form of MySQL.
func sqlText(text string) string {
	if strings.ContainsFunc(text, func(r rune) bool { return r == '\\' || !unicode.IsPrint(r) }) {
		return fmt.Sprintf("X'%x'", text)
	}
	return "'" + strings.ReplaceAll(text, "'", "''") + "'"
}
