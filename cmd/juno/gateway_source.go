package main

import (
	"context"

	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/internal/serve"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
)

// gatewayToSource serves a directory, a cluster, an export or an archive. far is true if the path
// was given with --connect.
func gatewayToSource(
	ctx context.Context, c cli.Console, from *source, far bool, o serve.Options,
	archive *archiver.Flags,
) error {
	if from.isPacked() && !far {
		if o.SignAs != "" || archive.Enabled() {
			return cli.Usagef("%s, which is served only for reading: leave out --sign-as and "+
				"--archive", from.describe())
		}
		o.Packed = "export"
		if salvage.KindOf(from.path) == salvage.Archive {
			// An archive goes on growing, and its primary may revoke tokens there.
			o.Packed, o.Source = "archive", from.path
		}
		return from.withReader(ctx, c, func(ledger *node.Ledger) error {
			served := backend.NewLocal(ledger)
			served.Passive = o.Source != ""
			ports, err := serve.Start(served, o)
			if err != nil {
				return err
			}
			return runPorts(ctx, c, ports, "ledger "+ledger.Directory().Genesis.ID().Short())
		})
	}
	return from.withDirectory(ctx, c, func(dir string) error {
		if !far && !backend.IsClientDirectory(dir) {
			return gatewayToDirectory(ctx, c, dir, o, archive)
		}
		if archive.Enabled() {
			return cli.Usagef("a gateway to a cluster has no log to archive: give --archive " +
				"to juno server")
		}
		return gatewayToCluster(ctx, c, dir, o)
	})
}
