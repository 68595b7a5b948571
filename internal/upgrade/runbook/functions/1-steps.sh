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
  tck snapshot --target "$NODES" --contents --out "$1.part" && [ -s "$1.part" ] && mv -T "$1.part" "$1" ||
    fail "The snapshot is not complete. Remove the cause above, and paste the block again."
)

# Lets each node of 1.4 write a Raft snapshot, and then writes the settings of the services again.
prepare_cluster() (
  tck upgrade prepare --target "$NODES" ||
    fail "The cluster is not prepared. Remove the cause above, and paste the block again, unless you have replaced a node."
)

# compare_with FILE STEP compares the nodes with a snapshot.
compare_with() (
  withdraw "$2" || exit
  tck snapshot diff "$1" "$NODES" ||
    fail "The comparison has not passed. Repair what it lists and paste the block again, or take the way back." \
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
