//go:build browser

package refserver_test

import (
	"context"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
)

func TestTheStatusPageInBrowser(t *testing.T) {
	t.Parallel()
	const patience = 3 * time.Minute // several browsers start at once, maybe from a cold disk
	browser := testenv.Program(t, "chromium", "chromium-browser", "google-chrome", "chrome")
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(browser), chromedp.StartTimeout(patience))
	if os.Geteuid() == 0 { // Chromium refuses to run its sandbox as root
		options = append(options, chromedp.NoSandbox)
	}
	start := time.Now()
	s := refserver.RunT(t, refserver.WithStatusPage(), refserver.WithSeed(shop), refserver.WithClock(func() time.Time { return start }))
	for name, ip := range map[string]string{"orders": "10.0.0.1", "payments": "10.0.0.3"} {
		if err := s.Register(name, ip, 81); err != nil {
			t.Fatal(err)
		}
	}
	ctx, stop := context.WithTimeout(t.Context(), patience)
	defer stop()
	ctx, stop = chromedp.NewExecAllocator(ctx, options...)
	defer stop()
	ctx, stop = chromedp.NewContext(ctx)
	defer stop()
	expect := func(expression string) {
		t.Helper()
		if holds, err := chromedp.Run(ctx, chromedp.Evaluate[bool](expression)); err != nil || !holds {
			t.Errorf("expected %s, found %v, %v", expression, holds, err)
		}
	}

	if err := chromedp.Do(ctx, chromedp.EmulateViewport(400, 800), chromedp.Navigate("http://"+s.Addr())); err != nil {
		t.Fatal(err)
	}
	expect(`location.pathname == "/status" && document.body.innerText.includes("payments")`)
	expect(`document.documentElement.scrollWidth <= 400`)
	if err := chromedp.Do(ctx, chromedp.SendKeys(`input[type=search]`, hostile+"\r"), chromedp.WaitVisible(`a[href="?"]`)); err != nil {
		t.Fatal(err)
	}
	expect(fmt.Sprintf(`document.querySelector("input").value == %q && document.querySelector("pre").textContent == %[1]q`, hostile))
	expect(`document.querySelectorAll("script, img").length == 0 && !document.body.innerText.includes("payments")`)
}
