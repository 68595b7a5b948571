//go:build linux

package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// seed returns 3 namespaces, 40 configurations, 4 services with settings and 2 persistent instances each, and 3 users with a
// role and a permission each.
func seed() string {
	var namespaces, configs, services, users, roles, permissions string
	for i, id := range []string{"public", "dev", "test", "prod"} {
		for n := range 10 {
			configs += fmt.Sprintf("- {namespace: %s, dataId: app-%d.yaml, type: yaml, tags: [tag-%[2]d], content: 'name: 订单 %[2]d'}\n", id, n)
		}
		services += fmt.Sprintf("- {namespace: %s, name: orders, protectThreshold: 0.5, metadata: {owner: a}, "+
			"clusters: [{name: DEFAULT, checker: {type: NONE}}], "+
			"instances: [{ip: 127.63.1.%d, port: 9, metadata: {zone: east}}, {ip: 127.63.2.%[2]d, port: 9, weight: 2}]}\n", id, i+1)
		if i == 0 {
			continue
		}
		namespaces += fmt.Sprintf("- {id: %s, name: 环境%[1]s}\n", id)
		users += fmt.Sprintf("- {name: %s-user, password: secret}\n", id)
		roles += fmt.Sprintf("- {role: %s-role, user: %[1]s-user}\n", id)
		permissions += fmt.Sprintf("- {role: %s-role, resource: '%[1]s:*:*', action: rw}\n", id)
	}
	return fmt.Sprintf("namespaces:\n%sconfigs:\n%sservices:\n%susers:\n%sroles:\n%spermissions:\n%s",
		namespaces, configs, services, users, roles, permissions)
}

// answerHealthChecks listens at the port of the persistent instances. By the known defect unhealthy-after-restart, Nacos can probe
// them after a restart although their cluster has no health check, and a failed probe would make them unhealthy for good.
func answerHealthChecks() error {
	listener, err := net.Listen("tcp", ":9") // in the network of this round
	if err != nil {
		return err
	}
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			connection.Close()
		}
	}()
	return nil
}

// write gives the cluster the data of a seed. It repeats a failed restore, because Nacos refuses a permission until it knows the role.
func (r *round) write(ctx context.Context, file, seed string) (err error) {
	const accountCacheTime = 15 * time.Second
	if err := os.WriteFile(filepath.Join(r.Out, file), []byte(seed), 0o644); err != nil {
		return err
	}
	poll.Until(ctx, launch.DefaultWait, accountCacheTime, func() bool {
		_, err = r.enter(ctx, "tck snapshot restore "+file+` --target "$NODES" --apply`)
		return err == nil
	})
	return err
}

var (
	loss    = regexp.MustCompile(`(?m)^\s*(missing|changed) .*`)
	lostTag = regexp.MustCompile(`changed +configuration [^ ]+: tags was [\w-]+, is the default$`)
)

// isAnnounced reports whether a comparison lists only lost tags in the default namespace, of which the runbook warns.
func (r *round) isAnnounced(output string) bool {
	losses := loss.FindAllString(output, -1)
	for _, line := range losses {
		if !lostTag.MatchString(line) {
			return false
		}
	}
	if len(losses) == 0 || !strings.Contains(r.markdown, "without their history and their tags") {
		return false
	}
	r.note("the comparison has listed %d losses, all announced: tags", len(losses))
	return true
}
