package conformance

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/shell"
)

// shellFront is the juno program, followed by the arguments of juno shell that name the ledger.
// Each request is a process.
type shellFront []string

var lacksNote = regexp.MustCompile(`note: entries 1 to (\d+) are not held here`)

func (f shellFront) do(ctx context.Context, r request) answer {
	if r.rowsMax > 0 {
		return answer{text: unsupported}
	}
	args := append([]string{"shell", "--format", shellFormat(r)}, f[1:]...)
	if r.number != 0 {
		args = append(args, "--request", fmt.Sprint(r.number))
	}
	if r.level != "" {
		args = append(args, "--read", r.level)
	}
	for _, text := range shellTexts(r) {
		args = append(args, "-c", text)
	}
	var out, errs bytes.Buffer
	cmd := exec.CommandContext(ctx, f[0], args...)
	cmd.Stdout, cmd.Stderr = &out, &errs
	err := cmd.Run()
	return shellAnswer(r, &out, &errs, err == nil)
}

// inProcessShell runs each request as a shell session on one open ledger, which saves starting a
// process and opening the ledger. It has no flags, and so no read consistency.
type inProcessShell struct{ local *backend.Local }

func newInProcessShell(t *testing.T, dir string) inProcessShell {
	ledger, err := node.Open(dir, node.Options{})
	check(t, err)
	t.Cleanup(func() { check(t, ledger.Close()) })
	return inProcessShell{backend.NewLocal(ledger)}
}

func (f inProcessShell) do(ctx context.Context, r request) answer {
	if r.rowsMax > 0 || r.level != "" {
		return answer{text: unsupported}
	}
	session, err := f.local.Session(signer)
	if err != nil {
		return failed("", err.Error())
	}
	session.SetRequest(r.number)
	var out, errs bytes.Buffer
	code := shell.Run(ctx, shell.Options{
		Ledger: session.Shell(), Commands: shellTexts(r), Format: shellFormat(r),
		Stdin: strings.NewReader(""), Stdout: &out, Stderr: &errs,
	})
	return shellAnswer(r, &out, &errs, code == 0)
}

func shellFormat(r request) string {
	if r.csv {
		return "csv"
	}
	return "json"
}

func shellTexts(r request) (texts []string) {
	if r.block == "" {
		return []string{r.command + r.insert + r.query}
	}
	for statement := range strings.Lines(r.block) {
		texts = append(texts, strings.TrimSpace(statement))
	}
	return texts
}

// shellAnswer reads the output of a shell.
func shellAnswer(r request, out, errs *bytes.Buffer, succeeded bool) answer {
	if r.block != "" {
		return shellBlock(out.String(), errs.String(), succeeded)
	}
	if r.query == "" {
		return shellOutcome(out.Bytes(), errs.String(), succeeded)
	}
	if !succeeded {
		return shellError(errs.String())
	}
	lacks := ""
	if m := lacksNote.FindStringSubmatch(errs.String()); m != nil {
		lacks = m[1]
	}
	if r.csv {
		return answer{text: out.String() + lacksText(lacks)}
	}
	rows, err := objectRows(out)
	if err != nil {
		return failed("", err.Error())
	}
	return rowsAnswer(rows, lacks)
}

var (
	seenValue   = regexp.MustCompile(`"seen":"?([^"}]*)`)
	refusalCode = regexp.MustCompile(`\bE-[A-Z-]+`)
)

func shellBlock(out, errs string, succeeded bool) answer {
	var all []string
	for _, m := range seenValue.FindAllStringSubmatch(out, -1) {
		all = append(all, m[1])
	}
	if code := refusalCode.FindString(errs + out); !succeeded && code != "" {
		all = append(all, "refused "+code)
	} else if !succeeded {
		all = append(all, shellError(errs).text)
	}
	return answer{text: strings.Join(all, "; ")}
}

// shellOutcome reads the outcomes of a write. The first refusal stands for all.
func shellOutcome(out []byte, errs string, succeeded bool) answer {
	var outcomes []struct {
		Index    juno.Index `json:"log_index"`
		Code     string     `json:"error_code"`
		Replayed int
	}
	if json.Unmarshal(out, &outcomes) != nil || len(outcomes) == 0 {
		// A write that is refused before it is sent has no outcome.
		if strings.HasPrefix(errs, "refused: ") && !succeeded {
			return written(0, refusalCode.FindString(errs), false)
		}
		return shellError(errs)
	}
	o := outcomes[0]
	for _, next := range outcomes {
		if o.Code == "" && next.Code != "" {
			o = next
		}
	}
	switch {
	case succeeded != (o.Index != 0 && o.Code == ""):
		return failed("", fmt.Sprintf("the exit code contradicts %s %s", out, errs))
	case o.Index != 0:
		return written(o.Index, o.Code, o.Replayed != 0)
	case o.Code == string(juno.CodeSyntax):
		return answer{text: invalid}
	case o.Code == string(juno.CodeSize):
		return answer{text: tooLarge}
	}
	return shellError(errs)
}

func shellError(message string) answer {
	class := ""
	switch {
	case strings.Contains(message, juno.ErrReused.Error()):
		class = reused
	case strings.Contains(message, "the transaction was not committed"):
		class = uncommitted
	case strings.Contains(message, fmt.Sprint(juno.CommandTextBytesMax)):
		class = tooLarge
	case strings.HasSuffix(message, "^\n"), strings.Contains(message, "--read"):
		class = invalid
	}
	return failed(class, message)
}

// objectRows reads a JSON array of flat objects, keeping the order of their values.
func objectRows(out *bytes.Buffer) (rows [][]any, err error) {
	var objects []json.RawMessage
	if err := json.Unmarshal(out.Bytes(), &objects); err != nil {
		return nil, fmt.Errorf("%w in %s", err, out)
	}
	for _, object := range objects {
		d := json.NewDecoder(bytes.NewReader(object))
		d.UseNumber()
		var row []any
		for i := 0; i == 0 || d.More(); i++ { // a brace, then keys and values
			token, err := d.Token()
			if err != nil {
				return nil, err
			}
			if i > 0 && i%2 == 0 {
				row = append(row, token)
			}
		}
		rows = append(rows, row)
	}
	return rows, nil
}
