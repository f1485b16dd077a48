package sql

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/resolve"
	"juno/internal/sql/types"
)

func TestExponentBoundary(t *testing.T) {
	e := newLedger().engine(t, Options{})
	for number, ok := range map[string]bool{
		"0.1e155": true, "0.1e156": false, "10e-155": true, "10e-156": false,
		"1e154": true, "1e155": false, "1e-154": true, "1e-155": false,
	} {
		if err := discard(t.Context(), e, "SELECT "+number); (err == nil) != ok {
			t.Errorf("%s: %v", number, err)
		}
	}
}

func TestRowsBoundary(t *testing.T) {
	e := newLedger().engine(t, Options{RowsMax: 100})
	at := discard(t.Context(), e, "SELECT * FROM generate_series(1, 100)")
	above := discard(t.Context(), e, "SELECT * FROM generate_series(1, 101)")
	if at != nil || above == nil || !strings.Contains(above.Error(), "more than 100 rows") {
		t.Errorf("100 rows: %v; 101: %v", at, above)
	}
}

// A sort spills once it has a quarter of the statement's memory.
func TestSpillBoundary(t *testing.T) {
	e := newLedger().engine(t, Options{Disk: newTestDisk(t)})
	for megabytes, spills := range map[int]bool{31: false, 33: true} {
		rows, err := e.Query(t.Context(), juno.Query{
			Text: "SELECT randomblob(1048576) FROM generate_series(1, ?) ORDER BY -value",
			Args: juno.Args(juno.IntegerValue(int64(megabytes))),
		})
		if err != nil {
			t.Fatal(err)
		}
		if onDisk := rows.(*answer).run.onDisk; onDisk > 0 != spills {
			t.Errorf("%d MiB: %d bytes on disk", megabytes, onDisk)
		}
		rows.Close()
	}
}

// A statement writes only what the disk has said that it can take.
func TestFreeSpaceBoundary(t *testing.T) {
	for free, ok := range map[int64]bool{diskLookBytes: true, diskLookBytes - 1: false} {
		d := &diskUse{Disk: diskWithFree{free: free}, bytesMax: diskBytesMaxDefault}
		if err := d.take(quotaBytes, 0); (err == nil) != ok {
			t.Errorf("%d bytes free: %v", free, err)
		}
	}
}

type diskWithFree struct {
	Disk
	free int64
}

func (d diskWithFree) FreeBytes() (int64, error) { return d.free, nil }

// The time of a statement runs while its caller pauses between rows.
func TestStatementTimeBoundary(t *testing.T) {
	const limit = 5 * time.Minute
	for pause, ok := range map[time.Duration]bool{limit - 1: true, limit + 1: false} {
		synctest.Test(t, func(t *testing.T) {
			e := newLedger().engine(t, Options{Timeout: limit})
			rows, err := e.Query(t.Context(),
				juno.Query{Text: "SELECT * FROM generate_series(1, 100000)"})
			if err != nil {
				t.Fatal(err)
			}
			defer rows.Close()
			<-time.After(pause)
			synctest.Wait()
			for _, more := rows.Next(); more; _, more = rows.Next() {
			}
			if err := rows.Err(); (err == nil) != ok {
				t.Errorf("after %s: %v", pause, err)
			}
		})
	}
}

// TestDocumentedLimits pins the values that TestLimitBoundaries and the tests of resolve try.
func TestDocumentedLimits(t *testing.T) {
	for i, c := range [][2]int{
		{parse.StatementBytesMax, 1 << 20},
		{types.TextBytesMax, 8 << 20},
		{resolve.ColumnsMax, 500},
		{parse.ExprDepthMax, 200},
		{parse.ChainMax, 500},
		{parse.WithTermsMax, 100},
		{resolve.PartsMax, 1_048_576},
		{resolve.StepsMax, 67_108_864},
		{wildcardsMax, 50_000},
		{instructionsMax, 10_000},
		{foldedRangesMax, 100},
	} {
		if c[0] != c[1] {
			t.Errorf("limit %d is %d, documented as %d", i+1, c[0], c[1])
		}
	}
}
