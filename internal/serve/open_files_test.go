package serve

import (
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"juno/internal/test/testenv"
)

func TestPortsFollowOpenFiles(t *testing.T) {
	p, empty := newFullPort(t), newCallers(nil, 256)
	p.Callers = newCallers(nil, 256)
	for who, n := range map[string]int{
		"north a 1 idle": 30, "north a 1 transaction": 30, "south a 1 idle": 4,
	} {
		for range n {
			p.connect(who)
		}
	}
	for _, c := range []struct{ others, limit, idle, transactions int }{
		{88, 64, 0, 0}, {89, 63, 1, 0}, {148, 34, 30, 0}, {256, 8, 30, 26}, {20, 64, 30, 26},
	} {
		// An hour later, the evicted connections have had their time to send the reason.
		later := time.Now().Add(time.Hour)
		lowered := fitPorts([]*Callers{p.Callers, empty}, 256, c.others+len(p.open), later)
		want := slices.Concat(slices.Repeat([]string{"north a 1 idle"}, c.idle),
			slices.Repeat([]string{"north a 1 transaction"}, c.transactions))
		if p.max != c.limit || lowered != (c.limit < 64) || len(p.open) > c.limit+p.spare ||
			!slices.Equal(p.evicted, want) {
			t.Errorf("beside %d files: the limit is %d, %d are open, and evicted are %q", c.others,
				p.max, len(p.open), p.evicted)
		}
	}
}

// TestGrowingBooksTakeDescriptorsBack fills both ports first. The books that are opened then need
// more descriptors than the connections have left.
func TestGrowingBooksTakeDescriptorsBack(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "prlimit", "bash")
	t.Parallel()
	// These inherited descriptors stand for the files of large books.
	const inherit = `for i in {1..80}; do exec {fd}</dev/null; done; exec "$@"`
	h := newHosted(t, "north", "south")
	h.start("prlimit", "--nofile=256:256", "bash", "-c", inherit, "bash")
	south := h.furnish("south")
	h.awaitLog("raise ulimit -n")
	for range 64 {
		h.session("north")
		h.want(h.raw("north", "/north/v1/head").Status, "200")
	}
	for _, name := range []string{"east", "west"} {
		h.add("."+name, name)
		h.must(os.Rename(h.path("."+name), h.path(name)))
		h.awaitHead("200", name, name)
		h.want(h.sql(h.furnish(name), invoice("first", 1)), "[]")
	}
	h.want(h.sql(south, invoice("first", 1)), "[]")
	h.await("true", func() string {
		open, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", h.gateway.Pid()))
		h.must(err)
		return fmt.Sprint(len(open) <= 256-256/reserveShare, len(open))
	})
	h.want(h.ask("operator", "GET /metrics"), "200",
		`juno_limit_evictions_total{book="south",limit="connections"} 0`,
		`!juno_limit_evictions_total{book="north",limit="connections"} 0`)
}
