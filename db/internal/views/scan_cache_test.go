package views

import (
	"errors"
	"testing"

	"juno"
)

func TestVersionsAreReadAFewTimesEach(t *testing.T) {
	const last = 10_000
	for _, c := range []struct{ every, readsMax juno.Index }{
		{2 * last, 1}, {6000, 3}, {1000, 100}, {1, 3 * last},
	} {
		for _, descending := range []bool{false, true} {
			var known versioned[juno.Index]
			reads := juno.Index(0)
			read := func(at juno.Index) (juno.Index, juno.Index, error) {
				reads++
				return at / c.every, at - at%c.every, nil
			}
			for n := juno.Index(1); n <= last; n++ {
				index := n
				if descending {
					index = last + 1 - n
				}
				if !known.covers(index) {
					_ = known.seek(index, last, read) // read never fails
				}
				if got, want := known.value, index/c.every; got != want {
					t.Fatalf("%+v: entry %d has version %d, want %d", c, index, got, want)
				}
			}
			if reads > c.readsMax {
				t.Errorf("%+v, descending %v: %d reads", c, descending, reads)
			}
		}
	}
}

func TestAnErrorOfALaterVersionIsIgnored(t *testing.T) {
	failed := errors.New("failed")
	read := func(at juno.Index) (string, juno.Index, error) {
		if at >= 50 {
			return "", 0, failed
		}
		return "early", 1, nil
	}
	var known versioned[string]
	if err := known.seek(7, 99, read); err != nil || known.value != "early" {
		t.Errorf("got %q, %v", known.value, err)
	}
	if err := known.seek(60, 99, read); err != failed || known.covers(60) {
		t.Errorf("got %v and the entries %v, want an error and none", err, known.span)
	}
}

func TestAScanCacheStaysWithinItsLimit(t *testing.T) {
	var c scanCache[int, int]
	const itemBytes = 4096
	for i := range 2 * scanCacheBytesMax / itemBytes {
		if dropped, full := c.trim(), i*itemBytes > scanCacheBytesMax; dropped && !full {
			t.Fatalf("items were dropped at %d bytes", c.bytes)
		}
		c.put(i, i, itemBytes)
	}
	if bytes := len(c.items) * itemBytes; bytes < scanCacheBytesMax ||
		bytes > scanCacheBytesMax+scanCacheStepBytes || int64(bytes) != c.bytes {
		t.Errorf("it holds %d bytes, and has counted %d", bytes, c.bytes)
	}
}
