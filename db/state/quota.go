package state

import (
	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
	"juno/internal/command/replay"
)

// refusalBytes is the fixed size that the message of a refusal counts for, because the state must
// not depend on its wording.
const refusalBytes = 512

func appendQuotaKey(b []byte, client string) []byte {
	return append(append(b, journal.QuotaPrefix...), client...)
}

// setQuota executes a SetQuota, the i-th statement. It limits either the bytes that a client's
// commands may leave on disk or, with the word batch, the number of commands in one of its atomic
// batches. The bytes that the client has used so far stay counted.
func (j *journalRun) setQuota(i int, st *journal.Statement) (err error) {
	if ok, err := j.authorized(hopper.OperatorGuard()); err != nil {
		return err
	} else if !ok {
		return refuse(juno.CodeAuth, "only an operator may set a quota")
	}
	if st.Limit == 0 && !st.Batch && j.progress.follows(juno.RulesShares) {
		err = j.admitRestriction(i, st.Client, "quota", true)
	} else {
		err = j.checkClient(st.Client)
	}
	if err != nil {
		return err
	}
	key := appendQuotaKey(nil, st.Client)
	if st.Batch {
		key = []byte(journal.BatchQuotaPrefix + st.Client)
	}
	q, before, err := readQuota(j.view, key)
	if err != nil {
		return err
	}
	q.Limit = st.Limit
	j.m.staged.put(key, before, journal.AppendQuota(j.m.value[:0], q))
	// Only a storage quota needs the flag. The limit of a batch is always looked up (see
	// checkBatchQuota).
	j.progress.quotas, j.setsQuota = j.progress.quotas || !st.Batch, true
	return nil
}

// checkCosignersWrite refuses a command that a read-only client has cosigned. Since
// juno.RulesShares, that is a client with a storage quota of zero. Its own commands fail in
// chargeStorage.
func (r *run) checkCosignersWrite() error {
	for _, key := range r.cosigners {
		if !r.progress.quotas || !r.progress.follows(juno.RulesShares) {
			break
		}
		q, value, err := r.quota(key.Subject)
		if err != nil {
			return err
		}
		if value != nil && q.Limit == 0 {
			return refuse(juno.CodeQuota, "the cosigner %s is read-only, because its client has "+
				"a quota of 0; an operator raises it with SetQuota", key.ID)
		}
	}
	return nil
}

// checkBatchQuota refuses an atomic batch with more commands than its client may send in one.
func (m *Machine) checkBatchQuota(view View, h *juno.BatchHead) (*Refusal, error) {
	signer, err := m.signer(view, h.Key)
	if signer == nil || err != nil {
		// If the key is unknown, the commands of the batch are refused for that.
		return nil, err
	}
	q, value, err := readQuota(view, []byte(journal.BatchQuotaPrefix+signer.Subject))
	if value == nil || err != nil || uint64(h.Count) <= q.Limit {
		return nil, err
	}
	return refuse(juno.CodeQuota, "the atomic batch has %d commands, and %s may send at most %d; "+
		"an operator raises that with SetQuota %s batch N", h.Count, signer.Subject, q.Limit,
		journal.Quote(signer.Subject)), nil
}

// quota returns the storage quota of a client, as readQuota does.
func (r *run) quota(client string) (journal.Quota, []byte, error) {
	return readQuota(r.view, appendQuotaKey(r.m.key[:0], client))
}

// readQuota returns a quota and the value of its element. The value is nil if no quota was ever
// set.
func readQuota(view View, key []byte) (q journal.Quota, value []byte, err error) {
	if value, err = view.Get(key); value != nil && err == nil {
		q, err = journal.ParseQuota(value)
	}
	return q, value, err
}

// chargeStorage adds the bytes that a command leaves on disk to its sender's quota. If that exceeds
// the limit, it replaces the result by a refusal. A refused command is in the log too, so its bytes
// still count.
func (r *run) chargeStorage(result *juno.Result) error {
	q, before, err := r.quota(r.client)
	if before == nil || err != nil {
		return err
	}
	logged := uint64(len(r.entry.Payload))
	written, _ := r.written()
	need := logged + uint64(written+r.resultBytes(result))
	_, repeated := replay.First(result)
	// Three kinds of commands keep their result. The sender of a replay must learn that its command
	// was applied. If a SetQuota were refused, operators could lock themselves out. And a command
	// of a refused atomic batch already has the result that the verdict gives it.
	if exempt := repeated || r.setsQuota || r.aborts(); !exempt && q.Used+need > q.Limit {
		r.fx.Reset()
		*result = refuse(juno.CodeQuota, "%s has used %d bytes of a storage quota of %d, and "+
			"the command needs %d; an operator raises it with SetQuota", r.client, q.Used, q.Limit,
			need).Result()
		// Read the quota again, without the discarded writes.
		if q, before, err = r.quota(r.client); err != nil {
			return err
		}
		r.recordKey(result)
		written, _ = r.written()
		need = logged + uint64(written)
	}
	if q.Used += need; result.Status != juno.StatusOK {
		q.Used += refusalBytes
	}
	r.stage()
	r.m.staged.put(appendQuotaKey(r.m.key[:0], r.client), before,
		journal.AppendQuota(r.m.value[:0], q))
	return nil
}
