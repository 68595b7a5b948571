package runbook_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/magiconair/properties"
	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/test/operator"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
)

func TestAClusterGoesForwardAndBothWaysBack(t *testing.T) {
	s := clusterOfTwo
	if testing.Short() {
		s = clusterOfOne
	}
	c := newCluster(t, "dash", s, "1.4.8", "2.0.4")
	replacement, rest := c.Blocks.Forward(1).Before("Check the result")
	preparation, replacement := replacement.Before("Replace")
	c.follow(preparation)
	c.write(c.dir+"/not ready", "")
	c.stops(0, replacement[0], "not prepared")
	c.Expect(c.history(0, "1.4.8")).To(Equal("start 1.4.8"))
	os.Remove(c.dir + "/not ready")

	// Only the first node prepares the cluster. A later Raft snapshot would hide those writes from the new version.
	c.follow(replacement)
	c.Expect(c.read(c.commands())).To(Equal("prepare\n"))
	c.Expect(c.file(0, "2.0.4", raftSnapshot)).NotTo(BeAnExistingFile())
	c.Expect(c.read(c.file(0, "1.4.8", raftLogFile))).To(Equal("1.4.8"))

	// The mode of 1.x and a loss keep double write on, and the rollback open.
	check, restart := rest.In("Check the result")[0], rest.In("Restart")[0]
	c.write(c.dir+"/in 1.x mode", "")
	c.set(0, operator.Variables{"WAIT": "0"})
	c.refuses(0, check, "has not left the mode of 1.x")
	c.set(0, operator.Variables{"WAIT": "60"})
	os.Remove(c.dir + "/in 1.x mode")
	c.follow(operator.Blocks{check})
	c.Expect(c.Watched).To(ConsistOf(HaveField("Exit", 0)))
	c.write(c.database(), "a later row\n")
	c.stops(0, check, "To accept the differences, enter: verified 1-compared")
	c.refuses(0, restart, "1-compared has not been verified")
	c.write(c.database(), "a row\na later row\n")

	// The first way back keeps what has happened since the upgrade.
	c.follow(c.Blocks.BackWithCurrentData(1))
	c.Expect(c.history(0, "1.4.8")).To(Equal("start 1.4.8, stop 1.4.8, start 2.0.4, stop 2.0.4, start 1.4.8"))
	c.Expect(c.read(c.database())).To(ContainSubstring("a later row"))

	// The second way back drops it, also after the first way.
	c.follow(c.Blocks.BackFromBackups(1))
	c.Expect(c.history(0, "1.4.8")).To(Equal("start 1.4.8, stop 1.4.8, start 1.4.8"))
	c.Expect(c.read(c.database())).To(Equal("a row\n"))
	replaced, _ := filepath.Glob(c.work("replaced-*.sql"))
	c.Expect(c.read(replaced[0])).To(ContainSubstring("a later row"))
}

func TestTheNewFolderIsAsClosedAsTheOldFolder(t *testing.T) {
	c := newCluster(t, "dash", singleServer, "2.4.3", "2.5.1")
	mode := func(name string) os.FileMode {
		info, err := os.Stat(c.file(0, "2.5.1", name))
		c.Expect(err).To(Succeed())
		return info.Mode().Perm()
	}
	c.enter(0, `mkdir -p "$OLD/logs" "$NEW/logs" && chmod -R a+rX `+c.dir+` && close_new`)
	if mode("")&0o001 == 0 { // the temporary folder of this machine is closed, so nothing below it can show a difference
		c.Expect(mode("conf") & 0o007).To(BeZero())
		return
	}

	c.enter(0, `chmod 750 "$OLD/conf" && chmod 700 "$OLD/logs" && prepare_node_1`)
	c.Expect([]os.FileMode{mode(""), mode("conf"), mode("logs")}).To(Equal([]os.FileMode{0o755, 0o750, 0o700}))

	c.enter(0, `mkdir -p -m 700 "$OLD/closed" && mkdir "$OLD/closed/data" && ln -s closed/data "$OLD/link" && copy_verified "$OLD/link" "$NEW/copy"`)
	c.Expect(mode("copy")).To(BeEquivalentTo(0o700))

	c.enter(0, `chmod 700 "$OLD/.." && close_new`)
	c.Expect(mode("")).To(BeEquivalentTo(0o700))
}

