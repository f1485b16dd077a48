package objects

import (
	"bytes"
	"cmp"
	"context"
	"crypto/md5"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"sync"
	"time"

	"github.com/minio/minio-go/v7"
)

// Some stores refuse a later upload of a name, and yet accept two uploads that overlap. One kind
// checks the condition when an upload begins, and stores the object when it ends. Another kind has
// several disks or servers, and locks only one of them. Two gateways can then both commit.

const (
	// A race has raceUploads simultaneous uploads of one name. There are raceLanes sequences of
	// raceRounds races. MinIO with two pools fails about one race in three.
	raceUploads, raceRounds, raceLanes = 8, 8, 4
	// raceTries is how often a race is run until one of its uploads reaches the store.
	raceTries = 3
	// removeWithin limits the wait for the deletion of a race's name.
	removeWithin = 2 * time.Second
	// headStart is how long an upload whose body is held back precedes its rival.
	headStart = 100 * time.Millisecond
	// holdMax ends the wait for that rival, which a fit store may block until the body has come.
	holdMax = 400 * time.Millisecond
	// racePrefix begins the names of the races. They sort before digits, so that those which the
	// credentials cannot delete do not lengthen the listings of numbered files.
	racePrefix = "-race-"
)

// verdicts has a *verdict for each bucket, by its endpoint and its name.
var verdicts sync.Map

// verdict is what this process has found out about a bucket.
type verdict struct {
	// turn has a capacity of 1, and is full while a caller uses the other fields.
	turn  chan struct{}
	known bool
	unfit error
}

// ProbeOverlaps returns ErrUnconditional if a bucket accepts two overlapping uploads of one name.
// Any other error is a failure of the store. A nil result does not prove the store fit.
//
// The probe takes about 260 small uploads, so a process runs it only once for each bucket. A file
// system needs none, because it creates a hard link atomically.
func ProbeOverlaps(ctx context.Context, folder Folder) error {
	f, _ := folder.(prefixFolder)
	b, isBucket := f.store.(*bucket)
	if !isBucket {
		return nil
	}
	found, _ := verdicts.LoadOrStore(b.endpoint.String()+" "+b.name,
		&verdict{turn: make(chan struct{}, 1)})
	v := found.(*verdict)
	select {
	case v.turn <- struct{}{}:
		defer func() { <-v.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if !v.known {
		err := runRaces(ctx, f, b)
		if err != nil && !errors.Is(err, ErrUnconditional) {
			return err
		}
		// A refusal stays too. Otherwise one of many books could pass by chance.
		v.known, v.unfit = true, err
	}
	return v.unfit
}

// racer runs races in a folder of a bucket.
type racer struct {
	folder prefixFolder
	bucket *bucket
	// client repeats no request. A repetition would overlap with nothing.
	client minio.Core
	// removing counts the deletions of the names, which no race waits for.
	removing sync.WaitGroup
}

func runRaces(ctx context.Context, f prefixFolder, b *bucket) error {
	o := b.options
	o.MaxRetries = 1
	err := f.withTimeout(ctx, 0, func(ctx context.Context) (err error) {
		o.Region, err = b.client.GetBucketLocation(ctx, b.name)
		return b.explain(f.name, err)
	})
	if err != nil {
		return err
	}
	r := &racer{folder: f, bucket: b}
	if r.client.Client, err = minio.New(b.endpoint.Host, &o); err != nil {
		return err
	}
	// One stalled upload is not repeated, and so gets the time of a third attempt.
	r.folder.timeout *= 4
	errs := make([]error, raceLanes+1)
	var lanes sync.WaitGroup
	lanes.Go(func() { errs[raceLanes] = r.race(ctx, r.holdingOneBack) })
	for lane := range raceLanes {
		lanes.Go(func() {
			for round := 0; round < raceRounds && errs[lane] == nil; round++ {
				errs[lane] = r.race(ctx, r.allAtOnce)
			}
		})
	}
	lanes.Wait()
	r.removing.Wait()
	for _, err := range errs {
		if errors.Is(err, ErrUnconditional) {
			return err
		}
	}
	return cmp.Or(errs...)
}

// race lets some uploads compete for a new name. The losers may fail in any way: Amazon answers
// them with status 409, and Cloudflare with status 429.
func (r *racer) race(ctx context.Context, compete func(context.Context, string) []error) error {
	for tries := 1; ; tries++ {
		name := racePrefix + rand.Text()
		results, winners, taken := compete(ctx, name), 0, false
		for _, err := range results {
			if err == nil {
				winners++
			}
			// The response to the winner may have been lost.
			taken = taken || err == nil || errors.Is(err, fs.ErrExist)
		}
		if taken {
			r.removing.Go(func() {
				ctx, cancel := context.WithTimeout(ctx, removeWithin)
				defer cancel()
				_ = r.folder.Remove(ctx, name) // the credentials need not allow it
			})
		}
		switch {
		case winners > 1:
			return fmt.Errorf("%s: %w: it has accepted %d overlapping uploads of one name",
				r.folder, ErrUnconditional, winners)
		case taken:
			return nil
		// All uploads may have taken connections that the store was closing.
		case tries == raceTries || errors.Is(results[0], errStalled) || ctx.Err() != nil:
			return results[0]
		}
	}
}

// allAtOnce begins all uploads together. A store that locks the name may let each loser wait for a
// second, so after the first success the others get only as long again, and headStart.
func (r *racer) allAtOnce(ctx context.Context, name string) []error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	results, began := make([]error, raceUploads), time.Now()
	var uploads sync.WaitGroup
	for i := range results {
		uploads.Go(func() {
			if results[i] = r.upload(ctx, name, func() {}); results[i] == nil {
				time.AfterFunc(time.Since(began)+headStart, cancel)
			}
		})
	}
	uploads.Wait()
	return results
}

// holdingOneBack sends the headers of one upload, then a whole second upload, and only then the
// body of the first.
func (r *racer) holdingOneBack(ctx context.Context, name string) []error {
	results := make([]error, 2)
	var uploads sync.WaitGroup
	// The body is read in a goroutine of the transport, which may outlast a refused request.
	begun, rivalEnded := make(chan struct{}), make(chan struct{})
	begin := sync.OnceFunc(func() { close(begun) })
	uploads.Go(func() {
		defer begin()
		results[0] = r.upload(ctx, name, func() {
			begin()
			select {
			case <-rivalEnded:
			case <-time.After(headStart + holdMax):
			}
		})
	})
	<-begun
	time.Sleep(headStart)
	results[1] = r.upload(ctx, name, func() {})
	close(rivalEnded)
	uploads.Wait()
	return results
}

// upload makes one attempt to create a name. It calls beforeBody once the headers are sent. Every
// upload has other bytes, because a store may accept the repetition of an identical one.
func (r *racer) upload(ctx context.Context, name string, beforeBody func()) error {
	data, b := []byte(rand.Text()), r.bucket
	sum, from, wait := md5.Sum(data), bytes.NewReader(data), sync.OnceFunc(beforeBody)
	var held io.Reader = body{read: func(to []byte) (int, error) {
		wait()
		return from.Read(to)
	}}
	o := minio.PutObjectOptions{DisableContentSha256: b.hasPath}
	o.SetMatchETagExcept("*")
	name = path.Join(r.folder.name, name)
	return r.folder.withTimeout(ctx, len(data), func(ctx context.Context) error {
		_, err := r.client.PutObject(ctx, b.name, path.Join(b.prefix, name), held, int64(len(data)),
			base64.StdEncoding.EncodeToString(sum[:]), "", o)
		return explainCondition(b.explain(name, err))
	})
}
