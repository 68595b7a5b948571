# is_release FOLDER VERSION demands an unpacked release.
is_release() (
  [ -f "$1/bin/startup.sh" ] && [ -f "$1/conf/application.properties" ] && [ -f "$1/target/nacos-server.jar" ] ||
    fail "Expected Nacos $2 in \"$1\", with the folders bin, conf and target. Check OLD and NEW."
  tail -c 1000000 "$1/target/nacos-server.jar" | jar_has_version "$2" "$1"
)

# jar_has_version VERSION PLACE reads the version from the names of the libraries, in the end of a jar on the input.
jar_has_version() (
  found=$(LC_ALL=C grep -aoE 'lib/nacos-config-[0-9][-.0-9A-Za-z]*\.jar' | sed -n '1s/^lib.nacos-config-\(.*\)\.jar$/\1/p')
  [ -z "$found" ] || is_version "$(release_name "$found")" "$1" ||
    fail "Expected Nacos $1 in $2, found $found. Set OLD and NEW for this step."
)

# check_folders OLD_VERSION NEW_VERSION demands two separate folders with these releases.
check_folders() (
  [ -n "${OLD-}" ] && [ -n "${NEW-}" ] && [ -n "${URL-}" ] || fail "OLD, NEW or URL is empty. Set the variables."
  [ -d "$OLD" ] && [ -d "$NEW" ] || fail "Expected two folders in OLD and NEW, found $OLD and $NEW."

  old=$(readlink -f "$OLD")/
  new=$(readlink -f "$NEW")/
  [ "${old#"$new"}" = "$old" ] && [ "${new#"$old"}" = "$new" ] ||
    fail "OLD and NEW are the same folder, or one is in the other. Unpack the new release beside the old one."
  is_release "$OLD" "$1" && is_release "$NEW" "$2"
)

# Demands a path that the start script survives. The official script splits the options of Java, which have the path, into words.
can_start() (
  path=$(cd "$1" >/dev/null && pwd) || exit
  case $path in
    *[[:space:]*?,:[]*)
      if grep -q 'JAVA_OPT=.*-jar' "$1/bin/startup.sh"; then
        fail "bin/startup.sh cannot start a node in \"$path\", which has a space or one of * ? , : [." \
          "Make a symbolic link with a plain path to that folder, and put the link into OLD or NEW."
      fi
      ;;
  esac
)