func TestAClusterTakesTwoStepsAndOneBack(t *testing.T) {
	testenv.Long(t)
	c := newCluster(t, "bash", clusterOfOne, "1.4.8", "2.0.4", "2.5.1")
	c.follow(c.Blocks.Forward(1))
	c.refuses(0, c.Blocks.BackWithCurrentData(1)[0], "Double write is closed")
	c.refuses(0, c.Blocks.Forward(2).In("Replace")[0], "Set OLD and NEW for this step")

	c.beginStep(2)
	replacement, _ := c.Blocks.Forward(2).Before("Restart")
	c.follow(replacement)
	c.Expect(strings.Count(c.read(c.commands()), "repair ")).To(Equal(2), "after the restart of 2.0.4, and the start of 2.5.1")
	c.follow(c.Blocks.BackWithCurrentData(2))
	c.Expect(c.read(c.file(0, "2.0.4", raftSnapshot))).To(Equal("2.5.1"))
	c.Expect(c.history(0, "2.0.4")).To(Equal(
		"start 1.4.8, stop 1.4.8, start 2.0.4, stop 2.0.4, start 2.0.4, stop 2.0.4, start 2.5.1, stop 2.5.1, start 2.0.4"))

	// Another attempt needs a new folder and new backups.
	c.refuses(0, replacement.In("Replace")[0], "unpack the release to an empty folder")
	c.refuses(0, command("start_new_2"), "may-be-replaced has not been verified")
	c.Expect(c.PrepareRetry(c.ctx, 2)).To(Succeed())
	c.beginStep(2)
	c.refuses(0, replacement.In("Replace")[0], "2-snapshot has not been verified")
	c.follow(replacement.In("back up"))
}

func TestTheLoginAndItsSettingsReach33(t *testing.T) {
	testenv.Long(t)
	c := newCluster(t, "bash", withLogin, "2.0.4", "3.3.0")
	c.write(c.file(0, "2.0.4", "conf/application.properties"), c.read(c.file(0, "2.0.4", "conf/application.properties"))+
		"\nnacos.core.auth.default.token.expire.seconds: 60\nnacos.core.auth.caching.enabled=false\nspring.datasource.platform=mysql")
	c.follow(c.Blocks.Forward(1).In("back up"))
	c.enter(0, "prepare_node_1")

	carried := properties.MustLoadFile(c.file(0, "3.3.0", "conf/application.properties"), properties.ISO_8859_1).Map()
	for name, value := range map[string]string{
		"nacos.plugin.auth.type": "ldap", "nacos.plugin.auth.nacos.token.secret.key": ownSecret,
		"nacos.plugin.auth.nacos.token.expire.seconds": "60", "nacos.plugin.auth.nacos.caching.enabled": "false",
		"nacos.plugin.datasource-dialect.type": "mysql", "nacos.core.auth.server.identity.value": "own-value",
	} {
		c.Expect(carried).To(HaveKeyWithValue(name, value))
	}
	c.Expect(carried).NotTo(Or(HaveKey("server.port"), HaveKey("server.tomcat.basedir")))

	replace := c.Blocks.Forward(1).In("Replace")
	c.set(0, operator.Variables{"JAVA_VERSION": "1.8.0_412", "NACOS_TCK_PASSWORD": "wrong"})
	c.refuses(0, replace[0], "Expected Java 17 or later, found 8")
	c.set(0, operator.Variables{"JAVA_VERSION": "17.0.1"})
	c.refuses(0, replace[0], "check ADMIN")
	c.set(0, operator.Variables{"NACOS_TCK_PASSWORD": password})
	c.follow(replace)

	// The nodes of 3.3 refuse older nodes, and their file for that must not reach the next attempt.
	c.write(c.file(0, "3.3.0", "data/"+upgradefacts.RaftIdentityState), "true")
	c.Expect(c.Blocks.BackWithCurrentData(1)[1].Where).To(Equal(runbook.AfterAllNodes))
	c.follow(c.Blocks.BackWithCurrentData(1))
	c.Expect(c.file(0, "2.0.4", "data/"+upgradefacts.RaftIdentityState)).NotTo(BeAnExistingFile())
}

