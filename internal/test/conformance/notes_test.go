package conformance

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/client"
	queries "juno/internal/query"
	"juno/internal/test/testenv"
)

// TestWarningsReachEveryFrontEnd asks for the largest of amounts in two currencies in every way.
func TestWarningsReachEveryFrontEnd(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	fill := []string{
		"-c", "CreateCurrency EUR 2", "-c", `Open "a"`,
		"-c", `Post debit "bank" 5 USD, credit "a" 5 USD`,
		"-c", `Post debit "bank" 4 EUR, credit "a" 4 EUR`,
	}
	const text = "SELECT source, target, amount, currency FROM transfers " +
		"ORDER BY amount DESC LIMIT 1"
	const want = "amounts in EUR and USD are ranked"
	t.Run("embedded", func(t *testing.T) {
		t.Parallel()
		dir := newLedger(t)
		run(t, append([]string{"shell", dir}, fill...)...)
		wantNote(t, embeddedFronts(t, func(*testing.T) string { return dir }), text, want, true)
	})
	t.Run("cluster", func(t *testing.T) {
		t.Parallel()
		dir, _ := newCluster(t)
		run(t, append([]string{"shell", "--connect", dir}, fill...)...)
		wantNote(t, clusterFronts(t, dir), text, want, true)
	})
}

// lackingCells reads a column that is NULL for a change before the snapshot.
const lackingCells = "SELECT name, updated_index FROM accounts"

func TestLackingCellsReachEveryFrontEnd(t *testing.T) {
	t.Parallel()
	wantNote(t, embeddedFronts(t, newPartialLedger), lackingCells, "lacks", false)
}

func TestLackingCellsReachEveryFrontEndOfCluster(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	wantNote(t, clusterFronts(t, newPartialCluster(t)), lackingCells, "lacks", false)
}

// wantNote requires a text in all that a user is shown for a query. With payments, the rows can be
// inserted and proven too.
func wantNote(t *testing.T, fronts map[string]front, text, want string, payments bool) {
	asked := []string{text}
	if payments {
		asked = append(asked,
			acceptWarnings+"INSERT INTO transfers (source, target, amount, currency) "+text)
	}
	for name, f := range fronts {
		for _, text := range asked {
			for way, shown := range f.(teller).tell(t, text, payments) {
				shown = strings.NewReplacer("are not held here", "lacks", "Lacks", "lacks").
					Replace(shown)
				if !strings.Contains(shown, want) {
					t.Errorf("%s, %s: %s: want %q in %.300q", name, way, text, want, shown)
				}
			}
		}
	}
}

// teller returns what a user is shown for a statement, by each way to run it.
type teller interface {
	tell(t *testing.T, text string, prove bool) map[string]string
}

func isInsert(text string) bool { return strings.Contains(text, "INSERT") }

func (f goFront) tell(t *testing.T, text string, _ bool) map[string]string {
	if isInsert(text) {
		return nil
	}
	shown := map[string]string{}
	for _, how := range []client.Consistency{client.Quorum, client.Local} {
		// A local read is of the newest entry only once its node has executed it.
		newest, err := f.query(t.Context(), juno.Query{Text: "SELECT 1"}, client.Quorum)
		check(t, err)
		rows, err := f.query(t.Context(), juno.Query{Text: text, At: newest.Head().Index}, how)
		check(t, cmp.Or(err, newest.Close()))
		for _, more := rows.Next(); more; {
			_, more = rows.Next()
		}
		shown[how.String()] = fmt.Sprint(queries.Wrap(rows).Notes())
		check(t, cmp.Or(rows.Err(), rows.Close()))
	}
	return shown
}

func (f shellFront) tell(t *testing.T, text string, prove bool) map[string]string {
	output := func(verb string, args ...string) string {
		if verb != "verify" {
			args = append(args, f[1:]...)
		}
		out, err := exec.CommandContext(t.Context(), f[0], append([]string{verb}, args...)...).
			CombinedOutput()
		if err != nil {
			t.Errorf("juno %s %q: %v: %s", verb, args, err, out)
		}
		return string(out)
	}
	shown := map[string]string{"block": output("shell", "-c", "BEGIN", "-c", text, "-c", "COMMIT")}
	for _, format := range []string{"table", "csv", "json"} {
		shown[format] = output("shell", "--format", format, "-c", text)
	}
	if file := filepath.Join(t.TempDir(), "receipt.json"); prove && !isInsert(text) {
		shown["receipt"] = output("receipt", "--query", text, "-o", file)
		shown["verify"] = output("verify", file, "--unpinned")
	}
	return shown
}

