package query

import (
	"fmt"
	"unicode/utf8"

	"juno"
)

// WritesArg is the name of the argument that carries Writes and a Report. Its value is a blob. For
// Writes.Command without a Report, the blob has the time (8), the client (text), and the bytes of
// the command. Otherwise it has:
//
//	size    field
//	8       time
//	1       0, which is no length of a client: earlier releases refuse it
//	1       form: 1 steps to read, 2 a trial of steps, 3 the states of accounts,
//	        4 a trial with keys, 5 such a trial that is kept, 6 the states of keys,
//	        7, 8 and 9 as 1, 4 and 5 with sums
//	text    client
//	32      in forms 5 and 9: Report.After
//	uvarint in a trial: the first step to report on
//	…       the steps (appendSteps), or the number of accounts (uvarint) and their names (text)
//	…       in form 7: the sums (appendSums)
const WritesArg = "juno.pending"

// The forms of the value of WritesArg, with the numbers that its comment lists.
const (
	formSteps = iota + 1
	formTrial
	formStates
	formKeyTrial
	formKeptTrial
	formKeyStates
	formSums
	formSumTrial
	formKeptSumTrial
)

// WritesBytesMax bounds the value of WritesArg. That argument does not count against
// juno.ArgsBytesMax or juno.ArgsMax.
const WritesBytesMax = headBytesMax + juno.AtomicTextBytesMax +
	stepHeadBytesMax*juno.AtomicCommandsMax

// headBytesMax is the allowance for the fields before the first step: the time, the form, the
// client and two numbers. It does not include Report.After.
const headBytesMax = 8 + 2 + 2 + juno.NameBytesMax + 2*stepHeadBytesMax

// Writes are commands that are not committed, and the client that would sign them.
type Writes struct {
	// Client would sign the writes. Command is a single command that would be signed by itself; it
	// must be empty if there are Steps.
	Client, Command string
	// Time is the commit time with which the writes are executed, if it is later than the time of
	// the preceding entry. It decides default dates, so a transaction passes the time of its newest
	// write.
	Time juno.Millis
	// Steps would be committed as one atomic batch.
	Steps []Step
	// Sums are applied in the entry of the last step, which must be empty. A request with a Report
	// cannot have sums.
	Sums []Sum
}

// All returns the steps, of which Command is the only one if it is set.
func (w *Writes) All() []Step {
	if w.Command == "" {
		return w.Steps
	}
	if len(w.Steps) > 0 {
		panic("query: writes have both a command and steps")
	}
	return []Step{{Command: w.Command}}
}

// Attach returns a copy of q that reads the state at q.At plus the effects of the writes, as if
// w.Client had signed them. It replaces any writes that were attached before; empty writes attach
// nothing. The writes must remain the last argument, so q.Args must be complete. Its array is not
// changed.
func (w Writes) Attach(q juno.Query) juno.Query {
	q.Args, _, _ = cutArg(q.Args, WritesArg)
	return Request{Query: q, Writes: &w}.Encode()
}

// encode returns the value of WritesArg. The report may be nil.
func (w *Writes) encode(r *Report) []byte {
	steps := w.All()
	b := juno.AppendU64(make([]byte, 0, headBytesMax+stepsBytes(steps)), uint64(w.Time))
	head := func(form byte) []byte { return juno.AppendText(append(b, 0, form), w.Client) }
	switch {
	case r == nil && w.Command != "":
		return append(juno.AppendText(b, w.Client), w.Command...)
	case r == nil && len(w.Sums) > 0:
		return appendSums(appendSteps(head(formSums), steps), w.Sums)
	case r == nil:
		return appendSteps(head(formSteps), steps)
	case r.States && r.Keys:
		b = head(formKeyStates)
	case r.States:
		b = head(formStates)
	case r.Keep && r.Sums:
		b = append(head(formKeptSumTrial), r.After[:]...)
	case r.Sums:
		b = head(formSumTrial)
	case r.Keep:
		b = append(head(formKeptTrial), r.After[:]...)
	case r.Keys:
		b = head(formKeyTrial)
	default:
		b = head(formTrial)
	}
	if !r.States {
		return appendSteps(juno.AppendUvarint(b, uint64(r.From)), steps)
	}
	b = juno.AppendUvarint(b, uint64(len(r.Accounts)))
	for _, name := range r.Accounts {
		b = juno.AppendText(b, name)
	}
	return b
}

