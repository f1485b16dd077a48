package submit

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync"

	"juno"
	"juno/internal/command"
	"juno/internal/command/cost"
	"juno/internal/command/syntax"
	"juno/internal/keys/signing"
)

const (
	// requestFirstMax is the highest request number that a caller may choose, so that it cannot use
	// up all numbers.
	requestFirstMax = 1 << 62
	// signedAhead is how many single commands are signed before they are handed on: enough to keep
	// all cores signing, few enough that a cancelled call leaves little behind.
	signedAhead = 256
	// commandsPerWorker is how many signatures are worth a goroutine.
	commandsPerWorker = 16
)

// CheckNumber refuses a request number that a caller chose and that commands cannot begin with.
func CheckNumber(first juno.RequestID) error {
	if first == 0 || first > requestFirstMax {
		return fmt.Errorf("request number %d: want one from 1 to %d", first,
			juno.RequestID(requestFirstMax))
	}
	return nil
}

const (
	// NumbersEnd bounds the next number that the client of a cluster takes from the reports of the
	// nodes.
	NumbersEnd juno.RequestID = requestFirstMax
	// NumbersSpread bounds the random gap that a program leaves after the used numbers when others
	// may act for the same client. It is a quarter of the window of numbers that nodes remember, so
	// that programs that began lower can go on.
	NumbersSpread juno.RequestID = cost.WindowRequests / 4
)

// Commands converts texts to unsigned commands. It refuses a text that no node could read, a text
// that could be read in two languages (command.Language), and a CreateAccount whose name people
// could confuse with another (juno.CheckNewName).
func Commands(texts []string) ([]juno.Command, error) {
	commands := make([]juno.Command, len(texts))
	for i, t := range texts {
		language, err := command.Language(t)
		// The request number is a placeholder that lets Check pass. Signing replaces it.
		commands[i] = juno.Command{Language: language, Text: t, Request: 1}
		err = cmp.Or(commands[i].Check(), err, checkNewAccount(t))
		if err != nil && len(texts) > 1 {
			err = fmt.Errorf("command %d: %w", i+1, err)
		}
		if err != nil {
			return nil, err
		}
	}
	return commands, nil
}

var unquoter = strings.NewReplacer(`\"`, `"`, `\\`, `\`)

// checkNewAccount checks the name in a CreateAccount. One that no account can have is left to the
// ledger, whose refusal has a code.
func checkNewAccount(text string) error {
	name, found := strings.CutPrefix(syntax.SkipBlanks(text), juno.VerbCreateAccount)
	if !found {
		return nil
	}
	name = strings.Trim(name, juno.Blanks)
	if quoted, found := strings.CutPrefix(name, `"`); found {
		name = unquoter.Replace(strings.TrimSuffix(quoted, `"`))
	}
	if juno.CheckName(name) != nil {
		return nil
	}
	return juno.CheckNewName(name)
}

// Submission is one call: commands that one client signs.
type Submission struct {
	Cluster  juno.ClusterID
	Commands []juno.Command
	Mode     juno.Mode
	First    juno.RequestID // the first request number; 0 picks unused numbers
	BatchMax int            // the most commands in one batch, unless it is atomic
	// Tag identifies the client's session, so that nodes can tell a retry from an equal command of
	// another program. It is signed in the field Expires of every command; see package calltag.
	Tag juno.Index
	// Turns is the lock that lets a long atomic batch take its numbers while no other call of the
	// client does. It is nil if the client makes one call at a time.
	Turns *Turns

	// repeated says that the commands are signed again under their earlier numbers, which the
	// callback of WithNumbered has been given already.
	repeated bool
}

// Unit is what one signature covers: one command, or the head of a batch with its commands.
type Unit struct {
	First    juno.RequestID // the request number of its first command
	Count    int
	Type     juno.EntryType
	Payload  []byte
	Commands [][]byte // payloads of a batch's commands

	// Head and Signed are the decoded forms of Payload and Commands. Only Each sets them, and only
	// for a batch.
	Head   *juno.BatchHead
	Signed []juno.Command
}

// Numbers reserves n request numbers from first on, or, if first is 0, as many that were never
// used. It returns the first of them, and the key that signs the commands.
type Numbers func(first juno.RequestID, n int) (juno.RequestID, juno.PrivateKey, error)

