#!/bin/bash
# The subcommands of kubectl that the manual uses, for pods that are processes. A Secret is the
# directory secrets/NAME, and pods/POD/CONTAINER.sh runs a command in a container.
kubectl() {
	case "$1 $2" in
	'create secret')
		if [ "${6-}" = --dry-run=client ]; then
			echo "${5#--from-file=} secrets/$4"
		else
			mkdir "secrets/$4" && cp "${5#--from-file=}" "secrets/$4"
		fi
		;;
	'replace -f') xargs cp ;;
	'delete secret') rm -r "secrets/$3" ;;
	'wait pod/'*) test -d "pods/${2#pod/}" ;;
	'exec -i') bash "pods/$3/$5.sh" "${@:7}" ;;
	'exec '*) bash "pods/$2/$4.sh" "${@:6}" </dev/null ;;
	*) echo "unexpected: kubectl $*" >&2 && return 1 ;;
	esac
}
