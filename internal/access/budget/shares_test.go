package budget

import (
	"math"
	"runtime/debug"
	"strings"
	"testing"
)

const mib = 1 << 20

func TestDivide(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for _, c := range []struct {
		heap, total, cache int64
		want               Shares // zero: refused
	}{
		{math.MaxInt64, 0, 0, Shares{256 * mib, CacheBytesDefault}},
		{512 * mib, 0, 0, Shares{128 * mib, 176 * mib}},
		{64 * mib, 0, 0, Shares{128 * mib, 16 * mib}},
		{512 * mib, 0, 4096 * mib, Shares{128 * mib, 4096 * mib}},
		{math.MaxInt64, MemoryBytesMin, 0, Shares{32 * mib, 16 * mib}},
		{math.MaxInt64, 1024 * mib, 0, Shares{128 * mib, CacheBytesDefault}},
		{512 * mib, 8192 * mib, 0, Shares{1024 * mib, 1536 * mib}},
		{math.MaxInt64, MemoryBytesMax, 0, Shares{MemoryBytesMax / 8, CacheBytesMax}},
		{math.MaxInt64, 1024 * mib, 304 * mib, Shares{128 * mib, 304 * mib}},
		{math.MaxInt64, 1024 * mib, 304*mib + 1, Shares{}},
	} {
		debug.SetMemoryLimit(c.heap)
		got, err := Divide(c.total, c.cache)
		if c.want == (Shares{}) {
			if err == nil || !strings.Contains(err.Error(), "lower it to 318767104") {
				t.Errorf("%+v: got %v", c, err)
			}
		} else if err != nil || got != c.want {
			t.Errorf("%+v: got %+v, %v", c, got, err)
		}
	}
}

func TestOnlyOwnProcessIsConfined(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64))
	defer available.Store(0)
	t.Setenv("GOMEMLIMIT", "")
	confine := func(total, want int64, refused bool) {
		t.Helper()
		if err := Confine(total); (err != nil) != refused || debug.SetMemoryLimit(-1) != want {
			t.Errorf("%d: got a limit of %d, %v, want %d", total, debug.SetMemoryLimit(-1), err,
				want)
		}
	}
	confine(1024*mib, math.MaxInt64, false)
	OwnProcess(2048 * mib)
	confine(0, 1536*mib, false)
	confine(2048*mib+1, 1536*mib, true)
	confine(1024*mib, 768*mib, false)
	t.Setenv("GOMEMLIMIT", "768MiB")
	confine(512*mib, 768*mib, false)
}
