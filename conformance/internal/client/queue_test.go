package client

import (
	"sync"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
)

func TestNewWorkWaitsUntilNoRequestDoes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		turns := NewTurns(1)
		endFirst := turns.Take()
		order := make(chan string, 2)

		var both sync.WaitGroup
		both.Go(func() {
			turns.AwaitRoom()
			order <- "new work"
		})
		synctest.Wait()
		both.Go(func() {
			defer turns.Take()()
			order <- "a later request"
		})
		synctest.Wait()

		g := NewWithT(t)
		g.Expect(order).To(BeEmpty())
		endFirst()
		both.Wait()
		g.Expect([]string{<-order, <-order}).To(HaveExactElements("a later request", "new work"))
	})
}