func TestBlocksThatArePastedTwiceDoNoDamage(t *testing.T) {
	testenv.Long(t)
	c := newCluster(t, "bash", singleServer, "2.4.3", "2.5.1")
	twice := func(blocks operator.Blocks) {
		for _, b := range blocks {
			if b.Where != runbook.Once && b.Where != runbook.EachNode {
				continue
			}
			c.follow(operator.Blocks{b})
			if strings.Contains(b.Text, "start_restored") { // a node writes files while it starts
				c.enter(0, `wait_for is_ready "$URL"`)
			}

			before := c.files()
			c.Follow(c.ctx, operator.Blocks{b}) // it may refuse
			after := c.files()
			for file, content := range before {
				c.Expect(after).To(HaveKeyWithValue(file, content), b.Text)
			}
		}
	}
	twice(c.Blocks.Forward(1))
	twice(c.Blocks.BackWithCurrentData(1))
	twice(c.Blocks.BackFromBackups(1))
	c.Expect(c.history(0, "2.4.3")).To(Equal("start 2.4.3, stop 2.4.3, start 2.4.3"))
}

func TestBlocksOutOfOrderOrWithoutVariablesChangeNothing(t *testing.T) {
	c := newCluster(t, "dash", clusterOfOne, "1.4.8", "2.0.4", "2.5.1")
	firstBlocks := operator.Blocks{c.Blocks.Forward(1).In("back up")[0], c.Blocks.Forward(1).In("Replace")[0]}
	for _, b := range c.Blocks.In(`^\d|^Rollback`) {
		onlyReads := b.Where == runbook.SecondShell || b.Where == runbook.AfterLoss
		if b != firstBlocks[0] && !onlyReads {
			c.refuses(0, b, "")
		}
	}

	for _, name := range []string{"OLD", "NEW", "URL", "WORK", "NODES"} {
		c.enter(0, "kept=$"+name+"; unset "+name)
		if name == "WORK" || name == "NODES" {
			c.refuses(0, firstBlocks[0], "Set the variables")
		} else {
			c.refuses(0, firstBlocks[1], "Set the variables")
		}
		c.enter(0, name+"=$kept")
	}

	c.unpack(0, "2.5.1")
	for folder, message := range map[string]string{
		c.file(0, "1.4.8", ""): "the same folder", c.link(0, "1.4.8") + "/conf": "one is in the other",
		c.link(0, "2.5.1"): "found 2.5.1", c.work(""): "with the folders bin",
	} {
		c.set(0, operator.Variables{"NEW": folder})
		c.refuses(0, firstBlocks[1], message)
	}
}

func TestNothingFollowsABadBackup(t *testing.T) {
	c := newCluster(t, "dash", singleServer, "2.0.4", "2.5.1")
	forward := c.Blocks.Forward(1)
	backUp := forward.In("back up")[0]
	dump, schema := backUp, command("change_tables_1")

	c.write(c.dir+"/has problems", "")
	c.refuses(0, backUp, "To accept them, enter: verified 1-plan")
	c.enter(0, "verified 1-plan")

	// Some releases cannot show their betas.
	c.set(0, operator.Variables{"SNAPSHOT_EXIT": "2"})
	c.refuses(0, backUp, "enter UNREAD=accept")
	c.set(0, operator.Variables{"SNAPSHOT_EXIT": "69", "UNREAD": "accept"})
	c.stops(0, backUp, "The snapshot has failed")
	c.set(0, operator.Variables{"SNAPSHOT_EXIT": "2"})
	c.enter(0, "snapshot_1")

	for failure, message := range map[string]string{"empty": "no complete dump", "cut off": "no complete dump", "no tables": "lacks the table"} {
		c.set(0, operator.Variables{"DUMP": failure})
		c.refuses(0, dump, message)
	}
	c.refuses(0, schema, "1-dump has not been verified")
	c.refuses(0, forward.In("Replace")[0], "1-dump has not been verified")

	c.set(0, operator.Variables{"DUMP": "", "SQL_ERROR": "ERROR 1142 (42000) at line 1: ALTER command denied"})
	c.stops(0, backUp, "ALTER command denied")
	c.refuses(0, backUp, "ALTER command denied")
	c.refuses(0, forward.In("Replace")[0], "1-schema has not been verified")

	// No node is stopped for a dump that cannot be loaded.
	back := c.Blocks.BackFromBackups(1)
	c.set(0, operator.Variables{"DB": "-h 127.0.0.1 -u nacos other"})
	c.refuses(0, back[0], "no dump of the database other")
	c.write(c.work("before-1.sql"), "")
	c.refuses(0, back[0], "no complete dump")
	c.refuses(0, back[1], "has not been verified")
}

