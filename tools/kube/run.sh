#!/usr/bin/env bash
# run.sh PROGRAM CONTEXT IMAGE OUT: runs the commands of nacos-tck on three reference servers, in a new namespace of a real cluster.
# The nodes of the cluster must have or be able to pull IMAGE, which "make image" builds. The namespace is deleted at the end.
set -euo pipefail
program=$1 context=$2 image=$3 out=$4
namespace=nacos-tck-test-$RANDOM
kubectl=(kubectl --context "$context" --namespace "$namespace")
target=(--kube "$namespace" --kube-context "$context" --wait 5m)
failed=()

# step NAME ARGUMENT... runs nacos-tck, and goes on after a failure.
step() {
	local name=$1
	shift
	echo "== $name"
	"$program" "$@" || failed+=("$name")
}

"${kubectl[@]}" create namespace "$namespace"
trap '"${kubectl[@]}" delete namespace "$namespace" --wait=false' EXIT
sed "s|image: IMAGE|image: $image|" "$(dirname "$0")/reference.yaml" | "${kubectl[@]}" create --filename -
"${kubectl[@]}" rollout status statefulset/nacos --timeout 5m

out=$out/$namespace
mkdir -p "$out"
step doctor doctor "${target[@]}"
step conformance conformance "${target[@]}" --in-cluster --kube-image "$image" --out "$out/conformance"
step bench bench "${target[@]}" --kube-image "$image" --pods 2 --rate 100 --duration 10s --threshold 'failed<1%' --out "$out/bench"
step chaos chaos run kill partition "${target[@]}" --kube-image "$image" --disposable --out "$out/chaos"
step upgrade upgrade "${target[@]}" --to 2.5.1 --out "$out/upgrade" -- \
	bash -c '"$@" set env statefulset/nacos LINE=2.5 && "$@" rollout status statefulset/nacos --timeout 10m' upgrade "${kubectl[@]}"

[ -z "$("${kubectl[@]}" get jobs,pods --selector nacos-tck/run --output name)" ] || failed+=(clean-up)
[ ${#failed[@]} = 0 ] || { echo "failed: ${failed[*]}"; exit 1; }
echo "all commands have passed; their results are in $out"
