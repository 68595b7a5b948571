# Runs kubectl in the namespace of NODES.
kube() (
  kubectl --context "${CONTEXT:?Set the variables.}" --namespace "${NODES%/*}" "$@"
)

# set_field PATH prints a field of the StatefulSet. Lists and objects are JSON.
set_field() (
  kube get statefulset "${NODES#*/}" -o "jsonpath={$1}"
)

# template_field PATH prints a field of the container of Nacos in the template.
template_field() (
  set_field ".spec.template.spec.containers[?(@.name==\"$CONTAINER\")]$1"
)

# pod_field PATH prints a field of the pod of the node, or nothing if there is no such pod.
pod_field() (
  kube get pod "$NODE" --ignore-not-found -o "jsonpath={$1}"
)

# patch_set PATCH changes the StatefulSet, and waits until its controller knows that.
patch_set() (
  kube patch statefulset "${NODES#*/}" -p "$1" >/dev/null || fail "Cannot change the StatefulSet. Remove the cause above."
  wait_for is_observed
)

is_observed() (
  set -- $(set_field '.metadata.generation} {.status.observedGeneration')
  [ $# -eq 2 ] && [ "$1" = "$2" ] || fail "Kubernetes has not noticed the change of the StatefulSet."
)

# Runs nacos-tck in WORK, with the login. It reaches the pods through kubectl.
tck() (
  enter_work
  for word; do
    shift
    [ "$word" != --target ] || word=--kube
    set -- "$@" "$word"
  done
  nacos-tck "$@" --kube-context "${CONTEXT:?Set the variables.}" ${ADMIN:+--user "$ADMIN"}
)

# Prints a URL for each pod of the StatefulSet, with the name of that pod as its host.
node_urls() (
  set -- $(set_field '.spec.replicas} {.spec.ordinals.start')
  [ $# -gt 0 ] || fail "Expected NAMESPACE/NAME of a StatefulSet in NODES, found ${NODES-}. Check it and CONTEXT."
  for ordinal in $(seq "${2:-0}" $((${2:-0} + $1 - 1))); do
    printf '%s\n' "$URL" | sed "s|//[^:/]*|//${NODES#*/}-$ordinal|"
  done
)

# forward POD PORT prints the local port of a port-forward. That is used for at most 30 s, and ends by itself a minute later.
forward() (
  log=forwards/$1.$(($(date +%s) / 30))
  if [ ! -e "$log" ]; then
    mkdir -p forwards && rm -f "forwards/$1".* && touch "$log" || exit
    # A subshell would keep the pipes of its callers open.
    sh -c '"$@"; echo Ended' sh timeout 90 kubectl --context "$CONTEXT" --namespace "${NODES%/*}" port-forward --address 127.0.0.1 \
      --pod-running-timeout 5s "pod/$1" ":$2" </dev/null >>"$log" 2>&1 &
  fi

  while [ -e "$log" ] && ! grep -qE '^(Forwarding|Ended)' "$log"; do
    sleep 0.1
  done
  sed -n 's/^Forwarding from 127.0.0.1:\([0-9]*\) .*/\1/p' "$log" | grep .
)

# Runs curl through a port-forward to the pod in its last argument. A port-forward ends with a refused connection, and with the pod.
request() (
  enter_work
  set +f
  for url; do
    address=${url#*://}
  done
  address=${address%%/*}

  port=$(forward "${address%:*}" "${address#*:}") && curl -sf --noproxy '*' --max-time 30 --connect-to "::127.0.0.1:$port" "$@"
  code=$?
  [ "$code" -eq 0 ] || [ "$code" -eq 22 ] || rm -f "forwards/${address%:*}".*
  exit "$code"
)

# Demands that Nacos does not run in the pod of a URL.
is_closed() (
  NODE=${1#*://}
  NODE=${NODE%%:*}
  found=$(running_image) && [ -z "$found" ] || fail "Expected Nacos to have stopped in $NODE. Put all pods into NAMES."
)

# Demands a StatefulSet that only the operator changes.
check_platform() (
  [ -n "$(template_field .image)" ] || fail "Expected the container ${CONTAINER-} in the StatefulSet $NODES. Check the variables."
  [ -z "$(set_field .metadata.ownerReferences)" ] ||
    fail "A controller owns the StatefulSet, and would undo the changes of the runbook. Move to a new cluster instead."
)

# keeps_data [in-cluster] demands that the data of a node outlasts its pod.
keeps_data() (
  [ $# -eq 0 ] || [ "${NO_VOLUME-}" != accept ] || exit 0
  for folder in /home/nacos/data /home/nacos /home; do
    volume=$(template_field ".volumeMounts[?(@.mountPath==\"$folder\")].name")
    [ -z "$volume" ] || break
  done

  source=$(kube get pod "$NODE" -o "jsonpath={.spec.volumes[?(@.name==\"$volume\")]}") || exit
  case $source,$(template_field .lifecycle.preStop) in
    ,* | *'"emptyDir"'* | *'"ephemeral"'* | *rm\ */data*)
      [ $# -eq 1 ] || fail "$NODE loses /home/nacos/data with its pod. Move to a new server with a volume instead."
      fail "$NODE loses /home/nacos/data with its pod, so a rollback has no backup of its files. The new pod can get the data from the" \
        "other members. To rely on that, enter NO_VOLUME=accept."
      ;;
  esac
)

# Prints the image of the node, or nothing if the node does not run.
running_image() (
  started=$(start_time) || exit
  [ -z "$started" ] || pod_field ".spec.containers[?(@.name==\"$CONTAINER\")].image"
)

start_time() (
  pod_field ".status.containerStatuses[?(@.name==\"$CONTAINER\")].state.running.startedAt"
)

# Runs a command in the container of the node.
in_node() (
  kube exec "$NODE" -c "$CONTAINER" -- "$@"
)

node_log() (
  kube logs "$NODE" -c "$CONTAINER" --tail 20
)

machine() (
  pod_field .spec.nodeName
)

# Prints a variable of the next container of the node. Only the running container shows a value from a Secret or a ConfigMap.
variable() (
  template_field ".env[?(@.name==\"$1\")].value" | grep . || in_node printenv "$1" 2>/dev/null
)

# Keeps Kubernetes from replacing pods when the template changes. A rollout would not wait for Nacos, and would keep the Raft logs.
stop_rollouts() (
  enter_work
  if [ ! -s update-strategy.json ]; then
    set_field .spec.updateStrategy >|update-strategy.json || fail "Cannot save the update strategy in $WORK."
  fi
  patch_set '{"spec": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}}}'
)

# Passes if the value of JAVA_OPT can come from a Secret.
has_secret_options() (
  [ -z "$(template_field '.env[?(@.name=="JAVA_OPT")].value')" ] &&
    [ -n "$(template_field '.env[?(@.name=="JAVA_OPT")].valueFrom.secretKeyRef')$(template_field '.envFrom[*].secretRef')" ]
)

# define_node IMAGE [JAVA OPTIONS] adds the options to the template, but never the value of a Secret, because more users can read a
# StatefulSet. The image follows when the node stops.
define_node() (
  stop_rollouts || exit
  before=$(variable JAVA_OPT)
  options=$before
  for option in ${2-}; do
    case " $options " in
      *" $option "*) ;;
      *) options="${options:+$options }$option" ;;
    esac
  done

  [ "$options" != "$before" ] && [ "${ADDED_OPTIONS-}" != "${2-}" ] || exit 0
  if [ -n "$before" ] && has_secret_options; then
    fail "JAVA_OPT can come from a Secret, which the runbook does not copy. Add the options to that variable yourself, enter" \
      "ADDED_OPTIONS='$2', and paste the block again."
  fi
  kube set env "statefulset/${NODES#*/}" -c "$CONTAINER" "JAVA_OPT=$options" >/dev/null ||
    fail "Cannot set JAVA_OPT. Remove the cause above, and paste the block again."
)

# hold_new_pods IMAGE gives the template an image, and an init container that holds each new pod before Nacos starts. Meanwhile,
# commands in that container reach the data.
hold_new_pods() (
  patch=$(printf '%s\n' "spec: {template: {spec: {containers: [{name: \"$CONTAINER\", image: \"$1\"}], initContainers: [{" \
    "  name: runbook, image: \"$1\", imagePullPolicy: $(template_field .imagePullPolicy)," \
    "  command: [sh, -c, 'trap \"exit 1\" TERM; until [ -e /dev/shm/start ]; do sleep 1; done; sleep 1']," \
    "  volumeMounts: $(template_field .volumeMounts | grep . || echo null)," \
    "  securityContext: $(template_field .securityContext | grep . || echo null)," \
    "  resources: $(template_field .resources | grep . || echo null)}]}}}")
  stop_rollouts && patch_set "$patch"
)

# Removes the init container from the template.
hold_no_pods() (
  patch_set '{"spec": {"template": {"spec": {"initContainers": [{"name": "runbook", "$patch": "delete"}]}}}}'
)

# is_held [IMAGE] passes if the init container holds the pod of the node.
is_held() (
  init='[?(@.name=="runbook")]'
  case $(pod_field ".metadata.deletionTimestamp},{.spec.initContainers$init.image},{.status.initContainerStatuses$init.state.running") in
    ,${1:-*},?*) ;;
    *) fail "The pod $NODE does not wait for the runbook${1:+ with $1}. See kubectl describe pod." ;;
  esac
)