func TestPublishedSecretsAreRefused(t *testing.T) {
	c := newCluster(t, "bash", withLogin, "1.4.8", "2.0.4")
	prepare := command("prepare_node_1")
	c.enter(0, "carry_over_1")
	conf := c.file(0, "2.0.4", "conf/application.properties")
	carried := c.read(conf)
	for line, message := range map[string]string{
		"nacos.core.auth.default.token.secret.key=":                                             "has no value",
		"nacos.core.auth.default.token.secret.key=short":                                        "fewer than 32 bytes",
		"nacos.core.auth.default.token.secret.key=SecretKey01234567890123456789012345678901234": "has a published value",
		"nacos.core.auth.default.token.secret.key=VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=": "has a published value",
		"nacos.core.auth.server.identity.value = security\r":                                    "has a published value",
	} {
		c.write(conf, carried+line+"\n")
		c.refuses(0, prepare, message)
	}

	c.write(conf, carried+"nacos.core.auth.server.identity.value=security\n")
	c.set(0, operator.Variables{"PUBLISHED_SECRETS": "keep"})
	c.Expect(c.Paste(c.ctx, 0, prepare)).To(HaveField("Output", And(ContainSubstring("WARNING"), Not(ContainSubstring("own-secret")))))
}

// prepared returns a cluster in which the first node is about to be replaced, and the two halves of the command for that.
func prepared(t *testing.T, shell string, s setup) (c *cluster, stop, start operator.Block) {
	c = newCluster(t, shell, s, "2.4.3", "2.5.1")
	c.follow(c.Blocks.Forward(1).In("back up"))
	c.enter(0, "prepare_node_1")

	return c, command("stop_old_1"), command("start_new_1")
}

func TestNoNodeIsStoppedBeforeItsSuccessorHasStarted(t *testing.T) {
	c, _, _ := prepared(t, "dash", singleServer)
	replace := c.Blocks.Forward(1).In("Replace")[0]
	const option = "--add-opens=java.base/java.io=ALL-UNNAMED"
	c.write(c.file(0, "2.5.1", "bin/needs"), option)
	c.write(c.dir+"/tmp/other", "")
	c.set(0, operator.Variables{"TMPDIR": c.dir + "/tmp", "CUSTOM_NACOS_MEMORY": "-Xmx4096m"})
	c.refuses(0, replace, "a heap of 2048 MB, and would get 4096 MB")

	c.set(0, operator.Variables{"NEW_HEAP": "4096"})
	c.refuses(0, replace, "A trial of Nacos 2.5.1 has not started")

	// The trial gets the local settings, and nothing else from the properties or from the start script.
	conf := c.file(0, "2.5.1", "conf/application.properties")
	carried := c.read(conf)
	script := c.file(0, "2.5.1", "bin/startup.sh")
	c.write(script, "export DB_URL=production; JAVA_OPT=\"$JAVA_OPT -javaagent:production\"\n"+c.read(script))
	c.enter(0, "wait_for() ( case $1 in trial_token | publish_in_trial) \"$@\" ;; *) until \"$@\"; do sleep 1; done ;; esac )")
	c.set(0, operator.Variables{"JAVA_OPT": option})
	for line, message := range map[string]string{
		"nacos.core.auth.plugin.nacos.token.expire.seconds=0": "Nobody can log in", "nacos.config.retention.days=0": "cannot publish",
	} {
		c.write(conf, carried+"db.url.0=production\nnacos.core.auth.enabled=true\n"+line)
		c.refuses(0, command("try_start 2.5.1 server.port"), message)
	}
	c.write(conf, carried)
	c.enter(0, `. "$WORK/functions.sh"`)

	c.write(c.dir+"/no gRPC", "")
	c.set(0, operator.Variables{"JAVA_OPT": option + " -Ddb.url.0=production", "SPRING_DATASOURCE_URL": "production", "WAIT": "60"})
	c.stops(0, replace, "may list old weights")
	c.Expect(os.ReadDir(c.dir + "/tmp")).To(HaveLen(1))

	os.Remove(c.dir + "/no gRPC")
	c.Expect(c.Paste(c.ctx, 0, replace)).To(HaveField("Output", MatchRegexp(`could see them for less than \d+ s`)))
	c.Expect(c.history(0, "2.5.1")).To(Equal("start 2.4.3, stop 2.4.3, start 2.5.1"))
}

