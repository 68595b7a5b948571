#!/usr/bin/env bash
# commands.sh PROGRAM... runs the main commands of nacos-tck once, in a temporary directory. PROGRAM can be "wine /path/nacos-tck.exe".
set -euo pipefail
program=("$@")
work=$(mktemp -d)
cp "$(dirname "$0")/../../docs/seed/"* "$work"
cd "$work"
server='' failed=''

# step ARGUMENT... runs nacos-tck, and goes on after a failure.
step() {
	echo "== $*"
	"${program[@]}" "$@" || failed+=" $1"
}

start_server() {
	rm -f ready
	"${program[@]}" serve --port 0 --data data --ready-file ready "$@" &
	server=$!
	for _ in {1..120}; do
		[ ! -e ready ] || break
		sleep 0.5
	done
	target=http://$(sed -n 's/^http=//p' ready)
}

kill_server() {
	kill -KILL "$server" || true
	wait "$server" 2>/dev/null || true
}

trap 'kill_server; cd /; rm -rf "$work"' EXIT

start_server --snapshot data.yaml
kill_server
start_server
step snapshot --target "$target" --contents --out saved.yaml
grep -q application.yaml saved.yaml || failed+=' serve'
step snapshot diff saved.yaml "$target"
kill_server

rm -r data
start_server
step doctor "$target"
step bench --target "$target" --rate 50 --duration 5s --out bench
step client --select client.lifecycle --out client # nacos-sdk-go fails checks of the other areas on every system

[ -z "$failed" ] || { echo "failed:$failed"; exit 1; }
