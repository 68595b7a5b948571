//go:build linux

package official

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"maps"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/magiconair/properties"
	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
)

// node implements launch.Node.
type node struct{ *process.Server }

func (n node) Address() string                   { return n.Place.Address.String() }
func (n node) Ended(context.Context) string      { return n.Status() }
func (n node) LastOutput(context.Context) string { return n.Tail() }

// addressOf gives each node other ports, because Nacos opens some of them on all addresses.
func addressOf(node int) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), uint16(8848+10*node))
}

// hostOf returns the address or the name by which the other members know a node.
func (d *deployment) hostOf(node int) string {
	if d.Cell.Members == plan.ByName {
		return matrix.MemberName(node)
	}
	return addressOf(node).Addr().String()
}

// clientSwitch is the property that makes clients log in.
const clientSwitch = "nacos.core.auth.enabled"

// authenticationSwitches returns the properties that say which APIs need a login.
func (d *deployment) authenticationSwitches() (map[string]string, error) {
	loader := properties.Loader{Encoding: properties.ISO_8859_1, DisableExpansion: true}
	shipped, err := loader.LoadFile(d.Distribution.conf("application.properties"))
	if err != nil {
		return nil, err
	}
	switches := map[string]string{}
	for _, name := range []string{clientSwitch, "nacos.core.auth.admin.enabled", "nacos.core.auth.console.enabled"} {
		switches[name] = strconv.FormatBool(d.Cell.Authentication == plan.On)
		if d.Cell.Authentication == plan.Shipped {
			switches[name] = shipped.GetString(name, "true")
		}
	}
	return switches, nil
}

func (d *deployment) startNodes(ctx context.Context, release *dist.Distribution) error {
	chosen, err := d.authenticationSwitches()
	if err != nil {
		return err
	}
	d.clientsLogIn = strings.TrimSpace(chosen[clientSwitch]) == "true"
	place := process.Place{}
	if d.database != nil {
		place.Database = d.database.place()
		maps.Copy(chosen, d.database.properties())
	}
	for i := range d.Cell.Nodes() {
		place.Members = append(place.Members, net.JoinHostPort(d.hostOf(i), strconv.Itoa(int(addressOf(i).Port()))))
	}
	settings := dist.Settings{Properties: chosen, ContextPath: "/nacos", Keys: launch.NewKeys()}
	for i := range d.Cell.Nodes() {
		place.Node = i
		place.Address = addressOf(i)
		place.Home = filepath.Join(d.Work, fmt.Sprint("node-", i))
		settings.JVMOptions = []string{"-Dnacos.server.ip=" + d.hostOf(i)}
		program, _, err := release.Program(ctx, settings)
		if err != nil {
			return err
		}
		server, err := process.New(process.Options{Place: place, Program: program, Log: filepath.Join(d.Out, fmt.Sprintf("node-%d.log", i))})
		if err != nil {
			return err
		}
		d.nodes = append(d.nodes, node{server})
	}
	return d.startAndAwait(ctx)
}

// startTime allows for a machine that runs several cells beside other work.
const startTime = 15 * time.Minute

func (d *deployment) startAndAwait(ctx context.Context) (err error) {
	for _, n := range d.nodes {
		if err := n.Start(); err != nil {
			return err
		}
	}
	options := launch.Options{Nodes: len(d.nodes), Official: true, Wait: startTime, Notify: d.Notify}
	if d.Cell.Authentication != plan.Off {
		options.Address = fixtures.Address{User: launch.Administrator, Password: launch.InitialPassword}
	}
	d.targets, err = launch.Await(ctx, d.nodes, options)
	return err
}

// RaftSnapshots implements matrix.Deployment. JRaft names a snapshot by its last log index, and removes the one before.
func (d *deployment) RaftSnapshots() (newest []string) {
	for _, n := range d.nodes {
		folders, _ := fs.Glob(os.DirFS(n.Place.Home), "data/protocol/raft/nacos_config/snapshot/snapshot_*") // the pattern is valid
		newest = append(newest, strings.Join(folders, " "))
	}
	return newest
}

// Restart implements matrix.Deployment. The nodes of 2.0 restart one by one, because they can stay in the mode of 1.x if they start
// together while double write is on. Source: nacos 2.0.4 UpgradeJudgement.onEvent and checkForUpgrade; seen on 2.0.4.
func (d *deployment) Restart(ctx context.Context) error {
	if fixtures.LineOf(d.Cell.Release) != "2.0" {
		return d.restartTogether(ctx)
	}

	for _, target := range d.targets {
		if err := target.Restart(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (d *deployment) restartTogether(ctx context.Context) error {
	var stopping errgroup.Group
	for _, n := range d.nodes {
		stopping.Go(func() error {
			_, err := n.Stop(ctx)
			return err
		})
	}
	if err := cmp.Or(stopping.Wait(), ctx.Err()); err != nil {
		return err
	}
	return d.startAndAwait(ctx)
}
