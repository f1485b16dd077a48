package verify

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
)

// noteKey returns the key of a name; a different name with the same number has the same secret.
func noteKey(t testing.TB, name string, kind NoteKind, number int) *NoteKey {
	t.Helper()
	k, err := NewNoteKey(name, kind, testKey(number).Public())
	if err != nil {
		t.Fatal(err)
	}
	return k
}

const cosigned = 1_767_225_600 // 2026-01-01

// cosign returns the line of a witness under a checkpoint.
func cosign(k *NoteKey, number int, text string, at uint64) string {
	s := testKey(number).Sign(CosignedBytes(text, at))
	return k.SignatureLine(append(binary.BigEndian.AppendUint64(nil, at), s[:]...))
}

// tree returns the head of the tree over the first entries of the scene, and the path of one.
func (s *scene) tree(size, index juno.Index) (TreeHead, []juno.Hash) {
	leaves := make([]juno.Hash, size)
	for i := range leaves {
		leaves[i] = juno.MerkleLeaf(s.hashes[i+1][:])
	}
	path := juno.MerklePath(slices.Clone(leaves), int(index-1))
	return TreeHead{OriginOf(s.cluster), uint64(size), juno.MerkleRoot(leaves)}, path
}

// witnessed adds what so many witnesses have seen: keys 401, 402, and so on.
func (s *scene) witnessed(r *juno.Receipt, size juno.Index, witnesses int) *juno.Receipt {
	head, path := s.tree(size, r.Entry.Index)
	text := head.String()
	signature := testKey(51).Sign([]byte(text))
	signed := text + "\n" + noteKey(s.t, head.Origin, NoteByLog, 51).SignatureLine(signature[:])
	for i := range witnesses {
		signed += cosign(witnessKey(s.t, i), 401+i, text, cosigned+uint64(i))
	}
	r.Witnessed = &juno.WitnessProof{Checkpoint: signed, Path: path}
	return r
}

func witnessKey(t testing.TB, i int) *NoteKey {
	return noteKey(t, fmt.Sprintf("w%d.example", i+1), NoteByWitness, 401+i)
}

func witnessKeys(t testing.TB, n int) []*NoteKey {
	all := make([]*NoteKey, n)
	for i := range all {
		all[i] = witnessKey(t, i)
	}
	return all
}

func TestReceiptWitnesses(t *testing.T) {
	s := newScene(t, 1)
	for signed := range 4 {
		for least := 1; least <= 3; least++ {
			r := s.witnessed(s.receipt(2, 3), 9, signed)
			text, err := juno.FormatReceipt(r)
			if err == nil {
				r, err = juno.ParseReceipt(text)
			}
			if err != nil {
				t.Fatal(err)
			}
			report, err := ReceiptAnyResult(r, s.cluster)
			if err != nil {
				t.Fatal(err)
			}
			err = report.Witness(&Witnesses{witnessKeys(t, 3), least})
			want := signed >= least
			if (err == nil) != want || want != (len(report.Witnesses) > 0) {
				t.Errorf("%d cosigned, %d wanted: %v, %v", signed, least, err, report.Witnesses)
			}
			if err != nil && !errors.Is(err, ErrWitnesses) {
				t.Errorf("%d cosigned, %d wanted: %v", signed, least, err)
			}
		}
	}
	report, err := ReceiptAnyResult(s.receipt(2, 3), s.cluster)
	if err != nil {
		t.Fatal(err)
	}
	if err := report.Witness(&Witnesses{witnessKeys(t, 3), 1}); !errors.Is(err, ErrWitnesses) {
		t.Errorf("a receipt that says nothing of witnesses: %v", err)
	}
}

