package archivefile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/directory/lineage"
	"juno/verify"
)

const (
	recordVersion = 1
	// recordTag begins the message that a node signs.
	recordTag = "juno promotion 1\n"
	// RecordBytesMax is the longest record. Most of a record is its genesis and its epochs.
	RecordBytesMax = 16 << 20
	// ancestorsMax allows a promotion on every day of ten years.
	ancestorsMax = 4096
	// writersBytesMax bounds the text of a list of writers. It is enough for all the writers that a
	// directory remembers.
	writersBytesMax = 8 << 10
)

// Record is a promotion record, with which release 0.9.0 began a timeline. For example,
// number 1, the writer
// "5-00c0ffee00c0ffee-resumed" and one ancestor that ends with entry 4 say that this writer
// archives everything from entry 5 on in its own folder.
//
// A record has the genesis and the changes of membership, so it can be verified without any other
// file. Its encoding is:
//
//	version    1 byte, which is 1
//	number     8 bytes
//	writers    text, as lineage.Writers prints them
//	ancestors  a count, and for each its writer (text; empty for the first) and a position (40)
//	genesis    juno.AppendGenesis
//	epochs     length-prefixed, juno.AppendEpochChanges
//	signature  64 bytes, of recordTag and all bytes before
type Record struct {
	// Number is one more than the number of the record that was winning, or 1 for the first record.
	Number uint64
	// Writers are the takeovers of the timeline's history. The last one has begun the timeline.
	Writers lineage.Writers
	// Ancestors are the timelines that supply the entries up to the branch point, oldest first.
	Ancestors []Ancestor
	Genesis   *juno.Genesis
	// Epochs are the changes of membership in the log of the writer.
	Epochs    []juno.EpochChange
	Signature juno.Signature

	members *verify.Memberships // that Genesis and Epochs prove, once the record is verified
}

// Ancestor is an earlier timeline, and the last entry of its folder that counts. That entry
// normally ends a file. Its hash is zero if the writer that chose it as a branch point no longer
// had the position in its log.
type Ancestor struct {
	// Writer is zero for the ledger's first timeline.
	Writer lineage.Writer
	Last   juno.Pos
}

// Writer returns the writer that has begun the timeline.
func (r *Record) Writer() lineage.Writer { return r.Writers[len(r.Writers)-1] }

// BranchPoint returns the last entry that the ancestors supply; 0 if there is none.
func (r *Record) BranchPoint() juno.Index {
	if len(r.Ancestors) == 0 {
		return 0
	}
	return r.Ancestors[len(r.Ancestors)-1].Last.Index
}

// Name returns the name of the record in an archive.
func (r *Record) Name() string { return r.rank().name(r.Genesis.ID(), recordPrefix) }

func (r *Record) rank() rank { return rank{r.Number, r.Writer()} }

// Bytes returns the encoding of the record.
func (r *Record) Bytes() []byte { return append(r.appendBody(nil), r.Signature[:]...) }

func (r *Record) appendBody(b []byte) []byte {
	b = juno.AppendU64(append(b, recordVersion), r.Number)
	b = juno.AppendUvarint(juno.AppendText(b, r.Writers.String()), uint64(len(r.Ancestors)))
	for _, a := range r.Ancestors {
		b = juno.AppendPos(juno.AppendText(b, ancestorText(a.Writer)), a.Last)
	}
	b = juno.AppendGenesis(b, r.Genesis)
	return juno.AppendBytes(b, juno.AppendEpochChanges(nil, r.Epochs))
}

func ancestorText(w lineage.Writer) string {
	if w.First == 0 {
		return ""
	}
	return w.String()
}

// Sign completes a record. It fails unless the key belongs to the ledger's only voter.
func (r *Record) Sign(key juno.PrivateKey) error {
	r.Signature = key.Sign(r.appendBody([]byte(recordTag)))
	// Objects never change, so a record that no reader accepts must not be stored.
	verified, err := VerifyRecord(r.Bytes(), r.Genesis.ID())
	if err == nil {
		r.members = verified.members
	}
	return err
}

// VerifyRecord decodes a record of a ledger, and verifies its signature.
func VerifyRecord(b []byte, ledger juno.ClusterID) (*Record, error) {
	r, err := parseRecord(b)
	if err == nil {
		err = r.verify(ledger)
	}
	if err != nil {
		return nil, err
	}
	return r, nil
}

func parseRecord(b []byte) (*Record, error) {
	d := juno.NewDecoder(b)
	d.Version(recordVersion, "promotion record")
	r := &Record{Number: d.U64(), Writers: lineage.Parse(d.Text(writersBytesMax))}
	for range d.Count(ancestorsMax) {
		w := lineage.Parse(d.Text(writersBytesMax)).LastResumed()
		r.Ancestors = append(r.Ancestors, Ancestor{w, d.Pos()})
	}
	r.Genesis = d.Genesis()
	epochs := d.Bytes(RecordBytesMax)
	copy(r.Signature[:], d.Fixed(len(r.Signature)))
	err := d.Done()
	if err == nil {
		r.Epochs, err = juno.ParseEpochChanges(epochs)
	}
	switch {
	case err != nil:
		return nil, err
	case r.Number == 0 || len(r.Writers) == 0 || !r.Writer().Resumed:
		return nil, errors.New("it has no number or no writer")
	case !slices.Equal(r.Bytes(), b): // the lists of writers are read leniently
		return nil, errors.New("its encoding is not canonical")
	}
	return r, nil
}

func (r *Record) verify(ledger juno.ClusterID) error {
	members, err := Members(r.Genesis, ledger, r.Epochs)
	if err != nil {
		return err
	}
	voters, message := members.Newest().Config().Voters, r.appendBody([]byte(recordTag))
	if len(voters) != 1 || !juno.VerifySignature(voters[0].Public, message, r.Signature) {
		return errors.New("it is not signed with the key of the ledger's only voter")
	}
	r.members = members
	return nil
}

// recordPrefix begins the name of a record, after the ledger's folder.
const recordPrefix = "promotion-"

// rank orders timelines. The zero value is the ledger's first, which has no record.
type rank struct {
	number uint64
	writer lineage.Writer
}

func (r rank) compare(other rank) int {
	return cmp.Or(cmp.Compare(r.number, other.number), cmp.Compare(r.writer.ID, other.writer.ID),
		cmp.Compare(r.writer.First, other.writer.First))
}

func (r rank) name(ledger juno.ClusterID, prefix string) string {
	return fmt.Sprintf("%s/%s%d-%s", ledger, prefix, r.number, r.writer)
}

// parseRank reads a result of rank.name.
func parseRank(name string, ledger juno.ClusterID, prefix string) (r rank, ok bool) {
	text, ok := strings.CutPrefix(name, ledger.String()+"/"+prefix)
	if !ok {
		return r, false
	}
	number, writer, _ := strings.Cut(text, "-")
	_, err := fmt.Sscan(number, &r.number)
	r.writer = lineage.Parse(writer).LastResumed()
	return r, err == nil && r.number > 0 && r.writer.First > 0 && r.name(ledger, prefix) == name
}
