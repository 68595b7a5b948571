# each_node FUNCTION STEP runs a function for each node in NAMES, up to the first failure. NODE names the node meanwhile. A node that
# has passed the step, and still runs, is left out.
each_node() (
  [ -n "${NAMES-}" ] && [ -n "${OLD-}" ] && [ -n "${NEW-}" ] || fail "NAMES, OLD or NEW is empty. Set the variables."
  [ "$OLD" != "$NEW" ] || fail "OLD and NEW are the same image. Set both for this step."
  command -v curl >/dev/null || fail "The program curl is missing. Install it."
  has_tck && check_platform || exit

  set -f
  for NODE in $NAMES; do
    set +f
    if require "$2-$NODE" 2>/dev/null && [ -n "$(running_image)" ]; then
      continue
    fi
    "$1" && verified "$2-$NODE" || exit
  done
)

# Withdraws the verification of a step for each node.
withdraw_at_nodes() (
  set -f
  for node in ${NAMES-}; do
    withdraw "$1-$node" || exit
  done
)

# Demands that the node runs an image.
runs_image() (
  found=$(running_image) || exit
  [ "$found" = "$1" ] || fail "Expected $NODE to run $1, found ${found:-no running container}. Check OLD, NEW and NAMES."
)

# was_replaced STEP passes if the node no longer runs the old image, because of the runbook.
was_replaced() (
  is_held "$NEW" && exit
  require "$1-stopped-$NODE" && found=$(running_image) && [ "$found" != "$OLD" ]
)

# is_untouched STEP passes if the runbook has never stopped the node, and the node runs the old image.
is_untouched() (
  enter_work
  [ ! -e "before-$1.$NODE.tar" ] && runs_image "$OLD"
)

# is_not_rolled_back STEP keeps the blocks of the upgrade from using the backups of an attempt that has ended.
is_not_rolled_back() (
  ! require "$1-rollback" 2>/dev/null || fail "A rollback of this step has begun. Finish it, and prepare another attempt as it says."
)

# Demands that the node has its data where the official image has it, and that no backup of an earlier attempt is in the way.
can_save_data() (
  enter_work
  [ ! -e "$1" ] || fail "$WORK/$1 exists, but the node has run since then. Move that file away, and paste the block again."
  in_node test -d /home/nacos/data || fail "Expected the data of $NODE in /home/nacos/data, as in the official image."
)

# save_data FILE archives the data of the stopped node, once. The file gets its name only when it is complete.
save_data() (
  enter_work
  [ ! -e "$1" ] || exit 0
  rm -f "$1.part"
  umask 077
  read_data "$1.part" && tar -tf "$1.part" >/dev/null && sync "$1.part" && mv -T "$1.part" "$1" && exit
  rm -f "$1.part"
  fail "The data of $NODE is unchanged, but was not saved. Remove the cause above, and paste the block again."
)

# pass_data STEP [LEFT OUT] saves the data of the stopped old node, and gives it to the new container, once.
pass_data() (
  require "$1-copied-$NODE" 2>/dev/null && exit
  save_data "before-$1.$NODE.tar" && keep_data "before-$1.$NODE.tar" "$NEW" "${2-}" && verified "$1-copied-$NODE"
)

# pass_data_back STEP [LEFT OUT] gives the old image the current data of the stopped node, once.
pass_data_back() (
  require "$1-copied-back-$NODE" 2>/dev/null && exit
  if require "$1-copied-$NODE" 2>/dev/null; then
    save_data "before-$1.$NODE.returned.tar" && keep_data "before-$1.$NODE.returned.tar" "$OLD" "${2-}"
  else
    put_backup "$1"
  fi && verified "$1-copied-back-$NODE"
)

# put_backup STEP gives the old image the data that the stopped node had before the upgrade. It saves the data that it replaces.
put_backup() (
  enter_work
  WORK=$PWD
  [ -e "before-$1.$NODE.tar" ] || exit 0
  if require "$1-copied-$NODE" 2>/dev/null; then
    save_data "before-$1.$NODE.replaced.tar" && withdraw "$1-copied-$NODE" || exit
  fi
  put_data "before-$1.$NODE.tar" "$OLD" ""
)

# await_container IMAGE CHECK... waits until a check of all nodes passes, and demands that the node runs an image.
await_container() (
  image=$1
  shift
  wait_for "$@" && runs_image "$image" && exec echo "OK: $NODE serves with $image"
  node_log >&2
  fail "The lines above are from the log of $NODE. Remove the cause, and paste the block again or roll back."
)

# Makes all nodes list what operators have set for persistent instances, which a node can hide after its start.
repair_container() (
  wait_for at_all_nodes can_log_in || exit
  tck upgrade repair --target "$NODES" ||
    fail "$NODE serves, but may list old weights and disabled instances. Remove the cause above, and paste the block again."
  age=$(($(date +%s) - $(date -d "$(start_time)" +%s) + 1))
  echo "OK: if $NODE had old values, clients could see them for less than $age s, the time since its start"
)

