#!/usr/bin/env bash
# Records the distribution of a new Nacos release, and prints what is left to do. See docs/new-release.md.
# usage: new-release.sh DIST OUT STEP...
set -uo pipefail

dist=$(realpath -e "$1") || exit 64
out=$2
shift 2
mkdir -p "$out"

GO=${GO:-go}
replay=./refserver/internal/replay
sweep=./conformance/internal/sweep

# with_dist PACKAGE TEST FLAG... runs a test that needs the distribution.
with_dist() { "$GO" test -vet=off -count=1 -timeout 60m -tags realservers "$1" -v -run "^$2\$" -dist "$dist" "${@:3}"; }

# Each step writes $out/STEP.txt. Only the first three change the recordings.
step_replay() { with_dist $replay TestRecordDistribution; }
step_sweep() { with_dist $sweep TestRecordDistribution -cases "${CASES:-}"; }
step_sweep-mysql() { with_dist $sweep TestRecordDistribution -cases "${CASES:-}" -mysql; }
step_differences() { with_dist $replay TestDifferencesOfDistribution && with_dist $sweep TestDifferencesOfDistribution; }
step_reference() { "$GO" test -vet=off -timeout 60m $replay $sweep -run '^(TestRecordings|TestReferenceServerAnswersAsTheReleases)$'; }
step_checks() { "$GO" run ./cmd/nacos-tck conformance --dist "$dist" --user nacos --password nacos --tier core,complete,strict --verbose; }

for step in "$@"; do
	[[ $(type -t "step_$step") == function ]] && continue
	echo "expected some of the steps replay, sweep, sweep-mysql, differences, reference and checks, found $step"
	exit 64
done

# A step that fails does not stop the others, because its failures are the work that is left.
failed=()
for step in "$@"; do
	echo "$step: running, with its output in $out/$step.txt"
	"step_$step" > "$out/$step.txt" 2>&1 || failed+=("$step")
done

if [[ " $* " == *" differences "* ]]; then
	grep -vE '^(=== RUN|--- PASS|PASS$|ok )' "$out/differences.txt"
fi

printf '\n## To do\n\n'
for step in "${failed[@]}"; do
	case $step in
		reference) echo "- Let the reference server follow, or declare the differences in divergences.yaml: $out/$step.txt" ;;
		checks) echo "- Give each finding a value or a defect in the catalogue: $out/$step.txt" ;;
		*) echo "- Repeat the step $step, which has failed: $out/$step.txt" ;;
	esac
	grep -m 5 -E '_test\.go:[0-9]+: .*(expected|another|differ|≠)' "$out/$step.txt" | cut -c 1-200
done
echo "- Run make generate and make test-all, and go through the rest of docs/new-release.md."
((${#failed[@]} == 0))
