package restore

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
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
		if r.Role == seed.AdministratorRole && p.missing[snapshot.RoleKey(r)] {
			all = append(all, fmt.Sprintf("INSERT INTO roles (username, role) VALUES (%s, %s);", sqlText(r.User), sqlText(r.Role)))
		}
	}
	return all
}

// AccountAdvice says, after Apply, how users get back what no API writes. It is a paragraph for a terminal, or empty. The statements have
// the hashes of passwords, and output ends up in the logs of CI, so save writes them to a private file, and returns its path.
func (r *Plan) AccountAdvice(save func(statements string) (file string, err error)) (string, error) {
	if len(r.Statements) == 0 {
		return "", nil
	}
	if r.found.About().Storage != snapshot.EmbeddedStorage {
		file, err := save(strings.Join(r.Statements, "\n") + "\n")
		if err != nil {
			return "", fmt.Errorf("expected to save the SQL that puts back passwords and administrators: %w: correct that, and repeat this command", err)
		}

		return "\nNo API sets the hash of a password, or the role of administrators. To put them back, run this file in the database:\n  " +
			plaintext.Line(file) + "\nUntil then, these users cannot log in as before.\n", nil
	}

	// A password that was set again has another hash for good, so only the users of this restore are named.
	var names []string
	for _, u := range r.wanted.Users {
		if u.Password == "" && r.written[userKey(u.Name)] {
			names = append(names, plaintext.Line(u.Name))
		}
	}
	if len(names) == 0 {
		return "", nil
	}

	return "\nNo API sets the hash of a password, and embedded storage offers no SQL. " +
		"Set the passwords of these users again, in the console or over the API: " + strings.Join(names, ", ") + "\n", nil
}

// SaveStatements writes SQL to a new file in a directory, which only its owner can read, and returns the absolute path of that file.
func SaveStatements(dir, statements string) (file string, err error) {
	if file, err = newPrivateFile(dir, "accounts", ".sql"); err != nil {
		return "", err
	}

	return file, atomicfile.WriteFile(file, []byte(statements), 0o600)
}

// sqlText returns a literal. Databases and their modes disagree about backslashes, and terminals about control characters, so such a
// text is written in the hexadecimal form of MySQL.
func sqlText(text string) string {
	if strings.ContainsFunc(text, func(r rune) bool { return r == '\\' || !unicode.IsPrint(r) }) {
		return fmt.Sprintf("X'%x'", text)
	}
	return "'" + strings.ReplaceAll(text, "'", "''") + "'"
}
