package dist

import (
	"slices"
	"strings"
)

// blockedDump has the marks of the thread that loads the configurations while Nacos starts with embedded storage.
//
// If the first query of that thread fails, an aspect wants to log the error. To create that aspect, the thread needs a lock of Spring.
// But the main thread holds that lock, and waits for the configurations. It waits for a latch, so the JVM reports no deadlock.
// Source: nacos 2.5.1 config/server/aspect/ConfigOpFailureAspect.java, and config/server/service/dump/EmbeddedDumpService.java:141
var blockedDump = []string{
	"java.lang.Thread.State: BLOCKED",
	"DefaultSingletonBeanRegistry.getSingleton(",
	"AspectJAfterThrowingAdvice.invoke(",
	"service.dump.EmbeddedDumpService",
}

// showsDeadlock reports whether one thread of a dump has all those marks.
func showsDeadlock(dump string) bool {
	return slices.ContainsFunc(strings.Split(dump, "\n\n"), func(thread string) bool {
		return !slices.ContainsFunc(blockedDump, func(mark string) bool { return !strings.Contains(thread, mark) })
	})
}
