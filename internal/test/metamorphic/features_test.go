package metamorphic

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"juno"
)

// pair is two features that meet in a run, in the order of requiredPairs.
type pair [2]string

// The features that have no name in a table of the package.
const (
	embeddedLedger, fourNodes = "embedded", "cluster"
	overLog, overBlocks       = "no column blocks", "column blocks"
	largeCache, tinyCache     = "default cache", "tiny cache"
	killed, undoneBatch       = "kill", "refused atomic batch"
	imported, heldDeadlines   = "import", "held deadlines"
	upgraded                  = "upgrade"
	overdue                   = "an overdue entry"
)

// states are the parts of a ledger's state that an event could lose.
var states = map[string]func(*model) bool{
	overdue:            (*model).hasImminent,
	"a closed period":  func(m *model) bool { return m.closed != "" },
	"a limited client": func(m *model) bool { return m.scope != nil },
	"a pending entry":  func(m *model) bool { return len(m.pending()) > 0 },
	"a restricted account": func(m *model) bool {
		return anyValue(m.accounts, func(a account) bool { return a.status != "open" })
	},
}

// entryKinds are the entries of which the limited reader sees less than all.
var entryKinds = map[string]func(entry) bool{
	"a hidden entry":        func(e entry) bool { return e.lines != nil && outOfScope(e.lines) },
	"a partly hidden entry": partlyHidden,
	"a hidden refund":       func(e entry) bool { return partlyHidden(e) && len(e.left) == 0 },
}

// partlyHidden reports whether the limited reader sees an entry whose total it must not learn.
func partlyHidden(e entry) bool {
	return !outOfScope(e.lines) && inOneCurrency(e.lines) &&
		slices.ContainsFunc(e.lines, func(p posting) bool { return isPrivate(p.account) })
}

func namesOf[T any](all []T, name func(T) string) (names []string) {
	for _, element := range all {
		names = append(names, name(element))
	}
	return names
}

func rulesName(rules uint8) string { return fmt.Sprint("first rules ", rules) }

func (r read) name() string { return "juno " + strings.Join(r.args, " ") }

func cross(firsts []string, seconds ...[]string) (all []pair) {
	for _, first := range firsts {
		for _, second := range slices.Concat(seconds...) {
			all = append(all, pair{first, second})
		}
	}
	return all
}

// requiredPairs returns the pairs that the chosen seeds must cover. They do not depend on what the
// generators draw, so that a generator that loses a feature fails the choice.
func requiredPairs() []pair {
	fronts := []front{goFront, shellFront, httpFront, postgresFront}
	var (
		frontNames = namesOf(fronts, func(f front) string { return f.name })
		groupings  = namesOf(sqlGroupings, func(g grouping) string { return string(g) })
		topologies = []string{embeddedLedger, fourNodes}
		retentions = []string{"all", "archived", "certified"}
		caches     = []string{largeCache, tinyCache}
		paths      = []string{overLog, overBlocks}
		rules      = namesOf([]uint8{2, juno.RulesJournal, juno.RulesAtomic, juno.RulesVersion()},
			rulesName)
		eventNames = append(namesOf(events, func(e event) string { return e.name }),
			killed, undoneBatch)
		steps = append([]string{imported, heldDeadlines, upgraded}, eventNames...)
		verbs = namesOf(generators, func(g generator) string { return g.verb })
	)
	all := slices.Concat(
		cross(slices.Concat(frontNames, groupings), topologies, retentions, caches, paths, rules),
		cross(topologies, retentions, caches, paths),
		cross(retentions, caches, paths, rules),
		cross(caches, paths, rules),
		cross(steps, topologies, retentions, caches, paths),
		cross(eventNames, slices.Sorted(maps.Keys(states))),
		cross(verbs, frontNames, caches, paths),
		cross(slices.Sorted(maps.Keys(entryKinds)), paths),
		cross(namesOf(reads, read.name), caches),
	)
	for _, f := range fronts {
		for _, g := range f.groupings {
			all = append(all, pair{f.name, string(g)})
		}
	}
	return slices.DeleteFunc(all, func(p pair) bool { return impossiblePairs[p] != "" })
}

// impossiblePairs has the reasons for the pairs that no run has.
var impossiblePairs = map[pair]string{
	{pointRestore, "certified"}: "the sources may begin after any point",
	{heldRestore, fourNodes}:    "the flag needs the key of the only voter",
	{killed, overdue}:           "deadlines pass before every command",
	{undoneBatch, overdue}:      "deadlines pass before every command",
}

var firstWord = regexp.MustCompile(`#?\w+`)

func (c command) verb() string {
	if strings.HasPrefix(c.text, "(") && !strings.HasPrefix(c.text, "(#") {
		return "program"
	}
	return firstWord.FindString(c.text)
}

// pairs returns the features that meet in the run of a plan, without running it.
func (p plan) pairs(blocks bool) []pair {
	c, m := p.config, newModel()
	settings := c.features(blocks)
	present := slices.Concat(settings, namesOf(p.reads, read.name))
	var all []pair
	for _, st := range p.script {
		if st.event == nil {
			m.passTime()
		}
		kinds := st.features(c)
		present = append(present, kinds...)
		for name, holds := range states {
			// In a cluster, the other nodes may answer for the one that has lost something.
			if kinds != nil && len(c.retention) == 1 && holds(m) {
				all = append(all, cross(kinds, []string{name})...)
			}
		}
		for i, applies := range st.predict(m) {
			if applies && !st.setup {
				present = append(present, st.commands[i].verb())
			}
		}
		if st.kill || st.held || st.upgrade { // the clock does not stand still after these
			m.passTime()
		}
		if st.upgrade {
			c.rules = juno.RulesVersion()
		}
	}
	for name, is := range entryKinds {
		if anyValue(m.entries, is) {
			present = append(present, name)
		}
	}
	slices.Sort(present)
	return append(all, cross(slices.Compact(present), settings)...)
}

func (c config) features(blocks bool) []string {
	all := append(featuresOf(map[string]bool{
		embeddedLedger: len(c.retention) == 1, fourNodes: len(c.retention) > 1,
		largeCache: !c.evicts, tinyCache: c.evicts, overLog: !blocks, overBlocks: blocks,
	}), c.front.name, string(c.grouping), rulesName(c.rules))
	// Where the nodes differ, the second one keeps least.
	return append(all, c.retention[min(1, len(c.retention)-1)])
}

// features returns what a step really does in a configuration, besides sending commands.
func (st step) features(c config) []string {
	switch {
	case st.event == nil:
		return featuresOf(map[string]bool{
			killed: st.kill, undoneBatch: st.undo && c.rules >= juno.RulesAtomic,
			imported: st.statement != nil, heldDeadlines: st.held,
			upgraded: st.upgrade && c.rules < juno.RulesVersion(),
		})
	case st.event.name == pointRestore && slices.Contains(c.retention, "certified"),
		st.event.name == heldRestore && (c.rules < juno.RulesHold || len(c.retention) > 1):
		return nil
	}
	return []string{st.event.name}
}

func featuresOf(has map[string]bool) (names []string) {
	for name := range has {
		if has[name] {
			names = append(names, name)
		}
	}
	return names
}
