package metamorphic

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/serve"
	"juno/internal/serve/backend"
	"juno/shell"
)

// front is a front end.
type front struct {
	name string
	// groupings are those that it supports; a repetition makes one likelier.
	groupings []grouping
	// sql says that it takes SQL statements, and call precedes a command among them.
	sql  bool
	call string
	// run sends statements in one session, until one fails. It returns the rows of the queries.
	run func(w *world, client string, statements []string) ([][]string, error)
}

var (
	sqlGroupings  = []grouping{alone, inGroup, inBatch, transaction, transaction, transaction}
	goFront       = front{"Go", []grouping{alone, inGroup, inBatch, inBatch}, false, "", runGo}
	httpFront     = front{"HTTP", []grouping{alone, inGroup, inBatch}, false, "", runHTTP}
	shellFront    = front{"shell", sqlGroupings, true, "", runShell}
	programFront  = front{"juno shell", sqlGroupings, true, "", runProgram}
	postgresFront = front{"PostgreSQL", sqlGroupings, true, "CALL ", runPostgres}
)

// refusalCode finds the code of a refusal in the output of any front end.
var refusalCode = regexp.MustCompile(`\bE-[A-Z]+`)

// errRefused is the error of a command that the ledger has refused.
var errRefused = errors.New("refused")

// reported returns the error that a front end has shown to its user.
func reported(output string) error {
	if code := refusalCode.FindString(output); code != "" && code != string(juno.CodeSyntax) {
		return fmt.Errorf("%w: %s", errRefused, output)
	}
	return errors.New(output)
}

// runGo sends several commands as an atomic batch.
func runGo(w *world, client string, texts []string) ([][]string, error) {
	if len(texts) > 1 {
		return nil, w.submit(client, texts, juno.Atomic)
	}
	return nil, w.submit(client, texts, juno.Single)
}

func (w *world) submit(client string, texts []string, mode juno.Mode) error {
	outcomes, err := must(w.backend(client).Signer(client)).SubmitEach(w.ctx, texts, mode, nil)
	for _, o := range outcomes {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			err = errors.Join(err,
				cmp.Or(o.Err, reported(fmt.Sprint(o.Result.Code, " ", o.Result.Message))))
		}
	}
	return err
}

// runHTTP sends several commands as an atomic batch.
func runHTTP(w *world, client string, texts []string) ([][]string, error) {
	path, body := "/v1/commands", map[string]any{"text": texts[0]}
	if len(texts) > 1 {
		var entries []any
		for _, text := range texts {
			entries = append(entries, map[string]string{"type": "command", "text": text})
		}
		path, body = "/v1/batches", map[string]any{"entries": entries}
	}
	_, err := w.write(client, path, body)
	return nil, err
}

// write posts a body, and returns the body of the response. Only the HTTP status decides whether
// there is an error.
func (w *world) write(client, path string, body any) ([]byte, error) {
	response, text := w.respond(w.gateway(client), http.MethodPost, path, must(json.Marshal(body)))
	switch response.StatusCode {
	case http.StatusOK:
		return text, nil
	case http.StatusUnprocessableEntity:
		return text, reported(string(text))
	}
	return text, fmt.Errorf("POST %s: %s: %s", path, response.Status, text)
}

func (w *world) request(client, method, path string, body []byte) []byte {
	response, text := w.respond(w.gateway(client), method, path, body)
	if response.StatusCode != http.StatusOK {
		works.failf("%s %s %s: %s: %s", method, path, body, response.Status, text)
	}
	return text
}

// respond returns the response to a request, whatever its status, and the response's body.
func (w *world) respond(
	ports *serve.Server, method, path string, body []byte,
) (*http.Response, []byte) {
	r := must(http.NewRequestWithContext(w.ctx, method, ports.URL()+path, bytes.NewReader(body)))
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Authorization", "Bearer "+callerSecret)
	r.Close = true
	response := must(http.DefaultClient.Do(r))
	defer response.Body.Close()
	return response, must(io.ReadAll(response.Body))
}

func isQuery(statement string) bool {
	return strings.HasPrefix(strings.TrimPrefix(statement, limitedPrefix), "SELECT")
}

func runPostgres(w *world, client string, statements []string) (results [][]string, _ error) {
	conn := must(pgconn.Connect(w.ctx, postgresURL(w.gateway(client))))
	defer conn.Close(w.ctx)
	for _, statement := range statements {
		result := conn.ExecParams(w.ctx, statement, nil, nil, nil, nil).Read()
		if e, ok := errors.AsType[*pgconn.PgError](result.Err); ok {
			return nil, reported(fmt.Sprint(statement, ": ", e, " ", e.Detail))
		}
		check(result.Err)
		var rows []string
		for _, row := range result.Rows {
			rows = append(rows, string(bytes.Join(row, []byte("|"))))
		}
		if isQuery(statement) {
			results = append(results, normalize(rows))
		}
	}
	return results, nil
}

func runShell(w *world, client string, statements []string) ([][]string, error) {
	sessions := w.backend(client).(interface {
		Session(name string) (*backend.Session, error)
	})
	var stdout, stderr bytes.Buffer
	code := shell.Run(w.ctx, shell.Options{
		Ledger: must(sessions.Session(client)).Shell(), Commands: delimited(statements),
		Format: "csv", Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr,
	})
	if code != 0 {
		return nil, reported(stderr.String() + stdout.String())
	}
	return shellResults(stdout.Bytes()), nil
}

func runProgram(w *world, client string, statements []string) ([][]string, error) {
	return w.shellProcess(statements, w.target(), "--as", client)
}

func (w *world) shellProcess(statements []string, args ...string) ([][]string, error) {
	args = slices.Concat([]string{"shell"}, args, []string{"--format", "csv"})
	for _, statement := range delimited(statements) {
		args = append(args, "-c", statement)
	}
	out, err := w.execute(w.program, args...)
	if err != nil {
		return nil, reported(err.Error())
	}
	return shellResults(out), nil
}

// delimited puts each query between two that mark its rows in the output of a shell.
func delimited(statements []string) (all []string) {
	const mark = "SELECT 'mark' AS mark"
	for _, statement := range statements {
		if isQuery(statement) {
			all = append(all, mark, statement, mark)
		} else {
			all = append(all, statement)
		}
	}
	return all
}

func shellResults(out []byte) (results [][]string) {
	parts := strings.Split(strings.ReplaceAll(string(out), "\r", ""), "mark\nmark\n")
	for i := 1; i < len(parts); i += 2 {
		results = append(results, csvRows([]byte(parts[i]), nil))
	}
	return results
}
