package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// part is a set of measurements that can run alone, and one section of the page.
type part struct {
	name, title string
	measure     measurer
	// samples and length are the runs of each measure of juno bench and the peers' programs.
	samples int
	length  time.Duration
}

// measurer runs the programs of a part, with their files in dir, and notes them in the page.
type measurer func(s settings, dir string, page *Page) (section, error)

// parts are in the order of the page. The first is the headline.
var parts = []part{
	{name: "payments", title: "Payments", measure: scale("payments")},
	{name: "audit", title: "Generated queries", measure: audit},
	{name: "queries", title: "Fixed queries", measure: scale("queries")},
	{name: "writes", title: "Plain transfers", measure: scale("writes")},
	{name: "growth", title: "Growth", measure: scale("growth")},
	{"node", "One node", rendered(settings.measureNode, Page.Markdown), 5, 2 * time.Second},
	{"cluster", "Clusters", clusters, 3, 3 * time.Second},
	{
		"comet", "In turns with CometBFT", rendered(settings.measurePaired, Page.PairedMarkdown),
		pairedSamples, 3 * time.Second,
	},
	{"gateway", "HTTP gateway", ofJuno("gateway", Page.GatewayMarkdown), 5, 2 * time.Second},
	{"relay", "Writes through a gateway", ofJuno("writes", Page.WritesMarkdown), 5, 2 * time.Second},
	{name: "postgres", title: "Against PostgreSQL", measure: written(
		step{goTest + "-run TestSpeed$ ./clients/postgres -speed OUT", "-rows 2000 -runs 1"},
		step{goTest + "-run TestSpeedPayments$ ./clients/postgres -speed OUT", "-runs 1"},
		step{goTest + "-run TestSpeedTransactions$ ./clients/postgres -speed OUT", "-runs 1"},
	)},
	{name: "engines", title: "Consensus engines", measure: written(step{
		"go -C engines/cometbft test -mod=mod -count=1 -timeout 0 -run TestSpeed$ ./juno-comet " +
			"-speed OUT -sizes 4,8,16,20,32", "-sizes 4 -samples 1 -length 1s",
	})},
	{name: "contracts", title: "Contracts", measure: contracts},
	{name: "import", title: "Import", measure: written(step{
		goTest + "-run TestSpeed$ ./internal/books/importer -juno JUNO -speed OUT",
		"-paired 200 -largest 400 -rounds 1",
	})},
	{name: "datasets", title: "Datasets", measure: written(step{
		goTest + "-run TestSpeed$ ./dataset -speed OUT", "-transfers 2000",
	})},
}

const goTest = "go test -count=1 -timeout 0 "

// rendered is a part whose programs print results, which this one renders.
func rendered(measure func(settings, string, *Page) error, render func(Page) string) measurer {
	return func(s settings, dir string, page *Page) (section, error) {
		if err := measure(s, dir, page); err != nil {
			return section{}, err
		}
		raw, err := json.Marshal(page.Results)
		return section{render(*page), raw}, err
	}
}

// ofJuno is one measure of juno bench.
func ofJuno(word string, render func(Page) string) measurer {
	return rendered(func(s settings, dir string, page *Page) error {
		return s.measureJuno(dir, page, word)
	}, render)
}

func clusters(s settings, dir string, page *Page) (section, error) {
	plot := strings.TrimSuffix(s.page, ".md") + ".cluster.svg"
	out, err := rendered(settings.measureClusters, func(p Page) string {
		return p.ClusterMarkdown(filepath.Base(plot))
	})(s, dir, page)
	if err != nil {
		return out, err
	}
	return out, os.WriteFile(plot, []byte(page.Plot()), 0o644)
}

// step is a command that writes Markdown to the file OUT, and the flags that make it a trial. JUNO
// stands for the binary.
type step struct{ command, trial string }

// written is a part whose programs write its text themselves.
func written(steps ...step) measurer {
	return func(s settings, dir string, page *Page) (out section, err error) {
		for _, step := range steps {
			text, err := s.runStep(dir, page, step)
			if err != nil {
				return out, err
			}
			out.text += text + "\n"
		}
		return out, nil
	}
}

// runStep returns the text of a step, which gets further arguments.
func (s settings) runStep(dir string, page *Page, step step, more ...string) (string, error) {
	file := filepath.Join(dir, "section.md")
	words := slices.Concat(strings.Fields(step.command), more)
	if s.trial {
		words = append(words, strings.Fields(step.trial)...)
	}
	for i, word := range words {
		if path, ok := map[string]string{"OUT": file, "JUNO": s.juno}[word]; ok {
			words[i] = path
		}
	}
	if _, err := page.run(dir, noDeadline, words[0], words[1:]...); err != nil {
		return "", err
	}
	text, err := os.ReadFile(file)
	if err != nil { // a test that lacks another program is skipped
		return "", err
	}
	return string(text), os.Remove(file)
}

// scale is a part of bench/scale.
func scale(name string) measurer {
	return func(s settings, dir string, page *Page) (out section, err error) {
		raw := filepath.Join(dir, "samples.json")
		more := []string{"-part", name, "-raw", raw}
		if s.tigerBeetle != "" {
			more = append(more, "-tigerbeetle", s.tigerBeetle)
		}
		if s.baseline != "" {
			more = append(more, "-baseline", s.baseline)
		}
		out.text, err = s.runStep(dir, page, step{
			"go -C bench/scale run -mod=mod . -juno JUNO -out OUT", "-scale 1000 -rounds 1",
		}, more...)
		if err != nil {
			return out, err
		}
		out.raw, err = os.ReadFile(raw)
		return out, err
	}
}

func contracts(s settings, dir string, page *Page) (out section, err error) {
	text, err := page.run(dir, noDeadline, "go", "-C", "bench/languages", "run", "-mod=mod", ".",
		"-juno", s.juno)
	if err != nil {
		return out, err
	}
	languages := filepath.Join(dir, "languages.md")
	if err := os.WriteFile(languages, []byte(text+"\n"), 0o644); err != nil {
		return out, err
	}
	out.text, err = s.runStep(dir, page,
		step{command: goTest + "-run TestPrices$ ./db/hopper/soundness -prices OUT"},
		"-beside", languages)
	return out, err
}
