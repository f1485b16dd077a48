package objects

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"juno/internal/test/awstest"
)

// Whatever a proxy answers in place of the store, no file is missing, listed as absent, or stored.
func TestAnswerOfAProxyIsAnOutage(t *testing.T) {
	for _, answer := range []struct {
		status int
		text   string
	}{
		{404, "404 page not found\n"},
		{404, ""},
		{404, "<html><body>Not Found</body></html>"},
		{404, `{"Code":"NoSuchKey"}`},
		{404, "<Error><Code>NoSuchBucket</Code></Error>"},
		{403, "Forbidden"},
		{200, "<html><body>Back soon</body></html>"},
	} {
		_, b := behindProxy(t, func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
			_, _ = io.Copy(io.Discard, r.Body)
			w.WriteHeader(answer.status)
			_, _ = io.WriteString(w, answer.text)
		})
		folder := FolderOf(b, "tail")
		_, errRead := folder.Read(t.Context(), "a", 100)
		_, errNames := folder.Names(t.Context(), "")
		for i, err := range []error{errRead, errNames, folder.CreateOnce(t.Context(), "a", nil)} {
			if err == nil || errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrExist) {
				t.Errorf("%v: call %d returns %v, want an outage", answer, i, err)
			}
		}
	}
}

// If the status of a download does not say whether the file exists, a listing does.
func TestListingDecidesAfterAnUnclearDownload(t *testing.T) {
	for _, status := range []int{http.StatusForbidden, http.StatusNotFound} {
		direct, b := behindProxy(t, func(w http.ResponseWriter, r *http.Request, n http.Handler) {
			if r.URL.Query().Has("list-type") {
				n.ServeHTTP(w, r)
			} else {
				w.WriteHeader(status)
			}
		})
		write(t, direct, "ab", []byte("text"))
		for name, missing := range map[string]bool{"a": true, "ab": false, "b": true} {
			_, err := ReadFile(t.Context(), b, name, 100)
			if err == nil || errors.Is(err, fs.ErrNotExist) != missing {
				t.Errorf("status %d for %s: %v", status, name, err)
			}
		}
	}
}

func TestRenewedCredentialsAreRead(t *testing.T) {
	for code, status := range map[string]int{"ExpiredToken": 400, "InvalidAccessKeyId": 403} {
		next, file := useServer(t, "books"), filepath.Join(t.TempDir(), "credentials")
		store := func(text string) {
			if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		endpoint := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.Contains(r.Header.Get("Authorization"), "="+awstest.AccessKey+"/") {
				next.ServeHTTP(w, r)
			} else {
				refuse(w, r, status, code)
			}
		}))
		t.Run(code, func(t *testing.T) {
			configure(t, "", "AWS_SHARED_CREDENTIALS_FILE="+file, "AWS_ENDPOINT_URL="+endpoint,
				"AWS_REGION=us-east-1")
			store("[default]\naws_access_key_id = old\naws_secret_access_key = old\n")
			b := mustOpen(t, "books")
			// The other program has emptied the file, and has not written the new keys yet.
			store("")
			if b.credentials.reload(t.Context()) {
				t.Error("an empty file has replaced the credentials")
			}
			store("[default]\n" + profileKeys)
			_ = createNew(t.Context(), b, "refused", nil)
			if err := createNew(t.Context(), b, "a", nil); err != nil {
				t.Error(err)
			}
		})
	}
}

// A folder with timeout repeats a request that gets no answer, and gives up after stallsMax.
func TestSilentRequestIsRepeated(t *testing.T) {
	var silent atomic.Int32
	_, b := behindProxy(t, func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if silent.Add(-1) < 0 {
			next.ServeHTTP(w, r)
			return
		}
		_, _ = io.Copy(io.Discard, r.Body)
		<-r.Context().Done()
	})
	folder := WithTimeout(FolderOf(b, "tail"), 100*time.Millisecond)
	silent.Store(1)
	if err := folder.CreateOnce(t.Context(), "a", nil); err != nil && !errors.Is(err, fs.ErrExist) {
		t.Fatal(err)
	}
	silent.Store(1)
	if names, err := folder.Names(t.Context(), ""); err != nil || fmt.Sprint(names) != "[a]" {
		t.Errorf("got %q, %v", names, err)
	}
	silent.Store(1)
	if _, err := folder.Read(t.Context(), "b", 100); !errors.Is(err, fs.ErrNotExist) {
		t.Error(err)
	}
	silent.Store(stallsMax)
	folder = WithTimeout(folder, 10*time.Millisecond)
	if _, err := folder.Read(t.Context(), "a", 100); !errors.Is(err, errStalled) {
		t.Errorf("got %v, want a stall", err)
	}
}
