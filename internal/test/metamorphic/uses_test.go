package metamorphic

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// use is a subcommand, or after a comma a variant of one, with the calls that show its cost. The
// last call is measured. These words have a meaning:
//
//	DIR        the directory of aged books, and YESTERDAY its copy without the last day
//	LIVE       DIR, while a process has it open and serves its socket and a gateway
//	SERVED     DIR, while its node runs as a cluster
//	NEW        an unused path, and PORT an unused address
//	DAY        a recent date, and STATEMENT a bank statement of that day
//	HOOK       a webhook
type use struct{ name, calls string }

const (
	oneBalance   = ` «SELECT balance FROM accounts WHERE name = 'fees'»`
	onePayment   = ` «Post ref "x" debit "bank" 1 EUR, credit "fees" 1 EUR»`
	oneStatement = " DIR STATEMENT --account savings --currency EUR"
	addNode      = "node add SERVED NEW --address PORT"

	lastHolds          = " «SELECT * FROM pending_entries ORDER BY log_index DESC LIMIT 20»"
	oneAccountsChanges = " «SELECT * FROM account_changes WHERE account = 'fees'»"
)

// wholeHistory are the uses that need all of the history, or all of the state, which has every
// reference and every pending entry. Matching a statement reads every reversal, and an audit
// package lists every change of an account.
var wholeHistory = []use{
	{"verify", "verify DIR"},
	{"verify, an export", "snapshot export DIR NEW --whole; verify NEW --unpinned"},
	{"verify, an archive", "archive DIR --to NEW; verify NEW --unpinned"},
	{"verify, in the shell", `shell DIR -c \verify`},
	{"restore", "restore DIR NEW"},
	{"scrub", "scrub DIR"},
	{"dataset", "dataset DIR --to NEW"},
	{"dataset, many files", "dataset DIR --to NEW --tables log --entries 200"},
	{"dataset, one more day", "dataset YESTERDAY --to NEW; dataset DIR --to NEW"},
	{"export", "export DIR --format ledger NEW"},
	{"import", "import DIR STATEMENT --account bank --currency EUR --create --plan NEW"},
	{"reconcile", "import" + oneStatement + " --create; reconcile" + oneStatement},
	{"audit", "audit DIR --from DAY --to DAY -o NEW"},
	{"log", "log DIR"},
	{"feed", "feed --connect SERVED --to HOOK --cursor NEW --once"},
	{"snapshot create", "snapshot create DIR"},
	{"snapshot export", "snapshot export DIR NEW"},
	{"snapshot import", "snapshot export DIR NEW; snapshot import NEW NEW2"},
	{"snapshot verify", "snapshot export DIR NEW; snapshot verify NEW --unpinned"},
	{"recover inspect", "recover inspect DIR DIR"},
}

// withSnapshot are like wholeHistory, and also write a snapshot from 10,000 entries on. So both
// ledgers that are compared must be larger than that.
var withSnapshot = []use{
	{"backup", "backup DIR NEW"},
	{"archive, at first", "archive DIR --to NEW"},
}

