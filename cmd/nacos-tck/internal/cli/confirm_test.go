package cli

import (
	"io"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
)

func TestOnlyYesConfirms(t *testing.T) {
	for answer, code := range map[string]int{"y\n": 0, "Yes\r\n": 0, "\n": 130, "no\n": 130, "": 130} {
		NewWithT(t).Expect(exit.Code(Confirm(t.Context(), strings.NewReader(answer), io.Discard))).To(Equal(code), answer)
	}
}
