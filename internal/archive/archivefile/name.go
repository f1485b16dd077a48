// Package archivefile names, lists and opens the files of an archive (package archive).
//
// A part is a file with entries. Its name is LEDGER/FIRST-LAST.juno, with the ledger's hash and the
// indexes of the first and the last entry in at least twelve digits. The name of a part that begins
// with a snapshot ends in .state.juno. A name is only a claim about the contents. A marker is any
// other small object, such as the record of a writer or a halt. A file is cold if it must be
// restored from its storage class before it can be read. A round is one run of the archiver. A
// ledger that juno recover has made continues the entries of its predecessor, whose files stay in
// the predecessor's folder.
//
// A store (objects.Store) is a folder or a bucket that holds an archive; an argument named at is
// one. A directory is the data directory of a node. The genesis is the file with which a ledger
// begins, and its hash identifies the ledger. The membership says which keys may vote, and an epoch
// is a period with one membership. A position (juno.Pos) is the index of an entry and its chain
// hash, which covers all entries up to it. A part has a certificate, which is the voters' signature
// of the position of its last entry. A fence file is a signed marker which tells the earlier
// writers that they have been replaced (package takeover).
//
// Read name.go first, then list.go, timeline.go and view.go.
//
// # Timelines
//
// After a failover an archive can hold several histories of one ledger. A promotion normally begins
// a [Timeline] with a signed [Record], and so may a resumed directory that finds conflicting
// entries (package takeover). The timeline's files are in the folder timelines/LEDGER/WRITER, where
// WRITER identifies that directory (package lineage). The first timeline has no record, its writer
// is the zero lineage.Writer, whose First is 0, and its files are in the folder LEDGER. The earlier
// timelines that a timeline continues are its ancestors, and the last entry that they supply is its
// branch point. Their later files are abandoned. A late file is an upload of a replaced writer that
// arrives after the failover.
//
// The rank of a timeline is the number of its record, and then the id of its writer. A record is
// overruled if it lacks a change of membership that a timeline of lower rank has archived, unless
// that timeline itself lacks an earlier change (members.go). The winner is the valid record of the
// highest rank that is not overruled, or else the first timeline. Only the 64 highest ranks in the
// archive are tried. Every listing shows one timeline and its ancestors as if they were the whole
// archive, so no reader needs to know of the others. That is the winner, unless the store comes
// from a function of view.go such as [Pin] or [Through].
//
// If an archive lost its records, readers would see only the first timeline. An archive with a
// record therefore also gets the gap marker, which is named like a part far beyond the last entry,
// and shows such a loss. See docs/internals/SPECIFICATION.md §6.
package archivefile

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"juno"
	"juno/internal/directory/lineage"
)

// Part is one file, with the entries [From, To). If State is set, From is 1, and the file has a
// snapshot in place of its first entries.
type Part struct {
	Name     string
	From, To juno.Index
	State    bool
}

// stateSuffix ends the name of a part with a state.
const stateSuffix = ".state"

// timelinesFolder holds the files of all timelines but the first.
const timelinesFolder = "timelines"

// New returns a part of a ledger's first timeline.
func New(ledger juno.ClusterID, from, to juno.Index, state bool) Part {
	return newPart(ledger.String(), from, to, state)
}

func newPart(folder string, from, to juno.Index, state bool) Part {
	suffix := ""
	if state {
		suffix = stateSuffix
	}
	name := fmt.Sprintf("%s/%012d-%012d%s.juno", folder, from, to-1, suffix)
	return Part{Name: name, From: from, To: to, State: state}
}

// Parse reads the name of a part of any timeline. ok is false for any other name.
func Parse(name string) (ledger juno.ClusterID, p Part, ok bool) {
	rest, branched := strings.CutPrefix(name, timelinesFolder+"/")
	directory, file, _ := strings.Cut(rest, "/")
	ledger, err := juno.ParseHash(directory)
	if err != nil {
		return ledger, p, false
	}
	var writer lineage.Writer
	if branched {
		directory, file, _ = strings.Cut(file, "/")
		writer = lineage.Parse(directory).LastResumed()
	}
	var last juno.Index
	if _, err := fmt.Sscanf(file, "%d-%d.", &p.From, &last); err != nil {
		return ledger, p, false
	}
	state := strings.HasSuffix(file, stateSuffix+".juno")
	// The name is built again and compared, so that only its canonical spelling is accepted.
	p = newPart(folderOf(ledger, writer), p.From, last+1, state)
	return ledger, p, p.Name == name && p.From > 0 && p.From < p.To && (p.From == 1 || !p.State)
}

func (p Part) isIn(folder string) bool { return strings.HasPrefix(p.Name, folder+"/") }

func compareEnds(a, b Part) int { return cmp.Compare(a.To, b.To) }

// BytesMax is the longest part that is written or read.
const BytesMax = 128 << 30

// IsBucket reports whether the address of an archive is a URL.
func IsBucket(address string) bool { return strings.Contains(address, "://") }

// Absolute returns an address that does not depend on the working directory.
func Absolute(address string) string {
	if full, err := filepath.Abs(address); err == nil && address != "" && !IsBucket(address) {
		return full
	}
	return address
}

// Same reports whether two addresses name one folder, or the same prefix of a bucket.
func Same(a, b string) bool {
	if a == "" || b == "" || filepath.Clean(Absolute(a)) == filepath.Clean(Absolute(b)) {
		return a != "" && b != ""
	}
	first, errFirst := os.Stat(a)
	second, errSecond := os.Stat(b)
	return errFirst == nil && errSecond == nil && os.SameFile(first, second)
}
