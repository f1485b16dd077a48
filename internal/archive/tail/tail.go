package tail

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"slices"
	"sort"
	"strconv"
	"sync"

	"juno"
	"juno/internal/archive/objects"
)

const (
	// readsAhead is how many objects are read at once. A reader that waited for each in turn would
	// be no faster than a busy primary, and so would never reach the end.
	readsAhead = 8
)

// The errors that callers act on. Any other error is a failure of the store, which may pass, or of
// the directory.
var (
	// ErrNone means that an archive has no tail, and the directory knows of none.
	ErrNone = errors.New("the archive has no tail")
	// ErrEnded means that the primary has gone on without the tail, so that nobody may claim it.
	ErrEnded = errors.New("the primary has ended the archive's tail")
	// ErrTaken means that another directory has written the next object.
	ErrTaken = errors.New("another directory is the primary")
	// ErrLost means that the archive lacks objects or entries that it is known to have had.
	ErrLost = errors.New("the archive was emptied or rolled back")
	// ErrOverwritten means that the store has let two directories create one name, so that the
	// later object has replaced the earlier one. Such an error is an ErrLost too.
	ErrOverwritten = errors.New("an object of the archive's tail was replaced")
	// ErrInvalid means that a name of the tail has something that the primary has not written.
	ErrInvalid = errors.New("invalid object in the archive's tail")
	// ErrForked means that a log and the tail have different entries at one index.
	ErrForked = errors.New("the archive has another history")
	// ErrUnavailable is for callers, who wrap with it the error of a directory that can neither
	// write through its tail nor go on without it.
	ErrUnavailable = errors.New("cannot commit through the archive")
	// ErrNoKey means that a directory lacks the key of the ledger's only voter.
	ErrNoKey = errors.New("the directory lacks the node's present key")
)

// UnfitStore is the remedy for an objects.ErrUnconditional.
const UnfitStore = "Choose a store that " +
	"docs/operate/FAILOVER.md lists as fit, or keep only a backup in " +
	"this one, with juno archive --follow"

// OverwrittenRemedy is the remedy for an ErrOverwritten.
const OverwrittenRemedy = "Stop every gateway of this ledger, and see " +
	"docs/operate/FAILOVER.md#if-an-object-was-replaced"

// OutageAdvice ends every refusal whose cause may be an outage of the archive. It offers no
// command, because any command that helps without the archive may lose entries.
const OutageAdvice = "Is it mounted and reachable? Try again when it is. For an archive that is " +
	"lost for good, see docs/operate/RECOVERY.md#a-lost-archive"

// OutageRemedy is the remedy for an ErrUnavailable in the archive of a directory.
func OutageRemedy(dir string) string {
	return "Writes to " + dir + " need the archive, and resume when it answers. " + OutageAdvice
}

// LostRemedy is the remedy for an ErrLost in the archive of a directory. It has one line, as a log
// needs, and ends with the command.
func LostRemedy(dir string) string {
	return "Correct the address, or put the files back. If they are lost, stop every gateway of " +
		"this ledger, and run this, which gives up the entries, the halt and the revocations of " +
		"tokens that only the archive had: juno promote " + dir + " --accept-loss"
}

// Tail is the tail of one ledger in one archive.
type Tail struct {
	Folder objects.Folder
	Ledger juno.ClusterID
}

// In returns the tail of a ledger in a store from objects.Open.
func In(store objects.Store, ledger juno.ClusterID) Tail {
	folder := objects.FolderOf(store, "tail/"+ledger.String())
	return Tail{objects.WithTimeout(folder, answerWithin), ledger}
}

// nameOf returns the name of an object. Names have one length, so they sort like their numbers.
func nameOf(number uint64) string { return fmt.Sprintf("%016d", number) }

// list returns the numbers of the objects from the given one on, ascending.
func (t Tail) list(ctx context.Context, from uint64) (numbers []uint64, _ error) {
	names, err := t.Folder.Names(ctx, nameOf(max(from, 1)-1))
	for _, name := range names {
		if n, err := strconv.ParseUint(name, 10, 64); err == nil && nameOf(n) == name {
			numbers = append(numbers, n)
		}
	}
	return numbers, err
}

// listAll is list for a caller that does not know whether the archive has a tail.
func (t Tail) listAll(ctx context.Context) ([]uint64, error) {
	numbers, err := t.list(ctx, 1)
	if errors.Is(err, objects.ErrNoFolder) {
		return nil, nil
	}
	return numbers, err
}

// Last returns the newest object, whose signature is not verified, or ErrNone.
func (t Tail) Last(ctx context.Context) (*Object, error) { return t.LastFrom(ctx, 1) }

// LastFrom is Last that ignores the objects before a number, and so need not list them.
func (t Tail) LastFrom(ctx context.Context, number uint64) (*Object, error) {
	numbers, err := t.list(ctx, number)
	if err != nil && !errors.Is(err, objects.ErrNoFolder) {
		return nil, err
	} else if len(numbers) == 0 {
		return nil, ErrNone
	}
	return t.read(ctx, numbers[len(numbers)-1])
}

