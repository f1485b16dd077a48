package tier

import (
	"errors"
	"io/fs"
	"os"
	"slices"
	"testing"
)

// A read finds its chunk's file whatever takes the chunk out of the cache in the meantime, and the
// file is deleted when the last read ends.
func TestChunkOutlastsItsReads(t *testing.T) {
	for name, remove := range map[string]func(*past, Reader, *chunk){
		"evicted":   func(p *past, r Reader, _ *chunk) { p.mustRead(r, 201, 1001) },
		"discarded": func(_ *past, r Reader, k *chunk) { r.tier.cache.discard(k) },
		"replaced": func(p *past, r Reader, k *chunk) {
			// No fetch is running, so the test may use the fetcher.
			if err := r.tier.fetcher.load(k.span, 5); err != nil {
				p.t.Error(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPast(t, 1000)
			p.o.CacheBytes = 64 << 10
			p.write(1, 1000)
			r, reads, path := p.open(true), 0, ""
			err := r.use(5, func(k *chunk) error {
				reads, path = reads+1, k.path
				p.mustRead(r, 5, 6) // the end of another read must not delete the file
				if remove(p, r, k); slices.Contains(r.tier.cache.chunks, k) {
					t.Error("the chunk is still cached")
				}
				_, err := r.posIn(k, 5)
				return err
			})
			if err != nil || reads != 1 || len(p.warnings) > 0 {
				t.Errorf("%d reads, want 1: %v, %q", reads, err, p.warnings)
			}
			if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("%s is left: %v", path, err)
			}
		})
	}
}

// A cache that somebody has deleted is reported, and filled again.
func TestDeletedCache(t *testing.T) {
	p := newPast(t, 100)
	p.write(1, 100)
	r := p.open(true)
	p.mustRead(r, 1, 101)
	if err := os.RemoveAll(p.o.CacheDir); err != nil {
		t.Fatal(err)
	}
	p.mustRead(r, 1, 101)
	p.warned("cache: open ")
}
