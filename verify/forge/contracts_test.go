package forge

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"juno"
)

// funds gives some accounts to clients, with money in them, so that programs have some to move.
func (b *builder) funds() {
	for i, text := range []string{
		"CreateAccount a0", "CreateAccount a1", "AdjustAccount a0 900%1", "AdjustAccount a1 900%1",
	} {
		b.append(juno.EntryCommand, b.command([]string{alice, bob, alice, alice}[i], text))
	}
}

// program draws a command in Hopper: payments that happen together, an account that two clients
// open together, a module with a table and a vault, and what is refused.
func (b *builder) program() string {
	name := func() string { return fmt.Sprintf("a%d", b.rng.IntN(2)+b.rng.IntN(2)*b.rng.IntN(5)) }
	switch b.rng.IntN(10) {
	case 0:
		return fmt.Sprintf(`(create-account! "j%d" (keys-all (list k:%s k:%s)))`, b.rng.IntN(3),
			clientKey(alice, 0).Public(), clientKey(bob, 0).Public())
	case 1:
		return fmt.Sprintf(`(transfer! "j%d" %q "XXX" 1)`, b.rng.IntN(3), name())
	case 2, 3:
		return `(module box always (defrecord Box (n Rat)) (deftable boxes Box)
  (defpub fill! ((id Text) {c Text} (money (Asset c))) Unit
    (put! boxes id (new Box (n (amount money))))
    (deposit! (vault id) money)))`
	case 4, 5:
		return fmt.Sprintf(`(box.fill! "%d" (withdraw! %q "XXX" %d))`, b.rng.IntN(3), name(),
			1+b.rng.IntN(9))
	case 6:
		return fmt.Sprintf(`(define-guard! "g%d" operators)`, b.rng.IntN(3))
	case 7:
		return `(fold + 0 (range 1 500))`
	}
	return fmt.Sprintf(`(do (transfer! %q %q "XXX" 1) (transfer! %q %q "XXX" %d))`, name(), name(),
		name(), name(), b.rng.IntN(40))
}

// signedBytes returns what the signature of a command's sender is over, and all of another payload.
// How others have signed a command is not a part of it.
func signedBytes(payload []byte) []byte {
	if c, err := juno.ParseCommand(payload); err == nil {
		return c.SignedBody()
	}
	return payload
}

func cosigned(key juno.KeyID, body []byte) juno.Hash {
	return sha256.Sum256(slices.Concat(key[:], body))
}

// cosign lets others sign a command too, before its sender does: some as they should, some with a
// signature of something else, some with a key that is not in force.
func (b *builder) cosign(client string, c *juno.Command) {
	if b.rng.IntN(3) == 0 {
		c.Gas = uint64(1 + b.rng.IntN(3000)) // some run out of it
	}
	var others []juno.PrivateKey
	for _, name := range []string{alice, bob, olga, eve} {
		if name != client && b.known[name] && b.rng.IntN(3) == 0 {
			others = append(others, clientKey(name, b.rotated[name]*b.rng.IntN(2)))
		}
	}
	var ids []juno.KeyID
	for _, k := range others {
		b.w.keys[k.Public().ID()] = k
		ids = append(ids, k.Public().ID())
	}
	if err := c.NameCosigners(b.key(client).Public().ID(), ids...); err != nil {
		panic(err)
	}
	for _, k := range others {
		if b.rng.IntN(6) == 0 {
			continue
		}
		if err := c.Cosign(k, b.w.cluster); err != nil {
			panic(err)
		}
		b.w.cosigned[cosigned(k.Public().ID(), c.SignedBody())] = true
	}
}

// cosigners returns the keys that did sign a command besides its sender's, as a node knows them.
func (w *world) cosigners(payload []byte) []juno.PublicKey {
	c, err := juno.ParseCommand(payload)
	if err != nil {
		return nil
	}
	var all []juno.PublicKey
	for i := range c.Cosigners {
		k, known := w.keys[c.Cosigners[i].Key]
		signed := func(e *epoch) bool { return c.CosignedBy(i, k.Public(), e.cluster) }
		if known && slices.ContainsFunc(w.epochs, signed) {
			all = append(all, k.Public())
		}
	}
	return all
}

// changeCosigners has others sign what they did not, or takes their signatures away.
func changeCosigners(f *forger) bool {
	r := f.p.receipt
	c, err := juno.ParseCommand(r.Entry.Payload)
	if err != nil || c.Batched {
		return false
	}
	r.Cosigners = slices.Clone(r.Cosigners)
	if len(r.Cosigners) == 0 {
		r.Cosigners = append(r.Cosigners, pick(f, clientKey(alice, 0), f.outsider(5)).Public())
		return true
	}
	how := f.rng.IntN(4)
	if len(c.Cosigners) == 0 {
		how = 1 // another command stands there by now
	}
	f.note("%s", [...]string{
		"another signature", "one left out", "one twice", "another key",
	}[how])
	switch how {
	case 0:
		c.Cosigners[f.rng.IntN(len(c.Cosigners))].Signature[0] ^= 1
		r.Entry.Payload = c.Payload()
	case 1:
		r.Cosigners = r.Cosigners[1:]
	case 2:
		r.Cosigners = append(r.Cosigners, r.Cosigners[0])
	default:
		r.Cosigners[f.rng.IntN(len(r.Cosigners))] = clientKey(carol, 0).Public()
	}
	return true
}

// inAnotherName returns a command that the forger signs, and in somebody else's name as well.
func (f *forger) inAnotherName(victim juno.PublicKey) *juno.Command {
	mine := clientKey(mallory, 0)
	c := &juno.Command{Request: 9, Text: `(transfer! "a1" "loot" "XXX" 1)`}
	c.Language = juno.DetectLanguage(c.Text)
	if err := c.NameCosigners(mine.Public().ID(), victim.ID()); err != nil {
		panic(err)
	}
	signer, cluster := mine, f.w.cluster
	if f.chance(30) { // alice did sign it, in another ledger
		signer, cluster = clientKey(alice, 0), f.w.foreign
	}
	c.Cosigners[0].Signature = juno.Seal(signer, cluster, juno.KindCommand,
		c.SignedBody()).Signature
	c.Sign(mine, f.w.cluster)
	return c
}

// cosignersFalsehood wants everybody who is said to have signed a command to have done so.
func (f *forger) cosignersFalsehood(out *outcome) string {
	c, err := juno.ParseCommand(f.p.receipt.Entry.Payload)
	if f.p.torn || err != nil {
		return ""
	}
	if len(out.report.Cosigners) != len(c.Cosigners) {
		return fmt.Sprintf("%d cosigners are named, and %d reported", len(c.Cosigners),
			len(out.report.Cosigners))
	}
	for _, by := range out.report.Cosigners {
		if by.Signed && !f.owned[by.Key] && !f.w.cosigned[cosigned(by.Key, c.SignedBody())] {
			return fmt.Sprintf("key %s cosigned what it did not", by.Key)
		}
	}
	return ""
}
