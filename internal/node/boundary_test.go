package node

import "testing"

func TestQueriesLeaveADiskReserve(t *testing.T) {
	for _, spare := range []int64{-1, 0, 1} {
		files := &temporaryFiles{fsys: &fillingDisk{free: 1<<30 + spare}, dir: "/books/tmp"}
		if got, err := files.FreeBytes(); err != nil || got != spare {
			t.Errorf("1 GiB and %d bytes are free: queries may write %d, %v", spare, got, err)
		}
	}
}
