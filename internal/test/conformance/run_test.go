package conformance

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"juno"
	"juno/internal/sys/launch"
	"juno/internal/test/testenv"
)

// patience bounds a step.
const patience = launch.Timeout

// request is one thing that a user asks of a front end. Exactly one of the first group is set.
type request struct {
	command string // the text of a command
	insert  string // an INSERT
	query   string // a SELECT
	call    *call  // a typed method or route
	// block is statements of one session, one per line. It ends at the first error. The answer is
	// the values of its queries, whose column is named seen, and then that error.
	block string

	again   bool   // send under the request number of the last command that was applied
	key     string // an Idempotency-Key
	level   string // read consistency; empty: the default
	csv     bool   // the answer is the CSV text
	partial bool   // the user accepts an answer that lacks entries
	rowsMax int

	number juno.RequestID // set by the runner, from again
}

// answer is what a front end made of a request.
//
// The text of a write is "applied", "replayed" or "refused CODE". That of a query is its rows, with
// "|" between cells and "; " between rows, and " (lacks N)" if entries 1 to N are missing. An error
// is one of the constants below, or "error: " and its message.
type answer struct {
	text  string
	index juno.Index // of a write that is in the log
}

const (
	invalid     = "invalid"   // rejected as malformed; nothing was logged
	tooLarge    = "too large" // likewise, for its size
	reused      = "reused"    // the request number belongs to another command
	notHeld     = "not held"  // refused, because the ledger lacks entries that it needs
	tooManyRows = "too many rows"
	uncommitted = "not committed"
	unsupported = "unsupported" // the front end has no way to ask this
)

// front is one way to use a ledger. It is used by one goroutine.
type front interface {
	do(ctx context.Context, r request) answer
}

// step is a request and the answer of every front end. In its texts @ stands for a prefix that is
// unique to the case and the front end.
type step struct {
	request
	want   string
	except []exception
}

// exception is a different answer. Its subjects are front ends ("http"), deployments ("embedded")
// or both ("embedded/http"), separated by blanks. The first exception that matches applies.
type exception struct{ subjects, want, reason string }

type testCase struct {
	name  string
	long  bool // make test skips it for the shell
	only  limitation
	steps []step
}

// limitation names the front ends that have what a case needs. The zero value is all of them.
type limitation struct{ fronts, reason string }

// TestFrontEnds runs the cases on an embedded ledger that holds its whole history.
func TestFrontEnds(t *testing.T) {
	all := testenv.Size(t, false, true)
	t.Parallel()
	fronts := embeddedFronts(t, newLedger)
	if !all {
		fronts["shell"] = newInProcessShell(t, newLedger(t))
	}
	runCases(t, "embedded", fronts, cases, all)
}

// TestFrontEndsOfCluster runs them on a cluster.
func TestFrontEndsOfCluster(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	dir, _ := newCluster(t)
	runCases(t, "cluster", clusterFronts(t, dir), cases, true)
}

// TestPartialHistory runs the cases for a ledger that was imported from a snapshot.
func TestPartialHistory(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	runCases(t, "embedded", embeddedFronts(t, newPartialLedger), partialCases, true)
}

// TestPartialHistoryOfCluster runs them on a cluster in which no node has the first entries.
func TestPartialHistoryOfCluster(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	runCases(t, "cluster", clusterFronts(t, newPartialCluster(t)), partialCases, true)
}

func runCases(
	t *testing.T, deployment string, fronts map[string]front, cases []testCase, all bool,
) {
	for name, f := range fronts {
		t.Run(name, func(t *testing.T) {
			if name == "shell" { // the slowest
				t.Parallel()
			}
			subjects := []string{name, deployment, deployment + "/" + name}
			for i, c := range cases {
				has := c.only.reason == "" || slices.Contains(strings.Fields(c.only.fronts), name)
				if has && (all || !c.long || name != "shell") {
					t.Run(c.name, func(t *testing.T) {
						runSteps(t, f, subjects, fmt.Sprintf("%s%d-", name, i), c.steps)
					})
				}
			}
		})
	}
}

func runSteps(t *testing.T, f front, subjects []string, prefix string, steps []step) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	var last juno.Index // of the last write that was applied; 0 if the front end does not tell
	var applied string  // its text
	for i, s := range steps {
		r := s.request
		for _, text := range []*string{&r.command, &r.insert, &r.query, &r.block, &r.key} {
			*text = strings.ReplaceAll(*text, "@", prefix)
		}
		if r.call != nil {
			r.call = r.call.withPrefix(prefix)
		}
		if r.again {
			r.number = numberOf(ctx, t, f, applied)
		}
		got, want := f.do(ctx, r), strings.ReplaceAll(s.wanted(t, subjects), "@", prefix)
		if !matches(got.text, want) {
			t.Fatalf("step %d: %.300s\n got %.300q\nwant %q", i+1,
				r.command+r.insert+r.query+r.block, got.text, want)
		}
		if got.text == "replayed" && got.index != last {
			t.Fatalf("step %d: replay of entry %d, want %d", i+1, got.index, last)
		}
		if got.text == "applied" {
			last, applied = got.index, r.command
		}
	}
}

// matches compares an answer with a wanted one, in which # stands for a number.
func matches(got, want string) bool {
	pattern := strings.ReplaceAll(regexp.QuoteMeta(want), "#", `\d+`)
	return regexp.MustCompile("^" + pattern + "$").MatchString(got)
}

func (s *step) wanted(t *testing.T, subjects []string) string {
	for _, e := range s.except {
		if e.reason == "" || e.want == s.want {
			t.Fatalf("the exception for %s has no reason, or is no exception", e.subjects)
		}
		for subject := range strings.FieldsSeq(e.subjects) {
			if slices.Contains(subjects, subject) {
				return e.want
			}
		}
	}
	return s.want
}

// numberOf returns the request number of the first command with a text.
func numberOf(ctx context.Context, t *testing.T, f front, text string) juno.RequestID {
	got := f.do(ctx, request{
		query: "SELECT min(request_id) FROM commands WHERE body = '" + text + "'",
	})
	n, err := strconv.ParseUint(got.text, 10, 64)
	if err != nil {
		t.Fatalf("request number of %s: %s", text, got.text)
	}
	return juno.RequestID(n)
}

// written is the answer for a command that is in the log.
func written(index juno.Index, code string, replayed bool) answer {
	switch {
	case code != "":
		return answer{"refused " + code, index}
	case replayed:
		return answer{"replayed", index}
	}
	return answer{"applied", index}
}

// rowsAnswer is the answer for rows whose cells are nil for NULL, or print as their value.
func rowsAnswer(rows [][]any, lacks any) answer {
	lines := make([]string, len(rows))
	for i, row := range rows {
		cells := make([]string, len(row))
		for j, cell := range row {
			if cells[j] = cmp.Or(fmt.Sprint(cell), "''"); cell == nil {
				cells[j] = "NULL"
			}
		}
		lines[i] = strings.Join(cells, "|")
	}
	return answer{text: strings.Join(lines, "; ") + lacksText(lacks)}
}

func lacksText(lacks any) string {
	if text := fmt.Sprint(lacks); text != "" && text != "0" {
		return " (lacks " + text + ")"
	}
	return ""
}

// failed is the answer for an error. Its class is what the front end's own means say, such as a
// status code; messages that all front ends share refine it.
func failed(class, message string) answer {
	switch {
	case strings.Contains(message, "are not held here"):
		class = notHeld
	case strings.Contains(message, "the answer has more than"):
		class = tooManyRows
	case class == "":
		class = "error: " + message
	}
	return answer{text: class}
}