# Passes if the node has no pod with some id.
is_gone() (
  found=$(pod_field .metadata.uid) && [ "${found:-none}" != "$1" ] || fail "The pod $NODE has not ended."
)

# stop_container [IMAGE] deletes the pod. The next pod has that image and is held; without an image, it starts at once.
stop_container() (
  if [ $# -eq 0 ]; then
    hold_no_pods || exit
  else
    hold_new_pods "$1" || exit
    is_held "$1" 2>/dev/null && exit
  fi

  id=$(pod_field .metadata.uid) && kube delete pod "$NODE" --ignore-not-found --wait=false >/dev/null ||
    fail "Cannot delete the pod $NODE. Remove the cause above, and paste the block again."
  rm -f "$WORK/forwards/$NODE".*
  wait_for is_gone "$id" && echo "OK: $NODE has stopped"
)

# Passes if Nacos runs in the pod, and otherwise lets a held pod go on.
has_started() (
  [ -z "$(start_time)" ] || exit 0
  kube exec "$NODE" -c runbook -- touch /dev/shm/start >/dev/null 2>&1
  fail "Nacos does not run in $NODE. See kubectl describe pod."
)

start_container() (
  wait_for has_started
)

# in_data SCRIPT [OPTIONS OF KUBECTL] runs a script in the data of the held pod.
in_data() (
  script=$1
  shift
  wait_for is_held </dev/null || exit
  kube exec "$@" "$NODE" -c runbook -- sh -c "mkdir -p /home/nacos/data/protocol && cd /home/nacos/data && $script"
)

# read_data FILE archives the data of the held pod. It compares checksums, because kubectl can cut off a long output.
read_data() (
  archive='find . -mindepth 1 -maxdepth 1 ! -name lost+found -exec tar -cf - {} +'
  in_data "$archive" >"$1" && [ "$(in_data "$archive | md5sum")" = "$(md5sum <"$1")" ]
)

# keep_data FILE IMAGE LEFT_OUT removes some paths from the data, which is on the volume of the held pod already.
keep_data() (
  wait_for is_held "$2" && in_data "rm -rf -- $3" || fail "Cannot change the data of $NODE. Remove the cause above, and paste the block again."
)

# put_data FILE IMAGE replaces the data of the held pod with an archive.
put_data() (
  enter_work
  wait_for is_held "$2" && in_data 'find . -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -rf {} + && tar -xf -' -i <"$1" ||
    fail "$NODE has not got its data, which is in $PWD/$1. Remove the cause above, and paste the block again."
)

# resume_rollouts IMAGE CHECK... gives the StatefulSet its update strategy again. Before that, it replaces each pod that differs from
# the template, and waits for a check of all nodes. A pod with the init container would wait again after a restart of its machine.
resume_rollouts() (
  enter_work
  WORK=$PWD image=$1
  shift
  [ -s update-strategy.json ] || exit 0
  hold_no_pods && patch_set "{\"spec\": {\"template\": {\"spec\": {\"containers\": [{\"name\": \"$CONTAINER\", \"image\": \"$image\"}]}}}}" || exit

  for NODE in $(node_urls | sed 's|.*//||; s|:.*||'); do
    [ "$(pod_field .metadata.labels.controller-revision-hash)" != "$(set_field .status.updateRevision)" ] || continue
    "$@" && stop_container && start_container && await_container "$image" "$@" || exit
  done
  patch_set "{\"spec\": {\"updateStrategy\": $(cat update-strategy.json)}}" && rm -f update-strategy.json
)

# Prints the template, and the ConfigMaps and Secrets that it names, as far as you may read them.
definition_records() (
  printf '@name=%s\0@statefulset=' "$CONTAINER" && set_field .spec.template.spec && printf '\0' || exit
  object_records configmap $(set_field '..configMapKeyRef.name} {..configMapRef.name} {..configMap.name')
  object_records secret $(set_field '..secretKeyRef.name} {..secretRef.name} {..secret.secretName')
)

# object_records KIND NAME...
object_records() (
  kind=$1
  shift
  for name in $(printf '%s\n' "$@" | sort -u); do
    printf '@object='
    kube get "$kind" "$name" -o json 2>/dev/null
    printf '\0'
  done
)

# Prints the probes of the template, one on each line.
template_probes() (
  for name in startupProbe livenessProbe readinessProbe; do
    probe=$(template_field ".$name") || exit
    printf '%s: %s,\n' "$name" "${probe:-null}"
  done
)

# save_probes STEP keeps the probes of the old version for a rollback, once.
save_probes() (
  enter_work
  umask 077
  [ -s "before-$1.probes" ] || { probes=$(template_probes) && printf '%s\n' "$probes" >|"before-$1.probes"; } ||
    fail "Cannot save the probes in $WORK."
)

# restore_probes STEP gives the template the saved probes. It first removes the present probes, because a patch would merge with them.
restore_probes() (
  enter_work
  WORK=$PWD
  [ -s "before-$1.probes" ] && [ "$(template_probes)" != "$(cat "before-$1.probes")" ] || exit 0
  stop_rollouts || exit
  for probes in "$(sed 's/:.*/: null,/' "before-$1.probes")" "$(cat "before-$1.probes")"; do
    printf '%s\n' "spec: {template: {spec: {containers: [{" "$probes name: \"$CONTAINER\"}]}}}" | tr '\n' ' ' |
      kube patch statefulset "${NODES#*/}" --patch-file /dev/stdin >/dev/null || fail "Cannot restore the probes in $PWD/before-$1.probes."
  done
  wait_for is_observed
)

# check_probes STEP demands that the trial answers the probes of the template. Otherwise Kubernetes would keep killing the new pod, or
# send it no clients.
check_probes() (
  require "$1-probes" 2>/dev/null && exit
  advice="Nacos 3 has /nacos/v3/admin/core/state/liveness and .../readiness on its main port. Change the probes of the StatefulSet now,"
  advice="$advice which replaces no pod, and paste the block again. If you know that they will pass, enter: verified $1-probes"
  if [ -z "$settings" ]; then
    probes=$(template_probes) || exit
    ! printf '%s\n' "$probes" | grep -qE '"(httpGet|exec)"' || fail "Without a trial, it is not known whether $NEW answers your probes. $advice"
  fi

  token=
  trial_comments probe | while read -r name url target; do
    [ "$url" != - ] && ask_trial GET "$url" >/dev/null || fail "The trial of $NEW does not answer the $name ($target). $advice"
  done
)

# Starts an idle pod on the machine of the node, without its labels, volumes and variables. A full machine refuses the pod.
create_trial() (
  printf '%s\n' 'apiVersion: v1' 'kind: Pod' "metadata: {name: $trial, labels: {sidecar.istio.io/inject: 'false'}}" 'spec:' \
    '  restartPolicy: Never' "  activeDeadlineSeconds: $(trial_lifetime)" '  enableServiceLinks: false' \
    '  automountServiceAccountToken: false' "  nodeName: $(machine)" "  tolerations: $(pod_field .spec.tolerations)" \
    "  imagePullSecrets: $(pod_field .spec.imagePullSecrets)" "  securityContext: $(pod_field .spec.securityContext)" \
    '  containers:' '  - name: trial' "    image: \"$NEW\"" "    imagePullPolicy: $(template_field .imagePullPolicy)" \
    "    securityContext: $(template_field .securityContext)" \
    '    resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {cpu: 2, memory: 1Gi}}' \
    '    volumeMounts: [{name: data, mountPath: /home/nacos/data}, {name: logs, mountPath: /home/nacos/logs}]' \
    "    command: [sleep, '$(trial_lifetime)']" \
    '  volumes: [{name: data, emptyDir: {}}, {name: logs, emptyDir: {}}]' | kube create -f - >/dev/null || exit

  wait_for trial_pod_is_decided && in_trial true </dev/null || fail "$(kube get pod "$trial" -o 'jsonpath={.status}')"
)

# Passes when the pod of the trial runs, or never will.
trial_pod_is_decided() (
  kube get pod "$trial" -o 'jsonpath={.status.phase} {.status.containerStatuses[*].state.waiting.reason}' |
    grep -qE 'Running|Failed|Succeeded|ImagePullBackOff|ErrImageNeverPull|InvalidImageName'
)

in_trial() (
  kube exec -i "$trial" -c trial -- "$@"
)

remove_trial() (
  kube delete pod "$trial" --ignore-not-found --grace-period 1 --wait=false >/dev/null
)
