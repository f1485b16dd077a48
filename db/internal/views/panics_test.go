package views

import (
	"context"
	"iter"
	"testing"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/db/sql"
	"juno/internal/sys/workers"
)

const broken = "a broken invariant"

// brokenLog panics when its entries are read.
type brokenLog struct{ Log }

func (brokenLog) Start() juno.Pos { return juno.Pos{} }

func (brokenLog) Entries(_, _ juno.Index) iter.Seq2[juno.Entry, error] { panic(broken) }

// brokenBlocks opens scans that panic when a worker begins to read them.
type brokenBlocks struct{ columns.Blocks }

func (brokenBlocks) Scan(
	context.Context, columns.Table, juno.Index, juno.Index, uint64,
) (columns.Scan, error) {
	return brokenScan{}, nil
}

type brokenScan struct{ columns.Scan }

func (brokenScan) Blocks() int                                  { return 0 }
func (brokenScan) Dictionary(columns.Column) columns.Dictionary { return noTexts{} }
func (brokenScan) NewReader() columns.Reader                    { panic(broken) }
func (brokenScan) Close()                                       {}

type noTexts struct{ columns.Dictionary }

func (noTexts) Len() int { return 0 }

// A panic in a goroutine of a scan reaches the statement, which reports it as its error.
func TestPanicsReachTheStatement(t *testing.T) {
	l := &Ledger{options: Options{Log: brokenLog{}}, columns: brokenBlocks{}}
	l.signers.Store(new(map[juno.KeyID]string))
	v := &View{l: l, ctx: t.Context(), at: 10}
	for name, scan := range map[string]func(){
		"ahead": func() {
			s := &rangeScan{ctx: v.ctx, decoder: v.newDecoder(depthOps), size: chunkEntries}
			s.Range = sql.Range{From: 1, To: 10}
			ahead := s.ahead()
			defer ahead.close()
			_, _ = ahead.next()
		},
		"shifts": func() { _, _, _ = v.shiftsByColumn(new(books.BalanceScan), 5, 1) },
	} {
		t.Run(name, func(t *testing.T) {
			defer func() {
				if got, _ := recover().(*workers.Panic); got == nil || got.Value != broken {
					t.Errorf("got the panic %v, want %q", got, broken)
				}
			}()
			scan()
		})
	}
}
