package metamorphic

import (
	"slices"
	"strings"

	"juno"
)

const (
	// refusalDraws is among how many commands refused ones are looked for.
	refusalDraws = 200
	// undoneCommands is how many commands of a refused atomic batch would apply.
	undoneCommands = 24
	// neverApplies is refused in every state.
	neverApplies = "transfer(nobody->nowhere, 1 USD)"
)

// sideDraw returns a draw on a copy of the model, for commands that are no part of the script.
func (w *world) sideDraw(rules uint8) *draw {
	const unusedTexts = 90_000
	client := oneOf(w.rand, operator, operator, operator, clients[1])
	return &draw{Rand: w.rand, m: new(*w.model), client: client, rules: rules, texts: unusedTexts}
}

// checkRefusals sends commands that the model refuses. Execution does not read the tables that an
// observation compares, so only a command shows that an event has made it forget a restriction.
func (w *world) checkRefusals(rules uint8) {
	w.passTime()
	d := w.sideDraw(rules)
	texts := []string{neverApplies}
	for range refusalDraws {
		if c, applies := d.forTransaction(); !applies {
			texts = append(texts, c.text)
		}
	}
	for i, o := range w.outcomes(d.client, texts, juno.Batch) {
		if o.Result.Status == juno.StatusOK {
			sameResults.failf("%s> %s\nthe model refuses it; the ledger applies it", d.client,
				texts[i])
		}
	}
}

// checkUndo sends atomic batches that are refused for their last command, and that begin alike, so
// that each meets what the others have left behind. Where a command of the batch makes another
// fail, that one ends a batch, and must apply again afterwards.
func (w *world) checkUndo(rules uint8) {
	d := w.sideDraw(rules)
	others := make([]command, undoneCommands)
	for i := range others {
		others[i] = d.forBatch()
	}
	var texts []string
	for range undoneCommands {
		c, conflict := d.forBatch(), ""
		d.m.try(c)
		texts = append(texts, c.text)
		others = slices.DeleteFunc(others, func(other command) bool {
			m := *d.m
			applies := m.try(other)
			if !applies && !m.undecided {
				conflict = other.text
			}
			return !applies
		})
		if conflict != "" {
			w.expectUndone(d.client, texts, conflict)
			w.expectUndone(d.client, []string{conflict}, neverApplies)
		}
	}
	for range 2 {
		w.expectUndone(d.client, texts, neverApplies)
	}
	w.checkModel()
}

// forBatch draws a command that applies, and can be in a batch.
func (d *draw) forBatch() command {
	for {
		if c, applies := d.forTransaction(); applies && !c.alone {
			return c
		}
	}
}

// expectUndone sends an atomic batch, which must be refused for its last command alone.
func (w *world) expectUndone(client string, applying []string, refused string) {
	texts := append(slices.Clip(applying), refused)
	for i, o := range w.outcomes(client, texts, juno.Atomic) {
		blamed := o.Result.Code != juno.CodeAtomic
		if o.Result.Status == juno.StatusOK || blamed != (i == len(applying)) {
			undone.failf("%s> %s\nthe model refuses only the last; command %d has the result %q %s",
				client, strings.Join(texts, "\n  and "), i+1, o.Result.Code, o.Result.Message)
		}
	}
}

// outcomes sends commands that must reach the log.
func (w *world) outcomes(client string, texts []string, mode juno.Mode) []juno.Outcome {
	all := must(must(w.backend(client).Signer(client)).SubmitEach(w.ctx, texts, mode, nil))
	for _, o := range all {
		check(o.Err)
	}
	return all
}
