package metamorphic

import (
	"net/http"
	"strings"

	"juno/internal/write/typed"
)

// hasOldRules reports whether the front ends send only plain command texts to the ledger.
func (w *world) hasOldRules() bool { return w.rules < typed.RulesMin }

// checkOldRules wants each front end to refuse a write that is no plain command text, and wants
// those refusals and the status to name the remedy. The steps after the upgrade send such writes.
func (w *world) checkOldRules() {
	const (
		insert = "INSERT INTO accounts (name) VALUES ('too early')"
		logged = "SELECT count(*) FROM commands"
	)
	before := observation{logged: w.ask(logged)}
	want := func(what, output string) {
		if !strings.Contains(output, "juno upgrade") {
			works.failf("%s under rules version %d: %q does not name juno upgrade", what, w.rules,
				output)
		}
	}
	failure := func(_ any, err error) string {
		if err == nil {
			return ""
		}
		return err.Error()
	}
	for _, f := range []*front{&shellFront, &postgresFront} {
		want(f.name, failure(f.run(w, operator, []string{insert})))
		want(f.name, failure(f.run(w, operator, []string{"BEGIN", f.call + "CreateAccount early"})))
	}
	_, body := w.respond(w.gateway(operator), http.MethodPost, "/v1/accounts",
		[]byte(`{"name":"too early"}`))
	want(httpFront.name, string(body))
	// The status of a cluster may end with another code, because events stop its nodes.
	if !w.isCluster() {
		want("juno status", failure(w.execute(w.program, "status", w.target())))
	}
	sameResults.compare("the log before the refusals", before, "after them",
		observation{logged: w.ask(logged)})
}