// Each cuts the commands of a submission into parts, numbers and signs each part, and passes it to
// launch, in order. prepare converts a unit to what launch needs, and may run on several cores at
// once. The argument at of launch is the index of the part's first command.
//
// If numbers or a signer fails, or ctx has ended when a part would be launched, Each returns that
// error, and the index of the first command that was not launched.
func Each[U any](
	ctx context.Context, s *Submission, numbers Numbers, prepare func(Unit) U,
	launch func(at int, units []U),
) (at int, err error) {
	for at < len(s.Commands) {
		part := s.cut(at)
		err := s.inTurn(ctx, func() error {
			units, err := signPart(ctx, s, at, part, numbers, prepare)
			if err == nil {
				launch(at, units)
			}
			return err
		})
		if err != nil {
			return at, err
		}
		at += len(part)
	}
	return at, nil
}

// inTurn calls f while it holds s.Turns, which it takes exclusively for a long batch.
func (s *Submission) inTurn(ctx context.Context, f func() error) error {
	if s.Turns != nil {
		if err := s.Turns.Take(ctx, s.Long()); err != nil {
			return err
		}
		defer s.Turns.Give()
	}
	return f()
}

// signPart numbers and signs the part of a submission that begins at index at.
func signPart[U any](
	ctx context.Context, s *Submission, at int, part []juno.Command, numbers Numbers,
	prepare func(Unit) U,
) (units []U, err error) {
	first := s.First
	if first != 0 {
		first += juno.RequestID(at)
	}
	first, key, err := numbers(first, len(part))
	if tell := numberedOf(ctx); err == nil && tell != nil && !s.repeated {
		err = tell(at, first, len(part))
	}
	if err != nil {
		return nil, err
	}
	for i := range part {
		part[i].Expires = s.Tag
	}
	if s.Mode != juno.Single {
		err = signing.Do(ctx, key, func(key juno.PrivateKey) {
			units = []U{prepare(s.batch(key, first, part))}
		})
	} else {
		units, err = singles(ctx, key, s.Cluster, first, part, prepare)
	}
	return units, cmp.Or(err, ctx.Err())
}

// cut returns the next part: the commands from index at on that are signed together. It has at
// least one.
func (s *Submission) cut(at int) []juno.Command {
	rest := s.Commands[at:]
	switch s.Mode {
	case juno.Single:
		return rest[:min(len(rest), signedAhead)]
	case juno.Atomic:
		return rest
	}
	n, likely := 0, 0
	for n < len(rest) && n < s.BatchMax {
		// This also keeps a batch within one message to a follower
		// (docs/internals/SPECIFICATION.md, N1).
		if likely += cost.Likely(&rest[n]); n > 0 && likely > cost.Budget {
			break
		}
		n++
	}
	if s.First != 0 {
		// A chosen number cannot be used again if its command is refused for the budget of the
		// batch, so keep the batch small; see Paced.
		n = within(rest[:n], variableFirst)
	}
	return rest[:n]
}

func (s *Submission) batch(key juno.PrivateKey, first juno.RequestID, part []juno.Command) Unit {
	sign := juno.SignBatch
	if s.Mode == juno.Atomic {
		sign = juno.SignAtomicBatch
	}
	head, payloads := sign(key, s.Cluster, first, part)
	return Unit{
		First: first, Count: len(part), Type: juno.EntryBatchHead, Payload: head.Payload(),
		Commands: payloads, Head: &head, Signed: part,
	}
}

// singles signs each command by itself. It spreads many commands over the cores, because signing is
// most of a client's work.
func singles[U any](
	ctx context.Context, key juno.PrivateKey, cluster juno.ClusterID, first juno.RequestID,
	part []juno.Command, prepare func(Unit) U,
) ([]U, error) {
	units := make([]U, len(part))
	workers := min(runtime.GOMAXPROCS(0), len(part)/commandsPerWorker+1)
	failures := make([]error, workers)
	work := func(w int) {
		failures[w] = signing.Do(ctx, key, func(key juno.PrivateKey) {
			for i := w; i < len(part); i += workers {
				c := &part[i]
				c.Request = first + juno.RequestID(i)
				c.Sign(key, cluster)
				units[i] = prepare(Unit{
					First: c.Request, Count: 1, Type: juno.EntryCommand, Payload: c.Payload(),
				})
			}
		})
	}
	var group sync.WaitGroup
	for w := 1; w < workers; w++ {
		group.Go(func() { work(w) })
	}
	work(0) // a new goroutine would first have to grow its stack
	group.Wait()
	return units, cmp.Or(failures...)
}
