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

# Prints a temporary folder with the scripts of NEW, and without its jar and its properties.
new_trial_folder() (
  trial=$(mktemp -d "${TMPDIR:-/tmp}/nacos-trial.XXXXXX") && mkdir "$trial/conf" "$trial/target" && cp -RL "$NEW/bin" "$trial/" ||
    fail "Cannot write to ${TMPDIR:-/tmp}. Export TMPDIR."
  find "$NEW/conf/." -maxdepth 1 \( -name '*.xml' -o -name '*.sql' \) -exec cp -L -t "$trial/conf" {} +
  echo "$trial"
)

# Demands that the start script of NEW sets the heap of the running node. Without a jar, that script starts nothing.
check_heap() (
  process=$(the_process "$OLD") && trial=$(new_trial_folder) || exit
  old=$(tr '\0' ' ' <"/proc/$process/cmdline" | heap_in)
  use_java
  new=$(cd "$trial" >/dev/null && timeout 60 bash -x "$trial/bin/startup.sh" ${START-} </dev/null 2>&1 | grep -e ' -jar ' | heap_in)
  rm -rf "$trial"

  [ "$new" = "$old" ] || [ "${new:-default}" = "${NEW_HEAP-}" ] ||
    fail "The node has a heap of ${old:-default} MB, and would get ${new:-default} MB. Since 2.4.0, export CUSTOM_NACOS_MEMORY, as in" \
      "'-Xms4g -Xmx4g -Xmn2g'; before that, edit $NEW/bin/startup.sh. To accept the new size, enter NEW_HEAP=${new:-default}."
)

# trial_properties PORT prints the properties of a single server that knows no other system.
trial_properties() (
  secret=$(head -c 48 /dev/urandom | base64)
  printf '%s\n' server.address=127.0.0.1 nacos.inetutils.ip-address=127.0.0.1 "nacos.console.port=$(($1 + 1))" \
    spring.datasource.platform=derby spring.sql.init.platform=derby nacos.plugin.datasource-dialect.type=derby \
    db.num=0 db.pool.config.connectionTimeout=120000 \
    nacos.core.auth.enabled=false nacos.core.auth.admin.enabled=false nacos.core.auth.console.enabled=false \
    "nacos.core.auth.plugin.nacos.token.secret.key=$secret" "nacos.plugin.auth.nacos.token.secret.key=$secret" \
    nacos.core.auth.server.identity.key=trial "nacos.core.auth.server.identity.value=$secret"
)

# Prints those options of Java on the input that name no port, file or database of the running node.
trial_options() (
  grep -oE -e '--add-(opens|exports|modules)[ =]+[^ ]+|--illegal-access=[^ ]+|-XX:([+-][A-Za-z0-9]+|TieredStopAtLevel=.)' | tr '\n' ' '
)

# start_trial FOLDER PORT_PROPERTY PORT starts NEW without the variables and the properties of the running node.
start_trial() (
  { trial_properties "$3" && echo "$2=$3"; } >"$1/conf/application.properties" &&
    ln -s "$(readlink -f "$NEW/target/nacos-server.jar")" "$1/target/" || exit
  [ ! -d "$NEW/plugins" ] || ln -s "$(readlink -f "$NEW/plugins")" "$1/plugins" || exit
  [ -O "$NEW" ] || chown -hR "$(stat -L -c %U "$NEW")" "$1" || exit

  options=$(printf '%s ' "${JAVA_OPT-}" "${JAVA_TOOL_OPTIONS-}" "${JDK_JAVA_OPTIONS-}" "${_JAVA_OPTIONS-}" | trial_options)
  for name in $(env | sed -nE 's/^((SPRING|NACOS|SERVER|DB|MYSQL|CUSTOM_NACOS|JAVA_OPT|JAVA_TOOL|JDK_JAVA)_[A-Za-z0-9_]*)=.*/\1/p'); do
    unset "$name"
  done

  # _JAVA_OPTIONS overrides the start script. If memory runs out, the kernel must end the trial and not the node.
  export JAVA_OPT="$options"
  export _JAVA_OPTIONS="-Xms128m -Xmx512m -Xmn128m -Duser.home=$1 $(sed -e '/auth/d' -e 's/^/-D/' "$1/conf/application.properties" | tr '\n' ' ')"
  echo 1000 2>/dev/null >|/proc/self/oom_score_adj
  START='-m standalone'
  run_start_script "$1"
)

# try_start VERSION PORT_PROPERTY shows that NEW starts with the Java of this shell: as a single server, in a temporary folder.
try_start() (
  free=$(awk '/^MemAvailable:/ { print int($2 / 1024) }' /proc/meminfo)
  [ "${free:-1000}" -ge 800 ] || [ "${TRIAL-}" = skip ] ||
    fail "A trial of the new version needs 800 MB beside the node, found $free MB. Try it on another machine, and enter TRIAL=skip."
  [ "${TRIAL-}" != skip ] || exec echo "WARNING: the new version was not tried."

  port=$(free_port) && trial=$(new_trial_folder) || exit
  trap 'kill -9 $(node_processes "$trial") 2>/dev/null; wait_for has_ended "$trial"; rm -rf "$trial"' EXIT
  trap 'exit 1' HUP INT TERM

  URL=http://127.0.0.1:$port/nacos ADMIN=
  if start_trial "$trial" "$2" "$port" && await_process "$trial" && wait_for is_ready_or_ended "$trial" && is_ready "$URL" 2>/dev/null; then
    echo "OK: Nacos $1 starts with this Java and this start script"
  else
    { tail -n 10 "$trial"/logs/start*; grep -h '^Caused by' "$trial"/logs/start* | tail -n 3; } >&2
    fail "A trial of Nacos $1 has not started; the lines above are from its log. The node still runs. Export another JAVA_HOME, or add what" \
      "the log asks for to JAVA_OPT, such as --add-opens=java.base/java.io=ALL-UNNAMED."
  fi
)
