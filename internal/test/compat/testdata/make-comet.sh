#!/bin/bash
# make-comet.sh JUNO JUNO-COMET DIR: adds a chain of four validators to the fixtures in DIR.
# It uses the loopback ports 24601 to 24608, which TestReleasedChains of juno-comet replaces.
set -euo pipefail
juno=$(realpath "$1"); comet=$(realpath "$2"); out=$(realpath "$3")
work=$(mktemp -d); cd "$work"
trap 'jobs -p | xargs -r kill; wait; rm -rf "$work"' EXIT
pay() { "$juno" shell --connect books --as bank -c "many test:$1 transfer(cash->sink, 1 XXX)"; }

"$juno" init books --nodes 4 --clients bank --listen 127.0.0.1:24601
"$comet" init books --apart 4
for n in 1 2 3 4; do "$comet" start books/node$n &>node$n.log & done
"$juno" status --connect books --wait 2m
"$juno" shell --connect books --as bank -c 'Open "cash" floor none' -c 'Open "sink"' \
	-c 'Post ref "held" pending debit "cash" 7 XXX, credit "sink" 7 XXX'
pay 20
"$juno" status --connect books --wait 2m
# Node 4 has to recover from a crash, and to fetch blocks that the release has stored.
kill -KILL $!
pay 10
jobs -pr | xargs kill; wait
"$juno" snapshot create books/node1
rm -f books/node*/socket
tar --owner=0 --group=0 --sparse -czf "$out/comet.tar.gz" books
