package metamorphic

import (
	"fmt"

	"juno/internal/test/testcluster"
)

// property is a claim about the whole product. docs/internals/TESTING.md describes each.
type property string

const (
	works        property = "every operation succeeds"
	sameResults  property = "results equal the model's, whatever the configuration and events"
	readOnly     property = "a read changes no byte of the log"
	ownWrites    property = "a query in a transaction gives the rows that it gives after COMMIT"
	paymentLife  property = "entries keep their lines, and a returned refund is refundable again"
	replays      property = "applied commands are replayed in any order and grouping"
	feedSuffices property = "the feed gives every balance and available amount, and pages add up"
	restores     property = "a restored copy equals its original, also after the lost commands"
	isolated     property = "two transactions commit only what their level allows"
	linearCost   property = "ten times the commands cost at most twelve times the work"
	hiddenData   property = "a limited reader's results do not depend on hidden texts or amounts"
	scoped       property = "a limited reader gets the rows of its scope, by every access path"
	undone       property = "a refused atomic batch changes no later verdict"
	outputs      property = "the output of a subcommand agrees with the ledger"
	staysClosed  property = "closed reports stay or warn, and chained packages hold each entry"
	oneWriter    property = "a copy never changes its original's log, and a fork is not healthy"
	onePrimary   property = "after a promotion and one round, one directory writes, and is archived"
	ownBooks     property = "a client without a right to an account can only pay into it"
	trueOutcomes property = "a refused or unsent request never takes effect, and an applied one has"
	neverMisled  property = "success means that the whole request happened, and an error nothing"
	onlyGiven    property = "a token has only the authority that it was given, and the log shows it"
	haltLasts    property = "only juno resume ends a halt"
	haltLogged   property = "the log records each halt that has ended, with its reason and signers"
	sameSources  property = "a backup, an export and an archive are read like their restored copy"
	oneReader    property = "whatever verifies also restores, to the same entry and checkpoints"
	samePlans    property = "a query gives the rows of the reference executor"
	sameNames    property = "qualifying a name changes no result"
	conditions   property = "conditions and resulting balances follow the model, also in a retry"
	fullBook     property = "a full book applies no new write, and answers reads and retries"
	unfitNode    property = "an unfit node sends writers and feeds away, and marks its reads"
	noDamage     property = "an undamaged node reports no damage"
	sameReleases property = "a release moves the same money, and verifies today's ledger"
)

// failure is a violated property. It ends a run as a panic, and not through testing.T, because
// minimizing a script takes many runs that may fail.
type failure struct {
	property
	detail string
}

// Error implements error.
func (f *failure) Error() string { return fmt.Sprintf("violated: %s\n%s", f.property, f.detail) }

func (p property) failf(format string, args ...any) {
	panic(&failure{p, fmt.Sprintf(format, args...)})
}

func check(err error) {
	if err != nil {
		works.failf("%v", err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// catch returns the failure of a function, or nil.
func catch(f func()) (failed *failure) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case *failure:
			failed = r
		default:
			panic(r)
		}
	}()
	f()
	return nil
}

// await polls a condition that must come true.
func await(event string, done func() bool) { check(testcluster.Until(event, done)) }
