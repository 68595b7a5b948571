# Prints the heap, in MB, that the last -Xmx of the options on the input sets.
heap_in() (
  sed 's/ -jar .*//' | grep -oE -e '-Xmx[0-9]+[kKmMgG]?' | tail -n 1 |
    awk '{ n = substr($0, 5) + 0; print (/[gG]$/ ? n * 1024 : /[mM]$/ ? n : /[kK]$/ ? n / 1024 : n / 1048576) }'
)

# Prints a port that is free, with the ports of Raft, gRPC and the console that belong to it.
free_port() (
  used=$(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk '{ sub(/.*:/, "", $2); print $2 }')
  first=$(od -An -N2 -tu2 /dev/urandom)
  for attempt in $(seq 0 997); do
    port=$((22000 + (first + attempt) % 998))
    printf '%04X\n' $((port - 1000)) $port $((port + 1)) $((port + 1000)) $((port + 1001)) | grep -qxF "$used" || exec echo $port
  done
  fail "Found no free ports between 21000 and 23999."
)

# Prints a temporary folder that only you can read, with the scripts of NEW, and without its jar and its properties. The start script
# would write its options, which can have secrets, to the two logs.
new_trial_folder() (
  trial=$(mktemp -d "${TMPDIR:-/tmp}/nacos-trial.XXXXXX") && mkdir "$trial/conf" "$trial/target" "$trial/logs" &&
    ln -s /dev/null "$trial/logs/start.out" && ln -s /dev/null "$trial/logs/startup.log" && cp -RL "$NEW/bin" "$trial/" ||
    fail "Cannot write to ${TMPDIR:-/tmp}. Export TMPDIR."
  find "$NEW/conf/." -maxdepth 1 -name '*.sql' -exec cp -L -t "$trial/conf" {} +
  echo "$trial"
)

# Prints the command and the variables that the start script of the trial would give to nohup, each ended by a zero byte. A script
# without nohup is not run, because it would start a server with the live settings.
start_records() (
  grep -qE '^([^#]*([;&(]|then|else))?[[:space:]]*nohup[[:space:]]' "$trial/bin/startup.sh" || exit 0
  use_java
  cd "$trial" >/dev/null || exit
  timeout 60 bash -c 'nohup() { printf "@argument=%s\0" "$@" >&3; cat /proc/self/environ >&3; }; trap wait EXIT; . "$0"' \
    "$trial/bin/startup.sh" ${START-} 3>&1 </dev/null >/dev/null 2>&1
  exit 0
)

# Prints that command, one word on each line.
start_command() (
  start_records | tr '\n\0' ' \n' | sed -n 's/^@argument=//p' | grep '^' ||
    fail "Expected $NEW/bin/startup.sh to start Java with nohup, as the official script does. Check it, JAVA_HOME and START."
)

# Demands that the start script of NEW sets the heap of the running node.
check_heap() (
  process=$(the_process "$OLD") && trial=$(new_trial_folder) || exit
  old=$(tr '\0' ' ' <"/proc/$process/cmdline" | heap_in)
  new=$(start_command | tr '\n' ' ' | heap_in)
  rm -rf "$trial"

  [ "$new" = "$old" ] || [ "${new:-default}" = "${NEW_HEAP-}" ] ||
    fail "The node has a heap of ${old:-default} MB, and would get ${new:-default} MB. Since 2.4.0, export CUSTOM_NACOS_MEMORY, as in" \
      "'-Xms4g -Xmx4g -Xmn2g'; before that, edit $NEW/bin/startup.sh. To accept the new size, enter NEW_HEAP=${new:-default}."
)

# Prints a script that prints the files of settings in its working folder.
file_records_script() (
  printf '%s\n' 'for file in conf/application*.properties conf/application*.y*ml init.d/custom.properties; do' \
    '  [ ! -f "$file" ] || { printf "@file/%s=" "$file" && cat "$file" && printf "\0"; } || exit' 'done'
)

# Prints all that the new node will start with. This has secrets, so it only ever goes into a pipe.
node_records() (
  start_records && cd "$NEW" >/dev/null && sh -c "$(file_records_script)"
)

# both_records JAVA_OPTIONS prints the settings of the new node, and then the settings of the running node.
both_records() (
  export JAVA_OPT="${JAVA_OPT-} $1"
  trial=$(new_trial_folder) || exit
  trap 'rm -rf "$trial"' EXIT
  process=$(the_process "$OLD") && node_records && printf '@running=\0' && cd "$OLD" >/dev/null || exit
  sed -z 's/^/@argument=/' "/proc/$process/cmdline" && cat "/proc/$process/environ" && printf '\0' && sh -c "$(file_records_script)"
)