// TestWitnessesRefused has everything that must not count as the word of two witnesses.
func TestWitnessesRefused(t *testing.T) {
	s := newScene(t, 1)
	keys := witnessKeys(t, 2)
	head, _ := s.tree(9, 2)
	text := head.String()
	first, second := cosign(keys[0], 401, text, cosigned), cosign(keys[1], 402, text, cosigned)
	other := TreeHead{OriginOf(juno.ClusterID{1}), head.Size, head.Root}.String()
	alias := noteKey(t, "w9.example", NoteByWitness, 401)
	renamed := noteKey(t, "w2.example", NoteByWitness, 401)
	bare := testKey(402).Sign([]byte(text))
	for _, c := range []struct {
		name   string
		signed string
		keys   []*NoteKey
		least  int
	}{
		{"nothing", "", keys, 2},
		{"no signature", text, keys, 2},
		{"an empty list", text + "\n", keys, 2},
		{"one of two", text + "\n" + first, keys, 2},
		{"one twice", text + "\n" + first + first, keys, 2},
		{"one at two times", text + "\n" + first + cosign(keys[0], 401, text, 9), keys, 2},
		{
			"one key under two names", text + "\n" + first + cosign(alias, 401, text, cosigned),
			[]*NoteKey{keys[0], alias},
			2,
		},
		{
			"one key, the name of another", text + "\n" + first +
				cosign(renamed, 401, text, cosigned),
			keys, 2,
		},
		{"of another text", text + "\n" + first + cosign(keys[1], 402, other, cosigned), keys, 2},
		{"of another ledger", other + "\n" + cosign(keys[0], 401, other, cosigned) +
			cosign(keys[1], 402, other, cosigned), keys, 2},
		{"without a time", text + "\n" + first + keys[1].SignatureLine(bare[:]), keys, 2},
		{
			"after the year 9999", text + "\n" + first +
				cosign(keys[1], 402, text, 253402300800), keys,
			2,
		},
		{"cut off", strings.TrimSuffix(text+"\n"+first+second, "\n"), keys, 2},
		{"a return", strings.Replace(text+"\n"+first+second, "\n", "\r\n", 1), keys, 2},
		{
			"a size with a zero", strings.Replace(text, "\n9\n", "\n09\n", 1) + "\n" +
				first + second,
			keys, 2,
		},
		{"none are wanted", text + "\n" + first, keys, 0},
		{"more than there are", text + "\n" + first + second, keys, 3},
		{
			"a log's key", text + "\n" + first,
			[]*NoteKey{noteKey(t, "w1.example", NoteByLog, 401)},
			1,
		},
	} {
		w := Witnesses{c.keys, c.least}
		if tree, err := w.Tree(c.signed, s.cluster); err == nil {
			t.Errorf("%s: cosigned by %v", c.name, tree.By())
		}
	}
	w := Witnesses{keys, 2}
	tree, err := w.Tree(text+"\n"+second+first, s.cluster)
	if err != nil || tree.Size() != 9 || len(tree.By()) != 2 {
		t.Errorf("both: %v, %v", tree, err)
	}
}

// TestWitnessedEntry wants no other entry than the receipt's to be in the tree.
func TestWitnessedEntry(t *testing.T) {
	s := newScene(t, 1)
	for name, change := range map[string]func(p *juno.WitnessProof){
		"a shorter path": func(p *juno.WitnessProof) { p.Path = p.Path[1:] },
		"another path":   func(p *juno.WitnessProof) { p.Path[0][3] ^= 1 },
		"another entry":  func(p *juno.WitnessProof) { _, p.Path = s.tree(9, 3) },
		"another ledger": func(p *juno.WitnessProof) {
			p.Checkpoint = strings.Replace(p.Checkpoint, "juno/", "juno/0", 1)
		},
		"a tree that ends before it": func(p *juno.WitnessProof) {
			head, _ := s.tree(1, 1)
			p.Checkpoint, p.Path = head.String()+"\n— a abcdefgh\n", nil
		},
		"no note": func(p *juno.WitnessProof) { p.Checkpoint = "juno" },
	} {
		r := s.witnessed(s.receipt(2, 3), 9, 2)
		change(r.Witnessed)
		if _, err := ReceiptAnyResult(r, s.cluster); err == nil {
			t.Errorf("%s is accepted", name)
		}
	}
}

