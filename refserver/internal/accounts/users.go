package accounts

import (
	"slices"
	"strings"

	"golang.org/x/crypto/bcrypt"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/refserver/internal/table"
)

// CreateUser creates a user. It rejects an existing name and silently drops a too long one.
func (d *Directory) CreateUser(name, password string) error {
	if d.b.RefusesBlank {
		for _, field := range []struct{ what, value string }{{"username", name}, {"password", password}} {
			if java.IsBlank(field.value) {
				return failure.NewArgument("%s is blank", field.what)
			}
		}
	}
	hash, err := d.hash(password)
	if err != nil {
		return err
	}
	return d.write(func() ([]Change, error) {
		if d.rows.user(name) >= 0 {
			return nil, failure.NewArgument("user '%s' already exist!", name)
		}
		if !fits(name, longestName) {
			return nil, nil
		}
		return []Change{UserPut{User{name, hash}}}, nil
	})
}

// PutUser creates a user or changes the password of an existing one.
func (d *Directory) PutUser(name, password string) error {
	if d.HasPassword(name, password) {
		return nil
	}
	hash, err := d.hash(password)
	if err != nil {
		return err
	}
	return d.write(func() ([]Change, error) { return []Change{UserPut{User{name, hash}}}, nil })
}

// PutUserHash is PutUser with the bcrypt hash of the password.
func (d *Directory) PutUserHash(name, hash string) error {
	if _, err := bcrypt.Cost([]byte(hash)); err != nil {
		return failure.NewArgument("expected a bcrypt hash such as $2a$10$…, found something else: %v", err)
	}
	return d.write(func() ([]Change, error) {
		if i := d.rows.user(name); i >= 0 && d.rows.users[i].Password == hash {
			return nil, nil
		}
		return []Change{UserPut{User{name, hash}}}, nil
	})
}

// PutRole gives any role to a user.
func (d *Directory) PutRole(role, user string) error {
	return d.write(func() ([]Change, error) {
		if d.rows.hasRole(Role{role, user}) {
			return nil, nil
		}
		return []Change{RolePut{Role{role, user}}}, nil
	})
}

// PutPermission gives a permission to a role, even if no user has the role.
func (d *Directory) PutPermission(p Permission) error {
	return d.write(func() ([]Change, error) {
		if d.rows.stored[p] {
			return nil, nil
		}
		return []Change{PermissionPut{p}}, nil
	})
}

// Bootstrap creates the first administrator. done is false if there is one already.
func (d *Directory) Bootstrap(password string) (done bool, err error) {
	if d.HasAdministrator() {
		return false, nil
	}
	hash, err := d.hash(password)
	if err != nil {
		return false, err
	}
	err = d.write(func() ([]Change, error) {
		if d.hasAdministrator() {
			return nil, nil
		}
		done = true
		return []Change{UserPut{User{Administrator, hash}}, RolePut{Role{AdministratorRole, Administrator}}}, nil
	})
	return done && err == nil, err
}

// HasAdministrator reports whether there is an administrator.
func (d *Directory) HasAdministrator() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.hasAdministrator()
}

func (d *Directory) hasAdministrator() bool {
	return slices.ContainsFunc(d.rows.roles, func(r Role) bool { return r.Name == AdministratorRole })
}

// DeleteUser deletes a user; a missing one is no error. It rejects administrators. On lines that read missing roles from the
// database, it also rejects a blank name, because that matches all roles. Source: measured 2.0.4, 2.5.1, 3.0.3.
func (d *Directory) DeleteUser(name string) error {
	return d.write(func() ([]Change, error) {
		unnamed := java.IsBlank(name) && d.b.ReadsThrough && d.hasAdministrator()
		if unnamed || slices.Contains(d.rolesOf(name), AdministratorRole) {
			return nil, failure.NewArgument("cannot delete admin: %s", name)
		}
		return []Change{UserRemoved{name}}, nil
	})
}

// ChangePassword changes the password of a user.
func (d *Directory) ChangePassword(name, password string) error {
	hash, err := d.hash(password)
	if err != nil {
		return err
	}
	return d.write(func() ([]Change, error) {
		if d.rows.user(name) < 0 {
			return nil, failure.NewArgument("user %s not exist!", name)
		}
		return []Change{UserPut{User{name, hash}}}, nil
	})
}

// UserPage returns a page of the users with a name, or of all if it is blank.
func (d *Directory) UserPage(name string, number, size int) (table.Page[User], error) {
	return page(d.Users(), func(u User) bool { return java.IsBlank(name) || same(u.Name, name) }, number, size)
}

// FindUsers returns a page of the users whose names match a pattern, by name; * matches any text, blank everything.
func (d *Directory) FindUsers(pattern string, number, size int) (table.Page[User], error) {
	all := d.Users()
	if !java.IsBlank(pattern) {
		slices.SortFunc(all, func(a, b User) int { return strings.Compare(a.Name, b.Name) })
	}
	matches := wildcard(pattern)
	return page(all, func(u User) bool { return matches(u.Name) }, number, size)
}

// UserNames returns the sorted names of users that contain a text, in which % and _ are wildcards.
func (d *Directory) UserNames(part string) []string {
	names := []string{}
	matches := d.containing(part)
	for _, u := range d.Users() {
		if matches(u.Name) {
			names = append(names, u.Name)
		}
	}
	slices.Sort(names)
	return names
}
