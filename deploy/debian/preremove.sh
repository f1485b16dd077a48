#!/bin/sh
# Python, run as root, writes a cache beside the manual's scripts, which would keep their folders.
set -e
rm -rf "${DPKG_ROOT-}/usr/share/doc/juno/clients/python/__pycache__"
