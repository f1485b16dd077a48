package db

import (
	"fmt"
	"math"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
)

// appendResult appends a result as it is stored: with what a program did.
func appendResult(b []byte, r *juno.Result) []byte {
	if b = juno.AppendResult(b, r); r.Gas != 0 {
		b = juno.AppendBytes(b, []byte(r.Program))
	}
	return b
}

func readResult(d *juno.Decoder) juno.Result {
	r := d.Result()
	if r.Gas != 0 {
		r.Program = string(d.Bytes(d.Rest()))
	}
	return r
}

// result reads a result: only those that are more than OK are stored.
func (s *store) result(index juno.Index) (juno.Result, error) {
	value, _, err := s.get(appendResultKey(nil, index), version(index))
	if err != nil || value == nil {
		return juno.Result{Status: juno.StatusOK}, err
	}
	d := juno.NewDecoder(value)
	r := readResult(d)
	if err := d.Done(); err != nil {
		return r, s.damaged(fmt.Errorf("result of %d: %w", index, err))
	}
	return r, nil
}

// results returns the stored results of [from, to): those that are more than OK.
func (s *store) results(from, to juno.Index) (map[juno.Index]juno.Result, error) {
	return s.countedResults(from, to, func(int) error { return nil })
}

// countedResults is results that tells count the length of each, and ends with its error.
func (s *store) countedResults(
	from, to juno.Index, count func(bytes int) error,
) (map[juno.Index]juno.Result, error) {
	if from >= to {
		return nil, nil
	}
	if s.overlay != nil {
		return s.overlay.countedResults(from, to, count)
	}
	if to-from == 1 {
		r, err := s.result(from)
		if err != nil || r == accepted {
			return nil, err
		}
		return map[juno.Index]juno.Result{from: r}, count(resultBytes(&r))
	}
	// Not at the version of to-1: the results that follow would be skipped there, one by one to the
	// end of the log, instead of ending the loop.
	it, err := s.iterate(math.MaxUint64, badger.IteratorOptions{Prefix: []byte{spaceResult}})
	if err != nil {
		return nil, err
	}
	defer it.Close()
	var value []byte
	all := make(map[juno.Index]juno.Result)
	for it.Seek(appendResultKey(nil, from)); it.Valid(); it.Next() {
		item := it.Item()
		k := juno.NewDecoder(item.Key()[1:])
		index := juno.Index(k.U64())
		if index >= to {
			break
		}
		if err := count(int(valueBytes(item))); err != nil {
			return nil, err
		}
		var err error
		if value, err = s.value(item, value); err == nil {
			v := juno.NewDecoder(value)
			all[index] = readResult(v)
			err = v.Done()
		}
		if err != nil {
			return nil, s.damaged(fmt.Errorf("result of %d: %w", index, err))
		}
	}
	return all, s.confirm()
}