# check_settings OLD_VERSION NEW_VERSION STEP [JAVA OPTIONS] repeats the check of the plan on what the new node will start with.
check_settings() (
  require "$3" 2>/dev/null && exit
  { both_records "${4-}" && printf '@end=\0'; } | nacos-tck upgrade check --from "$1" --to "$2" --recheck ||
    fail "The new node has the problems above. The old node still runs. Correct the new settings, and paste the block again." \
      "To accept the problems, enter: verified $3"
)

# trial_settings VERSION PORT_PROPERTY PORT prints the properties of the trial: your local settings with random secrets, and those of a
# single server that knows no other system.
trial_settings() (
  { node_records && printf '@end=\0'; } | nacos-tck upgrade check --to "$1" --trial-settings ||
    fail "Cannot read the settings for the trial. Remove the cause above. nacos-tck must be as new as this runbook."
  printf '%s\n' "$2=$3" "nacos.console.port=$(($3 + 1))" server.address=127.0.0.1 nacos.inetutils.ip-address=127.0.0.1 \
    spring.datasource.platform=derby spring.sql.init.platform=derby nacos.plugin.datasource-dialect.type=derby \
    db.num=0 db.pool.config.connectionTimeout=120000 nacos.core.auth.system.type=nacos nacos.plugin.auth.type=nacos server.tomcat.basedir=./work
)

# Prints the comments of one kind in the settings of the trial, and fails if there is none.
trial_comments() (
  printf '%s\n' "$settings" | sed -n "s/^#$1 *//p" | grep '^'
)

# Says what the trial leaves out, and demands that none of those settings is known to break the new version.
check_trial_settings() (
  trial_comments say || exit
  ! trial_comments refused >&2 ||
    fail "The new version does not work with the settings above. The node still runs. Correct them for the new node, and paste the block again."
)

# Prints those options of Java on the input that name no port, file or database of the running node.
trial_options() (
  tr '\n' ' ' | sed -E 's/(--add-[a-z]+) +/\1=/g' | tr ' ' '\n' | grep -vE 'ManagementServer|GCLog|PrintGC' | grep -xE \
    -e '(--add-(opens|exports|modules)|--illegal-access|-Djava\.ext\.dirs|-Dfile\.encoding)=[-A-Za-z0-9_.,:/=]+' \
    -e '-XX:([+-][A-Za-z0-9]+|TieredStopAtLevel=.)' | tr '\n' ' '
)

# Starts the jar of NEW with the Java of its start script. The script itself may name the database, an agent or a port, so the trial gets
# only the harmless options of that script, and none of its variables.
start_trial() (
  umask 077
  words=$(start_command) && printf '%s\n' "$settings" >"$trial/conf/application.properties" &&
    ln -s "$(readlink -f "$NEW/target/nacos-server.jar")" "$trial/target/" || exit
  [ ! -d "$NEW/plugins" ] || ln -s "$(readlink -f "$NEW/plugins")" "$trial/plugins" || exit
  [ -O "$NEW" ] || chown -hR "$(stat -L -c %U "$NEW")" "$trial" || exit

  set -- env -i "PATH=$PATH" "LANG=${LC_ALL:-${LANG-}}" "LD_LIBRARY_PATH=${LD_LIBRARY_PATH-}" "$(printf '%s\n' "$words" | sed -n 1p)"
  [ -O "$NEW" ] || set -- runuser -u "$(stat -L -c %U "$NEW")" -- "$@"
  [ -n "$(printf '%s\n' "$words" | sed -n 2p)" ] || set -- "$@" '' # Java fails on this word of the script of 2.0.3
  options=$(printf '%s ' "${JAVA_TOOL_OPTIONS-}" "${JDK_JAVA_OPTIONS-}" "$words" "${_JAVA_OPTIONS-}" | trial_options)

  # If memory runs out, the kernel must end the trial and not the node.
  echo 1000 2>/dev/null >|/proc/self/oom_score_adj
  cd "$trial" >/dev/null || exit
  setsid "$@" $options -Xms128m -Xmx512m -Xmn128m -Dnacos.standalone=true "-Dnacos.home=$trial" "-Duser.home=$trial" \
    -Dnacos.remote.grpc.listen.ip=127.0.0.1 "-Dloader.path=$trial/plugins,$trial/plugins/health,$trial/plugins/cmdb,$trial/plugins/selector" \
    -jar "$trial/target/nacos-server.jar" "--spring.config.additional-location=file:$trial/conf/" </dev/null >"$trial/trial.log" 2>&1 &
)

