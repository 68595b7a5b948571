package launch

import (
	"crypto/rand"
	"encoding/base64"
)

// IdentityKey is the header with which nodes identify themselves to each other.
const IdentityKey = "serverIdentity"

// Keys are the secrets that the nodes of a run share.
type Keys struct {
	// Secret signs tokens. Identity is the value of IdentityKey.
	Secret, Identity string
}

// NewKeys returns random keys.
func NewKeys() Keys {
	secret := rand.Text() + rand.Text()
	return Keys{Secret: base64.StdEncoding.EncodeToString([]byte(secret)), Identity: rand.Text()}
}

// ServeArgs returns the flags of nacos-tck serve for an administrator with the password, none for no password.
func (k Keys) ServeArgs(password string) []string {
	if password == "" {
		return nil
	}
	return []string{
		"--auth", "on", "--auth-admin", Administrator + ":" + password, "--auth-secret", k.Secret, "--auth-identity", IdentityKey + ":" + k.Identity,
	}
}
