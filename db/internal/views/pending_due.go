package views

import (
	"juno"
	"juno/db/sql"
	sqlquery "juno/internal/query"
)

// WithDeadlines implements query.View. It returns the ledger as it would be once the deadlines up
// to the time t are processed, or nil if none is due, the ledger is halted, or its deadlines are
// held. The ledger processes deadlines in log entries without a command, so WithDeadlines executes
// such entries until one finds nothing to do. all is false if it stopped earlier, because their
// writes had reached bytesMax bytes.
func (v *View) WithDeadlines(t juno.Millis, bytesMax int) (_ sql.Source, all bool, _ error) {
	last, err := v.l.times.At(v.at)
	if err != nil {
		return nil, false, err
	}
	log := &pendingLog{
		Log: v.l.options.Log, head: v.at, time: max(t, last), signer: &juno.KeyRecord{},
	}
	p := v.newPendingSource(log)
	err = v.rehearse(log, func(r *stepRun) error {
		r.ForReading()
		for i := 0; p.bytes < bytesMax; i++ {
			e := juno.Entry{Index: log.indexOf(i), Time: log.time, Type: juno.EntryNoop}
			// Begin as a new leader does, with the start of a term. Only the older rules process
			// deadlines in that entry.
			if i == 0 {
				e.Type = juno.EntryTermStart
			}
			result, err := r.Execute(&e, nil)
			// The rehearsal refuses an entry that finds nothing due.
			all = result.Status != juno.StatusOK
			if all || err != nil {
				return err
			}
			log.steps = append(log.steps, sqlquery.Step{})
			p.add(e.Index, r.Writes())
			p.addResult(i, &result, r.Annotated())
		}
		return nil
	})
	if err != nil || len(p.overlay.Records) == 0 {
		return nil, all, err
	}
	if err := p.finish(); err != nil {
		return nil, false, err
	}
	return p, all, p.extend(v.ctx, v.l)
}
