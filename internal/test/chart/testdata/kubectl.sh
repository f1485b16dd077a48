#!/bin/bash
# The subcommands of kubectl that the manual uses, for pods that are processes. A Secret is the
# directory secrets/NAME, and pods/POD/CONTAINER.sh runs a command in a container.
kubectl() {
	case "$1 $2" in
	'create secret') mkdir "secrets/$4" && cp "${5#--from-file=}" "secrets/$4" ;;
	'delete secret') rm -r "secrets/$3" ;;
	'wait pod/'*) test -d "pods/${2#pod/}" ;;
	'exec -i') bash "pods/$3/$5.sh" "${@:7}" ;;
	'exec '*) bash "pods/$2/$4.sh" "${@:6}" </dev/null ;;
	*) echo "unexpected: kubectl $*" >&2 && return 1 ;;
	esac
}
