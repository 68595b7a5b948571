package runbook_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/magiconair/properties"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// TestMain makes this program a node if testdata/startup.sh has started it. It also filters the settings for testdata/bin/nacos-tck.
func TestMain(m *testing.M) {
	if at := slices.Index(os.Args, "-jar"); at >= 0 {
		runStandIn(filepath.Join(os.Args[at+1], "..", ".."))
	}
	if at := slices.Index(os.Args, "--trial-settings"); at >= 0 {
		if err := runbook.WriteTrialSettings(os.Stdout, os.Stdin, os.Args[at-1]); err != nil {
			log.Fatal(err)
		}
		return
	}
	if slices.Contains(os.Args, "--recheck") {
		recheck(os.Args[4], os.Args[6], os.Args[8:])
		return
	}
	os.Exit(m.Run())
}

func recheck(from, to string, schemaFlag []string) {
	var schema map[string]string
	if len(schemaFlag) > 0 {
		schema, _ = plan.ReadSchema(schemaFlag[1])
	}

	older, _ := plan.ParseRelease(from)
	newer, _ := plan.ParseRelease(to)
	if passes, err := runbook.Recheck(os.Stdout, os.Stdin, schema, older, newer); !passes {
		log.Fatal(err)
	}
}

const (
	password = `pass "word" & more`
	token    = "the.token"
	// Files in the data of a node. The history has a line for each start and each stop.
	historyFile  = "data/history"
	raftLogFile  = "data/protocol/raft/naming/log/writer"
	raftSnapshot = "data/protocol/raft/naming/snapshot"
)

// standIn is a node with the routes that a runbook uses. Files in its folder and in the folder of its cluster make it misbehave.
type standIn struct {
	home, cluster, version string
	// raftError is set if the node has found a Raft log that it cannot read.
	raftError string
}

func runStandIn(home string) {
	n := &standIn{home: home, cluster: os.Getenv("CLUSTER")}
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	if slices.Contains(os.Args, "-Didle") {
		<-stop
		os.Exit(0)
	}

	n.version = cmp.Or(n.read("reports"), n.read("bin/version"))
	if needed := n.read("bin/needs"); needed != "" && !slices.Contains(os.Args, needed) {
		log.Fatal("InaccessibleObjectException")
	}
	given := fmt.Sprint(os.Args, os.Environ(), n.read("conf/application.properties"))
	if n.isTrial() && (strings.Contains(given, "production") || strings.Contains(given, "own-")) {
		log.Fatal("the trial has got the database or a secret of the operator")
	}
	if n.read("fails") != "" {
		log.Fatal("Startup errors")
	}
	if os.Getenv("NACOS_TCK_PASSWORD") != "" {
		log.Fatal("the node has inherited the password of the operator")
	}
	switch release.Name(n.read(raftLogFile)) + " to " + release.Name(n.version) {
	case "1.4.8 to 2.0.4", "2.0.4 to 2.5.1", "2.5.1 to 2.0.4":
		n.raftError = "ERROR_TYPE_LOG"
	}
	n.write(raftLogFile, n.version)
	n.note("start")

	port := "server.port"
	if n.api() == api.V3 {
		port = "nacos.server.main.port"
	}
	conf := properties.MustLoadFile(filepath.Join(home, "conf", "application.properties"), properties.ISO_8859_1)
	server := &http.Server{Addr: conf.MustGetString("server.address") + ":" + conf.MustGetString(port), Handler: n.routes()}
	listener, err := net.Listen("tcp", server.Addr)
	if err != nil {
		log.Fatal(err)
	}
	go server.Serve(listener)
	log.Print("Nacos started successfully\nNacos Console started successfully")

	<-stop
	for n.read("hangs") != "" {
		<-stop
	}
	server.Close()
	time.Sleep(100 * time.Millisecond) // like Nacos, it writes files after its port has closed
	n.note("stop")
	os.Exit(0)
}

func (n *standIn) isTrial() bool { return strings.Contains(filepath.Base(n.home), "trial") }

func (n *standIn) hasSetting(text string) bool {
	return strings.Contains(n.read("conf/application.properties"), text)
}

func (n *standIn) api() *api.Version {
	if release.Compare(n.version, "3.0.0") >= 0 {
		return api.V3
	}
	return api.V1
}

