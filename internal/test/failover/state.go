package failover

// history is a log, with one hexadecimal digit for each entry. For example, 0x21 is the payment 2
// followed by the payment 1. Payments have the digits 1 to 4.
type history uint32

// The other entries.
const (
	rotation     history = 5 // gives the node a new key, which the second standby lacks
	growth       history = 6 // adds voters, and so ends the tail
	byOldRelease history = 7 // is written by a release that knows no tail
)

func (h history) with(entry history) history { return h<<4 | entry }

func (h history) startsWith(prefix history) bool {
	for h > prefix {
		h >>= 4
	}
	return h == prefix
}

func (h history) has(entry history) bool { return h != 0 && (h&15 == entry || (h >> 4).has(entry)) }

// object is an object of the tail. It leads from one history to another, which are equal in a claim
// and in a beat. The number 0 stands for a free name.
type object struct {
	number, session uint8
	claim, ends     bool
	from, to        history
}

// role is what the process of a directory is doing.
type role uint8

const (
	absent    role = iota
	following      // or stopped
	sending        // the upload of out is under way
	created        // out exists, and the process has not acted on that yet
	checking       // its claim exists, and it has yet to list the tail
	marking        // its claim has counted, and it has yet to shut out the old release
	primary
	detached // it writes without the tail: before the upgrade, as a cluster, or after an end
)

// directory is a ledger's directory with its process.
type directory struct {
	// These fields are durable. noted is the stored number of an object, which may be older than
	// the log, and sessions is a set of ids.
	log                        history
	noted                      uint8
	sessions                   uint16
	demoted, beginning, raised bool

	// These fields are lost in a crash. at is the newest object that was taken, and unseen counts
	// the newest objects that the directory had not seen before.
	role                role
	at, unseen, session uint8
	// behind counts, up to 2, the entries that the process has taken from the tail. Only the
	// properties read it.
	behind uint8
	out    object
	// ordered says that an operator has asked for the claim.
	ordered   bool
	unmounted bool
}

// bound limits how often each step is taken.
type bound struct {
	payments, beats, claims, promotions, crashes, lateUploads, rounds, clones uint8
	rotations, growths, ends, unmounts, oldWrites                             uint8
	// These steps are outside the promise.
	emptyings, memoryClones uint8
	isOutside               bool
}

// world is one state of the model.
type world struct {
	tail [12]object
	// late has requests that can still arrive.
	late  [2]object
	parts history
	// deletable and kept are sets of numbers. marked says that the archive shuts out the old
	// release.
	deletable, kept uint16
	marked          bool
	// dirs has the primary, two standbys and a clone.
	dirs [4]directory
	left bound

	// shown is the longest history that any log has had, and promised the longest that was
	// acknowledged in a session.
	shown, promised history
	// newest is the highest number among the claims that have counted, and claimant its session.
	// promotedBy is the directory whose promotion has counted last, plus one, or 0.
	newest, claimant, promotedBy uint8
}

var actors = [...]string{"the primary", "standby 1", "standby 2", "the clone"}

// newWorld returns a primary in its first session, and some standbys.
func newWorld(standbys int, b bound) world {
	w := world{left: b, marked: true, newest: 1, claimant: 1}
	w.tail[1] = object{number: 1, session: 1, claim: true}
	for i := range standbys + 1 {
		w.dirs[i] = directory{role: following, noted: 1, at: 1, demoted: true, raised: true}
	}
	d := &w.dirs[0]
	d.role, d.session, d.sessions, d.demoted = primary, 1, 1<<1, false
	return w
}

// newOldWorld returns a primary and a standby before the upgrade.
func newOldWorld(b bound) world {
	w := world{left: b}
	w.dirs[0].role, w.dirs[1] = detached, directory{role: following, demoted: true}
	return w
}

// last returns the newest object, or none.
func (w *world) last() (last object) {
	for _, o := range w.tail {
		if o.number != 0 {
			last = o
		}
	}
	return last
}

// restored returns what a restore of the archive gives.
func (w *world) restored() history {
	h := w.parts
	for _, o := range w.tail {
		if o.number != 0 && o.from == h {
			h = o.to
		}
	}
	return h
}

// stop ends the session or the attempt of a directory's process, which follows the tail again.
func (d *directory) stop() {
	d.role, d.at, d.unseen, d.session, d.out, d.ordered = following, d.noted, 0, 0, object{}, false
	d.behind = 0
}

func (d *directory) owns(o object) bool { return d.sessions&(1<<o.session) != 0 }
