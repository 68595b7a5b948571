package serve

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// originFile is in the directory of --data once that has a protected copy, so that a later start without --snapshot protects it too.
const originFile = "origin.yaml"

// protectedOrigin returns what the copy must remember of a server that asked for a login, and nil for other data. A snapshot that
// does not show whether its server did counts as protected. A seed that somebody has written is no copy.
func protectedOrigin(data seed.Seed) *seed.Snapshot {
	if data.WasOpen() {
		return nil
	}

	return &seed.Snapshot{Time: data.Snapshot.Time, Anonymous: data.Snapshot.Anonymous}
}

// findOrigin sets State.origin from the seed or from the directory of --data, and records it in that directory.
func (o *Options) findOrigin(data seed.Seed) error {
	o.State.origin = protectedOrigin(data)
	if o.Data == "" {
		return nil
	}

	file := filepath.Join(o.Data, originFile)
	if o.State.origin != nil {
		err := cmp.Or(os.MkdirAll(o.Data, 0o700), atomicfile.Write(file, 0o600, seed.Seed{Snapshot: o.State.origin}.Write))
		if err != nil {
			return exit.Usage("--data: expected a directory that can be written: %w", err)
		}
		return nil
	}

	if _, err := os.Stat(file); err != nil && !errors.Is(err, fs.ErrPermission) {
		return nil // the server reports what is wrong with the directory
	}
	recorded, err := seed.Read(file)
	if err != nil {
		return exit.Usage("--data: %w", err)
	}
	o.State.origin = protectedOrigin(recorded)
	return nil
}

// protectCopy turns the login on for the copy of a protected server, unless the user has chosen --auth off or shipped.
//
// That also holds on a loopback address, which the other users of the machine reach although they cannot read the snapshot. And the login
// alone is not enough: lines leave routes open, ship published secrets, and have an administrator whose password is published or can
// be set by anybody.
func (o *Options) protectCopy(data *seed.Seed) {
	if o.State.origin == nil || (o.Auth.ModeGiven && o.Auth.Mode != "on") {
		return
	}

	// Compose files often have published values in the variables of the image. Only the members of a cluster cannot do without them.
	a := *cmp.Or(o.Auth.withoutVariables, &o.Auth)
	keys := launch.NewKeys()
	secret := keys.Secret
	identity := launch.IdentityKey + ":" + keys.Identity
	if len(o.Members) > 0 {
		secret = o.Auth.Secret
		identity = o.Auth.Identity
	}

	a.Mode = "on"
	a.Hardened = true
	a.Secret = cmp.Or(a.Secret, secret)
	a.Identity = cmp.Or(a.Identity, identity)
	if o.State.Seed != "" && !data.HasAdministrator() {
		a.Admin = cmp.Or(a.Admin, launch.Administrator+":"+rand.Text())

		// Beside an administrator of another name, the account that a line ships would keep its password.
		isNamed := slices.ContainsFunc(data.Users, func(u seed.User) bool { return u.Name == launch.Administrator })
		if !isNamed && !strings.HasPrefix(a.Admin, launch.Administrator+":") {
			data.Users = append(data.Users, seed.User{Name: launch.Administrator, Password: rand.Text()})
		}
	}
	o.Auth = a

	fmt.Fprintln(o.Stderr, "This is a copy of a protected server, so it needs a login.")
}

// dumpHeader describes the dump of a protected copy as a snapshot, so that what starts from the dump is protected too.
func dumpHeader(origin *seed.Snapshot, address, version string) seed.Seed {
	return seed.Seed{Snapshot: &seed.Snapshot{
		Time: time.Now().UTC().Format(time.RFC3339), Format: snapshot.CurrentFormat, Contents: true, DataKeys: true,
		Nodes: []seed.Node{{Address: address, Version: version}}, Anonymous: origin.Anonymous,
	}}
}
