package restore

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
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

// AccountAdvice says, after Apply, how users get back what no API writes. It is a paragraph for a terminal, or empty.
func (r *Plan) AccountAdvice() string {
	if len(r.Statements) == 0 {
		return ""
	}
	if r.found.About().Storage != snapshot.EmbeddedStorage {
		return "\nNo API sets the hash of a password, or the role of administrators. To put them back, run this in the database:\n" +
			strings.Join(r.Statements, "\n") + "\nUntil then, these users cannot log in as before.\n"
	}

	// A password that was set again has another hash for good, so only the users of this restore are named.
	var names []string
	for _, u := range r.wanted.Users {
		if u.Password == "" && r.written[userKey(u.Name)] {
			names = append(names, plaintext.Line(u.Name))
		}
	}
	if len(names) == 0 {
		return ""
	}

	return "\nNo API sets the hash of a password, and embedded storage offers no SQL. " +
		"Set the passwords of these users again, in the console or over the API: " + strings.Join(names, ", ") + "\n"
}

// sqlText returns a literal. Databases and their modes disagree about backslashes, and terminals about control characters, so such a
// text is written in the hexadecimal form of MySQL.
func sqlText(text string) string {
	if strings.ContainsFunc(text, func(r rune) bool { return r == '\\' || !unicode.IsPrint(r) }) {
		return fmt.Sprintf("X'%x'", text)
	}
	return "'" + strings.ReplaceAll(text, "'", "''") + "'"
}
