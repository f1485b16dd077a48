package metamorphic

import (
	"slices"
	"strings"

	"juno"
)

// checkReplays sends the applied commands of a script again, in another order and in other groups.
// The observations that follow show that this has changed nothing.
func (w *world) checkReplays(s script) {
	applied, m := map[string][]command{}, newModel()
	for _, st := range s {
		for i, applies := range st.predict(m) {
			if c := st.commands[i]; applies && c.repeatable {
				applied[st.client] = append(applied[st.client], c)
			}
		}
	}
	head := w.catchUp()
	for _, client := range clients {
		all := applied[client]
		w.rand.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		for some := range slices.Chunk(all, 2+w.rand.IntN(6)) {
			w.replayTogether(client, some, head)
		}
	}
}

// replayTogether sends commands that were applied up to an entry as a batch, and then as a group.
func (w *world) replayTogether(client string, commands []command, head juno.Index) {
	resend := func(mode juno.Mode, texts ...string) []juno.Outcome {
		outcomes := must(must(w.backend(client).Signer(client)).SubmitEach(w.ctx, texts, mode, nil))
		for i, o := range outcomes {
			if o.Err != nil || o.Result.Status != juno.StatusOK || !o.Replayed || o.Index > head {
				replays.failf("%s\nhas the outcome %+v", texts[i], o)
			}
		}
		return outcomes
	}
	var members []command
	var newest juno.Index
	for i, o := range resend(oneOf(w.rand, juno.Batch, juno.Atomic), textsOf(commands)...) {
		if !strings.HasPrefix(commands[i].text, "Group") { // groups do not nest
			members, newest = append(members, commands[i]), max(newest, o.Index)
		}
	}
	if len(members) == 0 {
		return
	}
	text := groupText(members)
	stale := strings.Replace(text, "Group", "Group expect unchanged since 1", 1)
	if got := resend(juno.Single, stale)[0].Index; got != newest {
		replays.failf("%s\nrepeats entry %d, want %d", stale, got, newest)
	}
	if _, err := w.front.run(w, client, []string{w.front.call + text}); err != nil {
		replays.failf("%s\n%v", text, err)
	}
}