# Runs a command where it reaches the trial.
in_trial() (
  "$@"
)

trial_log() (
  cat "$trial/trial.log"
)

trial_has_ended() (
  has_ended "$trial"
)

# Passes when the log of the trial says that its last part has started. Nacos 3 reports its core before it serves HTTP.
trial_has_started() (
  trial_log 2>&1 | grep -aqF "$last_part started successfully"
)

# Passes when the trial has started, or has ended.
trial_is_decided() (
  trial_has_started || trial_has_ended || fail "The trial has not started."
)

# ask_trial METHOD URL [FORM] passes all on the input, so the list of processes shows no password and no token.
ask_trial() (
  printf '%s\n' "request = $1" "url = $2" ${3:+"data = $3"} ${token:+"header = \"Authorization: Bearer $token\""} |
    in_trial curl -q -sfg --noproxy '*' --max-time 30 -K - 2>/dev/null
)

# Prints the token that the administrator of the trial gets for a password.
trial_token() (
  ask_trial POST "$users/login" "username=nacos&password=$1" | json_text accessToken | grep . || fail "The trial has refused the login."
)

# Gives the administrator of the trial a password. Before 2.4, that account exists with a published password.
set_trial_password() (
  ask_trial POST "$users/admin" "password=$1" >/dev/null && exit
  token=$(trial_token nacos 2>/dev/null)
  ask_trial PUT "$users" "username=nacos&newPassword=$1" >/dev/null
)

# Publishes a configuration at the trial, and reads it.
publish_in_trial() (
  name='dataId=trial&group=trial&groupName=trial'
  ask_trial POST "$configs" "$name&content=tried" >/dev/null && ask_trial GET "$configs?$name" | grep -q tried ||
    fail "The trial has not kept a configuration."
)

# Ends with the log of the trial, and with what the trial has not done.
fail_trial() (
  { trial_log | tail -n 10; trial_log | grep -a '^Caused by' | tail -n 3; } | cut -c 1-300 >&2
  fail "$1; the lines above are from its log. The node still runs. Correct the setting that the log names. Or take another Java, or add" \
    "what the log asks for to JAVA_OPT, such as --add-opens=java.base/java.io=ALL-UNNAMED."
)

# prove_trial VERSION URL demands that the trial starts, accepts a login if your settings ask for one, and keeps a configuration.
prove_trial() (
  case $1 in
    [12].*) users=$2/v1/auth/users configs=$2/v1/cs/configs last_part=Nacos ;;
    *) users=$2/v3/auth/user configs=$2/v3/admin/cs/config last_part=Console ;;
  esac
  wait_for trial_is_decided && trial_has_started || fail_trial "A trial of Nacos $1 has not started" || exit

  unset token password # your shell may export these names
  password=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
  set_trial_password "$password"

  # Nacos loads accounts and roles every 15 s.
  [ "${WAIT:-300}" -lt 45 ] || WAIT=45
  if trial_comments login >/dev/null; then
    wait_for trial_token "$password" && token=$(trial_token "$password") || fail_trial "Nobody can log in at a trial of Nacos $1" || exit
  fi

  wait_for publish_in_trial || fail_trial "A trial of Nacos $1 cannot publish" || exit
  echo "OK: with your settings, Nacos $1 starts${token:+, accepts a login} and publishes"
)

# try_start VERSION PORT_PROPERTY tries NEW with your local settings: as a single server, in a temporary folder.
try_start() (
  free=$(awk '/^MemAvailable:/ { print int($2 / 1024) }' /proc/meminfo)
  [ "${free:-1000}" -ge 800 ] || [ "${TRIAL-}" = skip ] ||
    fail "A trial of the new version needs 800 MB beside the node, found $free MB. Try it on another machine, and enter TRIAL=skip."
  [ "${TRIAL-}" != skip ] || exec echo "WARNING: the new version was not tried."

  port=$(free_port) && trial=$(new_trial_folder) || exit
  trap 'kill -9 $(node_processes "$trial") 2>/dev/null; wait_for has_ended "$trial"; rm -rf "$trial"' EXIT
  trap 'exit 1' HUP INT TERM

  settings=$(trial_settings "$1" "$2" "$port") && check_trial_settings && start_trial || exit
  wait_for trial_has_begun && prove_trial "$1" "http://127.0.0.1:$port/nacos"
)

# Passes when the process of the trial exists, or has left a log.
trial_has_begun() (
  [ -s "$trial/trial.log" ] || ! has_ended "$trial" || fail "Java has not started."
)
