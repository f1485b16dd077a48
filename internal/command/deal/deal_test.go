package deal

import (
	"bytes"
	"testing"

	"juno"
)

// FuzzProposal requires that the sender recognizes no file but its own, and that numbering a deal
// keeps the cosigned bytes.
func FuzzProposal(f *testing.F) {
	sender, ledger := juno.NewPrivateKey([32]byte{1}), juno.ClusterID{2}
	own := New(juno.Command{Language: juno.LanguageJournal, Text: `Void "a" ref "b"`}, Never)
	if err := own.NameCosigners(sender.Public().ID(), juno.KeyID{3}); err != nil {
		f.Fatal(err)
	}
	own.Propose(sender, ledger)
	for i := range own.Payload() {
		file := own.Payload()
		file[i] ^= 1
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		p, err := Parse(file)
		if err != nil {
			return
		}
		if !bytes.Equal(Of(p.Numbered(7)).Payload(), file) {
			t.Error("the numbered command has another proposal")
		}
		same := bytes.Equal(p.SignedBody(), own.SignedBody()) && p.Signature == own.Signature
		if err := p.CheckProposed(sender.Public(), ledger); (err == nil) != same {
			t.Errorf("the sender's own terms: %t, but the check gives %v", same, err)
		}
		if p.BegunBy(sender.Public(), ledger) {
			t.Error("an earlier release would submit the deadline as a request number")
		}
	})
}
