package baseline

import "testing"

func TestDamagedBytesDifferUnlessTheBaselineHasLostThem(t *testing.T) {
	for _, e := range []example{{}, {body: "{id}.wav=$", respond: asArchive}} {
		e.old = "a\xffb"
		if !e.agreesWith(e.old) || e.agreesWith("a\ufffdb") || e.agreesWith("a\xfeb") {
			t.Errorf("%q: expected only the same bytes to agree", e.body)
		}

		e.rules = Rules{Edition: edition3}
		if !e.agreesWith("a\ufffdb") {
			t.Errorf("%q: expected the replacement that release 0.8.0 has stored", e.body)
		}
	}
}
