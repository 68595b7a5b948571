<testsuites name="nacos-tck" time="41.235" tests="12" errors="2" failures="4">
	<testsuite name="heartbeat" tests="6" failures="2" errors="2" id="0" skipped="1" time="27.490" timestamp="2026-01-02T03:04:05+01:00">
		<properties>
			<property name="target" value="nacos 2.5.1"></property>
			<property name="line" value="2.5"></property>
			<property name="tool" value="nacos-tck 0.1.0 (commit abc1234)"></property>
			<property name="notExamined" value="0"></property>
			<property name="blocked" value="0"></property>
		</properties>
		<testcase name="heartbeat.alive.v1" classname="heartbeat.alive" time="4.582"></testcase>
		<testcase name="heartbeat.unhealthy.v1" classname="heartbeat.unhealthy" time="4.581">
			<failure message="fail: still healthy 20.40 s after the last beat, which is later than 20.00 s" type="too-late"><![CDATA[Too late: An ephemeral instance that was registered over HTTP and is not renewed turns unhealthy once the heartbeat timeout has passed since its last beat
requires: An ephemeral instance that was registered over HTTP and is not renewed turns unhealthy once the heartbeat timeout has passed since its last beat.
expected: unhealthy in (15 s, 20 s] after the last beat
found: still healthy 20.40 s after the last beat, which is later than 20.00 s
exchanges:
+0.003s register POST /nacos/v1/ns/instance ip=10.0.0.1&port=8080&metadata={"a":"<b>"}
  → 200 ok
+20.400s list GET /nacos/v1/ns/instance/list
  → 200 {"hosts":[{"healthy":true,"ip":"10.0.0.1","port":8080,"weight":1.0,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@tck","metadata":{},
    "instanceHeartBeatInterval":5000,"ipDeleteTimeout":30000}]}
again: nacos-tck conformance --target http://127.0.0.1:8848/nacos --select heartbeat.unhealthy.v1
]]></failure>
		</testcase>
		<testcase name="heartbeat.known.v2" classname="heartbeat.known" time="4.582">
			<skipped message="fail: status 500 (known: answers 500 instead of 404 https://example.org/1)" type="wrong-status"><![CDATA[fail: status 500 (known: answers 500 instead of 404 https://example.org/1)]]></skipped>
		</testcase>
		<testcase name="heartbeat.cured.v1" classname="heartbeat.cured" time="4.581">
			<failure message="pass, although it is listed as a known failure: remove it from the expectations file" type="stale"><![CDATA[A known failure has gone: remove it from the file
requires: An ephemeral instance that was registered over HTTP and is not renewed turns unhealthy once the heartbeat timeout has passed since its last beat.
expected: unhealthy in (15 s, 20 s] after the last beat
found: pass, although it is listed as a known failure: remove it from the expectations file
again: nacos-tck conformance --target http://127.0.0.1:8848/nacos --select heartbeat.cured.v1
]]></failure>
		</testcase>
		<testcase name="heartbeat.busy.v1" classname="heartbeat.busy" time="4.582">
			<error message="inconclusive: late machine" type="too-late"><![CDATA[Not decided: An ephemeral instance that was registered over HTTP and is not renewed turns unhealthy once the heartbeat timeout has passed since its last beat
requires: An ephemeral instance that was registered over HTTP and is not renewed turns unhealthy once the heartbeat timeout has passed since its last beat.
expected: unhealthy in (15 s, 20 s] after the last beat
found: late machine
again: nacos-tck conformance --target http://127.0.0.1:8848/nacos --select heartbeat.busy.v1
]]></error>
		</testcase>
		<testcase name="heartbeat.panic.v1" classname="heartbeat.panic" time="4.582">
			<error message="harness-error: panic at x.go:3: oops" type="panic"><![CDATA[panic at x.go:3: oops
requires: An ephemeral instance that was registered over HTTP and is not renewed turns unhealthy once the heartbeat timeout has passed since its last beat.
expected: unhealthy in (15 s, 20 s] after the last beat
found: panic at x.go:3: oops
again: nacos-tck conformance --target http://127.0.0.1:8848/nacos --select heartbeat.panic.v1
]]></error>
		</testcase>
	</testsuite>
	<testsuite name="lifecycle" tests="6" failures="2" errors="0" id="1" skipped="4" time="13.745" timestamp="2026-01-02T03:04:05+01:00">
		<properties>
			<property name="target" value="nacos 2.5.1"></property>
			<property name="line" value="2.5"></property>
			<property name="tool" value="nacos-tck 0.1.0 (commit abc1234)"></property>
			<property name="notExamined" value="0"></property>
			<property name="blocked" value="0"></property>
		</properties>
		<testcase name="lifecycle.claimed.v2" classname="lifecycle.claimed" time="4.581">
			<failure message="undeclared: v2 is claimed and does not answer" type="silent"><![CDATA[v2 is claimed and does not answer
requires: An ephemeral instance that was registered over HTTP and is not renewed turns unhealthy once the heartbeat timeout has passed since its last beat.
expected: unhealthy in (15 s, 20 s] after the last beat
found: v2 is claimed and does not answer
again: nacos-tck conformance --target http://127.0.0.1:8848/nacos --select lifecycle.claimed.v2
]]></failure>
		</testcase>
		<testcase name="lifecycle.user.v1" classname="lifecycle.user" time="4.582">
			<failure message="untestable: no user" type="prerequisite"><![CDATA[no user
requires: An ephemeral instance that was registered over HTTP and is not renewed turns unhealthy once the heartbeat timeout has passed since its last beat.
expected: unhealthy in (15 s, 20 s] after the last beat
found: no user
again: nacos-tck conformance --target http://127.0.0.1:8848/nacos --select lifecycle.user.v1
]]></failure>
		</testcase>
		<testcase name="lifecycle.lacks.v3" classname="lifecycle.lacks" time="4.582">
			<skipped message="unsupported: the target declares that it lacks v3" type="declared"><![CDATA[unsupported: the target declares that it lacks v3]]></skipped>
		</testcase>
		<testcase name="lifecycle.old.v1" classname="lifecycle.old" time="0.000">
			<skipped message="inapplicable: the requirement does not hold for this line" type="line"><![CDATA[inapplicable: the requirement does not hold for this line]]></skipped>
		</testcase>
		<testcase name="lifecycle.clean.v1" classname="lifecycle.clean" time="0.000">
			<skipped message="not-run: slow group clean, 60 s; --all runs it" type="slow"><![CDATA[not-run: slow group clean, 60 s; --all runs it]]></skipped>
		</testcase>
		<testcase name="lifecycle.clean.v2" classname="lifecycle.clean" time="0.000">
			<skipped message="not-run: slow group clean, 60 s; --all runs it" type="slow"><![CDATA[not-run: slow group clean, 60 s; --all runs it]]></skipped>
		</testcase>
	</testsuite>
</testsuites>
