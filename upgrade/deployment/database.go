package deployment

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Database says how to reach the MySQL database of a server. A part is empty if it is not known, or is from a Secret.
type Database struct{ Host, Port, Name, User string }

// mysqlURL matches no URL with an account before its host, and leaves out the parameters, which can have a password.
var mysqlURL = regexp.MustCompile(`^jdbc:(?:mysql|mariadb)://([\w.-]+)(?::(\d+))?/([\w-]+)(?:\?|$)`)

func (s *Server) databaseUser() Value { return s.Value("db.user.0", "db.user[0]", "db.user") }

// Database returns the address and the user of the database. If that database is a service of the same Compose project, only
// containers can resolve its name. So the result has its published port on this machine, if it has such a port.
func (s *Server) Database() Database {
	d := Database{User: s.publicText(s.databaseUser())}

	found := mysqlURL.FindStringSubmatch(s.publicText(s.databaseURL()))
	if found == nil {
		return d
	}
	d.Host = found[1]
	d.Port = cmp.Or(found[2], "3306")
	d.Name = found[3]

	if outer := s.Node.published[Address{d.Host, numberOf(d.Port)}]; outer != 0 {
		d.Host = "127.0.0.1"
		d.Port = strconv.Itoa(outer)
	}
	return d
}

func (s *Server) publicText(v Value) string {
	isSecret := func(name string) bool { return s.Node.Variables[name].isSecret }
	if v.IsPartial || s.Node.userFiles[v.Place].isSecret || slices.ContainsFunc(v.Variables, isSecret) {
		return ""
	}
	return strings.TrimSpace(v.Text)
}

// NeedsDatabase reports whether the sources that were read make the server use an external database.
func (s *Server) NeedsDatabase() bool {
	embedded := s.Value(embeddedOption)
	isPlainCluster := s.Facts.Mode.Is(Cluster) && !isTrue(embedded) && embedded.Doubt == "" && s.Node.Storage != Embedded
	return isPlainCluster || !slices.Contains([]string{"", Embedded}, s.Facts.Storage.Value)
}

// MissingForDatabase returns the variables and properties without which ExternalDataSourceProperties makes no connection.
func (s *Server) MissingForDatabase() (names []string) {
	for _, v := range []Value{s.Value("db.num"), s.databaseURL(), s.databaseUser(), s.Value("db.password.0", "db.password[0]", "db.password")} {
		names = append(names, v.Unfilled...)
		if !v.IsSet() {
			names = append(names, v.Name)
		}
		if v.Origin == FromImage && v.Text == "" && !v.IsChosen() { // the account has no default in the image
			names = append(names, v.Placeholders...)
		}
	}
	return names
}
