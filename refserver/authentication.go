package refserver

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
)

// Authentication configures authentication; see WithAuthentication.
type Authentication struct {
	accounts.Settings
	// Shipped sets Open, Admin and Console to the defaults of the line: 3.0 protects the API for administrators and the console,
	// the others nothing.
	Shipped bool
	// Administrator and Password add an administrator at the start, if Password is not empty. The default name is nacos.
	Administrator, Password string
}

// WithAuthentication turns authentication on: users log in, and their roles decide what they may do. By default it is off,
// as in most lines of Nacos.
//
//	refserver.WithAuthentication(refserver.PasswordAuthentication("secret"))
//
// Routes that the line does not protect stay open, with a warning in the log, unless Hardened is set. New fails if a real
// server of the line does not start with these settings.
func WithAuthentication(a Authentication) Option { return func(o *options) { o.authentication = a } }

// exampleSecret signs the tokens of tests. It is the secret in the documentation of Nacos.
const exampleSecret = "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg="

// PasswordAuthentication protects everything, with the administrator nacos and this password. Its secret and identity are
// public, so use it only in tests. It sets CheapHashes; clear that field for logins as slow as those of a real server.
func PasswordAuthentication(password string) Authentication {
	return Authentication{
		Settings: accounts.Settings{
			Open: true, Admin: true, Console: true, Secret: exampleSecret, IdentityKey: "serverIdentity", IdentityValue: "security",
			CheapHashes: true,
		},
		Password: password,
	}
}

// resolve sets the switches that depend on the line or on Hardened.
func (a *Authentication) resolve(line *behaviour.Behaviour) {
	b := &line.Auth
	if a.Shipped {
		a.Settings = a.Settings.LineDefaults(*b)
		a.Open = line.Server.GuardsClients
	}
	if a.Hardened {
		a.Open = true
		a.Admin = true
		a.Console = true
		*b = b.Hardened()
	}
}

// bootstrap adds the administrator.
func (a Authentication) bootstrap(d *accounts.Directory) error {
	if a.Password == "" {
		return nil
	}
	name := cmp.Or(a.Administrator, accounts.Administrator)
	if err := d.PutUser(name, a.Password); err != nil {
		return err
	}
	if err := d.PutRole(accounts.AdministratorRole, name); err != nil {
		return err
	}
	d.Refresh()
	return nil
}

// Users returns all users in the order of their creation. Their passwords are hashes.
func (s *Server) Users() []accounts.User { return s.current().accounts.Users() }

// Roles returns the roles of all users.
func (s *Server) Roles() []accounts.Role { return s.current().accounts.Roles() }

// Permissions returns the permissions of all roles.
func (s *Server) Permissions() []accounts.Permission { return s.current().accounts.Permissions() }

// PutUser adds a user with roles, or changes the password of a user and adds the roles. It takes effect at once. It fails if the
// data directory cannot be written.
func (s *Server) PutUser(name, password string, roles ...string) error {
	d := s.current().accounts
	if err := d.PutUser(name, password); err != nil {
		return err
	}
	for _, role := range roles {
		if err := d.PutRole(role, name); err != nil {
			return err
		}
	}
	d.Refresh()
	return nil
}

// RevokeTokens makes the server refuse all tokens so far as expired, until Restart. New logins work. Unlike Advance, it ends nothing
// else. In a cluster, call it for each server.
func (s *Server) RevokeTokens() { s.current().accounts.RevokeTokens() }

// PutPermission allows a role to act on resources. It takes effect at once.
//
//	server.PutPermission(accounts.Permission{Role: "reader", Resource: "public:*:*", Action: "r"})
func (s *Server) PutPermission(p accounts.Permission) error {
	d := s.current().accounts
	if err := d.PutPermission(p); err != nil {
		return err
	}
	d.Refresh()
	return nil
}
