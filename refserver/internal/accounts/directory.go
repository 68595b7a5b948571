package accounts

import (
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Directory holds users, roles and permissions. Its methods may be called from any goroutine.
type Directory struct {
	b        behaviour.Auth
	clock    *clock.Clock
	settings Settings
	tokens   *tokens
	// hashing limits concurrent password hashes, so that many logins do not use all processors.
	hashing chan struct{}

	mu     sync.Mutex
	writes *durable.Writer[Change]
	rows   rows
	// read is the cache of the rows, next the time of its next refresh.
	read cache
	next time.Time
}

// rows are the tables: users and permissions in order of creation, roles sorted by user and name.
type rows struct {
	users       []User
	roles       []Role
	permissions []Permission
	// places are the indexes of users by trimmed name; stored has all permissions.
	places map[string]int
	stored map[Permission]bool
}

// user returns the index of a user, or -1.
func (r *rows) user(name string) int {
	if i, known := r.places[trimmed(name)]; known {
		return i
	}
	return -1
}

func (r *rows) addUser(u User) {
	r.places[trimmed(u.Name)] = len(r.users)
	r.users = append(r.users, u)
}

func (r *rows) removeUser(i int) {
	delete(r.places, trimmed(r.users[i].Name))
	r.users = slices.Delete(r.users, i, i+1)
	for ; i < len(r.users); i++ {
		r.places[trimmed(r.users[i].Name)] = i
	}
}

func (r *rows) rolesOf(user string) []string {
	var names []string
	for _, role := range r.roles {
		if same(role.User, user) {
			names = append(names, role.Name)
		}
	}
	return names
}

func (r *rows) permissionsOf(role string) []Permission {
	var all []Permission
	for _, p := range r.permissions {
		if same(p.Role, role) {
			all = append(all, p)
		}
	}
	return all
}

// defaultPassword is the password of defaultAdministrator.
const defaultPassword = "nacos"

// defaultAdministrator is the administrator that some lines create at first start.
// Source: nacos 1.4.8 distribution/conf/nacos-mysql.sql:216.
var defaultAdministrator = User{Administrator, "$2a$10$EuWPZHzz32dJN7jexM34MOeYirDdFAZm2kuWj7VEOJhhZkDrxfvUu"}

// maxConcurrentHashes limits concurrent password hashes. Each takes about 50 ms of processor time.
const maxConcurrentHashes = 2

// New creates a directory. The error is a *SettingError.
func New(b behaviour.Auth, s Settings, c *clock.Clock) (*Directory, error) {
	if err := s.Check(b); err != nil {
		return nil, err
	}
	s = s.withShipped(b)
	d := &Directory{b: b, clock: c, settings: s, tokens: newTokens(b, s, c), hashing: make(chan struct{}, maxConcurrentHashes)}
	d.writes = durable.NewWriter(&d.mu, c.Now, d.apply)
	d.rows.places = map[string]int{}
	d.rows.stored = map[Permission]bool{}
	if b.SeedsAdministrator {
		d.rows.addUser(defaultAdministrator)
		d.rows.roles = []Role{{AdministratorRole, Administrator}}
	}
	d.load()
	return d, nil
}

// Settings returns the settings with the defaults of the line.
func (d *Directory) Settings() Settings { return d.settings }

// refreshIfDue refreshes the cache if its period has passed. Every access calls it first, so that checks see the same state as
// on a server that refreshes with a timer.
func (d *Directory) refreshIfDue() {
	if behind := d.clock.Now().Sub(d.next); behind >= 0 {
		d.load()
		d.next = d.next.Add(behind.Truncate(d.b.CachePeriod) + d.b.CachePeriod)
	}
}

func (d *Directory) load() {
	d.read = newCache(&d.rows)
	if d.next.IsZero() {
		d.next = d.clock.Now().Add(d.b.CachePeriod)
	}
}

// Refresh refreshes the cache at once.
func (d *Directory) Refresh() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.refreshIfDue()
	d.load()
}

// User returns a user by name.
func (d *Directory) User(name string) (u User, known bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if i := d.rows.user(name); i >= 0 {
		return d.rows.users[i], true
	}
	return User{}, false
}

// StoresRole reports whether a user has a role, cached or not.
func (d *Directory) StoresRole(r Role) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.rows.hasRole(r)
}

func (r *rows) hasRole(role Role) bool {
	_, there := slices.BinarySearchFunc(r.roles, role, compareRoles)
	return there
}

// StoresPermission reports whether a role has a permission, cached or not.
func (d *Directory) StoresPermission(p Permission) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.rows.stored[p]
}

// Users returns all users in order of creation.
func (d *Directory) Users() []User {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.rows.users)
}

// Roles returns all roles by user and name.
func (d *Directory) Roles() []Role {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.rows.roles)
}

// Permissions returns all permissions by role, resource and action.
func (d *Directory) Permissions() []Permission {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.SortedFunc(slices.Values(d.rows.permissions), comparePermissions)
}

// permissions returns all permissions in the order of a list for a role, which the database reads from its index: that of
// Permissions, or that of creation if the role is blank. Source: measured 2.5.1.
func (d *Directory) permissions(role string) []Permission {
	if !java.IsBlank(role) {
		return d.Permissions()
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.rows.permissions)
}
