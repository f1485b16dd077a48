package state

import (
	"fmt"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/cost"
)

// The ledger keeps results and the old versions of elements, so overwriting an element takes as
// much storage as creating it. These constants set the price of the bytes that a command keeps in
// storage. They are part of juno.RulesAtomic.
//
// The price is a minimum for the command's gas, and is not added to it. Ordinary commands already
// use more gas than that.
const (
	// keptBytesPerGas is the number of kept bytes that one unit of gas pays for.
	keptBytesPerGas = 2
	// keptPerTextByte is the number of bytes that a program may keep for free, for each byte of its
	// text. A row that it overwrites is kept four times: as an element, as an operation, and as
	// both sides of a change.
	keptPerTextByte = 4
	// keptBytesMax bounds the bytes that one journal command keeps. Its statements can rewrite
	// large elements that its text only names.
	keptBytesMax = keptBytesPerGas * cost.Budget
)

var refuseKept = refuse(hopper.CodeGas, "the command would store more than %d bytes: change "+
	"fewer entries and accounts in one group", keptBytesMax)

// resultBytes returns the size of the parts of a result on which the state may depend. The message
// of a refusal is not one of them.
func (r *run) resultBytes(result *juno.Result) int {
	n := len(result.Value) + len(result.Program)
	if r.unified() && result.Status == juno.StatusOK {
		n += len(result.Message) // the message of an applied command is a notice
	}
	return n
}

// limitKept replaces the result of a journal command by a refusal if the command would keep more
// than keptBytesMax.
func (r *run) limitKept(c *juno.Command, result *juno.Result) {
	if !r.unified() || c.Language != juno.LanguageJournal {
		return
	}
	if written, _ := r.written(); written+r.resultBytes(result) > keptBytesMax {
		r.fx.Reset()
		// The work was done, so the batch pays for it.
		r.cost += keptBytesMax / keptBytesPerGas
		*result = refuseKept.Result()
	}
}

// chargeKept raises the gas of a program to the price of the bytes that it keeps. If that price
// exceeds the gas limit, the program fails. The program has added the writes from
// r.fx.Writes[first] on.
func (r *run) chargeKept(
	out *hopper.Outcome, language juno.Language, text string, limit int64, first int,
) {
	// A limit of 0 means the default. The gas of a Hoplite program counts only its steps, so a
	// lower limit does not restrict what it keeps.
	if limit == 0 || language == juno.LanguageHoplite && limit < hopper.GasDefault {
		limit = hopper.GasDefault
	}
	bytes := r.keptBy(out, first)
	need := int64(bytes-keptPerTextByte*len(text)+keptBytesPerGas-1) / keptBytesPerGas
	switch {
	case need > limit:
		out.Gas, out.Err = max(out.Gas, limit), atStart(hopper.CodeGas, fmt.Sprintf("the program "+
			"would store %d bytes, which needs %d gas, and has %d: write less, or raise the gas "+
			"limit", bytes, need, limit))
	case language != juno.LanguageHoplite:
		// The gas of a Hoplite program stays the number of its steps.
		out.Gas = max(out.Gas, need)
	}
}

// keptBy returns the size in bytes of the elements, the effects and the value of a program. It
// returns 0 if the effects or the value do not fit a result, because the program is then refused
// for that, whatever its gas limit.
func (r *run) keptBy(out *hopper.Outcome, first int) int {
	r.concealDiff(out.Diff)
	r.m.hashed = hopper.AppendEffects(r.m.hashed[:0], &hopper.Effects{Ops: out.Ops, Diff: out.Diff})
	value, fits := "", true
	if out.Value != (hopper.Unit{}) {
		value, fits = hopper.FormatWithin(out.Value, juno.ResultTextBytesMax)
	}
	if !fits || len(r.m.hashed) > hopper.EffectsBytesMax {
		return 0
	}
	bytes := len(r.m.hashed) + len(value)
	for i := range out.Diff {
		if w := r.m.staged.find(AppendItemKey(r.m.key[:0], out.Diff[i].Item)); w != nil {
			bytes += r.bytesOf(w)
		}
	}
	// The claims that the program has caused are not among its changes.
	for i := first; i < len(r.fx.Writes); i++ {
		if w := &r.fx.Writes[i]; KindOf(w.Key) == kindClaim {
			bytes += r.bytesOf(w)
		}
	}
	return bytes
}
