package state

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
)

// ParamContracts is the parameter that holds the rules version of a ledger. Until it is set, the
// ledger refuses programs, as it did before there were any, so that an old log replays to the same
// state.
const ParamContracts = "contracts"

// GuardOperators is the name of a guard that the operators of a ledger satisfy, unless somebody has
// defined that name.
const GuardOperators = "ops"

// enabledVersion is the rules version that EnableContracts sets. It must never change, so that a
// log with that command replays to the same state.
const enabledVersion = 1

// contracts returns the rules version of the ledger, which is 0 if it runs no programs.
func (r *run) contracts() (uint8, error) { return Rules(r.view) }

var keyRules = AppendParamKey(nil, ParamContracts)

// Rules returns the rules version of a state; 0 if the ledger runs no programs.
func Rules(view View) (uint8, error) {
	value, err := view.Get(keyRules)
	if value == nil || err != nil {
		return 0, err
	}
	v, err := hopper.ParseValue(value)
	if err != nil {
		return 0, err
	}
	n, ok := v.(hopper.Int)
	version, fits := n.Int64()
	if !ok || !fits || version != int64(uint8(version)) {
		return 0, fmt.Errorf("parameter %s: %v is no version", ParamContracts, v)
	}
	return uint8(version), nil
}

// enableContracts executes EnableContracts. It lets a ledger run programs although its genesis did
// not.
func (r *run) enableContracts() error {
	if err := r.operator("enable contracts"); err != nil {
		return err
	}
	key := AppendParamKey(r.m.key[:0], ParamContracts)
	value, err := r.view.Get(key)
	if err != nil {
		return err
	}
	if value != nil {
		return refuse(juno.CodeExists, "the ledger runs contracts already")
	}
	r.fx.write(key, nil, contractsValue(enabledVersion))
	return nil
}

// contractsValue returns the value of ParamContracts for a rules version.
func contractsValue(version uint8) []byte {
	return hopper.AppendValue(nil, hopper.NewInt(int64(version)))
}

// program runs a command that is a program: in Hopper, or in Hoplite, the language of the
// prototype.
func (r *run) program(c *juno.Command) (juno.Result, error) {
	language, memo, text := r.source(c)
	out, err := r.interpret(language, memo, text, int64(min(c.Gas, hopper.GasMax)))
	if err != nil {
		return juno.Result{}, err
	}
	r.fx.Ops = appendJournalOps(r.fx.Ops, &r.fx.movements, effects.OfProgram(out.Ops, memo))
	result := r.outcome(out)
	// The notice is the value, unless the program has returned one (see notify).
	switch notice := r.unclaimedNotice(out); {
	case notice == "":
	case result.Value == "":
		result.Value = notice
	default:
		result.Message = notice
	}
	return result, nil
}

// source splits a command into its memo and its program, and returns the program's language. Only a
// command in Hoplite has a memo, which precedes the mark ##CODE. Since juno.RulesJournal, the
// program after that mark may be in Hopper.
func (r *run) source(c *juno.Command) (language juno.Language, memo, text string) {
	memo, text, found := strings.Cut(c.Text, juno.CodeMark)
	switch {
	case !found || c.Language != juno.LanguageHoplite:
		return c.Language, "", c.Text
	case r.progress.Journal() && r.languageOf(text) == juno.LanguageHopper:
		return juno.LanguageHopper, memo, text
	}
	return c.Language, memo, text
}

// interpret runs a program, checks its changes and writes them to the staged view. A program that
// fails or is refused has out.Err set, and the caller must then discard the effects. The error is
// only for a failure of the state or a bug, such as errAmount.
func (r *run) interpret(
	language juno.Language, memo, text string, gas int64,
) (out *hopper.Outcome, err error) {
	env, err := r.env()
	if err != nil {
		return nil, err
	}
	env.Gas, env.Data = gas, memo
	r.stage()
	first := len(r.fx.Writes)
	if language == juno.LanguageHoplite {
		out, err = r.m.programs().ExecHoplite(r.programState(), env, text, DefaultCurrency)
		if err == nil && r.progress.follows(juno.RulesShares) {
			limitSteps(out, gas)
		}
	} else {
		out, err = r.m.programs().Exec(r.programState(), env, text)
	}
	if err != nil {
		return nil, err
	}
	for i := 0; i < len(out.Diff) && err == nil; i++ {
		if err = r.checkItem(&out.Diff[i], text); err != nil {
			err = r.payerFirst(out.Diff[i:], err)
		} else {
			err = r.writeItem(&out.Diff[i])
		}
	}
	if err == nil {
		err = r.settleTrees()
	}
	if refusal, ok := errors.AsType[*Refusal](err); ok {
		out.Err, err = atStart(refusal.Code, refusal.Message), nil
	}
	if err == nil && out.Err == nil && r.unified() {
		r.chargeKept(out, language, text, gas, first)
	}
	if err == nil && out.Err == nil && slices.ContainsFunc(out.Ops, labelled) {
		err = r.noteLabel()
	}
	return out, err
}

