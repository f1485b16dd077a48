#!/bin/sh
# Rebuilds zoneinfo.tar.gz from the file tzdata.zi of a release of the IANA time zone database
# (https://www.iana.org/time-zones, public domain). Needs zic and GNU tar.
# Usage: refresh-zones.sh PATH/tzdata.zi
set -eu
zones=$(mktemp -d)
trap 'rm -rf "$zones"' EXIT
# The fat form lists the transitions until 2037, which are faster to search than a rule.
zic -b fat -d "$zones" "$1"
rm -f "$zones/Factory"
sed -n '1s/^# version //p' "$1" >"$zones/+VERSION"
tar --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner --mode=644 -C "$zones" -cf - . |
	gzip -9n >"$(dirname "$0")/zoneinfo.tar.gz"
