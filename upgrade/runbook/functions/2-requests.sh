# Runs curl. The URL is the last argument.
request() (
  curl -sf --noproxy '*' --max-time 30 "$@"
)

# Sends a request. The token is passed on the input, so the list of processes does not show it.
send() (
  { [ -z "${token-}" ] || printf 'header = "Authorization: Bearer %s"\n' "$token"; } | request -K - "$@"
)

# Prints the first text with a name in the JSON on the input.
json_text() (
  grep -o "\"$1\": *\"[^\"]*" | sed -n '1s/.*"//p'
)

# Logs in at the node with a URL. Sets url, token, version and api.
connect_to() {
  url=${1%/} token=
  for route in v1/auth/login v3/auth/user/login; do
    [ -n "${ADMIN-}" ] && [ -z "$token" ] || break
    token=$(printf %s "${NACOS_TCK_PASSWORD-}" |
      request --data-urlencode "username=$ADMIN" --data-urlencode password@- "$url/$route" | json_text accessToken)
  done

  version=$({ send "$url/v1/console/server/state" || send "$url/v3/admin/core/state"; } | json_text version)
  [ -n "$version" ] || fail "No Nacos answers at $url. Check the address, and read the logs of that node."
  version=$(release_name "$version")
  case $version in
    [012].*) api=v1 ;;
    *) api=v3/admin ;;
  esac
}

# Prints the URL of each node in NODES. An entry without a scheme or a path gets the scheme or the path of URL.
node_urls() (
  [ -n "${NODES-}" ] && [ -n "${URL-}" ] || fail "NODES or URL is empty. Set the variables."
  path=$(printf '%s\n' "$URL" | sed 's|^[a-z]*://[^/]*||')
  for node in $(printf '%s\n' "$NODES" | tr , ' '); do
    case $node in
      *://*/?*) echo "$node" ;;
      *://*) echo "${node%/}$path" ;;
      */?*) echo "${URL%%://*}://$node" ;;
      *) echo "${URL%%://*}://${node%/}$path" ;;
    esac
  done
)

# Runs a check for each node in NODES. The URL of the node is its last argument.
at_all_nodes() (
  set -f
  urls=$(node_urls) || exit
  for node in $urls; do
    "$@" "$node" || exit
  done
)

# is_version FOUND WANTED also accepts a suffix, as in 2.3.2-OEM.
is_version() (
  case $1 in
    "${2:?Set the versions.}" | "$2"[-.+_]*) exit 0 ;;
  esac
  exit 1
)

# runs_version VERSION URL
runs_version() (
  connect_to "$2"
  is_version "$version" "$1" || fail "Expected Nacos $1 at $url, found $version. Check the variables, and the order of the steps."
)

# Demands that the connected node serves configurations and naming. The readiness probe alone does not show that naming is up.
serves() (
  if [ "$api" = v1 ]; then
    send "$url/v1/console/health/readiness" >/dev/null && status=$(send "$url/v1/ns/operator/metrics" | json_text status)
  else
    send "$url/v3/admin/core/state/readiness" | grep -q '"code": *0' && status=$(send "$url/v3/admin/ns/ops/metrics" | json_text status)
  fi && [ "$status" = UP ] || fail "The node at $url is not ready. Read its logs, and check ADMIN and its password."
)

# Demands that the node at a URL serves.
is_ready() (
  connect_to "$1"
  serves
)

# Demands that ADMIN is an administrator at a URL. A node serves before it has loaded its users, and loads them every 15 s.
can_log_in() (
  [ -n "${ADMIN-}" ] || exit 0
  connect_to "$1"
  route=v1/auth/users
  [ "$api" = v1 ] || route=v3/admin/core/namespace/list
  send "$url/$route?search=accurate&pageNo=1&pageSize=1" >/dev/null ||
    fail "$ADMIN cannot log in as an administrator at $url. Check ADMIN and its password."
)