func (n *standIn) read(name string) string {
	content, _ := os.ReadFile(filepath.Join(n.home, name))
	return string(content)
}

func (n *standIn) write(name, text string) {
	file := filepath.Join(n.home, name)
	os.MkdirAll(filepath.Dir(file), 0o755)
	os.WriteFile(file, []byte(text), 0o644)
}

func (n *standIn) note(event string) {
	n.write(historyFile, n.read(historyFile)+event+" "+release.Name(n.version)+"\n")
}

func (n *standIn) clusterHas(name string) bool {
	_, err := os.Stat(filepath.Join(n.cluster, name))
	return err == nil
}

func (n *standIn) routes() http.Handler {
	type object = map[string]any
	mux, v := http.NewServeMux(), n.api()
	open := func(route api.Request, answer func(*http.Request) any) {
		mux.HandleFunc(route.Method+" /nacos"+route.Path, func(w http.ResponseWriter, r *http.Request) {
			if data := answer(r); data != nil {
				json.NewEncoder(w).Encode(object{"code": 0, "data": data})
			} else {
				w.WriteHeader(http.StatusForbidden)
			}
		})
	}
	secured := func(route api.Request, answer func(*http.Request) any) {
		open(route, func(r *http.Request) any {
			needsLogin := os.Getenv("NEEDS_LOGIN") == "true" || n.hasSetting("auth.enabled=true")
			if needsLogin && r.Header.Get("Authorization") != "Bearer "+token {
				return nil
			}
			return answer(r)
		})
	}

	at := func(path string) (route api.Request) {
		route.Path = path
		return route
	}
	for _, path := range []string{"/v1/auth", "/v1/auth/users", "/v3/auth/user"} {
		open(at(path+"/admin"), func(r *http.Request) any {
			n.write("password", r.PostFormValue("password"))
			return "ok"
		})
		open(at(path+"/login"), func(r *http.Request) any {
			if r.PostFormValue("password") != cmp.Or(n.read("password"), password) || n.hasSetting("expire.seconds=0") {
				return nil
			}
			return object{"accessToken": token}
		})
	}
	for _, path := range []string{"/v1/cs/configs", "/v3/admin/cs/config"} {
		secured(at(path), func(r *http.Request) any {
			if r.Method == http.MethodPost && !n.hasSetting("retention.days=0") {
				n.write("content", r.PostFormValue("content"))
			}
			return n.read("content")
		})
	}
	for _, path := range []string{"/v1/auth/users", "/v3/admin/core/namespace/list"} {
		secured(at(path), func(*http.Request) any { return "ok" })
	}
	open(v.GetState(), func(*http.Request) any { return object{"version": n.version} })
	open(v.GetReadiness(), func(*http.Request) any { return "ok" })
	secured(v.GetMetrics(), func(*http.Request) any { return object{"status": cmp.Or(n.read("status"), "UP")} })
	secured(v.GetSelf(), func(*http.Request) any { return object{"address": "127.0.0.1:8848"} })
	secured(v.ListMembers(), func(*http.Request) any {
		var members []object
		for range strings.Lines(n.read("conf/cluster.conf")) {
			group := object{"raftGroupMember": []string{}, "leader": "127.0.0.1:7848"}
			if n.raftError != "" {
				group["errMsg"] = n.raftError
			}
			members = append(members, object{"state": cmp.Or(n.read("state"), "UP"), "naming": group})
		}
		return members
	})
	secured(v.WriteRaftSnapshot(api.Member{}), func(r *http.Request) any {
		if command, _ := io.ReadAll(r.Body); string(command) != `{"command":"doSnapshot","value":"127.0.0.1:7848"}` {
			return nil
		}
		n.write(raftSnapshot, n.version)
		return "ok"
	})

	secured(api.GetUpgradeMetrics(), func(*http.Request) any { return object{"upgraded": !n.clusterHas("in 1.x mode")} })
	secured(at("/v1/ns/operator/switches"), func(r *http.Request) any {
		if r.Method == http.MethodPut && r.FormValue("entry") == "doubleWriteEnabled" && r.FormValue("value") == "false" {
			os.WriteFile(filepath.Join(n.cluster, "double write is closed"), nil, 0o644)
		}
		return object{"doubleWriteEnabled": !n.clusterHas("double write is closed")}
	})
	return mux
}
