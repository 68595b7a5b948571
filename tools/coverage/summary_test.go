package main

import (
	"strings"
	"testing"
)

func TestSummaryCountsOnlyHandlersInScope(t *testing.T) {
	const missed = `<counter type="METHOD" missed="1" covered="0"/>`
	const content = `<report><package>
		<class name="a/CoreOpsController">
			<method name="&lt;init&gt;">` + missed + `</method>
			<method name="raftOps">` + missed + `</method>
			<method name="ids" line="7">` + missed + `</method>
			<method name="log" line="9"><counter type="METHOD" covered="1"/><counter type="BRANCH" missed="1" covered="3"/></method>
		</class>
		<class name="a/RaftController"><method name="vote">` + missed + `</method></class>
		<class name="a/Service"><method name="run">` + missed + `</method></class>
	</package></report>`
	const want = `excused   CoreOpsController.raftOps: changes Raft
missed    CoreOpsController.ids:7, branches 0 of 0
in part   CoreOpsController.log:9, branches 3 of 4
methods: 1 reached (33 %), 1 excused, 3 in all
branches: 3 reached (75 %), 0 excused, 4 in all
`

	var out strings.Builder
	err := summarize(&out, "2.5.1", []byte(content))
	if err != nil || out.String() != want {
		t.Errorf("expected\n%sfound\n%s%v", want, &out, err)
	}
}