# Demands that a node serves, sees all nodes as UP, and knows a leader and no error for each Raft group.
is_healthy_member() (
  connect_to "$1"
  serves || exit
  route=v1/core/cluster/nodes
  [ "$api" = v1 ] || route=v3/admin/core/cluster/node/list
  members=$(send "$url/$route") || fail "The node at $url does not list its members. Check ADMIN and its password."

  states=$(printf '%s\n' "$members" | grep -o '"state": *"[A-Z]*"' | cut -d '"' -f 4 | tr '\n' ' ')
  [ "$states" = "$(node_urls | sed 's/.*/UP/' | tr '\n' ' ')" ] ||
    fail "Expected one member that is UP for each entry of NODES. The node at $url lists: $states- Stop no node until that is so."

  problem=$(printf '%s\n' "$members" | json_text errMsg)
  [ -z "$problem" ] || fail "The node at $url reports an error of Raft: $problem. Stop no node, and run nacos-tck doctor."
  groups=$(printf '%s\n' "$members" | grep -o '"raftGroupMember"' | wc -l)
  leaders=$(printf '%s\n' "$members" | grep -o '"leader": *"[^"]' | wc -l)
  [ "$leaders" -ge "$groups" ] || fail "A Raft group has no leader, says the node at $url. Stop no node, and run nacos-tck doctor."
)

# Demands that nothing listens at a URL.
is_closed() (
  send "$1" >/dev/null
  [ $? -eq 7 ] || fail "Expected a closed port at $1. Check the address, and stop the node that answers there."
)

# Lets the node at a URL write a snapshot of each Raft group, so that its data is complete without the Raft logs.
write_raft_snapshot() (
  connect_to "$1"
  route=v1/core/cluster/self
  [ "$api" = v1 ] || route=v3/admin/core/cluster/node/self
  address=$(send "$url/$route" | json_text address)
  [ -n "$address" ] || fail "The node at $url does not show its address. Check ADMIN and its password."

  peer=${address%:*}:$((${address##*:} - 1000))
  answer=$(send -H 'Content-Type: application/json' -d "{\"command\":\"doSnapshot\",\"value\":\"$peer\"}" "$url/$api/core/ops/raft")
  printf '%s\n' "$answer" | grep -qE '"code": *(0|200)[,}]' ||
    fail "The node at $url has not written its Raft snapshots: $answer. Read its logs/alipay-jraft.log, and paste the block again."
)

# Demands that a node of 2.0 or 2.1 is not in the mode of 1.x. The releases before 2.0.2 do not show their mode.
has_left_1x() (
  connect_to "$1"
  case $version in
    2.0.[01]) exit 0 ;;
  esac

  metrics=$(send "$url/v1/ns/upgrade/ops/metrics?json=true")
  printf '%s\n' "$metrics" | grep -q '"upgraded": *true' ||
    fail "The node at $url has not left the mode of 1.x. Delete the empty services that it names in service.V1.not.in.V2: $metrics"
)

# Demands that a node has closed double write, or is too new to have it.
double_write_is_closed() (
  connect_to "$1"
  case $version in
    2.[01].*) send "$url/v1/ns/operator/switches" | grep -q '"doubleWriteEnabled": *false' ||
      fail "The node at $url does not show that double write is closed. Close it first." ;;
  esac
)

# Fails if a node shows that double write is closed. A node that is down must not keep you from going back.
double_write_is_open() (
  if (connect_to "$1" && send "$url/v1/ns/operator/switches") 2>/dev/null | grep -q '"doubleWriteEnabled": *false'; then
    fail "Double write is closed at $1, so the data of 1.x is out of date. Roll back from the backups."
  fi
)

# Turns double write off, and waits until all nodes know that.
close_double_write() (
  set -f
  urls=$(node_urls) || exit
  set -- $urls
  connect_to "$1"
  send -X PUT "$url/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false" >/dev/null ||
    fail "The node at $url has refused to close double write. Check ADMIN and its password, and paste the block again."
  wait_for at_all_nodes double_write_is_closed
)
