package sql

import (
	"math"
	"strings"
	"testing"
	"testing/synctest"

	"juno"
	"juno/db/internal/columns"
	"juno/internal/sql/types"
)

func TestKeptCellsAreReadBack(t *testing.T) {
	values := []types.Value{
		{},
		types.Int(0), types.Str(""), types.Str(""), types.Int(math.MinInt64),
		types.Int(math.MaxInt64), types.Int(math.MaxInt64),
		{},
		types.Str(strings.Repeat("é", 200)),
		types.Int(-1), types.Str("\x00"), types.Str("\x00"),
	}
	var e cellEncoder
	for i := range values {
		if !e.add(&values[i]) {
			t.Fatalf("%+v is not encoded", values[i])
		}
	}
	var cells columns.Cells
	decodeCells(e.bytes, len(values), &cells)
	for i, want := range values {
		if got := cells.Values[cells.Codes[i]]; got != want {
			t.Errorf("cell %d is %+v, want %+v", i, got, want)
		}
	}
	// Package vector computes an expression once for each value.
	if len(cells.Values) > len(values)-3 {
		t.Errorf("%d cells have %d values", len(values), len(cells.Values))
	}
	marked := types.Value{Class: types.String, Int: types.JSONText, Text: "{}"}
	for _, v := range []types.Value{types.Real(1), types.Bytes("a"), marked} {
		if e.add(&v) {
			t.Errorf("%+v is encoded", v)
		}
	}
}

// Kept cells give their space back to a statement, to the ledger, and to newer scans.
func TestKeptCellsGiveWay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		disk := newTestDisk(t)
		d := &diskUse{Disk: disk, bytesMax: 4 * quotaBytes}
		d.kept.disk = d
		defer d.kept.close()
		cells := []cellEncoder{{bytes: make([]byte, quotaBytes/2)}}
		keep := func(block juno.Index) bool {
			return d.kept.keep(keptKey{from: block}, 1, []int{0}, cells)
		}
		check := func(when string, kept bool) {
			t.Helper()
			synctest.Sleep(2 * keptReview)
			if d.kept.has(keptKey{}, []int{0}) != kept || (d.kept.file != nil) != kept {
				t.Errorf("%s: kept is not %t", when, kept)
			}
		}
		keep(0)
		check("with space", true)
		if !keep(1) || keep(2) {
			t.Error("the cells do not take a quarter of the quota")
		}
		check("at the limit", false)

		keep(0)
		disk.free.Store(0)
		check("on a full disk", false)
		disk.free.Store(1 << 40)

		keep(0)
		d.kept.blocks.Take()
		check("after an eviction from memory", false)

		keep(0)
		for range 2 {
			f := (&run{allowance: allowance{disk: d}}).TemporaryFile()
			defer f.Close()
			if err := f.Append(make([]byte, 2*quotaBytes)); err != nil {
				t.Error(err)
			}
		}
		if check("after large sorts", false); d.bytes != 4*quotaBytes {
			t.Errorf("%d bytes are taken", d.bytes)
		}
	})
}
