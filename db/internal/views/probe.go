package views

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/db/sql"
)

// Tests that drive a whole ledger are in package db. This file lets them observe what no row shows.

// Caches reports whether the cache of balances has a key at an index.
func (l *Ledger) Caches(key []byte, at juno.Index) bool {
	_, found := l.balances.get(key, at)
	return found
}

// StepsExecuted returns how many steps of transactions have been executed for queries.
func (l *Ledger) StepsExecuted() int64 { return l.shared.steps.Load() }

// CheckRecent returns how many decoded entries the statements share, and an error if one of them
// differs from the log.
func (l *Ledger) CheckRecent() (count int, _ error) {
	for index := l.FirstEntry(); index <= l.Applied(); index++ {
		whole, moves := l.shared.newest.entry(index), l.sharedMovesAt(index)
		if whole == nil && moves == nil {
			continue
		}
		chunk, err := l.newDecoder(depthOps).readChunk(context.Background(), index, index+1)
		if err != nil {
			return count, err
		}
		fresh := &chunk[0]
		count++
		if whole != nil && !reflect.DeepEqual(whole, fresh) {
			return count, fmt.Errorf("entry %d is %+v, want %+v", index, *whole, *fresh)
		}
		dropTags(fresh.moves)
		if moves != nil && (moves.time != fresh.Time || moves.actor != fresh.actor ||
			fmt.Sprint(moves.moves) != fmt.Sprint(fresh.moves)) {
			return count, fmt.Errorf("entry %d moves %+v, want %+v", index, *moves, *fresh)
		}
	}
	return count, nil
}

// BalancesLookedUp reads a scan of postings from the log and from column blocks, and returns how
// many balances each of the two has looked up.
func (l *Ledger) BalancesLookedUp(
	ctx context.Context, scan *sql.PostingScan,
) (fromLog, fromBlocks int, err error) {
	v := l.NewView(ctx, scan.To-1)
	p := &postings{v: v, scan: scan, q: &lookup{}, carried: newCarried(v, true)}
	errLog := drain(rowsOfEntries(v, v.newEntryScan(scan.Range, depthOps), false, p.ofEntry))
	plan, err := v.planOps(scan.Range, "", p.q, scan.Account)
	if err = cmp.Or(errLog, err); err != nil {
		return 0, 0, err
	}
	blocks, err := v.blocksOf(columns.Postings, &plan)
	if blocks == nil {
		return 0, 0, cmp.Or(err, errors.New("db: the scan reads no column block"))
	}
	carried := newCarried(v, true)
	err = drain(v.blockPostings(blocks, scan, p.q, carried))
	return len(p.carried.items), len(carried.items), err
}

func drain[Row any](c sql.Cursor[Row]) error {
	defer c.Close()
	for {
		if row, err := c.Next(); row == nil || err != nil {
			return err
		}
	}
}

// Corrections returns, as texts, the amounts that turn balances by commit day into balances by
// accounting date, without those that are zero. It reads about indexBytes of the index of shifts,
// and the rest from column blocks.
func (v *View) Corrections(scan *books.BalanceScan, indexBytes int) (all []string, err error) {
	cut, err := v.committedBy(endOf(scan.Date))
	if err != nil {
		return nil, err
	}
	held := v.buffer()
	defer held.Release()
	shifts, err := v.shifts(scan, cut, indexBytes, &held)
	for _, c := range shifts {
		if c.amount.Sign() != 0 {
			all = append(all, fmt.Sprint(c.account, " ", c.currency, " ", c.amount))
		}
	}
	return all, err
}
