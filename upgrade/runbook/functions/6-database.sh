# Runs a client of MySQL with the options in DB.
with_db() (
  [ -n "${DB-}" ] || fail "DB is empty. Set the variables."
  program=$1
  shift
  set -f
  "$program" $DB --default-character-set=utf8mb4 "$@"
)

# Demands that a file ends with the line that mysqldump writes last.
is_whole_dump() (
  tail -n 1 "$1" | grep -q '^-- Dump completed' || fail "$1 is no complete dump."
)

# Demands a complete dump of the tables of Nacos, from the database that DB names.
check_dump() (
  enter_work
  is_whole_dump "$1" || exit
  grep -aq '^CREATE TABLE .config_info. ' "$1" || fail "$1 lacks the table config_info. DB must name the database of Nacos."

  name=$(with_db mysql -N -e 'SELECT DATABASE()') || fail "Cannot use the database. Check DB and MYSQL_PWD."
  [ "$(LC_ALL=C sed -n '1,9s/^-- Host: .* Database: //p' "$1")" = "$name" ] || fail "$1 is no dump of the database $name. Check DB."
)

# print_dump [OPTIONS] needs no right outside the database. With GTIDs, a plain dump of MySQL needs RELOAD, and cannot be loaded into
# the same server.
print_dump() (
  options=$(mysqldump --help | grep -oE -e '--(set-gtid-purged|column-statistics)' | sort -u | sed 's/$/=OFF/')
  with_db mysqldump --single-transaction --no-tablespaces --add-drop-table --comments $options "$@"
)

# dump_database FILE CHECK writes a dump, which gets its name only when it has passed the check.
dump_database() (
  enter_work
  WORK=$PWD
  [ ! -e "$1" ] || fail "$WORK/$1 exists, and is never overwritten. If it is from this attempt, go on. Otherwise move it away."
  rm -f "$1.part"
  umask 077
  print_dump >"$1.part" &&
    "$2" "$1.part" && sync "$1.part" && mv -T "$1.part" "$1" && exit
  rm -f "$1.part"
  fail "The dump has failed. Remove the cause above, and paste the block again."
)

# Saves the database before a block overwrites or deletes rows.
dump_current_rows() (
  file=replaced-$(date +%Y%m%d-%H%M%S.%N).sql
  dump_database "$file" is_whole_dump && echo "The current rows are saved in $WORK/$file"
)

# apply_schema STEP COUNT runs the statements of a step in schema.sql. It accepts what exists already, so it can be repeated.
apply_schema() (
  enter_work
  statements=$(sed -n "/^-- Step $1:/,/^-- End of step $1\$/p" schema.sql | grep -v '^--')
  [ "$(printf '%s\n' "$statements" | grep -c ';$')" -eq "$2" ] ||
    fail "Expected $2 statements for step $1 in $WORK/schema.sql. Put the file of this rehearsal there."

  printf '%s\n' "$statements" | while IFS= read -r statement; do
    # A duplicate row (1062) shows that an INSERT has run before, but that a unique key has not been added.
    repeated='50|60|61'
    [ "${statement#INSERT}" = "$statement" ] || repeated=62
    problem=$(printf '%s\n' "$statement" | with_db mysql 2>&1) ||
      printf '%s\n' "$problem" | grep -qE "ERROR 10($repeated) " ||
      fail "$problem - Remove the cause, and paste the block again. The statement was: $statement"
  done
)

# check_tables OLD_VERSION NEW_VERSION STEP repeats the check of the plan on a new dump of the schema.
check_tables() (
  require "$3" 2>/dev/null && exit
  dump=$(mktemp) || fail "Cannot write to ${TMPDIR:-/tmp}. Export TMPDIR."
  trap 'rm -f "$dump"' EXIT
  print_dump --no-data >|"$dump" ||
    fail "Cannot dump the tables. Check DB and MYSQL_PWD. For another database than MySQL, compare the tables yourself, and enter: verified $3"
  nacos-tck upgrade check --from "$1" --to "$2" --recheck --schema "$dump" ||
    fail "The database is not ready for Nacos $2. Run the statements above, and paste the block again. To accept that, enter: verified $3"
)

# is_away_from_database FILE passes on a machine that has not made that dump, and so may not reach the database.
is_away_from_database() (
  [ ! -e "$WORK/$1" ] || ! command -v mysqldump >/dev/null
)

# load_dump FILE STEP replaces the tables with a dump, once.
load_dump() (
  enter_work
  WORK=$PWD
  [ ! -e "verified/$2" ] || fail "$1 has been loaded. Go on with the next block."
  check_dump "$1" && dump_current_rows || exit
  with_db mysql <"$1" || fail "$1 has not been loaded completely. Start no node. Remove the cause above, and paste the block again."
  verified "$2"
)

# delete_copies TABLE COLUMNS deletes the rows of the tenant public which equal a row of the default namespace in these columns.
# Nacos 3 marks one row of each pair with its own author. A pair without that mark is yours, and clients of 2.2 may read it.
delete_copies() (
  with_db mysql -e "DELETE p FROM $1 p JOIN $1 d USING ($2)
    WHERE p.tenant_id = 'public' AND d.tenant_id = '' AND 'nacos_namespace_migrate' IN (p.src_user, d.src_user)" ||
    fail "The copies in $1 have not been deleted. Remove the cause above, and paste the block again."
)
