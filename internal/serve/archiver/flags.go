package archiver

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"sync"
	"time"

	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/cli"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
)

// Flags are --archive and --archive-every, with which a gateway or a node archives the directories
// that it serves. Without --archive, and on a nil *Flags, the methods archive nothing.
//
// A service calls Check once. For each directory it calls Prepare, opens the ledger, and calls
// Start on the result of Prepare.
type Flags struct {
	set     *flag.FlagSet
	address string
	every   time.Duration
	// offersStandby says that the service can run a standby, and standby is --standby.
	offersStandby, standby bool
	// PromoteAfter is --promote-after, or 0.
	PromoteAfter time.Duration
	// store is the archive, which Check opens.
	store objects.Store
	// stores has the objects.Store of each address. All books share it, because a store in a folder
	// locks that folder against every other store while it writes a file.
	stores *sync.Map
}

// AddFlags defines the flags in a set.
func AddFlags(set *flag.FlagSet) *Flags {
	f := &Flags{set: set, stores: new(sync.Map)}
	set.StringVar(&f.address, "archive", "",
		"keep the log in this `directory` or s3://BUCKET/PREFIX too")
	set.DurationVar(&f.every, "archive-every", time.Minute, "pause between the rounds of --archive")
	return f
}

// AddStandby also defines --standby and --promote-after.
func (f *Flags) AddStandby() {
	f.offersStandby = true
	f.set.BoolVar(&f.standby, "standby", false, "if DIR is a copy, follow the primary of --archive")
	f.set.DurationVar(&f.PromoteAfter, "promote-after", 0,
		"as a standby, take over when the primary has been silent for this `time`")
}

// Enabled reports whether --archive names an archive.
func (f *Flags) Enabled() bool { return f != nil && f.address != "" }

// Check refuses invalid values and combinations of the flags, and opens the archive.
func (f *Flags) Check() (err error) {
	if f == nil {
		return nil
	}
	switch given := cli.GivenFlags(f.set); {
	case !given["archive"] && given["archive-every"]:
		return cli.Usagef("--archive-every applies only with --archive")
	case !given["archive"] && (f.standby || given["promote-after"]):
		return cli.Usagef("--standby and --promote-after need --archive")
	case given["promote-after"] && f.PromoteAfter < tail.PromoteAfterMin:
		return cli.Usagef("want --promote-after of %s or more: an idle primary shows that it is "+
			"alive only every %s", tail.PromoteAfterMin, tail.Prompt.Beat)
	case !given["archive"]:
		return nil
	case f.address == "": // an unset shell variable must not turn archiving off
		return cli.Usagef("--archive is empty: give a value, or leave the flag out")
	case !FitsSetting(f.address):
		return cli.Usagef("--archive begins or ends with a blank, or has a line break")
	case f.every <= 0:
		return cli.Usagef("want --archive-every more than 0")
	}
	if err := cli.RefuseRemote(f.address); err != nil {
		return err
	}
	f.store, err = f.open(f.address)
	return err
}

func (f *Flags) open(address string) (objects.Store, error) {
	store, err := objects.Open(address, vfs.OS{})
	if err != nil {
		return nil, err
	}
	shared, _ := f.stores.LoadOrStore(archivefile.Absolute(address), store)
	return shared.(objects.Store), nil
}

// Store returns the archive of --archive, or nil.
func (f *Flags) Store() objects.Store {
	if f == nil {
		return nil
	}
	return f.store
}

// StoreOf returns the archive to which the service archives a directory, or nil.
func (f *Flags) StoreOf(dir *datadir.Directory) (objects.Store, error) {
	if f == nil || f.Enabled() || !takeover.WasPrimary(vfs.OS{}, dir.Path) {
		return f.Store(), nil
	}
	own, err := f.fromSetting(dir)
	return own.Store(), err
}

// Follows returns the address of the archive if --standby is given, and otherwise "".
func (f *Flags) Follows() string {
	if !f.standby {
		return ""
	}
	return f.address
}

