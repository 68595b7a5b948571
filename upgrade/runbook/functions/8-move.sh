# Runs a command with the new nodes in NODES.
at_new() (
  NODES=${NEW_NODES-}
  "$@"
)

# at_first_node COMMAND runs a command with the URL of the first node in NODES as its last argument.
at_first_node() (
  set -f
  urls=$(node_urls) || exit
  "$@" "$(printf '%s\n' "$urls" | sed -n 1p)"
)

# Passes if the node at a URL refuses a client without a login.
asks_for_login() (
  connect_to "$1"
  route='v1/cs/configs?dataId=absent&group=absent'
  [ "$api" = v1 ] || route='v3/client/cs/config?dataId=absent&groupName=absent'
  request -o /dev/null -w '%{http_code}' "$url/$route" | grep -q '^40[13]'
)

# Writes the settings that all new nodes share to new-server.env, once. They have new secrets, and a login if the old nodes have one.
write_new_settings() (
  enter_work
  [ ! -e new-server.env ] || exit 0
  login=false
  if at_first_node asks_for_login; then
    login=true
  fi
  [ "${ADMIN-}" = nacos ] || [ "$login${ADMIN-}" = false ] ||
    fail "Expected ADMIN=nacos. A new server has only that administrator, and the copy uses the same login at both sides."

  admin_login=false
  [ -z "${ADMIN-}" ] || admin_login=true
  umask 077
  printf '%s\n' "NACOS_AUTH_ENABLE=$login" "NACOS_AUTH_ADMIN_ENABLE=$admin_login" "NACOS_AUTH_CONSOLE_ENABLE=$admin_login" \
    "NACOS_AUTH_TOKEN=$(head -c 48 /dev/urandom | base64)" NACOS_AUTH_IDENTITY_KEY=server-identity \
    "NACOS_AUTH_IDENTITY_VALUE=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')" >|new-server.part &&
    mv -T new-server.part new-server.env || fail "Cannot write to $WORK."
)

# database_option OPTIONS NAME prints the value of an option of mysql, such as -h.
database_option() (
  set -f
  printf '%s\n' $1 | sed -n "/^$2\$/{n;p;q;}"
)

# Demands one form of NEW_DB. With any other, mysql and the new server could reach different databases.
has_plain_options() (
  printf '%s\n' "$NEW_DB" | grep -Eqx -e '-h [^ ]+ -P [0-9]+ -u [^ ]+ [^ -][^ ]*' || fail "Expected NEW_DB in the form: -h HOST -P PORT -u USER NAME"
)

# Runs a command with the new database in DB.
at_new_database() (
  has_plain_options || exit
  DB="--protocol=TCP $NEW_DB"
  export MYSQL_PWD="${NEW_MYSQL_PWD-}"
  "$@"
)

# Prints the result of a query. The session cannot write, so the old database stays as it is.
query() (
  printf '%s\n' "$1" | with_db mysql --init-command='SET SESSION TRANSACTION READ ONLY' -N -B ||
    fail "Cannot read the database of the options $DB. Check them, and the password."
)

# Prints what tells a database from all others.
database_identity() (
  query 'SELECT @@hostname, @@port, @@datadir, DATABASE()'
)

# Prints the names of the columns of a table, or nothing if the database lacks that table.
columns_of() (
  query "SELECT column_name FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = '$1'"
)

# Demands that NEW_DB is another database than DB, and has no configurations yet. It creates the tables if there are none.
prepare_new_database() (
  [ -n "${NEW_DB-}" ] || exit 0
  if require database 2>/dev/null; then
    names_verified_database
    exit
  fi

  new=$(at_new_database database_identity) && tables=$(at_new_database columns_of config_info) || exit
  if [ -n "${DB-}" ]; then
    old=$(database_identity) || exit
    [ "$old" != "$new" ] || fail "DB and NEW_DB are the same database. Create an empty database for the new servers."
  fi

  if [ -z "$tables" ]; then
    schema=${NEW-}/conf/mysql-schema.sql
    [ -f "$schema" ] || schema=${NEW-}/conf/nacos-mysql.sql
    [ -f "$schema" ] || fail "NEW_DB has no tables. Run conf/mysql-schema.sql of the new release in it, and paste the block again."
    at_new_database with_db mysql <"$schema" || fail "Cannot create the tables. Empty NEW_DB, remove the cause above, and paste the block again."
  fi
  [ "$(at_new_database query 'SELECT COUNT(*) FROM config_info')" = 0 ] ||
    fail "Expected an empty database in NEW_DB, found configurations. Check that it is not the old database."

  users=$(at_new_database query "SELECT CONCAT('''', HEX(username), ''',') FROM users") || exit
  enter_work
  mkdir -p verified && printf '%s\n' "$new" >|verified/database-identity && printf '%s\n' "$NEW_DB" >|verified/database-options &&
    printf '%s\n' "$users" >|verified/own-users || fail "Cannot write to $WORK."
  verified database
)

