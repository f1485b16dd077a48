package query

import (
	"unicode/utf8"

	"juno"
)

// Step is either a command, or the net changes that earlier commands made to balances.
type Step struct {
	Command string
	// Changes are added to the balances without a check of limits or authority. They make no rows
	// in the tables of the log.
	Changes []Change
}

// Change is an amount that is added to the stored balance of an account.
type Change struct {
	Account, Currency string
	Amount            juno.Amount
}

// The limits of Writes.Steps. Their number and their commands are bounded as in an atomic batch.
const (
	// ChangesMax bounds the changes of all steps together, and with that their memory once decoded.
	ChangesMax = 4 * juno.AtomicCommandsMax
	// stepHeadBytesMax bounds the bytes that encode the length of a step's command, or the
	// number of its changes.
	stepHeadBytesMax = 4
)

// appendSteps appends the number of steps (uvarint), then for each step its command (text). An
// empty command is followed by the number of changes (uvarint) and their accounts, currencies
// (text) and amounts.
func appendSteps(b []byte, steps []Step) []byte {
	b = juno.AppendUvarint(b, uint64(len(steps)))
	for i := range steps {
		s := &steps[i]
		if b = juno.AppendText(b, s.Command); s.Command == "" {
			b = juno.AppendUvarint(b, uint64(len(s.Changes)))
		} else if len(s.Changes) > 0 {
			panic("query: a step has both a command and changes")
		}
		for _, c := range s.Changes {
			b = appendChange(b, c)
		}
	}
	return b
}

func appendChange(b []byte, c Change) []byte {
	return juno.AppendAmount(juno.AppendText(juno.AppendText(b, c.Account), c.Currency), c.Amount)
}

// stepsBytes returns about how long the encoding of steps is.
func stepsBytes(steps []Step) (n int) {
	const changeBytes = 32
	for i := range steps {
		n += stepHeadBytesMax + len(steps[i].Command) + changeBytes*len(steps[i].Changes)
	}
	return n
}

// decoder decodes the value of WritesArg. Its methods text and name return substrings of copied, a
// single copy of its input.
type decoder struct {
	juno.Decoder
	copied string
	// excess is the error for the first limit that the method within has found exceeded, or nil.
	excess error
}

func (d *decoder) text(most int) string {
	n := len(d.Bytes(most))
	return d.copied[d.Offset()-n : d.Offset()]
}

func (d *decoder) name() string {
	name := d.text(juno.NameBytesMax)
	if err := juno.CheckName(name); err != nil {
		d.Fail("%v", err)
	}
	return name
}

// within fails the decoding if n exceeds the limit most, and reports whether the decoding is still
// without an error. things names the items for the error.
func (d *decoder) within(n uint64, most int, things string) bool {
	if n > uint64(most) && d.Err() == nil {
		d.excess = excessiveWrites(n, most, things)
		d.Fail("too many %s", things)
	}
	return d.Err() == nil
}

// count reads the number of items that follow. Together with the before items that were read
// earlier, it must not exceed most. Each item takes at least one byte.
func (d *decoder) count(before, most int, things string) int {
	n := d.Uvarint()
	if n > uint64(d.Rest()) {
		d.Fail("%d %s in %d bytes", n, things, d.Rest())
	}
	if !d.within(uint64(before)+n, most, things) {
		return 0
	}
	return int(n)
}

func (d *decoder) steps() []Step {
	steps := make([]Step, d.count(0, juno.AtomicCommandsMax, "commands"))
	bytes, changes := 0, 0
	for i := 0; i < len(steps) && d.Err() == nil; i++ {
		s := &steps[i]
		if s.Command = d.text(d.Rest()); s.Command == "" {
			s.Changes = d.changes(d.count(changes, ChangesMax, "changes of balances"))
		} else if !utf8.ValidString(s.Command) {
			d.Fail("a command is not UTF-8")
		}
		bytes, changes = bytes+len(s.Command), changes+len(s.Changes)
		d.within(uint64(len(s.Command)), juno.CommandTextBytesMax, "bytes in one command")
	}
	d.within(uint64(bytes), juno.AtomicTextBytesMax, "bytes of commands")
	return steps
}

func (d *decoder) changes(n int) []Change {
	if n == 0 {
		return nil
	}
	all := make([]Change, n)
	for i := 0; i < n && d.Err() == nil; i++ {
		all[i] = Change{d.name(), d.text(juno.CurrencyBytesMax), d.Amount()}
		if !juno.ValidCurrency(all[i].Currency) {
			d.Fail("%q is no currency", all[i].Currency)
		}
	}
	return all
}
