#!/bin/bash
# Stands in for the official script. Like that script, it splits the options of Java into words, and does not wait for the node.
BASE_DIR=$(cd $(dirname $0)/..; pwd)
[ "$*" != "-m standalone" ] || JAVA_OPT="${JAVA_OPT} -Dnacos.standalone=true"
JAVA_OPT="${JAVA_OPT} ${CUSTOM_NACOS_MEMORY:--Xmx2g} -jar ${BASE_DIR}/target/nacos-server.jar"
mkdir -p ${BASE_DIR}/logs
nohup "$STAND_IN" ${JAVA_OPT} nacos.nacos >> ${BASE_DIR}/logs/start.out 2>&1 &