// TestOthersWitness reads what litewitness 0.6.1, a witness that shares no code with Juno, has
// cosigned of a ledger.
func TestOthersWitness(t *testing.T) {
	const (
		ledger = "903dd3a7f948cfdafa310d96cbf6e9a396a5f50b40a05220c6f96aedd731a5dd"
		vkey   = "lite.example+d331f348+BCc9MRbHw1DuOs0CRV6y9X5Dm2ZWC/S5VagDxNNVx3eZ"
		signed = "juno/" + ledger + "\n6\n6c4zAMMzSB6J1MFi1kLkASZ8rRfU9KBTWJjHTlG349E=\n\n" +
			"— juno/" + ledger + " TSuOjiFS712EJB204PUdpjlvwsGFrlDUFtWyF1GJluPHPSz5Kiu0AgpXCDr2" +
			"Z4MV8QAsuu+nmDBPDHp2FXceJ+ItLwA=\n" +
			"— lite.example 0zHzSAAAAABrLC5IYkAydehJo91VVioreCSbweiyRFntxAgPlSnyadumjx8G4Jmki+61" +
			"SpnOegVrbK4ePppIng/zk4o95o86ylsPCg==\n"
	)
	key, err := ParseNoteKey(vkey)
	if err != nil {
		t.Fatal(err)
	}
	of, err := juno.ParseHash(ledger)
	if err != nil {
		t.Fatal(err)
	}
	w := Witnesses{[]*NoteKey{key}, 1}
	tree, err := w.Tree(signed, of)
	if err != nil || tree.Size() != 6 || tree.By()[0].At.String() != "2026-12-23T20:25:44.000Z" {
		t.Errorf("%+v, %v", tree, err)
	}
}

func TestNoteKeys(t *testing.T) {
	k := witnessKey(t, 0)
	again, err := ParseNoteKey(k.String())
	if err != nil || *again != *k {
		t.Errorf("%s is read as %v, %v", k, again, err)
	}
	const other = "PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW"
	if k, err := ParseNoteKey(other); err != nil || k.Kind() != NoteByLog || k.String() != other {
		t.Errorf("%s: %v, %v", other, k, err)
	}
	for _, text := range []string{
		"", "+", "a+b+c", k.String() + "\n", " " + k.String(),
		strings.Replace(k.String(), "w1", "w2", 1),
		strings.Replace(k.String(), "+", "++", 1), strings.ToUpper(k.String()),
		k.String()[:len(k.String())-4], "Peter Neumann" + other[12:],
	} {
		if k, err := ParseNoteKey(text); err == nil {
			t.Errorf("%q is read as %s", text, k)
		}
	}
	for _, name := range []string{
		"", "a b", "a+b", "a\n", "a\u202eb", strings.Repeat("a", 256), "\xff",
	} {
		if _, err := NewNoteKey(name, NoteByWitness, testKey(401).Public()); err == nil {
			t.Errorf("%q is a name", name)
		}
	}
	if _, err := NewNoteKey("a", NoteByWitness, juno.PublicKey{1}); err == nil {
		t.Error("a key that anybody can sign for")
	}
}

// FuzzCheckpoint wants what is read of any bytes to be what they say.
func FuzzCheckpoint(f *testing.F) {
	s := newScene(f, 1)
	f.Add([]byte(s.witnessed(s.receipt(2, 3), 9, 2).Witnessed.Checkpoint))
	keys := witnessKeys(f, 2)
	f.Fuzz(func(t *testing.T, signed []byte) {
		c, err := OpenCheckpoint(signed, keys...)
		if err != nil {
			return
		}
		head := c.TreeHead.String()
		if !strings.HasPrefix(string(signed), head) || !strings.HasPrefix(c.Text, head) {
			t.Errorf("%q is read as %q", signed, c)
		}
		if len(c.By) != len(c.Lines) || len(c.By) > 2 {
			t.Errorf("%q is signed by %v", signed, c.By)
		}
	})
}
