package upgrade

import "cmp"

// The steps of a runbook. A rehearsal records each one when it takes the step itself.
const (
	BackUp = "Back up the database and the folders conf and data. " +
		"Save the data: nacos-tck snapshot --target NODES --contents --out before.yaml"
	StopPersistentWrites = "Stop all writes of persistent instances and services, and let no client use gRPC yet."
	PrepareWayBack       = "Stop all writes of persistent instances and services before the way back, and move gRPC clients to HTTP."
	SetFrom1xProperty    = "Set " + From1xProperty + "=true for the new nodes."
	SetJavaOptions       = "Start the new nodes with " + OptionsToLeave1x + ", which official images take from JAVA_OPT."
	AwaitSwitch          = "Wait until /v1/ns/upgrade/ops/metrics shows upgraded = true on every node. " +
		"Delete the empty services that it names in service.V1.not.in.V2."
	CloseDoubleWrite = "Close double write, which ends the way back to 1.x: " +
		"PUT /v1/ns/operator/switches?entry=doubleWriteEnabled&value=false"
	AllowAllClients = "Allow persistent writes again, and clients of gRPC at the main port + 1000."
	CompareData     = "Compare the data: nacos-tck snapshot diff before.yaml NODES"
)

// ChangeDatabase returns the step for one SQL statement.
func ChangeDatabase(statement string) string { return "Change the database: " + statement + ";" }

// ReplaceNodes returns the step that takes all nodes to a version, which is empty if it is not known.
func ReplaceNodes(version string, isRollback bool) string {
	if isRollback {
		version = cmp.Or(version, "the version before") + " again"
	}
	return "For one node after the other: stop it, start " + cmp.Or(version, "the next version") +
		" with its address and its folder data, wait until it answers, and watch it for 15 s."
}
