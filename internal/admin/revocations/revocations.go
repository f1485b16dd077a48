// Package revocations keeps a revoked token revoked: when an editor saves an older version of the
// token file, and in the standbys and restored copies of a single-node ledger.
//
// A token is known by the hash of its line. The primary stores a new list (archivefile.TokenList)
// in the archive after each change of its token file. Every directory merges the newest list into
// its record, and its gateway refuses the lines that the record names, whatever the file says.
// Without the master key, a list can only decide about lines that a directory has already, so the
// archive need not be trusted to admit anybody.
//
// The lists of a book are complete: its directories share one token file, so a line that the list
// lacks is revoked. Any other gateway has a file of its own, which may have further tokens. Its
// lists therefore name the revoked lines.
//
// Read revocations.go first, then merge.go, exchange.go and inherit.go.
package revocations

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"juno/internal/admin/bookroot"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

const (
	// recordBytesMax suffices for half a million tokens.
	recordBytesMax = 64 << 20
	// revokedMax is how many of its newest revocations a book remembers. Its complete lists need
	// none of them, so they only protect it from an older version of its own file.
	revokedMax = 10_000
)

// record is the control file bookroot.SeenName. Each slice has hashes of lines. For example, after
// another machine has revoked bob in list 3, Number is 3, Lines has alice, and Revoked has bob.
type record struct {
	// Number is the newest list that was merged or stored.
	Number uint64 `json:"number"`
	// Lines has the lines of that list, and those that were uploaded or revoked here since. A later
	// list adds only other lines, so it cannot undo a revocation that it does not know yet.
	Lines []string `json:"lines,omitempty"`
	// Revoked has the lines that are refused even if they are in the file, oldest first. A line
	// that an operator has deleted on the primary is not among them, and can be put back.
	Revoked []string `json:"revoked,omitempty"`
	// Had has every line that was ever in the token file. It is empty in a book.
	Had []string `json:"had,omitempty"`
	// Deleted has the lines of Had that the file lacked when it was last read. A copy of the
	// directory refuses them.
	Deleted []string `json:"deleted,omitempty"`
	// Names has the lines of Had, and those that RevokeName has read, by the hash of their token's
	// name. It is a hash because the first word of an invalid line may be a secret.
	Names map[string][]string `json:"names,omitempty"`
	// Named has a word for each call of RevokeName, here or on another machine: the hash of the
	// name, a colon, and a random text that tells two revocations of one name apart.
	Named []string `json:"named,omitempty"`
	// Deferred has the words of Named that a restored copy has learned before it had a token file.
	// They apply to its first file, except to the lines in Spared, which their source admitted.
	Deferred []string `json:"deferred,omitempty"`
	Spared   []string `json:"spared,omitempty"`
	// Inherited is the newest list that a source of this copy had seen. Only a later one can put
	// a line back.
	Inherited uint64 `json:"inherited,omitempty"`
	// Uploading is the digest of a list whose upload may have succeeded.
	Uploading string `json:"uploading,omitempty"`
}

// Directory is the revocations of a ledger's directory. It is safe for concurrent use, also beside
// other processes.
type Directory struct {
	path string
	// book says that the token file is the directory's file bookroot.TokensName, which Juno edits.
	book bool

	mu sync.Mutex
	// unsaved is the last record that could not be stored. A full disk must not undo a revocation.
	unsaved record
	// polled is the record's file at the last call of Changed, or nil.
	polled os.FileInfo
	// edited says that this process has changed the record since that call.
	edited bool
}

// OfBook returns the revocations of a book.
func OfBook(path string) *Directory { return &Directory{path: path, book: true} }

// OfLedger returns the revocations of a ledger whose gateway has the flag --tokens.
func OfLedger(path string) *Directory { return &Directory{path: path} }

// HasOtherFile reports whether the lists of a directory describe a file of --tokens. They must
// then not be replaced by the lists of a book.
func HasOtherFile(path string) bool { return len(OfLedger(path).read().Had) > 0 }

// Knows reports whether the directory's gateway has had a line of a token file; see Note. It knows
// a file without lines if the gateway has no valid line left.
func (d *Directory) Knows(tokens []byte) bool {
	lines, r := bookroot.LineHashes(tokens), d.read()
	if len(lines) == 0 {
		return len(r.Had) > 0 && len(bookroot.Difference(r.Had, union(r.Revoked, r.Deleted))) == 0
	}
	return len(bookroot.Difference(lines, r.Had)) < len(lines)
}

// Filter turns the revoked lines of a token file into comments, and returns their tokens' names.
func (d *Directory) Filter(tokens []byte) (_ []byte, names []string) {
	revoked := bookroot.SetOf(d.read().Revoked)
	return bookroot.Revoke(tokens, func(hash string) bool { return revoked[hash] })
}

