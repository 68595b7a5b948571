# Ends the function that calls it. Each such function runs in a subshell, so your shell stays open.
fail() {
  printf 'STOP: %s\n' "$*" >&2
  exit 1
}

# Repeats a check until it passes, for at most WAIT seconds.
wait_for() (
  deadline=$(($(date +%s) + ${WAIT:-300}))
  until problem=$("$@" 2>&1); do
    [ "$(date +%s)" -lt "$deadline" ] || fail "Waited for ${WAIT:-300} s. ${problem#STOP: }"
    sleep 2
  done
)

# Goes to the folder of the backups.
enter_work() {
  [ -d "${WORK-}" ] || fail "WORK is no folder. Set the variables."
  cd "$WORK" >/dev/null || exit
}

# Records that a step has been verified for the whole deployment.
verified() (
  enter_work
  mkdir -p verified && touch "verified/$1" || fail "Cannot write to $WORK. Make room there, and paste the block again."
  echo "OK: $1"
)

# Demands that some steps have been verified.
require() (
  enter_work
  for step; do
    [ -e "verified/$step" ] ||
      fail "The step $step has not been verified. Do it first. If it has printed \"OK: $step\" on another machine, enter: verified $step"
  done
)

# Withdraws the verification of some steps.
withdraw() (
  enter_work
  for step; do
    rm -f "verified/$step" || fail "Cannot write to $WORK."
  done
)

# Records that a step has been verified for this node.
verified_on_node() (
  mkdir -p "${NEW:?}/verified" && touch "$NEW/verified/$1" || fail "Cannot write to $NEW. Make room there, and paste the block again."
  echo "OK: $1"
)

# Demands that a step has been verified for this node.
require_on_node() (
  [ -e "${NEW:?}/verified/$1" ] || fail "The step $1 has not been verified for the node in $NEW. Paste the blocks in their order."
)

# Runs nacos-tck in WORK, with the login.
tck() (
  [ -n "${NODES-}" ] || fail "NODES is empty. Set the variables."
  enter_work
  nacos-tck "$@" ${ADMIN:+--user "$ADMIN"}
)

# Saves the data that the nodes show. The file gets its name only when it is complete.
save_snapshot() (
  enter_work
  [ ! -e "$1" ] || fail "$WORK/$1 exists, and is never overwritten. If it is from this attempt, go on. Otherwise move it away."
  rm -f "$1.part"
  WORK=$PWD
  tck snapshot --target "$NODES" --contents --out "$1.part"
  case $?,${UNREAD-} in
    0,* | 2,accept) [ -s "$1.part" ] && mv -T "$1.part" "$1" && exit ;;
    2,*)
      rm -f "$1.part"
      fail "The servers did not show what is named \"not read\" above. Remove the cause, and paste the block again. If that is a defect" \
        "of Nacos, as for betas with embedded storage, and you can do without that data, enter UNREAD=accept first."
      ;;
  esac
  fail "The snapshot has failed. Remove the cause above, and paste the block again."
)

# check_plan VERSION STEP demands that the servers have no known problem but those that a runbook solves.
check_plan() (
  require "$2" 2>/dev/null && exit
  home=
  [ ! -f "${OLD-}/conf/application.properties" ] || home=$(readlink -f "$OLD")
  folder=$(mktemp -d) || exit
  trap 'rm -rf "$folder"' EXIT
  plan=$(tck upgrade check --target "$NODES" --to "$1" --runbook "$folder" --verbose ${home:+--home "$home"})
  code=$?
  printf '%s\n' "$plan" | grep -vF "$folder"
  case $code,${UNREAD-} in
    0,* | 2,accept) ;;
    2,*) fail "The servers did not show what is named \"not read\" above. Remove the cause, or enter UNREAD=accept. Then paste the block again." ;;
    *) fail "Solve the problems above, and paste the block again. To accept them, enter: verified $2" ;;
  esac
)

# Demands the program that prepares and repairs a node.
has_tck() (
  command -v nacos-tck >/dev/null || fail "The program nacos-tck is missing on this machine. Put it on the PATH."
)

# prepare_cluster NEW_VERSION lets each node of 1.4 write a Raft snapshot, and then writes the settings of the services again. It does
# nothing once a node has the new version.
prepare_cluster() (
  set -f
  for node in $(node_urls); do
    runs_version "$1" "$node" 2>/dev/null && exit
  done
  tck upgrade prepare --target "$NODES" ||
    fail "The cluster is not prepared. Remove the cause above, and paste the block again."
)

# Makes the node of a folder list what operators have set for persistent instances, which it can hide after a start.
repair_node() (
  process=$(the_process "$1") && wait_for can_log_in "$URL" || exit
  tck upgrade repair --target "$URL" ||
    fail "The node serves, but may list old weights and disabled instances. Remove the cause above, and paste the block again."
  age=$(sed 's/.*) //' "/proc/$process/stat" | awk -v now="$(cut -d ' ' -f 1 /proc/uptime)" '{ print int(now - $20 / 100) + 1 }')
  echo "OK: if this node had old values, clients could see them for less than $age s, the time since its start"
)

# put_back FILE STEP puts back the items and the fields of a snapshot that the nodes lack. It does that once, so that it does not bring
# back what you delete later.
put_back() (
  require "$2" 2>/dev/null && exit
  [ -f "$WORK/$1" ] || fail "Expected the snapshot $WORK/$1. Copy it from the machine that has made it."
  wait_for at_all_nodes can_log_in || exit
  tck snapshot restore "$1" --target "$NODES" --update --apply
  case $?,${UNREAD-} in
    0,* | 2,accept) verified "$2" ;;
    *) fail "Not all data is back. Do what the lines above say, and paste the block again. To go on without it, enter: verified $2" ;;
  esac
)

# repair_health FILE STEP registers the instances of a snapshot again that a start has made unhealthy. Once the step is verified, the freeze
# may have ended, and an instance may be unhealthy on purpose.
repair_health() (
  require "$2" 2>/dev/null && exit
  tck upgrade repair --target "$NODES" --snapshot "$1" || echo "WARNING: the repair has failed. The comparison shows whether that matters."
)

# compare_with FILE STEP compares the nodes with a snapshot.
compare_with() (
  withdraw "$2" || exit
  tck snapshot diff "$1" --target "$NODES" ||
    fail "The comparison has not passed. Repair what it lists and paste the block again, or roll back." \
      "To accept the differences, enter: verified $2"
  verified "$2"
)

# Moves the backups and the verifications of a step to a new folder.
archive_attempt() (
  enter_work
  folder=$(mktemp -d "attempt-$1.XXXXXX") || fail "Cannot write to $WORK."
  for file in "verified/$1"-* "before-$1".* "step-$1"; do
    [ ! -e "$file" ] || mv "$file" "$folder/" || fail "Cannot move $file to $folder."
  done
  echo "OK: the files of this attempt are in $PWD/$folder"
)
