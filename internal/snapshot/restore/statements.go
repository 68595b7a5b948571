package restore

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// statements returns the SQL for what no API writes: the hashes of passwords, and the role of administrators.
func (p *planner) statements(wanted snapshot.Snapshot) (all []string) {
	current := map[string]seed.User{}
	for _, u := range p.found.Users {
		current[u.Name] = u
	}
	for _, u := range wanted.Users {
		shown := snapshot.FingerprintOf(current[u.Name])
		differs := shown != "" && shown != snapshot.FingerprintOf(u)
		if u.PasswordHash != "" && (differs || p.missing[snapshot.Key{Kind: snapshot.User, Name: u.Name}]) {
			all = append(all, fmt.Sprintf("UPDATE users SET password = %s WHERE username = %s;", sqlText(u.PasswordHash), sqlText(u.Name)))
		}
	}
	for _, r := range wanted.Roles {
		if r.Role == snapshot.AdministratorRole && p.missing[snapshot.RoleKey(r)] {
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