func (f httpFront) tell(t *testing.T, text string, prove bool) map[string]string {
	send := func(method, path, accept string) string {
		response, body, err := f.send(t.Context(), method, path, http.Header{"Accept": {accept}},
			object{"sql": text})
		check(t, err)
		if response.StatusCode != http.StatusOK {
			t.Errorf("%s %s: %s", method, path, body)
		}
		if strings.Contains(accept, "json") && !strings.HasSuffix(path, "receipt") {
			return string(body)
		}
		return fmt.Sprint(response.Header, response.Trailer, string(body))
	}
	if isInsert(text) {
		return map[string]string{"json": send(http.MethodPost, "/v1/commands", "application/json")}
	}
	shown := map[string]string{
		"page":     send(http.MethodGet, "/sql?sql="+url.QueryEscape(text), "text/html"),
		"download": send(http.MethodGet, "/sql?format=csv&sql="+url.QueryEscape(text), "*/*"),
	}
	for _, form := range []string{
		"application/json", "application/x-ndjson", "text/csv", "application/vnd.apache.parquet",
	} {
		shown[form] = send(http.MethodPost, "/v1/query", form)
	}
	if prove {
		shown["receipt"] = send(http.MethodPost, "/v1/query/receipt", "application/json")
		f.tellLibraries(t, text, shown)
	}
	return shown
}

// tellLibraries adds what the client libraries print, of those whose language is installed.
func (f httpFront) tellLibraries(t *testing.T, text string, shown map[string]string) {
	const (
		python = "import sys; sys.path.insert(0, '../../../clients/python'); import juno; " +
			"juno.Ledger(sys.argv[1]).%s(sys.argv[2])"
		script = "import { Ledger } from '../../../clients/typescript/juno.js'; " +
			"await (await Ledger.open(process.argv[1])).%s(process.argv[2])"
	)
	for name, program := range map[string][]string{
		"python query":         {"python3", "-B", "-c", fmt.Sprintf(python, "query")},
		"python query_receipt": {"python3", "-B", "-c", fmt.Sprintf(python, "query_receipt")},
		"node query":           {"node", "--input-type=module", "-e", fmt.Sprintf(script, "query")},
		"node queryReceipt": {
			"node", "--input-type=module", "-e", fmt.Sprintf(script, "queryReceipt"),
		},
	} {
		if _, err := exec.LookPath(program[0]); err != nil {
			continue
		}
		out, err := exec.CommandContext(t.Context(), program[0],
			append(program[1:], string(f), text)...).CombinedOutput()
		if shown[name] = string(out); err != nil {
			t.Errorf("%s: %v: %s", name, err, out)
		}
	}
}

func (f postgresFront) tell(t *testing.T, text string, _ bool) map[string]string {
	config, err := pgx.ParseConfig("postgresql://test@" + string(f) + "/juno?sslmode=disable")
	check(t, err)
	way, shown := "", map[string]string{}
	config.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) { shown[way] += n.Message }
	conn, err := pgx.ConnectConfig(t.Context(), config)
	check(t, err)
	defer conn.Close(t.Context())
	begin := func(name string) { way, shown[name] = name, "" }
	for name, text := range map[string]string{"simple": text, "block": "BEGIN;" + text + ";END"} {
		begin(name)
		_, err = conn.PgConn().Exec(t.Context(), text).ReadAll()
		check(t, err)
	}
	begin("extended")
	check(t, conn.PgConn().ExecParams(t.Context(), text, nil, nil, nil, nil).Read().Err)
	if !isInsert(text) {
		begin("copy")
		_, err = conn.PgConn().CopyTo(t.Context(), &strings.Builder{}, "COPY ("+text+") TO STDOUT")
		check(t, err)
	}
	return shown
}
