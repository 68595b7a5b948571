package dist

import (
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestOnlyOneThreadWithAllMarksIsTheDeadlock(t *testing.T) {
	// These lines are from a dump of 2.5.1 on Java 17.
	const name = `"com.alibaba.nacos.core.common.0" #131 daemon prio=5 os_prio=0 waiting for monitor entry`
	lines := []string{
		"   java.lang.Thread.State: BLOCKED (on object monitor)",
		"\tat org.springframework.beans.factory.support.DefaultSingletonBeanRegistry.getSingleton(DefaultSingletonBeanRegistry.java:217)",
		"\tat org.springframework.aop.aspectj.AspectJAfterThrowingAdvice.invoke(AspectJAfterThrowingAdvice.java:68)",
		"\tat com.alibaba.nacos.config.server.service.dump.EmbeddedDumpService$1.lambda$update$0(EmbeddedDumpService.java:115)",
	}
	thread := func(lines ...string) string { return name + "\n" + strings.Join(lines, "\n") + "\n\n" }

	g := NewWithT(t)
	g.Expect(showsDeadlock(thread("   java.lang.Thread.State: RUNNABLE") + thread(lines...))).To(BeTrue())

	for i, line := range lines {
		others := slices.Concat(lines[:i], lines[i+1:])
		g.Expect(showsDeadlock(thread(others...)+thread(line))).To(BeFalse(), line)
	}
}
