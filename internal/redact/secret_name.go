package redact

import (
	"regexp"
	"strings"
)

// secretName is the list of the names of secrets, in lower case.
var secretName = regexp.MustCompile(strings.Join([]string{
	// anywhere in a name
	`password|passwd|passphrase|pwd|密码|secret|token|credential|identity|signature|authorization|cookie|auth-admin`,
	`(access|api|app|data|encrypt|encryption|private|signing)[._-]?key`,
	// as its last word
	`(^|[._-]|db|key|require|store)(pass|pw|ak|sk)$`,
	// The content of a configuration often has secrets.
	`^content$`,
}, "|"))

// aboutSecret matches the end of a name whose value only describes a secret, such as token.expire.seconds or --password-file.
var aboutSecret = regexp.MustCompile(
	`(algorithm|dir|enabled?|endpoint|expir[a-z]+|file|from|length|name|path|seconds|size|stdin|timeout|ttl|type|ur[il]|version)$`)

// IsSecretName reports whether a flag, property, variable, parameter, header or key of metadata with this name has a secret.
func IsSecretName(name string) bool {
	name = strings.ToLower(name)
	return secretName.MatchString(name) && !aboutSecret.MatchString(name)
}