func TestAProfileIsCarriedOverAndNoServerStartsWithIt(t *testing.T) {
	const profile = "conf/application-standalone.properties"
	c := newCluster(t, "dash", singleServer, "2.4.3", "2.5.1")
	c.write(c.file(0, "2.4.3", profile), "nacos.cmdb.dumpTaskInterval=1h")
	c.enter(0, "prepare_node_1")
	c.refuses(0, command("try_start 2.5.1 server.port"), "does not work with the settings above")

	c.write(c.file(0, "2.5.1", profile), "")
	c.write(c.file(0, "2.5.1", "bin/startup.sh"), "# nohup java\ntouch '"+c.dir+"/has run'")
	c.refuses(0, command("try_start 2.5.1 server.port"), "to start Java with nohup")
	c.Expect(c.dir + "/has run").NotTo(BeAnExistingFile())
}

func TestNoNodeIsStoppedInDoubt(t *testing.T) {
	c, stop, start := prepared(t, "bash", clusterOfTwo)
	refusesWith := func(name, value, message string) {
		t.Helper()
		c.enter(0, "kept=$"+name)
		c.set(0, operator.Variables{name: value})
		c.refuses(0, stop, message)
		c.enter(0, name+"=$kept")
	}
	refusesWith("NEW", c.file(0, "2.5.1", ""), "Make a symbolic link")
	refusesWith("JAVA_VERSION", "1.7.0_80", "Expected Java 8 or later, found 7")
	refusesWith("URL", c.Variables[1]["URL"], "does not listen")
	refusesWith("START", "-p embedded", "START does not fit")

	c.Expect(os.Symlink(c.file(0, "copy", ""), c.link(0, "copy"))).To(Succeed())
	c.Expect(os.CopyFS(c.file(0, "copy", ""), os.DirFS(c.file(0, "2.4.3", "")))).To(Succeed())
	refusesWith("OLD", c.link(0, "copy"), "Expected one process of the node in "+c.link(0, "copy")+", found 0")

	for _, file := range []string{c.file(1, "2.4.3", "state"), c.file(1, "2.4.3", "status")} {
		c.write(file, "DOWN")
		c.refuses(0, stop, strings.TrimSuffix(c.Variables[1]["URL"], "/"))
		os.Remove(file)
	}

	c.write(c.dir+"/bin/df", "#!/bin/sh\necho; echo disk 1000 990 10")
	c.enter(0, "hash -r")
	c.refuses(0, stop, "Make room")
	os.Remove(c.dir + "/bin/df")

	// The second process has a relative path, and no link in it.
	c.enter(0, `hash -r; (cd -P "$OLD/bin" && exec "$STAND_IN" -Didle -jar ../target/nacos-server.jar) &`)
	c.enter(0, `has_two() { [ "$(node_processes "$OLD" | wc -l)" = 2 ]; }; wait_for has_two`)
	c.refuses(0, stop, "found 2")
	c.refuses(0, start, "has not been verified")
}

