package failover

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
)

// counterexample is a violation, and a shortest sequence of steps that leads to it.
type counterexample struct {
	violation
	trace []step
}

// String returns the violation and one line for each step.
func (c *counterexample) String() string {
	lines := []string{fmt.Sprintf("broken: %s: %s", c.property, c.detail)}
	for _, s := range c.trace {
		lines = append(lines, "  "+s.String())
	}
	return strings.Join(lines, "\n")
}

// path is a sequence of steps, linked from the last to the first.
type path struct {
	last   step
	before *path
}

func (p *path) steps() (all []step) {
	for ; p != nil; p = p.before {
		all = append(all, p.last)
	}
	slices.Reverse(all)
	return all
}

// search visits every state that can be reached from one, breadth first. It returns their number,
// and the first counterexample or nil.
func (p protocol) search(start world) (states int, _ *counterexample) {
	type visit struct {
		world world
		path  *path
	}
	seen := map[fingerprint]bool{start.fingerprint(): true}
	for level := []*visit{{world: start}}; len(level) > 0; {
		var next []*visit
		for _, v := range level {
			for _, s := range v.world.steps() {
				after := v.world
				var found *violation
				if p.take(&after, s) == nil {
					found = p.checkStep(&v.world, &after, s)
				}
				if key := after.fingerprint(); found == nil && !seen[key] {
					seen[key] = true
					next = append(next, &visit{after, &path{s, v.path}})
					found = p.checkState(&after)
				}
				if found != nil {
					return len(seen), &counterexample{*found, append(v.path.steps(), s)}
				}
			}
		}
		level = next
	}
	return len(seen), nil
}

// fingerprint identifies a state. It is a hash, so that millions of states fit in memory.
type fingerprint [16]byte

// fingerprint ignores the order of the directories, because all three follow the same rules.
func (w *world) fingerprint() fingerprint {
	var buffers [3][96]byte
	var dirs [3][]byte
	for i := range w.dirs {
		dirs[i] = w.dirs[i].appendTo(buffers[i][:0])
	}
	slices.SortFunc(dirs[:], bytes.Compare)
	b := make([]byte, 0, 512)
	for _, d := range dirs {
		b = append(b, d...)
	}
	l, a := w.left, w.archive
	b = appendNumbers(b, l.payments, l.takeovers, l.delays, l.copies, l.strays, l.clones,
		l.lostRecords, l.forgeries, l.keyChanges, l.drops)
	b = appendNumbers(b, int(w.retired), len(a.files), len(a.records))
	b = appendText(appendFlags(b, a.gapMarker, a.forged, w.mistake, w.lost), w.started)
	for _, f := range a.files {
		b = f.appendTo(b)
	}
	for _, r := range a.records {
		b = r.appendTo(b)
	}
	for _, uploads := range w.delayed {
		b = appendNumbers(b, len(uploads))
		for _, u := range uploads {
			b = u.record.appendTo(u.file.appendTo(b))
		}
	}
	sum := sha256.Sum256(b)
	return fingerprint(sum[:])
}

func (d *directory) appendTo(b []byte) []byte {
	b = appendNumbers(b, d.dropped, int(d.writer), d.first, int(d.known), int(d.holder))
	b = appendFlags(b, d.primary, d.ordered, d.fenced, d.newKey, d.clone)
	return d.newest.appendTo(d.timeline.appendTo(appendText(b, string(d.log))))
}

func (f file) appendTo(b []byte) []byte {
	return appendText(appendNumbers(b, int(f.folder), f.first), string(f.upTo))
}

func (r record) appendTo(b []byte) []byte {
	b = appendFlags(appendNumbers(b, r.number, int(r.writer), r.first), r.newKey)
	return appendText(appendText(b, string(r.base)), r.folders)
}

func appendNumbers(b []byte, numbers ...int) []byte {
	for _, n := range numbers {
		b = append(b, byte(n))
	}
	return b
}

func appendFlags(b []byte, flags ...bool) []byte {
	var bits byte
	for i, set := range flags {
		if set {
			bits |= 1 << i
		}
	}
	return append(b, bits)
}

func appendText(b []byte, text string) []byte { return append(append(b, byte(len(text))), text...) }
