package rpc

import (
	"bytes"
	"encoding/hex"
	"errors"
	"os"
	"strings"
	"testing"

	"juno"
)

// legacyAnswers is the golden frame of testSheet in release 5d3b088.
const legacyAnswers = `
	01020102030405060708ac02020000000200000000000000032856680971b9eeac00000000000000
	090909090909090909090909090909090909090909090909090909090909090909020507e8070101
	000c616c6963650958585809310a0001010101010101010101010101010101010101010101010101
	010101010101010609e907010207452d46554e4453000b616c696365206861732031020202020202
	0202020202020202020202020202020202020202020202020202000100b4e64a712e6b4ab1dd6f30
	9249945741eca3a619c3adcba889470fbdb877546df5094a96a36a10e1e16e684dc01bf1af9770bd
	cded05f1391ea8834d931a0a8b138b99b07b6bae06`

func signedByNode(s *juno.AnswerSheet) bool {
	e := s.Envelope()
	message := juno.AppendSigningBytes(nil, e.Kind, testCluster, e.Body)
	return juno.VerifySignature(testKey(2).Public(), message, e.Signature)
}

// TestLegacyAnswersGolden: answers of version 2 are read and written as release 5d3b088 does.
func TestLegacyAnswersGolden(t *testing.T) {
	golden, err := hex.DecodeString(strings.Join(strings.Fields(legacyAnswers), ""))
	if err != nil {
		t.Fatal(err)
	}
	h, r, err := ParseResponse(golden)
	if err != nil {
		t.Fatal(err)
	}
	got, want := r.(*Answers).Sheet, testSheet()
	if !signedByNode(got) || len(got.Items) != 2 || got.Items[0] != want.Items[0] ||
		got.Items[1] != want.Items[1] {
		t.Errorf("read %+v", got)
	}
	want.Legacy = true
	juno.SignAnswers(testKey(2), testCluster, []*juno.AnswerSheet{want})
	if frame := AppendResponse(nil, h, &Answers{Sheet: want}); !bytes.Equal(frame, golden) {
		t.Errorf("wrote %x", frame)
	}
}

// TestEachSessionGetsItsVersion: two programs of different releases share a key. Results that
// differ only in what version 2 omits must form one run there, or the sheet is malformed.
func TestEachSessionGetsItsVersion(t *testing.T) {
	serve(t, func(t *testing.T, s *Server, _ *ledger) {
		current, old := newTalk(t, s, 9, 1), newTalk(t, s, 9, 2)
		current.send(&Hello{}, 0)
		s.ServeLegacy(old.client, AppendRequest(nil, Header{Session: 2, Number: 1}, &Hello{}),
			old.reply)
		current.take()
		old.take()
		var entries []juno.Entry
		var results []juno.Result
		for i, payload := range testSubmit().Items[1].Commands {
			entries = append(entries, juno.Entry{
				Index: juno.Index(4 + i), Type: juno.EntryCommand, Payload: payload,
			})
			results = append(results, juno.Result{Status: juno.StatusOK, Gas: uint64(7 + i)})
		}
		s.Executed(3, testPos(5), entries, results)
		for k, gas := range map[*talk]uint64{current: 8, old: 0} {
			in := k.take()
			if len(in) != 1 {
				t.Fatalf("session %d got %+v", k.id, in)
			}
			sheet := in[0].(*Answers).Sheet
			if sheet.Legacy != (k == old) || !signedByNode(sheet) || len(sheet.Items) != 2 ||
				sheet.Items[1].Result.Gas != gas {
				t.Errorf("session %d got %+v", k.id, sheet)
			}
		}
	})
}

// TestLegacyReceipt: what release 5d3b088 cannot verify is left out of its receipts.
func TestLegacyReceipt(t *testing.T) {
	report, err := os.ReadFile("../../verify/testdata/receipt-later-epoch.txt")
	if err != nil {
		t.Fatal(err)
	}
	whole := report[bytes.IndexByte(report, '{'):]
	trimmed := func(change func(*juno.Receipt)) (*juno.Receipt, error) {
		t.Helper()
		r, err := juno.ParseReceipt(whole)
		if err != nil {
			t.Fatal(err)
		}
		change(r)
		text, err := juno.FormatReceipt(r)
		if err != nil {
			t.Fatal(err)
		}
		if text, err = legacyReceipt(text); err != nil {
			return nil, err
		}
		return juno.ParseReceipt(text)
	}
	for name, c := range map[string]struct {
		change          func(*juno.Receipt)
		epochs, answers int
		result          bool
	}{
		"of the present epoch": {func(*juno.Receipt) {}, 1, 1, true},
		"of an earlier epoch": {
			func(r *juno.Receipt) { r.Epochs = append(r.Epochs, r.Epochs[0]) }, 1, 0, false,
		},
		"witnessed": {
			func(r *juno.Receipt) { r.Witnessed = &juno.WitnessProof{Checkpoint: "x"} }, 1, 1, true,
		},
		"of a program": {func(r *juno.Receipt) { r.Result.Gas = 5 }, 1, 0, false},
	} {
		r, err := trimmed(c.change)
		if err != nil || len(r.Epochs) != c.epochs || len(r.Answers) != c.answers ||
			(r.Result != nil) != c.result || r.Witnessed != nil {
			t.Errorf("%s: got %+v, %v", name, r, err)
		}
	}
	_, err = trimmed(func(r *juno.Receipt) {
		c := juno.Command{Request: 1, Text: "(+ 1 2)", Gas: 100}
		c.Sign(testKey(9), testCluster)
		r.Entry.Payload = c.Payload()
	})
	if !errors.Is(err, ErrUnsupported) {
		t.Errorf("a command with a gas limit: got %v", err)
	}
}
