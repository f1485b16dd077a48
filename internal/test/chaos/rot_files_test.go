//go:build linux

package chaos

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"

	"juno"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// blow is one damage to one file.
type blow struct {
	kind  string
	file  string
	at    int
	bytes []byte // that are written there; none for a truncation
}

func (b blow) String() string {
	return fmt.Sprintf("%s %s:%d+%d", b.kind, filepath.Base(b.file), b.at, len(b.bytes))
}

func (b blow) strike() error {
	f, err := os.OpenFile(b.file, os.O_WRONLY, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // a table or a snapshot that the node has removed since
	}
	if err != nil {
		return err
	}
	if b.bytes == nil {
		err = f.Truncate(int64(b.at))
	} else {
		_, err = f.WriteAt(b.bytes, int64(b.at))
	}
	return errors.Join(err, f.Close())
}

// stretch is the bytes [from, to) of a file.
type stretch struct {
	file     string
	content  []byte
	from, to int
}

const blockBytes = 4096

// blow flips a bit in the stretch, or zeroes a block of it, or puts another block there.
func (s stretch) blow(rng *rand.Rand) blow {
	at := s.from + rng.IntN(s.to-s.from)
	begin := max(s.from, at/blockBytes*blockBytes)
	n := min(s.to, (at/blockBytes+1)*blockBytes) - begin
	switch rng.IntN(3) {
	case 0:
		return blow{"flip", s.file, at, []byte{s.content[at] ^ 1<<rng.IntN(8)}}
	case 1:
		return blow{"zero", s.file, begin, make([]byte, n)}
	}
	other := rng.IntN(len(s.content)-n+1) / blockBytes * blockBytes
	return blow{"misdirect", s.file, begin, s.content[other : other+n]}
}

// readFiles returns the files that match a pattern, without the zeros at their ends.
func readFiles(pattern string) (all []stretch, _ error) {
	names, err := filepath.Glob(pattern)
	for _, name := range names {
		b, err := os.ReadFile(name)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		if n := len(bytes.TrimRight(b, "\x00")); n > 0 {
			all = append(all, stretch{name, b, 0, n})
		}
	}
	return all, err
}

// place is an offset in one of the segments of a log.
type place struct{ segment, at int }

// locate returns where the payload of an entry is, or that of the next that has a signature.
func locate(log *wal.Log, segments []stretch, index juno.Index) (place, error) {
	for e, err := range log.Entries(min(max(index, 1), log.LastIndex()), log.LastIndex()+1) {
		if err != nil {
			return place{}, err
		}
		for i := len(segments) - 1; i >= 0 && e.Type == juno.EntryCommand; i-- {
			at := bytes.Index(segments[i].content, e.Payload)
			if at >= 0 && len(e.Payload) > len(juno.Signature{}) {
				return place{i, at}, nil
			}
		}
	}
	return place{len(segments) - 1, segments[len(segments)-1].to}, nil
}

// between returns the parts of the segments from one place to another.
func between(segments []stretch, from, to place) (all []stretch) {
	for i := from.segment; i <= to.segment; i++ {
		s := segments[i]
		if i == from.segment {
			s.from = from.at
		}
		if i == to.segment {
			s.to = to.at
		}
		if s.from < s.to {
			all = append(all, s)
		}
	}
	return all
}

// shareMargin is how many entries around its share a node keeps besides: locate passes over the
// commands of a batch, and the entries right after damage need not be found.
const shareMargin = 150

// aim draws the blows against a node that keeps the entries from to to. Only the node with the
// first share loses entries after committed.
func aim(
	n *instance, rng *rand.Rand, from, to, committed juno.Index, running bool,
) ([]blow, error) {
	open, err := openLog(n, from, to, committed)
	if err != nil {
		return nil, err
	}
	var all []blow
	for i := 0; i < 3 && len(open) > 0; i++ {
		all = append(all, open[rng.IntN(len(open))].blow(rng))
	}
	if from == 0 && len(open) > 0 && rng.IntN(3) > 0 {
		s := open[rng.IntN(len(open))]
		all = append(all, blow{kind: "truncate", file: s.file, at: s.from + rng.IntN(s.to-s.from)})
	}
	for _, pattern := range []string{"state/*.sst", "state/*.col", "snapshots/*.state"} {
		files, err := readFiles(filepath.Join(n.path, pattern))
		if err != nil {
			return nil, err
		}
		if len(files) == 0 || rng.IntN(3) > 0 {
			continue
		}
		s := files[rng.IntN(len(files))]
		b := s.blow(rng)
		// The kernel kills a process whose mapped file is cut.
		if mapped := running && strings.HasSuffix(s.file, ".sst"); !mapped && rng.IntN(4) == 0 {
			b.kind, b.bytes = "truncate", nil
		}
		all = append(all, b)
	}
	return all, nil
}

// openLog returns the stretches of a node's log that are open to damage.
func openLog(n *instance, from, to, committed juno.Index) ([]stretch, error) {
	dir := filepath.Join(n.path, "log")
	log, err := wal.OpenReadOnly(wal.Options{FS: vfs.OS{}, Dir: dir})
	if err != nil {
		return nil, err
	}
	defer log.Close()
	segments, err := readFiles(filepath.Join(dir, "*.wal"))
	if err != nil {
		return nil, err
	}
	var at [3]place
	for i, index := range []juno.Index{
		from - min(from, 2*shareMargin), to + shareMargin, committed - shareMargin,
	} {
		if at[i], err = locate(log, segments, index); err != nil {
			return nil, err
		}
	}
	if last := len(segments) - 1; from == 0 {
		return between(segments, at[1], place{last, segments[last].to}), nil
	}
	return append(between(segments, place{}, at[0]), between(segments, at[1], at[2])...), nil
}