# Demands that NEW_DB is as it was when its database was found empty.
names_verified_database() (
  require database || exit
  [ "$NEW_DB" = "$(cat "$WORK/verified/database-options")" ] ||
    fail "NEW_DB has changed since the start. Set it as before, or remove $WORK/verified to begin again with an empty database."
)

# Saves the new database before a copy writes to it. That must be the database which was found empty.
save_new_database() (
  [ -n "${NEW_DB-}" ] || exit 0
  names_verified_database && new=$(at_new_database database_identity) || exit
  [ "$new" = "$(cat "$WORK/verified/database-identity")" ] || fail "NEW_DB is another database than at the start. Check the variables."
  at_new_database dump_current_rows
)

# Adds the storage of the new node to the draft.
set_storage() (
  [ -n "${NEW_DB-}" ] || exit 0
  names_verified_database || exit
  host=$(database_option "$NEW_DB" -h) port=$(database_option "$NEW_DB" -P) user=$(database_option "$NEW_DB" -u)

  for name in spring.datasource.platform spring.sql.init.platform nacos.plugin.datasource-dialect.type; do
    set_property "$name" mysql || exit
  done
  set_property db.num 1 && set_property db.user.0 "$user" &&
    set_property db.password.0 "$(printf '%s\n' "${NEW_MYSQL_PWD-}" | sed 's/[\\ ]/\\&/g')" &&
    set_property db.url.0 "jdbc:mysql://$host:$port/${NEW_DB##* }?characterEncoding=utf8&connectTimeout=5000&${NEW_DB_OPTIONS-}"
)

# Begins the draft with the properties of OLD, if this machine has them. It leaves out all that names the old database, the old members
# or an address, with their continued lines.
draft_without_old_systems() (
  old=${OLD-}/conf/application.properties
  [ -f "$old" ] || old=/dev/null
  names='db\.|spring\.(datasource|sql|profiles|config)\.|nacos\.plugin\.datasource|server\.(port|address)|address\.server\.'
  names="$names|nacos\\.(member|core\\.member|inetutils|server\\.(ip|main)|console\\.port|home|logs|core\\.snowflake)"
  draft_properties "$old" || exit
  LC_ALL=C sed -i -E -e ':join' -e '/^[[:space:]]*[^#[:space:]].*\\$/{N;bjoin;}' -e "/^[[:space:]]*($names)/d" "$NEW/conf/draft" ||
    fail "Cannot write to $NEW/conf."

  # A single server must not listen on more interfaces than before. Each node of a cluster has another address, unless that is loopback.
  for name in server.address nacos.inetutils.ip-address; do
    value=$(property "$old" "$name")
    case $value in
      '') continue ;;
      127.* | localhost* | ::1* | \[::1\]*) ;;
      *) [ "$name" = server.address ] && [ "${NEW_NODES#*,}" = "$NEW_NODES" ] || continue ;;
    esac
    set_property "$name" "$value" || exit
  done
)

