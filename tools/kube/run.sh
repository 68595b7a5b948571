#!/usr/bin/env bash
# run.sh BIN CONTEXT IMAGE OUT [ENVIRONMENT...] runs nacos-tck on three reference servers in each environment of environments.sh.
# Use a cluster that is only for tests: environments add a taint, a policy and a webhook, and remove them at their end.
#
# BIN has nacos-tck, nacos-tck-dynamic (built with cgo) and company. The nodes must have or be able to pull IMAGE of "make image".
# Some environments need a variable:
#   MUSL_IMAGE, OLD_GLIBC_IMAGE   IMAGE with BASE=alpine and with BASE=centos:7
#   WEBHOOK_HOST                  an IP address of this machine that the API server reaches
set -euo pipefail
bin=$1 context=$2 image=$3 out=$4
shift 4
here=$(dirname "$0")
program=$bin/nacos-tck
source "$here/environments.sh"

k() { kubectl --context "$context" --namespace "$namespace" "$@"; }

# at_end COMMAND... runs a command when the environment ends, before the commands that were added earlier.
at_end() { undo="$(printf '%q ' "$@") >/dev/null || true; $undo"; }

# create reads objects from its input, and deletes them at the end.
create() {
	local objects object
	objects=$(k create --filename - --output name)
	for object in $objects; do at_end k delete "$object" --wait=false; done
}

# deploy [SETTING] starts Nacos. The setting is a line of YAML for the spec of its pods.
deploy() {
	sed "s|image: IMAGE|image: $image|; s|# SETTINGS|${1-}|" "$here/reference.yaml" | create
	k rollout status statefulset/nacos --timeout 5m >/dev/null
	for pod in nacos-{0..2}; do await_members "$pod"; done
}

# await_members POD waits until a server sees all three members. A pod can be ready before the DNS has the names of the others.
await_members() {
	local members=/api/v1/namespaces/$namespace/pods/$1:8848/proxy/nacos/v1/core/cluster/nodes
	for _ in {1..120}; do
		[ "$(k get --raw "$members" | grep -o '"state":"UP"' | wc -l)" -ne 3 ] || return 0
		sleep 1
	done
	echo "$environment: $1 does not see all members"
	return 1
}

# company ARGUMENT... starts that program, and sets the variable address.
company() {
	mkfifo "$private/address"
	"$bin/company" "$@" >"$private/address" &
	at_end kill $!
	read -r address <"$private/address"
}

# file_with TEXT prints the name of a file with the text.
file_with() {
	echo "$1" >"$private/file"
	echo "$private/file"
}

# login prints a kubeconfig with only the context.
login() { k config view --minify --flatten; }

# expect CODE TEXT COMMAND ARGUMENT... runs nacos-tck, which must exit with the code, print the text, and leave nothing.
expect() {
	local code=$1 text=$2 command=$3 found=0 began=$SECONDS verdict=ok left
	shift 3
	steps=$((steps + 1))
	local log=$out/$namespace/$steps.log

	# The command can have several words.
	KUBECONFIG=$kubeconfig "$program" $command --kube "$namespace" --kube-context "$context" --wait 2m "$@" >"$log" 2>&1 || found=$?

	left=$(k get jobs,pods --selector nacos-tck/run --output name)
	if [ "$found" != "$code" ] || ! grep -qF -- "$text" "$log" || [ -n "$left" ] || ! agents_end; then
		verdict="FAILED: expected exit $code, '$text' and nothing left; see $log $left"
		failures=$((failures + 1))
	fi
	printf '%-10s %-26s exit %-3s %3s s  %s\n' "$environment" "$command" "$found" $((SECONDS - began)) "$verdict"
}

# agents_end waits until the kubelet reports the end of all ephemeral containers.
agents_end() {
	for _ in {1..30}; do
		[ -n "$(k get pods --output 'jsonpath={..ephemeralContainerStatuses[*].state.running}')" ] || return 0
		sleep 1
	done
	return 1
}

run_environment() {
	namespace=nacos-tck-${environment//_/-}-$RANDOM
	kubeconfig=${KUBECONFIG-}
	undo='' steps=0 failures=0
	trap 'eval "$undo"' EXIT

	private=$(mktemp -d)
	at_end rm -r "$private"
	mkdir -p "$out/$namespace"
	create <<<"{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"name\": \"$namespace\"}}"

	"in_$environment"
	[ "$failures" = 0 ]
}

[ $# -gt 0 ] || set -- "${environments[@]}"
failed=''
set +e # a subshell in a condition would go on after an error
for environment; do
	(set -e; run_environment)
	[ $? = 0 ] || failed+=" $environment"
done
[ -z "$failed" ] || { echo "failed or could not run:$failed"; exit 1; }
echo "all environments have passed; the output of the commands is in $out"
