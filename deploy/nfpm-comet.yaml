# The deb and the rpm of the CometBFT engine. The package juno has the user and the manual.
name: juno-comet
arch: ${ARCH}
platform: linux
version: ${VERSION}
version_schema: none
section: database
priority: optional
maintainer: Juno maintainers <maintainers@juno.invalid>
description: |
  Juno nodes on the CometBFT consensus engine
  Runs the nodes of a Juno ledger whose commands CometBFT orders.
license: Apache-2.0
depends: [juno]
contents:
  - { src: bin/juno-comet, dst: /usr/bin/juno-comet }
  - { src: dist/share/juno-comet@.service, dst: /usr/lib/systemd/system/juno-comet@.service }
  - { src: dist/share/juno-comet.1.gz, dst: /usr/share/man/man1/juno-comet.1.gz }
  - { src: dist/share/juno-comet.notices, dst: /usr/share/doc/juno-comet/THIRD_PARTY_NOTICES }
  - { src: LICENSE, dst: /usr/share/doc/juno-comet/LICENSE }
  - { src: LICENSE, dst: /usr/share/doc/juno-comet/copyright }
scripts:
  postinstall: deploy/debian/postinstall.sh
