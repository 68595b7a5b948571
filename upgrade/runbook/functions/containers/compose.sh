# Runs Compose in the folder of the project.
compose() (
  cd "${PROJECT:?Set the variables.}" >/dev/null || fail "PROJECT is no folder. Set the variables."
  set -f
  ${COMPOSE:?Set the variables.} "$@"
)

# Demands a project that Compose can read.
check_platform() (
  compose config -q || fail "Compose cannot read your project. Check PROJECT and COMPOSE."
)

# Prints the id of the one container of the node.
container() (
  ids=$(compose ps -a -q "$NODE") || fail "Expected a service $NODE. Check NAMES."
  set -- $ids
  [ $# -eq 1 ] || fail "Expected one container of the service $NODE, found $#. Check NAMES, and the name of the project in COMPOSE."
  echo "$1"
)

# inspect FORMAT prints facts of the container of the node.
inspect() (
  id=$(container) && docker inspect --format "$1" "$id"
)

# Prints the image of the node, or nothing if the node does not run.
running_image() (
  inspect '{{if .State.Running}}{{.Config.Image}}{{end}}'
)

start_time() (
  inspect '{{.State.StartedAt}}'
)

# Runs a command in the container of the node.
in_node() (
  id=$(container) && docker exec "$id" "$@"
)

node_log() (
  id=$(container) && docker logs --tail 20 "$id" 2>&1
)

# Compose makes no container by itself, so no container waits for the runbook.
is_held() (
  exit 1
)

# defined INDENT KEY prints a value of the node in the Compose files. Compose folds long values into further lines.
defined() (
  compose config 2>/dev/null | awk -v service="  $NODE:" -v key="$1$2: " -v deeper="$1 " '
    /^[^ ]/ { inServices = $0 == "services:" }
    /^  [^ ]/ { inNode = inServices && $0 == service }
    isValue && index($0, deeper) == 1 { sub(/^ +/, " "); value = value $0; next }
    { isValue = inNode && index($0, key) == 1 }
    isValue { value = substr($0, length(key) + 1) }
    END { print value }' | sed "s/^[\"']\(.*\)[\"']\$/\1/"
)

# Prints a variable of the next container of the node.
variable() (
  defined '      ' "$1"
)

# define_node IMAGE [JAVA OPTIONS] demands that the Compose files give the node an image and some options. The runbook changes none of
# these files, so that a later "up" keeps what it has started.
define_node() (
  found=$(defined '    ' image)
  [ "$found" = "$1" ] ||
    fail "Expected the image $1 for $NODE in your Compose file, found ${found:-none}. Edit the file, do not run \"up\", and paste the block again."

  options=" $(variable JAVA_OPT) "
  for option in ${2-}; do
    case $options in
      *" $option "*) ;;
      *) fail "JAVA_OPT of $NODE lacks $option. Add $2 in your Compose file, do not run \"up\", and paste the block again." ;;
    esac
  done
  docker image inspect "$1" >/dev/null 2>&1 || docker pull "$1" || fail "Cannot pull $1. Check OLD and NEW."
)

# Ends the node. Its container stays.
stop_container() (
  id=$(container) || exit
  docker stop -t "${WAIT:-300}" "$id" >/dev/null || fail "Cannot stop $NODE. Remove the cause above, and paste the block again."
  echo "OK: $NODE has stopped"
)

start_container() (
  id=$(container) || exit
  docker start "$id" >/dev/null || fail "Cannot start $NODE. Remove the cause above, and paste the block again or roll back."
)

# read_data FILE archives the data of the stopped container, with or without a volume.
read_data() (
  id=$(container) && docker cp "$id:/home/nacos/data" - >"$1"
)

# run_script IMAGE SCRIPT [OPTIONS OF DOCKER] runs a script as root, in a container without a network.
run_script() (
  image=$1 script=$2
  shift 2
  docker run --rm --network none --user 0 --entrypoint sh "$@" "$image" -c "$script"
)

# put_data FILE IMAGE LEFT_OUT replaces the stopped container by a container of an image, with the data of an archive.
put_data() (
  enter_work
  part=$1.part
  trap 'rm -f "$part"' EXIT
  umask 077
  run_script "$2" "cd \$(mktemp -d) && tar -xf - && (cd data && rm -rf -- $3) && tar -cf - data" -i <"$1" >|"$part" &&
    define_node "$2" && compose up --no-start --no-deps "$NODE" && id=$(container) &&
    [ "$(inspect '{{.Config.Image}} {{.State.Running}}')" = "$2 false" ] &&
    run_script "$2" 'mkdir -p /home/nacos/data && find /home/nacos/data/ -mindepth 1 -maxdepth 1 -exec rm -rf {} +' \
      --volumes-from "$id" &&
    docker cp - "$id:/home/nacos" <"$part" ||
    fail "$NODE has not got its data, which is in $PWD/$1. Do not start it. Remove the cause above, and paste the block again."
)

# keep_data FILE IMAGE LEFT_OUT is put_data for the data that the node has now. Without a volume, a new container would not have it.
keep_data() (
  put_data "$@"
)

definition_records() (
  printf '@name=%s\0@compose=' "$NODE" && compose config 2>/dev/null && printf '\0'
)

# Compose ends no container for a failed health check.
check_probes() (
  exit 0
)

# Starts an idle container without a network. If memory runs out, the kernel must end the trial and not the node.
create_trial() (
  docker run -d --rm --name "$trial" --network none --hostname localhost --memory 1g --oom-score-adj 1000 \
    --entrypoint sleep "$NEW" "$(trial_lifetime)" >/dev/null
)

in_trial() (
  docker exec -i "$trial" "$@"
)

remove_trial() (
  docker rm -f -v "$trial" >/dev/null 2>&1
)