# Lets each node that is well enough write its Raft snapshots. Any other node will get the latest changes from the others.
try_raft_snapshots() (
  for node in $(node_urls); do
    write_raft_snapshot "$node" 2>/dev/null || echo "WARNING: the node at $node has written no Raft snapshot."
  done
)

# check_variables STEP demands a token secret and a server identity for the new container, and refuses published values.
check_variables() (
  require "$1" 2>/dev/null && exit
  for name in NACOS_AUTH_TOKEN NACOS_AUTH_IDENTITY_KEY NACOS_AUTH_IDENTITY_VALUE; do
    value=$(variable "$name")
    [ -n "$value" ] || fail "$name has no value for $NODE. Set it, the same on every node, and paste the block again." \
      "Before Nacos 3, if your own properties have the three values under the names of the new version, enter: verified $1"
    [ "$name" != NACOS_AUTH_TOKEN ] || [ ${#value} -ge 43 ] || fail "$name has fewer than 32 bytes in Base64. Set a longer value."
    is_not_published "$name" "$value" "$NODE" || exit
  done
)

# Demands that the later blocks can use the API for administrators of Nacos 3.
check_admin_variable() (
  [ -n "${ADMIN-}" ] || [ "$(variable NACOS_AUTH_ADMIN_ENABLE)" = false ] ||
    fail "The new node will ask administrators to log in. Set ADMIN and NACOS_TCK_PASSWORD, or turn that login off as described above."
)

# Prints all that the next container will start with: what the new image has, what the old container has, and the definition. This has
# secrets, so it only ever goes into a pipe.
node_records() (
  script="cat /proc/self/environ && cd /home/nacos && $(file_records_script)"
  in_trial sh -c "$script" </dev/null && both_records
)

# Prints the settings of the running container, and the definition of the next container.
both_records() (
  printf '@running=\0' && in_node sh -c "cat /proc/self/environ && cd /home/nacos && $(file_records_script)" && definition_records
)

# Runs the start script of the image in a folder of its own, so that Nacos gets no file and no variable that was built into the image.
# The settings come on the input. The script of Nacos 3 demands three variables, which these settings do not use.
start_trial() (
  printf '%s\n' "$settings" | in_trial sh -c '
    umask 077 && mkdir -p /home/nacos/data/trial && cd /home/nacos/data/trial && mkdir conf init.d logs &&
      cat >conf/application.properties && ln -s ../../target ../../plugins . && ln -s ../trial.log logs/start.out || exit
    cp ../../conf/*.xml ../../conf/*.sql conf/ 2>/dev/null
    {
      env -i "PATH=$PATH" "LANG=$LANG" "JAVA=$JAVA" "JAVA_HOME=$JAVA_HOME" "BASE_DIR=$PWD" MODE=standalone NACOS_SERVER_IP=127.0.0.1 \
        JVM_XMS=128m JVM_XMX=512m JVM_XMN=128m "JAVA_OPT=$1 -Duser.home=$PWD -Dnacos.remote.grpc.listen.ip=127.0.0.1" \
        NACOS_AUTH_TOKEN=unused NACOS_AUTH_IDENTITY_KEY=unused NACOS_AUTH_IDENTITY_VALUE=unused bash ../../bin/docker-startup.sh
      touch ended
    } </dev/null >trial.log 2>&1 &' sh "$(variable JAVA_OPT | trial_options)" || fail "Cannot start Nacos in the trial of $NEW."
)

trial_log() (
  in_trial cat /home/nacos/data/trial/trial.log </dev/null
)

trial_has_ended() (
  ! in_trial test ! -e /home/nacos/data/trial/ended </dev/null
)

# Prints the seconds after which the container of a trial ends by itself.
trial_lifetime() (
  echo $((2 * ${WAIT:-300} + 300))
)

# try_image VERSION PORT_PROPERTY STEP shows that NEW has that version, and tries it as a single server with the local settings of the node.
try_image() (
  settings=
  if [ "${TRIAL-}" = skip ]; then
    echo "WARNING: the new version was not tried."
    check_probes "$3"
    exit
  fi

  trial=nacos-trial-$(od -An -N4 -tx4 /dev/urandom | tr -d ' ')
  trap 'remove_trial' EXIT
  trap 'exit 1' HUP INT TERM
  create_trial && in_trial curl --version </dev/null >/dev/null ||
    fail "Cannot start a trial of $NEW, or run curl in it. Remove the cause above, or try the image elsewhere and enter TRIAL=skip."

  in_trial tail -c 1000000 /home/nacos/target/nacos-server.jar </dev/null | jar_has_version "$1" "$NEW" &&
    settings=$(trial_settings "$1" "$2" 8848) && check_trial_settings && start_trial &&
    prove_trial "$1" http://127.0.0.1:8848/nacos && check_probes "$3"
)