// Prepare refuses a directory that must not be archived to --archive. Otherwise it writes that
// address into the directory's setting archive. It must come before the ledger is opened, because a
// node reads that setting only then. It returns the flags for this directory: one that commits its
// entries in an archive needs the rounds even without --archive.
func (f *Flags) Prepare(ctx context.Context, path string) (*Flags, error) {
	if f == nil || !f.Enabled() && !takeover.WasPrimary(vfs.OS{}, path) {
		return f, nil
	}
	if err := backend.WantEntries(path); err != nil {
		return nil, err
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	if !f.Enabled() {
		own, err := f.fromSetting(dir)
		if err != nil {
			return nil, err
		}
		return own, own.refuseUnfit(ctx, dir)
	}
	configured, err := CheckSetting(dir, f.address)
	if err == nil {
		err = cmp.Or(RefuseRetired(dir), f.refuseCopy(ctx, dir))
	}
	if err == nil && !backend.IsCopy(dir.Path) {
		err = f.checkBeginning(ctx, dir)
	}
	// An address that cannot be used must not become the setting, which would contradict the next.
	if err == nil && !configured && !isClusterNode(dir) {
		err = f.try(ctx, dir)
	}
	if err == nil {
		err = f.refuseUnfit(ctx, dir)
	}
	if err != nil {
		return nil, err
	}
	return f, WriteSetting(dir, f.address)
}

// fromSetting returns flags that name the archive of a directory's settings.
func (f *Flags) fromSetting(dir *datadir.Directory) (*Flags, error) {
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil || settings.Archive == "" {
		return f, err
	}
	own := *f
	own.address = settings.Archive
	own.store, err = f.open(own.address)
	return &own, err
}

// try checks an archive that a single node's settings do not name yet.
func (f *Flags) try(ctx context.Context, dir *datadir.Directory) error {
	state, ledger := tail.ReadState(vfs.OS{}, dir.Path), dir.Genesis.ID()
	switch {
	case archivefile.Same(state.Left, f.address):
		return fmt.Errorf("%s has left the archive %s for good: name a new, empty one", dir.Path,
			salvage.NameOf(f.address))
	case backend.IsCopy(dir.Path) || state.Binds():
		_, err := salvage.Open(ctx, f.address, ledger, func(string) {})
		return err
	}
	err := tail.In(f.store, ledger).Try(ctx)
	if errors.Is(err, objects.ErrUnconditional) {
		return fmt.Errorf("%w. %s", err, tail.UnfitStore)
	}
	return err
}

// refuseUnfit probes the store of a primary or a standby at every start, because the store may have
// been changed since. An outage stops no start.
func (f *Flags) refuseUnfit(ctx context.Context, dir *datadir.Directory) error {
	if f.store == nil || !f.standby && !takeover.IsBound(vfs.OS{}, dir.Path) {
		return nil
	}
	err := objects.ProbeOverlaps(ctx, tail.In(f.store, dir.Genesis.ID()).Folder)
	if errors.Is(err, objects.ErrUnconditional) {
		return fmt.Errorf("%w. %s", err, tail.UnfitStore)
	}
	return nil
}

// refuseCopy fails for the copy of a single node, unless it is meant to be a standby. A test
// machine that is started with production's flags could otherwise take over from production.
func (f *Flags) refuseCopy(ctx context.Context, dir *datadir.Directory) error {
	_, errKey := dir.NodePublic()
	switch copied := backend.IsCopy(dir.Path); {
	case f.standby && isClusterNode(dir):
		return fmt.Errorf("%s belongs to a cluster, which needs no standby", dir.Path)
	case !copied || isClusterNode(dir):
		return nil
	case copymark.Read(vfs.OS{}, dir.Path).Rewound:
		return fmt.Errorf("%s was restored to a point in time, and stays there", dir.Path)
	case f.standby && errKey != nil:
		return fmt.Errorf("%w; a standby needs the node's key: juno restore %s NEWDIR --keys KEYS",
			errKey, salvage.NameOf(f.address))
	case f.standby, f.offersStandby && takeover.WasPrimary(vfs.OS{}, dir.Path):
		return nil
	}
	// Without a tail, the command depends on what the directory and its archives have.
	remedy := "run the command that juno status prints"
	if last, err := tail.In(f.store, dir.Genesis.ID()).Last(ctx); err == nil && !last.Ends() {
		remedy = "run: juno promote " + dir.Path + " --archive " + salvage.NameOf(f.address)
	}
	return fmt.Errorf("%s is a copy. To follow the primary, run juno gateway with --standby. To "+
		"replace the primary, %s. For a test, use juno restore --sandbox", dir.Path, remedy)
}

// isClusterNode reports whether a directory belongs to a node beside other voters. Such a node
// cannot take over, because it commits only what a quorum has certified.
func isClusterNode(dir *datadir.Directory) bool {
	if _, err := dir.NodePublic(); err != nil || backend.IsPassive(dir.Path) {
		return false
	}
	members, err := dir.Memberships(dir.Genesis.ID())
	return err == nil && len(members.Newest().Config().Voters) > 1
}