// cutWrites moves the writes and the report from the arguments into their fields.
func (r *Request) cutWrites() error {
	args, b, found := cutArg(r.Args, WritesArg)
	if !found {
		return nil
	}
	if len(b) > WritesBytesMax {
		return excessiveWrites(uint64(len(b)), WritesBytesMax, "bytes")
	}
	d := &decoder{Decoder: *juno.NewDecoder(b), copied: string(b)}
	r.Args, r.Writes = args, &Writes{Time: juno.Millis(d.U64())}
	if juno.CheckArgs(juno.Args(juno.TimeValue(r.Writes.Time))) != nil {
		return invalidWrites("have a time outside the years 0 to 9999")
	}
	// An empty client is the byte 0 with which the long form begins.
	if r.Writes.Client = d.Text(juno.NameBytesMax); d.Err() == nil && r.Writes.Client == "" {
		return r.decodeForm(d)
	}
	r.Writes.Command = d.copied[d.Offset():]
	switch command := r.Writes.Command; {
	case d.Err() != nil || command == "":
		return errIncomplete
	case len(command) > juno.CommandTextBytesMax:
		return invalidWrites("take %d bytes, at most %d", len(command), juno.CommandTextBytesMax)
	case !utf8.ValidString(command):
		return invalidWrites("are not UTF-8")
	}
	return nil
}

var errIncomplete = invalidWrites("need a client and a command")

// decodeForm decodes the long form of WritesArg, beginning at the byte that names the form.
func (r *Request) decodeForm(d *decoder) error {
	form, w := d.U8(), r.Writes
	if w.Client = d.Text(juno.NameBytesMax); w.Client == "" {
		return errIncomplete
	}
	switch form {
	case formSteps:
		if w.Steps = d.steps(); len(w.Steps) == 0 {
			d.Fail("no steps")
		}
	case formSums:
		w.Steps, w.Sums = d.steps(), d.sums()
		if n := len(w.Steps) - 1; n < 0 || len(w.Sums) == 0 ||
			w.Steps[n].Command != "" || w.Steps[n].Changes != nil {
			d.Fail("no sums, or no empty step for them")
		}
	case formTrial, formKeyTrial, formKeptTrial, formSumTrial, formKeptSumTrial:
		r.Report = &Report{
			Keys: form != formTrial, Sums: form >= formSumTrial,
			Keep: form == formKeptTrial || form == formKeptSumTrial,
		}
		if r.Report.Keep {
			r.Report.After = d.Hash()
		}
		r.Report.From = d.Count(juno.AtomicCommandsMax)
		w.Steps = d.steps()
	case formStates, formKeyStates:
		names := make([]string, d.count(0, AccountsMax, "accounts"))
		for i := 0; i < len(names) && d.Err() == nil; i++ {
			if form == formStates {
				names[i] = d.name()
			} else {
				names[i] = d.text(KeyBytesMax)
			}
		}
		r.Report = &Report{States: true, Accounts: names, Keys: form == formKeyStates}
	default:
		d.Fail("unknown form %d", form)
	}
	if err := d.Done(); err != nil && d.excess == nil {
		return invalidWrites("cannot be read: %v", err)
	}
	return d.excess
}

// CheckArgs is juno.CheckArgs for the arguments in the protocol of a cluster. It also accepts a
// valid WritesArg as the last argument.
func CheckArgs(args []juno.Arg) error {
	r := Request{Query: juno.Query{Args: args}}
	if err := r.cutWrites(); err != nil {
		return err
	}
	return juno.CheckArgs(r.Args)
}

// subject begins the messages about the writes.
const subject = "the writes of the transaction "

func invalidWrites(format string, args ...any) error {
	return &juno.QueryError{Message: subject + fmt.Sprintf(format, args...), Offset: -1}
}

// excessiveWrites returns an error with the SQLSTATE program_limit_exceeded.
func excessiveWrites(n uint64, most int, things string) error {
	message := fmt.Sprintf("%shave %d %s, at most %d", subject, n, things, most)
	return &juno.QueryError{Message: message, Offset: -1, Code: "54000"}
}