func TestTheDataOfARunningNodeIsNotCopied(t *testing.T) {
	c, stop, start := prepared(t, "dash", singleServer)
	c.write(c.file(0, "2.4.3", "hangs"), "yes")
	c.set(0, operator.Variables{"WAIT": "0", "TRIAL": "skip"})
	c.stops(0, stop, "The node still runs")
	c.refuses(0, start, "The node still runs")

	// The process ends, but another one answers at its port.
	c.set(0, operator.Variables{"WAIT": "60"})
	c.Expect(os.Remove(c.file(0, "2.4.3", "hangs"))).To(Succeed())
	c.paste(0, stop)
	c.Expect(os.CopyFS(c.dir+"/other", os.DirFS(c.file(0, "2.4.3", "")))).To(Succeed())
	c.enter(0, `NACOS_TCK_PASSWORD= bash "$CLUSTER/other/bin/startup.sh" && wait_for is_ready "$URL"`)
	c.refuses(0, start, "Expected a closed port")
}

func TestAFailedStartCanBeRepeatedOrTakenBack(t *testing.T) {
	testenv.Long(t)
	c, stop, start := prepared(t, "bash", singleServer)

	// The data is on another disk, which the new node must not touch.
	c.paste(0, stop)
	data := c.file(0, "2.4.3", "data")
	c.Expect(os.Rename(data, c.dir+"/disk")).To(Succeed())
	c.Expect(os.Symlink(c.dir+"/disk", data)).To(Succeed())

	// A full disk cuts the copy off, with or without an error.
	for _, exit := range []string{"1", "0"} {
		c.write(c.dir+"/bin/cp", "#!/bin/sh\n/bin/cp \"$@\"\nfor last; do :; done\n: >\"$last/history\"\nexit "+exit)
		c.enter(0, "hash -r")
		c.refuses(0, start, "Could not copy")
	}
	os.Remove(c.dir + "/bin/cp")
	c.enter(0, "hash -r")

	c.write(c.file(0, "2.5.1", "fails"), "yes")
	c.set(0, operator.Variables{"WAIT": "1"})
	c.stops(0, start, "logs/start*")
	c.Eventually(func() string { return c.read(c.file(0, "2.5.1", "logs/start.out")) }, "1m").Should(ContainSubstring("Startup errors"))
	c.set(0, operator.Variables{"WAIT": "60"})
	c.enter(0, "wait_for is_stopped")

	os.Remove(c.file(0, "2.5.1", "fails"))
	c.write(c.file(0, "2.5.1", "reports"), "2.5.10")
	c.stops(0, start, "Expected Nacos 2.5.1")
	c.refuses(0, c.Blocks.Forward(1).In("Check the result")[0], "found 2.5.10")
	c.refuses(0, c.Blocks.Forward(1).In("Restart")[0], "has not been verified")
	c.Expect(c.read(c.dir + "/disk/history")).To(Equal("start 2.4.3\nstop 2.4.3\n"))

	c.follow(c.Blocks.BackWithCurrentData(1))
}

func TestNoNodeIsStoppedWhileAProblemRemains(t *testing.T) {
	const profile = "conf/application-standalone.properties"
	c := newCluster(t, "dash", singleServer, "2.0.4", "2.5.1")
	c.write(c.file(0, "2.0.4", profile), "server.tomcat.basedir=\rspring.datasource.platform=mysql\rnacos.core.auth.default.token.expire.seconds=60")

	c.set(0, operator.Variables{"RECHECK": "real"})
	c.stops(0, command("back_up_1"), "ALTER TABLE config_info ADD COLUMN encrypted_data_key")
	c.refuses(0, command("upgrade_node_1"), "1-schema has not been verified")

	c.enter(0, "verified 1-schema && prepare_node_1")
	c.Expect(c.read(c.file(0, "2.5.1", profile))).To(And(ContainSubstring("plugin.nacos.token.expire.seconds=60"), Not(ContainSubstring("basedir"))))
	c.refuses(0, command("upgrade_node_1"), "The database is not ready") // the settings have passed

	c.write(c.file(0, "2.5.1", profile), "")
	c.refuses(0, command("upgrade_node_1"), "storage: mysql in 2.0.4, and embedded in 2.5.1")

	// The operator can accept the problems, and no problem stops a rollback.
	c.enter(0, "verified 1-settings && verified 1-tables && TRIAL=skip && upgrade_node_1 && withdraw 1-settings 1-tables")
	c.follow(c.Blocks.BackWithCurrentData(1))
}
