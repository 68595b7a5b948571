package accounts

import (
	"fmt"

	"golang.org/x/crypto/bcrypt"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// realCost is the bcrypt cost of real servers.
const realCost = 10

// maxPasswordBytes is the maximum length for bcrypt. Like real servers, some lines ignore the bytes after it.
const maxPasswordBytes = 72

// truncated returns the bytes of a password that bcrypt uses.
func truncated(password string) []byte {
	return []byte(password[:min(len(password), maxPasswordBytes)])
}

func (d *Directory) hash(password string) (string, error) {
	switch {
	case !d.b.RefusesLongPasswords:
	case java.Length(password) > maxPasswordBytes:
		return "", failure.NewArgument("Password length must not exceed %d characters", maxPasswordBytes)
	case len(password) > maxPasswordBytes:
		return "", failure.NewArgument("password cannot be more than %d bytes", maxPasswordBytes)
	}
	cost := realCost
	if d.Settings().CheapHashes {
		cost = bcrypt.MinCost
	}
	d.hashing <- struct{}{}
	defer func() { <-d.hashing }()
	hash, err := bcrypt.GenerateFromPassword(truncated(password), cost)
	if err != nil {
		return "", fmt.Errorf("hash the password: %w", err)
	}
	return string(hash), nil
}

func (d *Directory) matches(hash, password string) bool {
	if d.b.RefusesLongPasswords && java.Length(password) > maxPasswordBytes {
		return false
	}

	d.hashing <- struct{}{}
	defer func() { <-d.hashing }()
	return bcrypt.CompareHashAndPassword([]byte(hash), truncated(password)) == nil
}

// HasPassword reports whether a user exists and has this password.
func (d *Directory) HasPassword(name, password string) bool {
	user, known := d.User(name)
	if user == defaultAdministrator {
		// The password of this hash is known. A comparison with bcrypt would take most of the time of a start.
		return password == defaultPassword
	}
	return known && d.matches(user.Password, password)
}