// recentHistory are all other uses.
var recentHistory = []use{
	{"shell", "shell DIR -c" + oneBalance},
	{"shell, a payment", "shell DIR -c" + onePayment},
	{"shell, beside a gateway", "shell LIVE -c" + oneBalance},
	{"shell, a payment through the socket", "shell LIVE -c" + onePayment},
	{"shell, the last holds", "shell DIR -c" + lastHolds},
	{"shell, the changes of an account", "shell LIVE -c" + oneAccountsChanges},
	{"shell, in a cluster", "shell --connect SERVED -c" + oneBalance},
	{"server", "server DIR"},
	{"gateway", "gateway DIR --listen PORT"},
	{"gateway, a balance", "GET LIVE/v1/status; GET LIVE/v1/accounts/fees"},
	{"gateway, a page", "GET LIVE/v1/status; GET LIVE/v1/accounts/fees/history"},
	{"status", "status DIR"},
	{"genesis", "genesis DIR"},
	{"receipt", "receipt DIR 500"},
	{"receipt, of a query", "receipt DIR --query" + oneBalance},
	{"diff", "diff DIR --since 500 --at 509"},
	{"log, a range", "log DIR --from 500 --through 509"},
	{"export, the accounts", "export DIR --table accounts NEW"},
	{"archive", "archive YESTERDAY --to NEW; archive DIR --to NEW; " + // it reads the newest part
		"shell DIR -c" + onePayment + "; archive DIR --to NEW"},
	{"restore, one more day", "restore YESTERDAY NEW --update; restore DIR NEW --update"},
	{"import, into a new account", "import" + oneStatement + " --create"},
	{"hopper deploy", "hopper deploy DIR hold"},
	{"hopper repl", "hopper repl DIR"},
	{"key show", "key show DIR"},
	{"key new", "key new DIR carol"},
	{"key rotate", "key rotate DIR"},
	{"snapshot list", "snapshot list DIR"},
	{"snapshot show", "snapshot show DIR"},
	{"snapshot prune", "snapshot prune DIR --keep 1"},
	{"upgrade", "upgrade --connect SERVED"},
	{"freeze", "freeze SERVED"},
	{"resume", "freeze SERVED; resume SERVED"},
	{"admin list", "admin list SERVED"},
	{"node add", addNode},
	{"node remove", addNode + "; node remove SERVED 2"},
}

// costsLike has the subcommands that need further parties or keys, by a measured one that reads the
// ledger in the same way, and whose list they are in. Those of genesis read neither log nor state.
var costsLike = map[string][]string{
	"recover inspect": {"recover approve"},
	"restore":         {"recover seed", "recover continue"},
	"key new":         {"key enrol", "key replace", "key revoke"},
	"freeze":          {"recover fence", "admin protect"},
	"receipt":         {"witness ask"},
	"archive":         {"promote"},
	"node add": {
		"node promote", "node move", "node recover", "node rotate", "admin add", "admin remove",
		"admin rotate", "admin threshold", "node resign",
	},
	"genesis": {
		"init", "join", "demo", "token", "bench", "completion", "manual", "version",
		"hopper copy", "hopper test", "hopper check", "hopper cost", "hopper fmt", "hopper doc",
		"key generate", "key fingerprint", "key encrypt", "key decrypt", "recover adopt",
		"witness init", "witness key", "witness add", "witness serve",
	},
}

func TestEverySubcommandHasOneOrderOfGrowth(t *testing.T) {
	testenv.Slow(t)
	lists := map[string]int{}
	for _, u := range slices.Concat(wholeHistory, withSnapshot, recentHistory) {
		lists[u.name]++
		for _, name := range costsLike[u.name] {
			lists[name]++
		}
	}
	for _, verb := range subcommandsOf(t) {
		names := subcommandsOf(t, verb)
		if names == nil {
			names = []string{verb}
		}
		for _, name := range names {
			if lists[name] != 1 {
				t.Errorf("juno %s is %d times in the lists of uses", name, lists[name])
			}
		}
	}
}

// subcommandsOf returns the subcommands that the help lists, of the program or of one subcommand.
func subcommandsOf(t *testing.T, verb ...string) (names []string) {
	help, err := exec.Command(testenv.Juno(t), append([]string{"help"}, verb...)...).Output()
	usage, _, _ := strings.Cut(string(help), "\nExample")
	line := regexp.MustCompile(`(?m)^  juno (` + strings.Join(append(verb, "[a-z]+"), " ") + `)\s`)
	for _, match := range line.FindAllStringSubmatch(usage, -1) {
		names = append(names, match[1])
	}
	if err != nil || len(verb)+len(names) == 0 {
		t.Fatalf("juno help %s: %v\n%s", verb, err, help)
	}
	return names
}