# set_login SECRET_PROPERTY adds the settings of new-server.env to the draft.
set_login() (
  settings=$WORK/new-server.env
  [ -f "$settings" ] || fail "Expected the file $settings. Copy this folder from the machine that has made it."
  for pair in "$1=TOKEN" enabled=ENABLE admin.enabled=ADMIN_ENABLE console.enabled=CONSOLE_ENABLE server.identity.key=IDENTITY_KEY \
    server.identity.value=IDENTITY_VALUE; do
    name=${pair%=*}
    [ "$name" = "$1" ] || name=nacos.core.auth.$name
    set_property "$name" "$(property "$settings" "NACOS_AUTH_${pair#*=}")" || exit
  done
  set_property nacos.core.auth.enable.userAgentAuthWhite false
)

# Prints the port in URL.
port_of_url() (
  printf '%s\n' "${URL-}" | sed -n 's|^[a-z]*://[^/]*:\([0-9]*\)\(/.*\)\{0,1\}$|\1|p' | grep . || fail "Expected a port in URL, found ${URL-}."
)

# install_new_settings PORT_PROPERTY SECRET_PROPERTY completes the draft, and writes the properties and the members of the new node.
install_new_settings() (
  port=$(port_of_url) && set_property "$1" "$port" && set_login "$2" && set_storage || exit
  conf=$NEW/conf/application.properties
  umask 077
  { [ -e "$conf.shipped" ] || cp -p "$conf" "$conf.shipped"; } && without_empty_values "$conf.shipped" "$NEW/conf/draft" >|"$conf.part" &&
    mv -f "$conf.part" "$conf" && rm -f "$NEW/conf/draft" || fail "Cannot write to $NEW/conf. Make room, and paste the block again."

  case $NEW_NODES in
    *,*) at_new node_urls | sed 's|^[a-z]*://||; s|/.*||' >|"$NEW/conf/cluster.conf" || fail "Cannot write to $NEW/conf." ;;
  esac

  # Only the user of the node may read the secrets and the data.
  chmod go= "$NEW" && { [ -O "$NEW" ] || chown "$(stat -L -c %U "$NEW")" "$conf"; } || fail "Cannot close $NEW to other users."
)

# Starts the node in NEW unless it runs. It touches no other process.
start_beside() (
  [ -z "$(node_processes "$NEW")" ] || exit 0
  is_closed "$URL" && can_start "$NEW" || exit
  case $NEW_NODES,${NEW_DB:+database} in
    *,*,database) START= ;;
    *,*,) START='-p embedded' ;;
    *) START='-m standalone' ;;
  esac

  unset NEW_MYSQL_PWD
  run_start_script "$NEW" && await_process "$NEW" || fail "The node has not started. Read $NEW/logs/start*, and paste the block again."
)

# Passes when the node in NEW answers, or has ended.
answers_or_has_ended() (
  [ -z "$(node_processes "$NEW")" ] || connect_to "$URL"
)

# await_new_server VERSION waits until the process of NEW answers at URL.
await_new_server() (
  wait_for answers_or_has_ended && runs_version "$1" "$URL" ||
    fail "The server has not started. Read $NEW/logs/start* and $NEW/logs/nacos.log, and paste the block again."
  echo "OK: Nacos $1 answers at $URL"
)

# send_password NAME PASSWORD ARGUMENTS sends a request with a password, which the list of processes does not show.
send_password() (
  field=$(printf '%s=%s' "$1" "$2" | sed 's/["\\]/\\&/g')
  shift 2
  printf '%s\n' "data-urlencode = \"$field\"" ${token:+"header = \"Authorization: Bearer $token\""} | request -K - "$@" >/dev/null
)

# change_password USER PASSWORD URL. Nacos 3.2 takes that request only at the port of its console.
change_password() (
  connect_to "$3"
  routes=$url/v1/auth/users
  [ "$api" = v1 ] || routes="$url/v3/auth/user ${url%:*}:${CONSOLE_PORT:-8080}/v3/auth/user"
  for route in $routes; do
    send_password newPassword "$2" -X PUT --data-urlencode "username=$1" "$route" && exit
  done
  fail "The new server has not taken a password for $1. Check that name. If its console is not at port 8080, set CONSOLE_PORT."
)

# Gives the administrator of the node at a URL the password of ADMIN. Before 2.4, that account exists with a published password.
create_administrator() (
  connect_to "$1"
  [ -n "${ADMIN-}" ] && [ -z "$token" ] || exit 0
  route=v1/auth/users/admin
  [ "$api" = v1 ] || route=v3/auth/user/admin

  password=${NACOS_TCK_PASSWORD:?Set the variables.}
  case $version in
    1.* | 2.[0-3].*) NACOS_TCK_PASSWORD=nacos && change_password nacos "$password" "$1" ;;
    *) send_password password "$password" "$url/$route" || fail "The new server has not created its administrator." ;;
  esac
)

# await_new_nodes VERSION creates the administrator, and waits until each new node serves that administrator.
await_new_nodes() (
  wait_for at_new at_all_nodes runs_version "$1" && wait_for at_new at_first_node create_administrator &&
    wait_for at_new at_all_nodes can_log_in && wait_for at_new at_all_nodes is_ready
)

