package hopper

import (
	"testing"

	"juno"
)

// TestMeterBoundaries uses up the memory and the default gas of a command exactly.
func TestMeterBoundaries(t *testing.T) {
	for _, c := range []struct {
		limit int64
		code  juno.Code
		use   func(*machine, Pos, int64)
	}{{16 << 20, CodeMemory, (*machine).hold}, {100_000, CodeGas, (*machine).charge}} {
		try := func(n int64) *Error {
			out, err := New().exec(nil, &Env{}, "", func(m *machine, _ string) Value {
				c.use(m, start, n)
				return Unit{}
			})
			if err != nil {
				t.Fatal(err)
			}
			return out.Err
		}
		at, above := try(c.limit), try(c.limit+1)
		if at != nil || above == nil || above.Code != c.code {
			t.Errorf("at %d: %v; above: %v, want %s", c.limit, at, above, c.code)
		}
	}
}
