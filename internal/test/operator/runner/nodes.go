//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/operator"
)

const (
	nodeCount = 3
	// nodesFolder has a space, which the official start script does not survive. So the operator works with links to the nodes.
	nodesFolder = "the nodes"
)

var administrator = fixtures.Address{User: launch.Administrator, Password: launch.InitialPassword}

func portOf(node int) int { return 8848 + 10*node }

func addresses() (all []string) {
	for node := range nodeCount {
		all = append(all, fmt.Sprint("127.0.0.1:", portOf(node)))
	}
	return all
}

// folder returns the link to the files of a node, for the version with an index.
func (r *round) folder(node, index int) string {
	return filepath.Join(r.Work, fmt.Sprintf("nacos-%d-%d", node, index))
}

// unpack gives each node a new copy of the version with an index.
func (r *round) unpack(index int) error {
	for node := range nodeCount {
		link := r.folder(node, index)
		dir := filepath.Join(r.Work, nodesFolder, filepath.Base(link))
		if err := errors.Join(os.RemoveAll(link), os.RemoveAll(dir), os.CopyFS(dir, os.DirFS(r.Path[index].Dir)), os.Symlink(dir, link)); err != nil {
			return err
		}
	}
	return nil
}

// install configures the first version as an operator would: with a database, a login and secrets of their own.
func (r *round) install() error {
	if err := r.unpack(0); err != nil {
		return err
	}
	db, _ := r.schema.Direct()
	keys := launch.NewKeys()
	port := "server.port"
	if release.Compare(r.Path[0].Version, "3.0.0") >= 0 {
		port = "nacos.server.main.port"
	}

	for node := range nodeCount {
		conf := filepath.Join(r.folder(node, 0), "conf")
		shipped, err := os.ReadFile(filepath.Join(conf, "application.properties"))
		if err != nil {
			return err
		}
		lines := []string{
			strings.ReplaceAll(string(shipped), "=\n", "= \n"), // the start script of Nacos 3 would ask for these values
			fmt.Sprint(port, "=", portOf(node)), fmt.Sprint("nacos.console.port=", 8080+node), "nacos.inetutils.ip-address=127.0.0.1",
			"spring.datasource.platform=mysql", "db.num=1", "db.url.0=" + db.URL(), "db.user.0=" + db.User, "db.password.0=" + db.Password,
			"nacos.core.auth.enabled=true", upgradefacts.TokenSecretProperty(r.Path[0].Version) + "=" + keys.Secret,
			"nacos.core.auth.server.identity.key=" + launch.IdentityKey, "nacos.core.auth.server.identity.value=" + keys.Identity,
		}
		err = errors.Join(
			os.WriteFile(filepath.Join(conf, "application.properties"), []byte(strings.Join(lines, "\n")), 0o600),
			os.WriteFile(filepath.Join(conf, "cluster.conf"), []byte(strings.Join(addresses(), "\n")+"\n"), 0o600))
		if err != nil {
			return err
		}
	}
	return nil
}

// variables returns what the operator sets in the shell of each node.
func (r *round) variables() (all []operator.Variables) {
	for node, address := range addresses() {
		home := filepath.Join(r.Work, fmt.Sprint("home-", node))
		all = append(all, operator.Variables{
			"URL": "http://" + address + "/nacos", "WORK": r.Out, "WAIT": "900",
			"DB": r.clientOptions(), "MYSQL_PWD": r.server.Config.Passwd,
			"ADMIN": launch.Administrator, "NACOS_TCK_PASSWORD": launch.InitialPassword,
			"JAVA_OPT": "-Dnacos.server.ip=127.0.0.1 -Dfile.encoding=UTF-8 -Duser.home=" + home,
		})
	}
	return all
}

// useJavaFor exports the JAVA_HOME for the version with an index.
func (r *round) useJavaFor(ctx context.Context, index int) error {
	home := os.Getenv("JAVA_HOME")
	if r.Java17 != "" && release.Compare(r.Path[index].Version, "3.0.0") >= 0 {
		home = r.Java17
	}
	return r.onAllNodes(ctx, "export JAVA_HOME="+shellWord(home))
}

// awaitFirstStart waits until the new cluster keeps what it is given, and has an administrator.
func (r *round) awaitFirstStart(ctx context.Context) error {
	// Nacos 1.4 begins with an older Raft, whose data it then drops. The trial writes of launch.Await would leave empty services,
	// which keep the nodes of 2.0 in the mode of 1.x.
	if release.Is1x(r.Path[0].Version) {
		return r.onAllNodes(ctx, `wait_for grep -q 'close old raft' "$OLD/logs/naming-raft.log"`, `wait_for is_healthy_member "$URL"`)
	}

	var nodes []startedNode
	for _, address := range addresses() {
		nodes = append(nodes, startedNode(address))
	}
	_, err := launch.Await(ctx, nodes, launch.Options{
		Nodes: nodeCount, Official: true, Wait: 3 * launch.DefaultWait,
		Address: administrator,
	})
	return err
}

// startedNode implements launch.Node for a node that only the operator stops and starts.
type startedNode string

func (n startedNode) Address() string                 { return string(n) }
func (startedNode) Ended(context.Context) string      { return "" }
func (startedNode) LastOutput(context.Context) string { return "(see its folder logs)" }
func (startedNode) Restart(context.Context) error     { return nil }
