# Replaces the functions that need an engine or a server. A node is a folder with its data, and with the file "running" or "stopped",
# which has its image. The data has a line for each start, and the Raft log has the image that wrote it.
node() { echo "$WORK/nodes/$NODE"; }
running_image() { cat "$(node)/running" 2>/dev/null || :; }
stop_container() { [ ! -e "$(node)/running" ] || mv "$(node)/running" "$(node)/stopped"; }
read_data() { [ "$FULL" != "$NODE" ] && tar -C "$(node)" -cf "$1" data; }
put_data() (
  cd "$(node)" && rm -rf data && tar -xf "$WORK/$1" && echo "$2" >stopped && cd data && rm -rf -- $3
)
keep_data() { put_data "$@"; }
start_container() (
  cd "$(node)" && [ ! -e running ] || exit 0
  [ "$BROKEN" != "$NODE" ] || exit 1
  mv stopped running && mkdir -p data/protocol/raft/group/log && cat running >>data/history && cat running >>data/protocol/raft/group/log/writers
)
at_all_nodes() { [ "$1" != is_healthy_member ] || [ -z "$(find "$WORK/nodes" -name stopped)" ]; }
try_image() { [ "$TRIAL" != fails ] || (fail "The trial has not started."); }
check_settings() { [ "$SETTINGS" != wrong ] || (fail "The new node has the problems above."); }
is_held() { false; }
for name in check_platform has_tck in_node keeps_data define_node prepare_cluster node_log repair_container resume_rollouts tck \
  try_raft_snapshots check_plan save_probes; do
  eval "$name() { :; }"
done
save_snapshot() { :; }