// limitSteps fails a Hoplite program that has taken more steps than its gas limit, where 0 stands
// for the default. Its own limit of steps is far below the default, and bounds the work.
func limitSteps(out *hopper.Outcome, limit int64) {
	if limit != 0 && out.Err == nil && out.Gas > limit {
		*out = hopper.Outcome{Gas: out.Gas, Err: atStart(hopper.CodeGas, fmt.Sprintf(
			"the program needs %d gas, and has %d: raise the gas limit", out.Gas, limit))}
	}
}

// env returns the environment of a program or a guard: its entry and its signers. The sender is the
// first signer.
func (r *run) env() (*hopper.Env, error) {
	open, err := r.open()
	if err != nil {
		return nil, err
	}
	version, err := r.contracts()
	if err != nil {
		return nil, err
	}
	env := new(r.baseEnv())
	env.Hash, env.AnyAmount = juno.CommandID(r.entry.Payload), version < juno.ContractsMovable
	for _, record := range append([]*juno.KeyRecord{r.signer}, r.cosigners...) {
		client, err := r.guardName(record.Subject)
		if err != nil {
			return nil, err
		}
		env.Signers = append(env.Signers, hopper.Signer{
			Key: hopper.Key(record.Public), Client: client,
			Operator: operates(record, open) && !r.plain,
		})
	}
	return env, nil
}

// satisfied reports whether the signers satisfy a guard, under any rules version.
func (r *run) satisfied(g *hopper.Guard) (bool, error) {
	if r.progress.Journal() {
		return r.authorized(g)
	}
	env, err := r.env()
	if err != nil {
		return false, err
	}
	return r.m.programs().Satisfied(r.programState(), env, g)
}

// programs returns the interpreter. It is created on demand, because few ledgers need it.
func (m *Machine) programs() *hopper.Interpreter {
	if m.interpreter == nil {
		m.interpreter = hopper.New()
	}
	return m.interpreter
}

// outcome turns the outcome of a program into a result. If that is a refusal, it discards the
// effects.
func (r *run) outcome(out *hopper.Outcome) juno.Result {
	// The gas is at least 1, because readers of the log tell by it that a result has a record of
	// operations (see Operations).
	result := juno.Result{Status: juno.StatusOK, Gas: uint64(max(out.Gas, 1))}
	r.concealDiff(out.Diff)
	did := &hopper.Effects{Ops: out.Ops, Diff: out.Diff}
	if out.Err == nil {
		short := true
		if out.Value != (hopper.Unit{}) {
			result.Value, short = hopper.FormatWithin(out.Value, juno.ResultTextBytesMax)
		}
		if !short {
			out.Err = atStart(juno.CodeSize, valueTooLong)
		}
	}
	// The result has the encoded operations and changes, and their hash. A refusal has the hash of
	// empty effects.
	r.m.hashed = hopper.AppendEffects(append(r.m.hashed[:0], effectsTag...), did)
	record := r.m.hashed[len(effectsTag):]
	if out.Err == nil && len(record) > hopper.EffectsBytesMax {
		out.Err = atStart(hopper.CodeWrites, fmt.Sprintf("what the command does needs %d bytes, "+
			"at most %d: change less, or in several commands", len(record), hopper.EffectsBytesMax))
	}
	if e := out.Err; e != nil {
		r.m.hashed = hopper.AppendEffects(r.m.hashed[:len(effectsTag)], &hopper.Effects{})
		result.Status, result.Code, result.Value = juno.StatusRefused, e.Code, ""
		result.At, result.Message = e.Pos.String(), refuse(e.Code, "%s", r.explain(e)).Message
		result.Effects = sha256.Sum256(r.m.hashed)
		r.fx.Reset()
		return result
	}
	result.Program = string(record)
	// The sender gets the hash, and not the record. The trace covers the hidden postings through
	// the elements that they change.
	if r.hashesOnlyVisible() {
		did.Ops = effects.Visible(did.Ops, r.scope.Covers)
		r.m.hashed = hopper.AppendEffects(r.m.hashed[:len(effectsTag)], did)
	}
	result.Effects = sha256.Sum256(r.m.hashed)
	return result
}

// atStart returns an error of a program as a whole, which has the position of the program's start.
func atStart(code juno.Code, message string) *hopper.Error {
	return &hopper.Error{Code: code, Pos: commandStart, Message: message}
}

var commandStart = hopper.Pos{Source: hopper.CommandSource, Line: 1, Column: 1}

const valueTooLong = "the value is too long for an answer"

const effectsTag = "juno1/effects"

// errAmount means that a program has left a balance that a ledger cannot hold. That is a bug in the
// interpreter, which enforces the same bound.
var errAmount = errors.New("a program left a balance beyond its limit")