// read returns an object whose signature is not verified, or fs.ErrNotExist.
func (t Tail) read(ctx context.Context, number uint64) (*Object, error) {
	b, err := t.Folder.Read(ctx, nameOf(number), objectBytesMax)
	if isTooLong(err) {
		return nil, t.invalid(number, err)
	} else if err != nil {
		return nil, err
	}
	o, err := parseObject(b)
	if err != nil {
		return nil, t.invalid(number, err)
	} else if o.Number != number || o.Kind == KindPause {
		return nil, t.invalid(number, errors.New("it belongs under another name"))
	}
	o.ends = o.Ends()
	return o, nil
}

func isTooLong(err error) bool { return errors.As(err, new(interface{ TooLong() })) }

func (t Tail) invalid(number uint64, cause error) error {
	if errors.Is(cause, juno.ErrNewer) {
		// A later release has written the object, which may have committed entries.
		return fmt.Errorf("%s/%s: %w", t.Folder, nameOf(number), cause)
	}
	return fmt.Errorf("%w: %s/%s: %s", ErrInvalid, t.Folder, nameOf(number),
		juno.Clean(cause.Error()))
}

func (t Tail) lacks(number uint64) error {
	return fmt.Errorf("%w: %s lacks object %d", ErrLost, t.Folder, number)
}

// objects yields the objects from the first listed number to the last. It leaves out those that
// were deleted. It also tries the numbers directly after each object, because a listing of a folder
// can miss a file that is being created, and still show a later one. An error is the last item.
//
// It leaves out cold objects too, because parts usually have their entries. The next object shows
// whether they do. So only a cold object at the end is an error.
func (t Tail) objects(ctx context.Context, listed []uint64) iter.Seq2[*Object, error] {
	return func(yield func(*Object, error) bool) {
		var cold error
		for len(listed) > 0 {
			first, last := listed[0], listed[len(listed)-1]
			found, errs := t.readSome(ctx, first, min(last-first+1, readsAhead))
			for i, err := range errs {
				switch {
				case errors.Is(err, fs.ErrNotExist):
				case objects.IsCold(err):
					cold = err
				case err != nil:
					yield(nil, err)
					return
				default:
					found[i].AfterCold, cold = cold, nil
					if !yield(found[i], nil) {
						return
					}
				}
			}
			next := first + uint64(len(found))
			unread, isListed := slices.BinarySearch(listed, next)
			listed = listed[unread:]
			if found[len(found)-1] != nil && len(listed) > 0 && !isListed {
				listed = append([]uint64{next}, listed...)
			}
		}
		if cold != nil {
			yield(nil, cold)
		}
	}
}

// readSome reads count consecutive objects at once.
func (t Tail) readSome(ctx context.Context, first, count uint64) ([]*Object, []error) {
	found, errs := make([]*Object, count), make([]error, count)
	var reading sync.WaitGroup
	for i := range count {
		reading.Go(func() { found[i], errs[i] = t.read(ctx, first+i) })
	}
	reading.Wait()
	return found, errs
}

// skipTo returns the end of a listing, from the last object that begins before the given entry. No
// earlier object has that entry or a later one.
func (t Tail) skipTo(ctx context.Context, listed []uint64, index juno.Index) []uint64 {
	if len(listed) <= readsAhead {
		return listed
	}
	// An object that cannot be read counts as a later one, so that a failure skips nothing. But a
	// cold object is old, and there may be thousands before it.
	later := sort.Search(len(listed), func(i int) bool {
		o, err := t.read(ctx, listed[i])
		return !objects.IsCold(err) && (err != nil || o.Before.Index >= index)
	})
	return listed[max(later, 1)-1:]
}

// Entries yields the objects that have entries after the given one, as far as the tail reached at
// the call. It verifies no signature. Objects that parts cover may have been deleted, so an object
// need not continue the one before. The last item may be an error. It is ErrNone without a tail.
func (t Tail) Entries(ctx context.Context, after juno.Index) iter.Seq2[*Object, error] {
	return func(yield func(*Object, error) bool) {
		listed, err := t.listAll(ctx)
		if err == nil && len(listed) == 0 {
			err = ErrNone
		}
		if err != nil {
			yield(nil, err)
			return
		}
		var first, last *Object
		for o, err := range t.objects(ctx, t.skipTo(ctx, listed, after+1)) {
			if err == nil {
				err = t.checkFollows(last, o)
			}
			if err != nil {
				yield(nil, err)
				return
			}
			first, last = cmp.Or(first, o), o
			// An object without entries counts too, because its position can show a gap.
			if o.End().Index > after && !yield(o, nil) {
				return
			}
		}
		if err := t.checkSessionStart(ctx, listed, first); err != nil {
			yield(nil, err)
		}
	}
}