# set_password USER PASSWORD sets the password of a copied user at the new server.
set_password() (
  [ $# -eq 2 ] && [ -n "$2" ] || fail "Expected a user and a password, as in: set_password app 'its password'"
  at_new at_first_node change_password "$1" "$2" || exit

  ADMIN=$1 NACOS_TCK_PASSWORD=$2
  wait_for at_new at_all_nodes has_token && echo "OK: $1 can log in"
)

# Passes if ADMIN gets a token at a URL, or if that node asks for no login.
has_token() (
  connect_to "$1"
  [ -n "$token" ] || ! asks_for_login "$1" || fail "$ADMIN cannot log in at $url."
)

# copy_snapshot [OPTIONS] copies what has changed since the last copy. The options are for snapshot restore.
copy_snapshot() (
  enter_work
  WORK=$PWD
  file=copy-$(date +%Y%m%d-%H%M%S.%N)
  save_snapshot "$file.yaml" || exit

  umask 077
  { tck snapshot restore "$file.yaml" --target "$NEW_NODES" --catch-up --apply "$@"; echo $? >"$file.exit"; } | tee "$file.txt"
  code=$(cat "$file.exit") && rm -f "$file.exit"
  case $code in
    0 | 2) uses_new_database "$file.yaml" || exit ;;
  esac
  copy_passwords "$(sed -n 's|^  \(/.*accounts-.*\.sql\)$|\1|p' "$file.txt")" || exit
  case $code,${UNREAD-} in
    0,* | 2,accept) ;;
    *) fail "The copy is not complete. Do what the lines above say, and paste the block again. It passes further options to snapshot restore." ;;
  esac
)

# uses_new_database SNAPSHOT demands that a copy of that file has arrived in NEW_DB, which was empty.
uses_new_database() (
  [ -n "${NEW_DB-}" ] && grep -q '^configs:' "$1" || exit 0
  count=$(at_new_database query 'SELECT COUNT(*) FROM config_info') || exit
  [ "$count" -gt 0 ] ||
    fail "No configuration has arrived in NEW_DB, so the new servers use another storage. Stop them at once, correct their settings," \
      "and paste the block again."
)

# Runs the SQL file of a restore in the new database. The users that this database had before the first copy keep their passwords.
copy_passwords() (
  [ -n "$1" ] && [ -n "${NEW_DB-}" ] || exit 0
  own=$(tr -d '\n' <"$WORK/verified/own-users")$(printf %s "$ADMIN" | od -An -tx1 | tr -d ' \n' | tr a-f A-F | sed "s/.*/'&',/")
  sed "/^UPDATE /s/;\$/ AND HEX(username) NOT IN ($own'');/" "$1" | at_new_database with_db mysql ||
    fail "The passwords are not copied. Remove the cause above, and paste the block again."
  rm -f "$1"
  echo "OK: this command has run that file, so the copied users have their passwords"
)

# Passes if both sides have a database.
has_two_databases() (
  [ -n "${DB-}" ] && [ -n "${NEW_DB-}" ]
)

# copy_history NEW_VERSION adds the rows of the history that have not been copied yet. Nacos 3 calls the default namespace public.
copy_history() (
  has_two_databases || exit 0
  enter_work
  first=$(cat verified/history 2>/dev/null)
  last=$(query 'SELECT IFNULL(MAX(nid), 0) FROM his_config_info') && old=$(columns_of his_config_info) &&
    new=$(at_new_database columns_of his_config_info) || exit

  # The id of a configuration is another one in the new database.
  names=id values="'0'"
  for name in $new; do
    value=$name
    printf '%s\n' "$old" | grep -qxF "$name" || value=
    case $name,$value,$1 in
      id,* | nid,*) continue ;;
      tenant_id,*,3.*) value="IF(tenant_id = '', 'public', tenant_id)" ;;
      encrypted_data_key,,*) value="''" ;;
      *,,*) continue ;;
    esac
    names="$names, $name"
    values="$values, IFNULL(CONCAT('CONVERT(X''', HEX(CAST($value AS CHAR)), ''' USING utf8mb4)'), 'NULL')"
  done

  umask 077
  trap 'rm -f history.part' EXIT
  query "SELECT CONCAT('INSERT INTO his_config_info ($names) VALUES (', CONCAT_WS(',', $values), ');')
    FROM his_config_info WHERE nid > ${first:-0} AND nid <= $last ORDER BY nid" >|history.part || exit
  { echo 'START TRANSACTION;' && cat history.part && echo 'COMMIT;'; } | at_new_database with_db mysql && echo "$last" >|verified/history ||
    fail "The history is not copied. Remove the cause above, and paste the block again."
  echo "OK: rows of the history that were copied now: $(grep -c '^' history.part)"
)