# Demands the programs that stop, copy and start a node, and Java in some version or a later one.
has_programs() (
  for program in awk bash curl diff setsid timeout; do
    command -v "$program" >/dev/null || fail "The program $program is missing. Install it."
  done
  [ -O "$NEW" ] || command -v runuser >/dev/null || fail "The node runs as another user, and runuser is missing. Work as that user."

  found=$("${JAVA_HOME:+$JAVA_HOME/bin/}java" -version 2>&1 | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p')
  [ "${found:-0}" -ge "$1" ] || fail "Expected Java $1 or later, found ${found:-none}. Export JAVA_HOME."
)

# Gives NEW to the user of the old process, so that the new node runs as that user too.
adopt_user() (
  process=$(the_process "$OLD") || exit
  user=$(awk '/^Uid:/ { print $2 }' "/proc/$process/status")
  chown -R "$user" "${NEW:?}/." || fail "Cannot give $NEW to the user $user. Work as root."
)

# close_like FROM TO closes a folder to the users who cannot enter another folder, or a folder on the way to it. Nacos lets everybody
# read its files, so a closed folder is often all that protects the passwords in them.
close_like() (
  [ -d "$1" ] || exit 0
  folder=$(readlink -f "$1")
  mkdir -p "$2" && group=$(stat -L -c %g "$2") || fail "Cannot make $2."
  while [ -n "$folder" ]; do
    case $(stat -c '%A %g' "$folder") in
      *[xt]\ *) ;;
      ??????[xs]???\ "$group") chmod o= "$2" ;;
      *) chmod go= "$2" ;;
    esac || fail "Cannot close $2 to other users, as $folder is. Work as its owner, or as root."
    folder=${folder%/*}
  done
)

# Closes NEW, its settings and its logs like those of OLD. The logs quote configurations.
close_new() (
  for folder in . conf logs; do
    close_like "${OLD:?}/$folder" "${NEW:?}/$folder" || exit
  done
)

# Demands that no node has run in NEW. The Raft logs of two attempts must not mix.
is_unused() (
  [ ! -e "$NEW/data" ] && [ ! -L "$NEW/data" ] && [ -z "$(node_processes "$NEW")" ] ||
    fail "A node has run in $NEW, or has got its data. Check NEW, or unpack the release to an empty folder."
)

# has_room FROM TO demands room for a copy of the data, and 100 MB for logs.
has_room() (
  [ -d "$1/data" ] || fail "Expected the data of the node in $1/data. Check OLD and NEW."
  needed=$(du -skL "$1/data" 2>/dev/null | awk '{ print $1 + 102400 }')
  free=$(df -Pk "$2" | awk 'NR == 2 { print $4 }')
  [ "${free:-0}" -ge "${needed:-1}" ] || fail "Expected $needed KB of room in $2, found $free KB. Make room, and paste the block again."
)

# copy_verified FROM TO [LEFT OUT] copies a folder and compares the copy. It follows links, so that the copy shares no file with
# the original. Then it removes the paths of some patterns from the copy.
copy_verified() (
  rm -rf "${2:?}"
  if cp -RLp "$1" "$2" && close_like "$1" "$2" && diff -r "$1" "$2"; then
    [ -z "${3-}" ] || (cd "$2" >/dev/null && rm -rf -- $3)
  else
    rm -rf "$2"
    fail "Could not copy $1, which is unchanged. Remove the cause above, such as a full disk, and paste the block again."
  fi
)

# copy_data [LEFT OUT] gives NEW a copy of the data of the stopped node, once.
copy_data() (
  [ ! -e "$NEW/verified/copied" ] || [ ! -d "$NEW/data" ] || exit 0
  is_stopped && is_unused && copy_verified "$OLD/data" "$NEW/data.part" "${1-}" && verified_on_node copied || exit
  mv -T "$NEW/data.part" "$NEW/data" || fail "Cannot rename $NEW/data.part."
)

# Renames a folder, if it exists, to a name with the time.
set_aside() (
  [ -e "$1" ] || exit 0
  name=$1.$(date +%Y%m%d-%H%M%S.%N)
  mv -T "$1" "$name" || fail "Cannot rename $1."
  echo "$1 is now $name"
)

# return_data [LEFT OUT] gives OLD a copy of the data of the stopped new node, once. The data of OLD becomes data.before.
return_data() (
  is_stopped || exit
  [ -e "$NEW/verified/copied" ] && [ -d "$NEW/data" ] || exit 0
  if [ ! -e "$NEW/verified/returning" ]; then
    copy_verified "$NEW/data" "$OLD/data.part" "${1-}" && set_aside "$OLD/data.before" && verified_on_node returning || exit
  fi

  [ -e "$OLD/data.before" ] || mv -T "$OLD/data" "$OLD/data.before" || fail "Cannot rename $OLD/data."
  [ -e "$OLD/data" ] || mv -T "$OLD/data.part" "$OLD/data" || fail "Cannot rename $OLD/data.part."
)

# Gives the stopped node in OLD the data that it had before the upgrade, if return_data has replaced that data.
restore_data() (
  is_stopped || exit
  rm -f "$NEW/verified/copied" || exit
  [ -e "$NEW/verified/returning" ] && [ -e "$OLD/data.before" ] || exit 0
  set_aside "$OLD/data" && mv -T "$OLD/data.before" "$OLD/data" || fail "Cannot rename $OLD/data.before to $OLD/data."
)

# Keeps the blocks of the upgrade from using NEW again.
abandon_new() (
  rm -f "${NEW:?}/verified/may-be-replaced" "$NEW/verified/replaced" || fail "Cannot write to $NEW."
)

# Lets the node in NEW write its Raft snapshots if it is well enough. Otherwise the node will get the latest changes from the others.
try_raft_snapshot() (
  [ -z "$(node_processes "$NEW")" ] || write_raft_snapshot "$URL" 2>/dev/null || echo "WARNING: the node has written no Raft snapshot."
)

# Demands room for the data of NEW in OLD, unless there is nothing to copy.
can_return() (
  [ ! -d "$NEW/data" ] || [ -e "$NEW/verified/returning" ] || has_room "$NEW" "$OLD"
)
