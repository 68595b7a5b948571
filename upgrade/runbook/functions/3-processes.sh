# Prints the ids of the processes that run the jar of a folder, by whichever path they were started.
node_processes() (
  for file in $(grep -alF nacos-server.jar /proc/[0-9]*/cmdline); do
    process=${file%/cmdline}
    jar=$(tr '\0' '\n' <"$file" | sed -n '/^-jar$/{n;p;q;}')
    case $jar in
      /*) jar=$process/root$jar ;;
      *) jar=$process/cwd/$jar ;;
    esac
    if [ -f "$jar" ] && [ "${jar%/*}" -ef "$1/target" ]; then
      echo "${process#/proc/}"
    fi
  done
) 2>/dev/null

# Prints the id of the one process of a folder.
the_process() (
  folder=$1
  set -- $(node_processes "$folder")
  [ $# -eq 1 ] || fail "Expected one process of the node in $folder, found $#${1:+: $*}. Check OLD and NEW, and the order of the steps."
  echo "$1"
)

# Demands that the one process of a folder is the node that answers at URL, and that START fits it.
is_node_at_url() (
  process=$(the_process "$1") || exit
  set -- $(send -o /dev/null -w '%{local_ip} %{remote_ip} %{remote_port}' "$URL")
  case $#,${2-} in
    3,"${1-}" | 3,127.*) ;;
    *) fail "Expected an address of this machine in URL, found $URL. Set URL to the node that you work on." ;;
  esac

  sockets=$(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |
    awk -v port="$(printf ':%04X$' "$3")" '$4 == "0A" && $2 ~ port { print "socket:[" $10 "]" }')
  [ -n "$sockets" ] && readlink "/proc/$process/fd/"* | grep -qxF "$sockets" ||
    fail "The process $process does not listen at $URL. Set URL to the node that you work on."

  for pair in nacos.standalone=standalone embeddedStorage=embedded; do
    is_set=$(tr '\0' '\n' <"/proc/$process/cmdline" | grep -cxF -m 1 -e "-D${pair%=*}=true")
    [ "$is_set" = "$(printf '%s\n' "${START-}" | grep -cF "${pair#*=}")" ] ||
      fail "START does not fit the process $process. It must have \"-m standalone\" for a single server," \
        "and \"-p embedded\" for a cluster with embedded storage, and only then."
  done
)

# Demands that this node runs in neither folder, and that its port is closed.
is_stopped() (
  running=$(node_processes "${OLD:?}"; node_processes "${NEW:?}")
  [ -z "$running" ] ||
    fail "The node still runs, as process" $running "- Find out why, or end it yourself. Stop a service manager that restarts it."
  is_closed "${URL:?}"
)

# Ends the node in a folder, if it runs. The port closes before the process has written its files, so this waits for both.
stop_node() (
  [ -n "$(node_processes "$1")" ] || exit 0
  process=$(the_process "$1") || exit
  kill "$process" || fail "Cannot stop the process $process. Work as its user, or as root."
  wait_for is_stopped && echo "OK: the node in $1 has stopped"
)

# Passes if the runbook has stopped the old node.
was_stopped() (
  require_on_node may-be-replaced && has_ended "$OLD"
)

# Passes if no process runs the jar of a folder.
has_ended() (
  [ -z "$(node_processes "$1")" ]
)

# Exports the JAVA_HOME of the java on the PATH, unless that variable is set. Before 2.3.1, startup.sh looks only for javac.
use_java() {
  [ -n "${JAVA_HOME-}" ] || JAVA_HOME=$(readlink -f "$(command -v java)" | sed -n 's|/bin/java$||p')
  export JAVA_HOME
}

# Records the Java of the old node for a rollback, because the old version may not start with the Java of the new one.
remember_java() (
  process=$(the_process "$OLD") || exit
  readlink "/proc/$process/exe" | sed -n 's|/bin/java$||p' >|"$NEW/verified/old-java" || fail "Cannot write to $NEW."
)

# run_start_script FOLDER runs bin/startup.sh as the owner of NEW.
run_start_script() (
  as_user=
  [ -O "$NEW" ] || as_user="runuser -u $(stat -L -c %U "$NEW") --"
  unset MYSQL_PWD NACOS_TCK_PASSWORD # the node must not inherit them
  use_java
  cd "$1" >/dev/null && $as_user setsid timeout 60 bash "$PWD/bin/startup.sh" ${START-} </dev/null >/dev/null
)

# Waits until the process of a folder exists.
await_process() (
  [ "${WAIT:-300}" -lt 20 ] || WAIT=20
  wait_for the_process "$1"
)

# start_node FOLDER [JAVA OPTIONS] starts a node unless it runs, as the owner of NEW.
start_node() (
  [ -z "$(node_processes "$1")" ] || exit 0
  is_stopped && can_start "$1" || exit
  [ ! -e "$NEW/verified/returning" ] || [ -d "$OLD/data" ] || fail "$OLD/data is missing. Paste the blocks of the rollback again."

  java=$(cat "$NEW/verified/old-java" 2>/dev/null)
  [ "$1" != "$OLD" ] || [ -z "$java" ] || [ ! -x "$java/bin/java" ] || JAVA_HOME=$java
  export JAVA_OPT="${JAVA_OPT-} ${2-}"
  run_start_script "$1" || fail "$1/bin/startup.sh has failed. Check JAVA_HOME and START, and paste the block again."
  await_process "$1" || fail "The node has not started. Read $1/logs/start*, and paste the block again or roll back."
)

# Passes when the node in a folder is ready, or has ended.
is_ready_or_ended() (
  [ -z "$(node_processes "$1")" ] || is_ready "$URL"
)

# await_node FOLDER VERSION waits until the process of that folder serves at URL, with that version.
await_node() (
  wait_for is_ready_or_ended "$1" && is_node_at_url "$1" && runs_version "$2" "$URL" ||
    fail "The node does not serve. Read $1/logs/start* and $1/logs/nacos.log, and paste the block again or roll back."
  echo "OK: Nacos $2 serves at $URL"
)

# has_no_unit_for LEFT_FOLDER FOLDER STEP demands that no service manager would start the node in the folder that it has left.
has_no_unit_for() (
  require "$3" 2>/dev/null && exit
  set +f
  left=$(readlink -f "$1")
  files=$(grep -RlsF -e "${1%/}/bin/startup.sh" -e "$left/bin/startup.sh" -e "${1%/}/target/nacos-server.jar" -e "$left/target/nacos-server.jar" \
    ${UNITS:-/etc/systemd/system /usr/lib/systemd/system /etc/init.d /etc/rc.local /etc/supervisor* $HOME/.config/systemd/user})
  [ -z "$files" ] ||
    fail "The next start of this machine would start the node in $1, on old data. Replace that folder by $2 in:" $files \
      "- Then run systemctl daemon-reload, and paste the block again. If those files are not in use, enter: verified $3"
)
