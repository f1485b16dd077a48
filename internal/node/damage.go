package node

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"juno"
	"juno/wal"
)

// damageShownMax limits the descriptions of damage in one report or error.
const damageShownMax = 8

// damageRecord counts and reports the damage that was found in the directory, and its repairs. It
// is safe for concurrent use.
type damageRecord struct {
	// notify is Options.Damage, or else calls Options.Warn. It is called without holding mu.
	notify func(text string, repaired bool)

	mu sync.Mutex
	// open describes the damage that has not been repaired, by path. The log keeps its own list.
	open map[string]string
	// found and repaired count the damage and the repairs since Open, and newest describes the last
	// repair.
	found, repaired uint64
	newest          string
}

func (r *damageRecord) prepare(o *Options) {
	r.open, r.notify = make(map[string]string), o.Damage
	if r.notify == nil {
		r.notify = func(text string, _ bool) { o.Warn(text) }
	}
}

// note records damage at a path. It also counts and reports it, unless that path is already known
// to be damaged. Damage that the log lists itself has the path "", and is reported at every call.
func (r *damageRecord) note(path, text string) {
	r.mu.Lock()
	_, known := r.open[path]
	if !known {
		r.found++
	}
	if path != "" {
		r.open[path] = text
	}
	r.mu.Unlock()
	if !known {
		r.notify(text, false)
	}
}

// has reports whether a path has damage that has not been repaired.
func (r *damageRecord) has(path string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.open[path] != ""
}

// noteRepair records that the damage at a path is gone.
func (r *damageRecord) noteRepair(path, text string) {
	r.mu.Lock()
	delete(r.open, path)
	r.repaired, r.newest = r.repaired+1, text
	r.mu.Unlock()
	r.notify(text, true)
}

// storageReport returns the damage, the repairs and the progress of scrubbing.
func (l *Ledger) storageReport() (s juno.StorageReport) {
	l.checkControlFiles()
	open := describeDamage(l.log.wal().Damage())
	if problem := l.reportScrub(&s); problem != "" {
		open = append(open, problem)
	}
	if problem := l.backfill.damage(); problem != "" {
		open = append(open, problem)
	}
	if problem := l.guard.Problem(); problem != "" {
		open = append(open, problem)
	}
	if problem := l.coverage.Loss(); problem != "" {
		open = append(open, problem)
	}
	r := &l.damage
	r.mu.Lock()
	defer r.mu.Unlock()
	s.Found, s.Repaired, s.Repair = r.found, r.repaired, r.newest
	for _, path := range slices.Sorted(maps.Keys(r.open)) {
		open = append(open, r.open[path])
	}
	s.Damage = joinDamage(open)
	return s
}

func describeDamage(damage []wal.Damage) (texts []string) {
	for _, d := range damage {
		texts = append(texts, d.String())
	}
	return texts
}

// joinDamage joins the first damageShownMax descriptions, and counts the others.
func joinDamage(texts []string) string {
	if more := len(texts) - damageShownMax; more > 0 {
		texts = append(texts[:damageShownMax:damageShownMax], fmt.Sprintf("%d more", more))
	}
	return strings.Join(texts, "; ")
}