# tag_rows VERSION COLUMN prints a line for each release for a tag: its names in hexadecimal, and a column.
tag_rows() (
  case $1 in
    1.* | 2.[0-4].*) tag=tag_id rows=config_info_tag ;;
    *) tag='SUBSTRING(gray_name, 5)' rows="config_info_gray WHERE LEFT(gray_name, 4) = 'tag_'" ;;
  esac
  query "SELECT CONCAT_WS(':', HEX(data_id), HEX(group_id), HEX(IF(tenant_id = 'public', '', tenant_id)), HEX($tag), $2) FROM $rows"
)

# Publishes the releases for a tag on the input at the node with a URL.
publish_tags() (
  connect_to "$1" </dev/null
  route=v1/cs/configs
  [ "$api" = v1 ] || route=v3/admin/cs/config

  umask 077
  trap 'rm -f "$WORK/tag.part"' EXIT
  sed -E 's/[0-9A-F]{2}/%&/g' | while IFS=: read -r id group tenant tag content; do
    printf %s "dataId=$id&group=$group&groupName=$group&tenant=$tenant&namespaceId=$tenant&tag=$tag&content=$content" >|"$WORK/tag.part" &&
      send --data-binary "@$WORK/tag.part" "$url/$route" >/dev/null ||
      fail "The new server has refused the release of $id for the tag $tag. Read its logs, and paste the block again."
  done
)

# has_same_tags OLD_VERSION NEW_VERSION demands that both databases have the same releases for a tag.
has_same_tags() (
  old=$(tag_rows "$1" 'MD5(content)') && new=$(at_new_database tag_rows "$2" 'MD5(content)') || exit
  [ "$(printf '%s\n' "$old" | sort)" = "$(printf '%s\n' "$new" | sort)" ] ||
    fail "The two databases have other releases for a tag. If you have deleted one at the old server, delete it at the new server too."
)

# copy_tags OLD_VERSION NEW_VERSION publishes the releases for a tag that differ at the new server, and compares them.
copy_tags() (
  has_two_databases || exit 0
  enter_work
  WORK=$PWD
  umask 077
  trap 'rm -f tags-old.part tags-new.part' EXIT
  tag_rows "$1" 'HEX(content)' >|tags-old.part && at_new_database tag_rows "$2" 'HEX(content)' >|tags-new.part || exit

  awk 'FILENAME == "tags-new.part" { is_there[$0] = 1; next } $0 in is_there { next } { print }' tags-new.part tags-old.part |
    at_new at_first_node publish_tags && has_same_tags "$1" "$2" && echo "OK: releases for a tag at both sides: $(grep -c '^' tags-old.part)"
)

# if_only_tags NAME ROWS OLD_VERSION prints a flag for upgrade cutover if all such rows are releases for a tag, which copy_tags has compared.
if_only_tags() (
  has_two_databases && count=$(query "SELECT COUNT(*) FROM $2") || exit 0
  [ "$count" != "$(tag_rows "$3" 0 | grep -c '^')" ] || echo "--accept-loss=$1"
)

# Prints the flag with which upgrade cutover verifies the old database, and counts in it. The password comes from MYSQL_PWD.
old_database_flag() (
  [ -n "${DB-}" ] || exit 0
  port=$(database_option "$DB" -P)
  echo "--mysql=$(database_option "$DB" -u)@tcp($(database_option "$DB" -h):${port:-3306})/${DB##* }?tls=preferred"
)

# ask_for_cutover [OPTIONS] asks whether the old nodes can stop. It asks again while the new nodes have yet to check an instance.
ask_for_cutover() (
  database=$(old_database_flag)
  for _ in 1 2 3 4 5 6; do
    answer=$(tck upgrade cutover "$NODES" "$NEW_NODES" ${database:+"$database"} "$@")
    code=$?
    printf '%s\n' "$answer" | grep -qF 'failed health checks' || break
    sleep 5
  done

  printf '%s\n' "$answer"
  [ "$code" -eq 0 ] ||
    fail "Keep the old nodes running. Do what the lines \"to do\" say, and paste the block again. Flags such as --accept-loss go behind its command."
  echo "OK: you can stop the old nodes"
)
