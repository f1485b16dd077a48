package bankfile

import (
	"strings"
	"testing"
)

func TestBoundaries(t *testing.T) {
	const statement = ":20:X\n:25:7\n:60F:C260301EUR0,\n:61:260302C0,NTRF\n"
	for _, b := range []struct {
		limit int
		want  string
		try   func(n int) error
	}{
		{1_000_000, "1000000 rows", func(n int) error {
			return readQIF(&File{held: n - 2}, "!Type:Bank\nD2026-03-14\nT1\n^\n")
		}},
		{32, "32 deep", func(n int) error {
			return readCamt(&File{}, strings.Repeat("<a>", n)+strings.Repeat("</a>", n))
		}},
		{1000, "1000 lines", func(n int) error {
			text := statement + ":86:" + strings.Repeat("x\n", n) + ":62F:C260302EUR0,\n"
			return readMT940(&File{}, text)
		}},
	} {
		at, above := b.try(b.limit), b.try(b.limit+1)
		if at != nil || above == nil || !strings.Contains(above.Error(), b.want) {
			t.Errorf("%q: at %d: %v; above: %v", b.want, b.limit, at, above)
		}
	}
}
