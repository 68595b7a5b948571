# property FILE NAME prints the value in the last line with that name, which is the line that counts.
property() (
  LC_ALL=C awk -v name="$2" '
    { sub(/\r$/, ""); sub(/^[ \t]+/, "") }
    index($0, name) == 1 {
      rest = substr($0, length(name) + 1)
      if (sub(/^([ \t]*[=:]|[ \t])[ \t]*/, "", rest)) value = rest
    }
    END { print value }' "$1"
)

# new_property NAME prints the value in the properties of NEW, or in the last profile that they activate and that has a value.
new_property() (
  value=$(property "$NEW/conf/application.properties" "$1")
  for profile in $(property "$NEW/conf/application.properties" spring.profiles.active | tr , ' '); do
    found=$(property "$NEW/conf/application-$profile.properties" "$1" 2>/dev/null)
    value=${found:-$value}
  done
  printf '%s\n' "$value"
)

# draft_properties [FILE] begins a draft with the properties of OLD, or of one of its profiles.
draft_properties() (
  rm -f "${NEW:?}/conf/draft"
  umask 077
  LC_ALL=C sed 's/\r$//; s/\r/\n/g' "${1:-$OLD/conf/application.properties}" >"$NEW/conf/draft" &&
    printf '\n\n' >>"$NEW/conf/draft" || fail "Cannot write to $NEW/conf."
)

# set_property NAME VALUE adds a line to the draft.
set_property() (
  printf '%s=%s\n' "$1" "$2" >>"${NEW:?}/conf/draft" || fail "Cannot write to $NEW/conf."
)

# copy_property OLD_NAME NEW_NAME also sets a value of the draft under its new name, unless you have set that name yourself.
copy_property() (
  [ -z "$(property "${OLD-}/conf/application.properties" "$2" 2>/dev/null)" ] || exit 0
  [ -z "${drafted_profile-}" ] || [ -z "$(property "$drafted_profile" "$2")" ] || exit 0
  value=$(property "$NEW/conf/draft" "$1") || exit
  [ -z "$value" ] || set_property "$2" "$value"
)

# move_property OLD_NAME NEW_NAME also removes the old name.
move_property() (
  copy_property "$1" "$2" || exit
  LC_ALL=C sed -i -E "/^[[:space:]]*$1[[:space:]=:]/d" "$NEW/conf/draft" || fail "Cannot write to $NEW/conf."
)

# Prints some files without the empty values that stop a start.
without_empty_values() (
  LC_ALL=C sed -E '/^[[:space:]]*(server\.tomcat\.basedir|nacos\.(core|plugin)\.auth\.[^=]*)[[:space:]]*=[[:space:]]*$/d' "$@"
)

# copy_permissions FROM TO gives a file the group and the permissions of another file. No other group gets the rights of that group.
copy_permissions() (
  if chgrp --reference="$1" "$2" 2>/dev/null; then
    chmod --reference="$1" "$2"
  else
    chmod --reference="$1" "$2" && chmod g=o "$2"
  fi
)

# Writes the shipped properties and then the draft to application.properties. The file gets the permissions of the old one.
install_properties() (
  conf=${NEW:?}/conf/application.properties
  rm -f "$conf.part"
  umask 077
  { [ -e "$conf.shipped" ] || { cp -p "$conf" "$conf.part" && mv -f "$conf.part" "$conf.shipped"; }; } &&
    without_empty_values "$conf.shipped" "$NEW/conf/draft" >"$conf.part" &&
    copy_permissions "$OLD/conf/application.properties" "$conf.part" &&
    mv -f "$conf.part" "$conf" && rm -f "$NEW/conf/draft" || fail "Cannot write to $NEW/conf. Make room, and paste the block again."
)

# copy_profiles [RENAME] copies the files that Spring reads besides application.properties, unless you have put them into NEW.
# A file of properties goes through a draft, and through the function that renames them.
copy_profiles() (
  set +f
  for file in "$OLD"/conf/application-*.properties "$OLD"/conf/application*.yml "$OLD"/conf/application*.yaml; do
    copy=${NEW:?}/conf/${file##*/}
    [ -f "$file" ] && [ ! -e "$copy" ] || continue
    rm -f "$copy.part"
    umask 077
    drafted_profile=$file
    case $file in
      *.properties) draft_properties "$file" && "${1:-true}" && without_empty_values "$NEW/conf/draft" && rm -f "$NEW/conf/draft" ;;
      *) cat "$file" ;;
    esac >"$copy.part" && copy_permissions "$file" "$copy.part" && mv -f "$copy.part" "$copy" || fail "Cannot write to $NEW/conf."
  done
)

# Copies the list of members, if the node has one.
copy_members() (
  [ ! -e "$OLD/conf/cluster.conf" ] || cat "$OLD/conf/cluster.conf" >|"${NEW:?}/conf/cluster.conf" || fail "Cannot write to $NEW/conf."
)

# is_not_published NAME VALUE PLACE refuses the secrets that are in the files of Nacos, where anybody can read them.
is_not_published() (
  case $1=$2 in
    *=SecretKey0123456789* | *=VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg* | *=U2VjcmV0S2V5MDEyMzQ1Njc4* | \
      *.value=security | *.value=example | *_VALUE=security | *_VALUE=example)
      [ "${PUBLISHED_SECRETS-}" = keep ] ||
        fail "$1 has a published value in $3, with which anybody can act as an administrator. Set your own value as" \
          "described above. To keep the value for now, enter PUBLISHED_SECRETS=keep. Then paste the block again."
      echo "WARNING: $1 has a published value. Change it after the upgrade."
      ;;
  esac
)

# Demands a token secret with some name and a server identity, and refuses published values. It prints a checksum of the three values.
check_secrets() (
  conf=$NEW/conf/application.properties
  values=
  for name in "$1" nacos.core.auth.server.identity.key nacos.core.auth.server.identity.value; do
    value=$(new_property "$name")
    [ -n "$value" ] || fail "$name has no value. Add it at the end of $conf, the same on every node, and paste the block again."
    values=$values:$value
    [ "$name" != "$1" ] || [ ${#value} -ge 43 ] || fail "$name has fewer than 32 bytes in Base64 in $conf. Set a longer value."
    is_not_published "$name" "$value" "$conf" || exit
  done
  echo "This checksum must be the same on every node: $(printf %s "$values" | sha256sum | cut -c 1-8)"
)

# Demands that the later blocks can use the API for administrators of Nacos 3.
check_admin_login() (
  [ -n "${ADMIN-}" ] || [ "$(new_property nacos.core.auth.admin.enabled)" = false ] ||
    fail "The new node will ask administrators to log in. Set ADMIN and NACOS_TCK_PASSWORD, or turn that login off as described above."
)
