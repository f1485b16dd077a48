package catalog

import (
	"context"

	"juno"
	"juno/db/sql"
	"juno/internal/sql/types"
)

var errLedger error = types.Unsupported("reading the ledger in a query of the catalog")

// noLedger is the source of the catalog's engine: a ledger without entries or tables.
type noLedger struct{}

// ServesCatalog makes the engine know the relations of the catalog.
func (noLedger) ServesCatalog() {}

// Head implements sql.Source.
func (noLedger) Head() juno.Head { return juno.Head{} }

// HeadAt implements sql.Source.
func (noLedger) HeadAt(juno.Index) (juno.Head, error) { return juno.Head{}, errLedger }

// BatchEnd implements sql.Source.
func (noLedger) BatchEnd(juno.Index) (juno.Index, error) { return 0, errLedger }

// ForeignKeysHold implements sql.Source.
func (noLedger) ForeignKeysHold() bool { return false }

// Rebuilding implements sql.Source.
func (noLedger) Rebuilding() error { return nil }

// Awaited implements sql.Source.
func (noLedger) Awaited() bool { return false }

// Held implements sql.Source.
func (noLedger) Held() (lo, hi juno.Index) { return 1, 1 }

// FirstEntry implements sql.Source.
func (noLedger) FirstEntry() juno.Index { return 1 }

// IndexAt implements sql.Source.
func (noLedger) IndexAt(context.Context, juno.Millis) (juno.Index, error) { return 0, errLedger }

// View implements sql.Source.
func (noLedger) View(context.Context, juno.Index) (sql.View, error) { return nil, errLedger }

var noContracts sql.Contracts

// Contracts implements sql.Source.
func (noLedger) Contracts(context.Context) (*sql.Contracts, error) { return &noContracts, nil }

// Verify implements sql.Source.
func (noLedger) Verify(context.Context, sql.VerifyRequest) (sql.Cursor[juno.Finding], error) {
	return nil, errLedger
}
