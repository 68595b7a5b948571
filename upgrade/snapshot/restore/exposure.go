package restore

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/crypto/bcrypt"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// The causes of the error of Plan.CheckExposure.
var (
	ErrExposed      = errors.New("the data would be easier to read than it was")
	ErrMayBeExposed = errors.New("it is not known whether the data would be easier to read than it was")
)

// exposure is a protection that the server of the snapshot had, and that the server of the restore lacks.
type exposure struct {
	// name is how the user accepts the loss of that protection.
	name         string
	text, remedy string
	isCertain    bool
}

// CheckExposure returns an error if the writes of the plan would make data easier to read than it was at the server of the snapshot.
// accepted has the names of the protections that the user gives up. The text of the error has them as flags.
func (r *Plan) CheckExposure(accepted []string) error {
	open := slices.DeleteFunc(slices.Concat(r.lostLogins(), r.lostPassword(), r.lostEncryption()), func(e exposure) bool {
		return slices.Contains(accepted, e.name)
	})
	if len(open) == 0 {
		return nil
	}

	cause := ErrMayBeExposed
	var texts, remedies, flags []string
	for _, e := range open {
		if e.isCertain {
			cause = ErrExposed
		}
		texts = append(texts, e.text)
		remedies = append(remedies, e.remedy)
		flags = append(flags, "--accept-loss "+plaintext.ShellWord(e.name))
	}

	return fmt.Errorf("%w:\n  %s\n%s To write the data anyway, add: %s",
		cause, strings.Join(texts, "\n  "), strings.Join(slices.Compact(remedies), " "), strings.Join(flags, " "))
}

// anonymousReads has the reads that a snapshot tries without a login, with the parts that each of them shows.
var anonymousReads = []struct {
	name  string
	parts []string
	// isOfEveryServer is false for a read that a server may lack.
	isOfEveryServer bool
}{
	{seed.ReadConfigs, []string{snapshot.PartConfigs, snapshot.PartBetas}, true},
	{seed.SearchConfigs, []string{snapshot.PartConfigs, snapshot.PartBetas}, false},
	{seed.ReadInstances, []string{snapshot.PartServices}, true},
	{seed.ListUsers, []string{snapshot.PartUsers, snapshot.PartRoles, snapshot.PartPermissions}, false},
}

func (r *Plan) lostLogins() (all []exposure) {
	// A seed that someone wrote is of no server. A backup of 0.9.0 or earlier says nothing about logins, and is of this server.
	if about := r.source.About(); len(about.Nodes) == 0 || (r.source.IsBackup() && len(about.Anonymous) == 0) {
		return nil
	}

	for _, read := range anonymousReads {
		key := snapshot.AccessKey(read.name)
		wasRefused := r.source.About().Anonymous[read.name] == seed.Refused
		mayHaveBeenRefused := r.source.About().Anonymous[read.name] != seed.Allowed
		// If the nodes disagree, one of them allows the read.
		isAllowed := r.found.About().Anonymous[read.name] == seed.Allowed || disputedIn(r.found)[key]
		isUnanswered := read.isOfEveryServer && r.found.About().Anonymous[read.name] == ""
		mayBeAllowed := isAllowed || isUnanswered || snapshot.IsInDoubt(r.found.About(), key)
		if !mayHaveBeenRefused || !mayBeAllowed || !r.writesAny(func(s Step) bool { return slices.Contains(read.parts, s.Kind.Part()) }) {
			continue
		}

		before := "the server of the snapshot asked for a login to " + read.name
		if !wasRefused {
			before = "the snapshot does not say whether a login was needed to " + read.name
		}
		after := "this server asks for none"
		if !isAllowed {
			after = "this server has not shown whether it asks for one"
		}

		all = append(all, exposure{
			name: key.String(), text: before + ", and " + after, isCertain: wasRefused && isAllowed,
			remedy: "Turn authentication on first (nacos.core.auth.enabled), with your own token secret and identity, and add --user.",
		})
	}

	return all
}

// shippedPassword is the administrator's password in releases before 2.4.
const shippedPassword = "nacos"

// lostPassword is for a restore that has logged in with the published password. It tries no password that the user has not given.
func (r *Plan) lostPassword() []exposure {
	hasShipped := r.nodes[0].User == seed.Administrator && r.nodes[0].Password == shippedPassword
	if !hasShipped || r.source.WasOpen() || !r.source.About().Contents || r.source.IsBackup() || !r.writesAny(func(Step) bool { return true }) {
		return nil
	}

	hadShipped := slices.ContainsFunc(r.source.Users, func(u seed.User) bool {
		return u.Name == seed.Administrator && bcrypt.CompareHashAndPassword([]byte(u.PasswordHash), []byte(shippedPassword)) == nil
	})
	if hadShipped {
		return nil
	}

	return []exposure{{
		name: "password of the administrator", isCertain: true,
		text:   "the administrator of this server has the published password, which did not work at the server of the snapshot",
		remedy: "Change that password first.",
	}}
}

// lostEncryption is for the configurations that a server has stored encrypted, and has shown as plain text. No API shows whether a
// server has the encryption plugin, apart from such a configuration.
func (r *Plan) lostEncryption() []exposure {
	showsPlugin := slices.ContainsFunc(r.found.Configs, func(c seed.Config) bool { return c.Decrypted })
	if showsPlugin || r.source.IsBackup() { // a backup is of the same server
		return nil
	}

	configs := r.wanted.ConfigsByKey()
	if !r.writesAny(func(s Step) bool { return configs[s.Key].Decrypted }) {
		return nil
	}

	return []exposure{{
		name: "encryption of configurations",
		text: "the server of the snapshot stored configurations encrypted, and this server has not shown that it encrypts any",
		remedy: "Install the encryption plugin, and publish a configuration whose data id begins like theirs, such as " +
			snapshot.EncryptedPrefix + "aes-test.",
	}}
}

// writesAny reports whether the plan creates or updates a chosen item.
func (r *Plan) writesAny(isChosen func(Step) bool) bool {
	return slices.ContainsFunc(r.Steps, func(s Step) bool { return s.Obstacle == "" && !s.deletes && isChosen(s) })
}
