package state

import (
	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// do executes a Do, the i-th statement of a group. A Do wraps the text of a built-in command or a
// program, so that it can be part of a group. That text is executed like a command of its own, but
// within the limits of the group, such as its gas (see journalRun.gas).
func (j *journalRun) do(i int, st *effects.Applied) error {
	c := juno.Command{Language: j.languageOf(st.Text), Text: st.Text}
	if err := j.checkLanguage(&c); err != nil {
		return err
	}
	// A journal command is refused in any case. If it is malformed, its own error takes precedence.
	if c.Language == juno.LanguageJournal {
		if err := new(journal.Command).ParseUnder(j.progress.knownRules(), c.Text); err != nil {
			return refuse(err.Code, "%v", err)
		}
		return refuse(juno.CodeSyntax, "Do takes no journal command: write it as a statement of "+
			"the group; groups do not nest")
	}
	verb, isProgram, err := j.read(&c)
	if err != nil {
		return err
	}
	if isProgram {
		language, memo, text := j.source(&c)
		st.Entry.Memo = memo
		if err := j.checkStoredConditions(language, text); err != nil {
			return err
		}
		return j.runProgram(i, st, language, text)
	}
	before := j.cost
	value, err := j.perform(&verb)
	// The operations are dropped here, because journalRun.result computes them for the whole group.
	if j.fx.Ops = j.fx.Ops[:0]; err != nil {
		return err
	}
	st.Entry.Memo, st.Ops = verb.Memo, verb.Did()
	if value == "" {
		return nil
	}
	// A short text can observe many accounts, so the observations of a group share its gas.
	if j.gas -= j.cost - before; j.gas < j.did.Gas && len(j.parsed.Statements) > 1 {
		return refuse(hopper.CodeGas, "the observations and programs of the group need more gas "+
			"than the command has; use SQL to read")
	}
	return j.answer(i, value)
}

// verbOf returns the memo and the operations of a Do with a built-in command.
func verbOf(text string) (memo string, ops []hopper.Op) {
	st, _ := Parse(effects.LanguageOfDo(text), text) // it was applied, so it parses
	return st.Memo, st.Did()
}
