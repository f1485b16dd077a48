package sql

import (
	"errors"
	"sync"
	"unsafe"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// SQLite reaches files through a VFS, a table of functions. That of our connections knows temporary
// files alone. Nothing else is ever opened: the database of a connection is in memory and empty.

// filesName is the name of the VFS.
const filesName = "juno"

// liteFile is SQLite's object for an open file, with ours behind it.
type liteFile struct {
	_     lite.Tsqlite3_file
	bound uintptr
}

// connections leads from the thread of a connection, *libc.TLS, to its *conn: the function that
// opens a file gets nothing else that would tell.
var connections sync.Map

// fileMethods are the functions of an open file.
var fileMethods uintptr

// startFiles makes the VFS known to SQLite. It is that of files in memory, with our own files
// and clock.
var startFiles = sync.OnceValue(func() error {
	tls := libc.NewTLS()
	defer tls.Close()
	useStatementZone(tls)
	memory, err := libc.CString("memdb")
	if err != nil {
		return err
	}
	defer libc.Xfree(tls, memory)
	name, err := libc.CString(filesName) // SQLite keeps it, as all that follows
	if err != nil {
		return err
	}
	methods := libc.Xcalloc(tls, 1, libc.Tsize_t(unsafe.Sizeof(lite.Tsqlite3_io_methods{})))
	files := libc.Xcalloc(tls, 1, libc.Tsize_t(unsafe.Sizeof(lite.Tsqlite3_vfs{})))
	found := lite.Xsqlite3_vfs_find(tls, memory)
	if methods == 0 || files == 0 || found == 0 {
		return errors.New("sql: SQLite has no files in memory")
	}
	*at[lite.Tsqlite3_io_methods](methods) = lite.Tsqlite3_io_methods{
		FiVersion: 1, FxClose: funcWord(closeFile), FxRead: funcWord(readFile),
		FxWrite: funcWord(writeFile), FxTruncate: funcWord(truncateFile),
		FxSync: funcWord(syncFile), FxFileSize: funcWord(fileSize),
		FxLock: funcWord(lockFile), FxUnlock: funcWord(lockFile),
		FxCheckReservedLock: funcWord(lockedFile), FxFileControl: funcWord(controlFile),
		FxDeviceCharacteristics: funcWord(deviceCharacteristics),
	}
	fileMethods = methods
	vfs := at[lite.Tsqlite3_vfs](files)
	*vfs = *at[lite.Tsqlite3_vfs](found)
	vfs.FzName, vfs.FxOpen = name, funcWord(openFile)
	vfs.FxCurrentTimeInt64 = funcWord(currentTime)
	vfs.FszOsFile = int32(unsafe.Sizeof(liteFile{}))
	if rc := lite.Xsqlite3_vfs_register(tls, files, 0); rc != lite.SQLITE_OK {
		return errors.New("sql: SQLite does not take temporary files from here")
	}
	return nil
})

// openFile opens a temporary file. Like cursors, our objects are pinned while SQLite knows their
// address, and are used again.
func openFile(tls *libc.TLS, _, name, p uintptr, flags int32, out uintptr) int32 {
	at[lite.Tsqlite3_file](p).FpMethods = 0 // no xClose after an error
	found, ok := connections.Load(tls)
	if !ok || name != 0 || found.(*conn).run == nil {
		return lite.SQLITE_CANTOPEN
	}
	c := found.(*conn)
	var file *temporaryFile
	for _, f := range c.files {
		if f.run == nil {
			file = f
			break
		}
	}
	if file == nil {
		file = &temporaryFile{tls: tls}
		c.pins.Pin(file)
		c.files = append(c.files, file)
	}
	file.run = c.run
	at[liteFile](p).bound = uintptr(unsafe.Pointer(file))
	at[lite.Tsqlite3_file](p).FpMethods = fileMethods
	if out != 0 {
		*at[int32](out) = flags
	}
	return lite.SQLITE_OK
}

func fileOf(p uintptr) *temporaryFile { return at[temporaryFile](at[liteFile](p).bound) }

// result keeps an error for the statement, and returns what SQLite makes of it.
func (f *temporaryFile) result(err error, code int32) int32 {
	if err == nil {
		return lite.SQLITE_OK
	}
	f.run.fail(err)
	return code
}

func closeFile(_ *libc.TLS, p uintptr) int32 {
	// Nobody needs the bytes any more, so an error says nothing about the answer.
	_ = fileOf(p).close()
	return lite.SQLITE_OK
}

func readFile(_ *libc.TLS, p, buffer uintptr, n int32, offset int64) int32 {
	f := fileOf(p)
	whole, err := f.read(libc.GoBytes(buffer, int(n)), offset)
	if err == nil && !whole {
		return lite.SQLITE_IOERR_SHORT_READ
	}
	return f.result(err, lite.SQLITE_IOERR_READ)
}

func writeFile(_ *libc.TLS, p, buffer uintptr, n int32, offset int64) int32 {
	f := fileOf(p)
	return f.result(f.write(libc.GoBytes(buffer, int(n)), offset), lite.SQLITE_IOERR_WRITE)
}

func truncateFile(_ *libc.TLS, p uintptr, size int64) int32 {
	f := fileOf(p)
	return f.result(f.truncate(size), lite.SQLITE_IOERR_TRUNCATE)
}

// syncFile does nothing: the file ends with the process.
func syncFile(*libc.TLS, uintptr, int32) int32 { return lite.SQLITE_OK }

func fileSize(_ *libc.TLS, p, out uintptr) int32 {
	*at[int64](out) = fileOf(p).size
	return lite.SQLITE_OK
}

// lockFile does nothing: nobody else can open the file.
func lockFile(*libc.TLS, uintptr, int32) int32 { return lite.SQLITE_OK }

func lockedFile(_ *libc.TLS, _, out uintptr) int32 {
	*at[int32](out) = 0
	return lite.SQLITE_OK
}

func controlFile(*libc.TLS, uintptr, int32, uintptr) int32 { return lite.SQLITE_NOTFOUND }

func deviceCharacteristics(*libc.TLS, uintptr) int32 { return 0 }