// NewestArchived returns the hash of a book's newest revoked line that the archive no longer lists,
// or "" if there is none.
func (d *Directory) NewestArchived() string {
	r := d.read()
	archived := append([]string{""}, bookroot.Difference(r.Revoked, r.Lines)...)
	return archived[len(archived)-1]
}

// Changed reports whether Filter may give another result than at the previous call of Changed.
func (d *Directory) Changed() bool {
	now, _ := os.Stat(d.file())
	d.mu.Lock()
	defer d.mu.Unlock()
	before, edited := d.polled, d.edited
	d.polled, d.edited = now, false
	if now == nil || before == nil {
		return edited || now != before
	}
	return edited || !os.SameFile(before, now) || !before.ModTime().Equal(now.ModTime())
}

// Revoke refuses some lines from now on, even if they stay in the token file or return to it.
func (d *Directory) Revoke(lines []string) error {
	return d.update(func(r *record) { r.revoke(lines) })
}

func (r *record) revoke(lines []string) {
	r.Revoked, r.Lines = appendNew(r.Revoked, lines), union(r.Lines, lines)
}

// RevokeName is Revoke for the lines that a name has in a token file, or has had before. It returns
// those lines, which are none for a name that the directory has never seen. The file of another
// machine may have other lines of that name, so the lists also tell it to revoke its own.
func (d *Directory) RevokeName(tokens []byte, name string) (lines []string, _ error) {
	err := d.update(func(r *record) {
		r.noteNames(tokens)
		if lines = r.Names[hashOfName(name)]; lines != nil {
			r.revoke(lines)
			if !d.book {
				r.Named = append(r.Named, hashOfName(name)+":"+rand.Text())
			}
		}
	})
	return lines, err
}

// noteNames adds the lines of a token file to Names.
func (r *record) noteNames(tokens []byte) {
	for name, hash := range bookroot.NamedLines(tokens) {
		if r.Names == nil {
			r.Names = map[string][]string{}
		}
		key := hashOfName(name)
		r.Names[key] = union(r.Names[key], []string{hash})
	}
}

func hashOfName(name string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(name))) }

// Edit is bookroot.EditTokens for a book's valid lines. It revokes the lines that edit removes.
func (d *Directory) Edit(edit func(tokens []byte) ([]byte, error)) error {
	var removed []string
	err := bookroot.EditTokens(d.path, func(tokens []byte) ([]byte, error) {
		before, _ := d.Filter(tokens)
		after, err := edit(before)
		removed = bookroot.Difference(bookroot.LineHashes(before), bookroot.LineHashes(after))
		return after, err
	})
	if err != nil || len(removed) == 0 {
		return err
	}
	return d.Revoke(removed)
}

// Correct turns the revoked lines in a book's token file into comments, because the file may be
// handed over or copied.
func (d *Directory) Correct() error {
	return d.Edit(func(valid []byte) ([]byte, error) { return valid, nil })
}

func (d *Directory) file() string { return filepath.Join(d.path, bookroot.SeenName) }

// stored returns the zero record if the file is missing or damaged. The next merge then treats
// every revocation of the list as another directory's.
func (d *Directory) stored() record {
	r, _ := controlfile.ReadJSON[record](vfs.OS{}, d.file(), recordBytesMax)
	return r
}

func (d *Directory) read() record { return d.withUnsaved(d.stored()) }

func (d *Directory) withUnsaved(r record) record {
	d.mu.Lock()
	defer d.mu.Unlock()
	r.Revoked, r.Had = appendNew(r.Revoked, d.unsaved.Revoked), union(r.Had, d.unsaved.Had)
	return r
}

// update changes the record, and may call edit twice. After an error, the revocations still count
// for this Directory.
func (d *Directory) update(edit func(*record)) error {
	var next record
	changes := func() bool {
		stored := d.stored()
		before, _ := json.Marshal(stored) // its types cannot fail
		next = d.withUnsaved(stored)
		edit(&next)
		if d.book {
			next.Had, next.Revoked = nil, next.Revoked[max(0, len(next.Revoked)-revokedMax):]
		}
		after, _ := json.Marshal(next)
		return !bytes.Equal(before, after)
	}
	// The first pass takes no lock, because a process that changes nothing needs no write access.
	var err error
	changed := changes()
	if changed {
		err = bookroot.WithTokensLocked(d.path, func() error {
			changes()
			return controlfile.WriteJSON(vfs.OS{}, d.file(), next)
		})
	}
	if err == nil {
		next = record{}
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.edited = d.edited || changed || len(d.unsaved.Revoked) > 0
	d.unsaved = next
	return err
}

// union returns the sorted hashes of some lists. The result is not nil.
func union(lists ...[]string) []string {
	all := append([]string{}, slices.Concat(lists...)...)
	slices.Sort(all)
	return slices.Compact(all)
}

// appendNew returns a list, followed by the other hashes that it lacks.
func appendNew(list, others []string) []string {
	if len(others) == 0 {
		return list
	}
	return slices.Concat(list, bookroot.Difference(others, list))
}
