package behaviour

// streamUtils is the name of a request body in the JSON errors of newer frameworks.
const streamUtils = "org.springframework.util.StreamUtils$NonClosingInputStream"

// Framework decides what the web framework responds before a controller runs or when it returns nothing: to unknown
// paths and methods, media types without a converter, and values that cannot be converted.
type Framework struct {
	// A path may end with a slash. Source: measured 2.5.1; 3.0.3 answers 404.
	TrailingSlash bool
	// Responses have Spring Security's headers against caching, framing and content sniffing.
	// Source: measured 3.0.3; 2.5.1 does not.
	Hardens bool
	// The error page of an unknown path contains the method and the path. Source: measured 3.0.3.
	NamesEndpoints bool
	// An unsupported method returns the error page of 405. Otherwise it returns 500 and a message.
	// Source: measured 3.0.3; 2.5.1 does the latter.
	RefusesMethods bool
	// Suspicious paths and unusual methods return 500 with the reason. Otherwise they return 400 without one.
	// Source: measured 2.5.1; 3.0.3 does the latter.
	ExplainsRejections bool
	// The error page of a form with an invalid escape contains the escape. Source: measured 2.5.1.
	NamesEscapes bool
	// The message about a value that cannot be converted starts with the parameter. Otherwise it ends with the
	// exception.
	// Source: measured 3.0.3; 2.5.1 does the latter.
	NamesArguments bool
	// v2 and v3 errors with a code outside the HTTP range use the error page. Otherwise the code is sent as the status.
	// Source: measured 3.0.3, whose capacity limits have such numbers.
	PagesStatuses bool
	// Unhandled errors use Spring's error page. Otherwise they return a message or the v1 result envelope.
	// Source: measured 3.0.3; 2.5.1 does the latter.
	PagesErrors bool
	// Messages about invalid JSON do not quote the input. Source: measured 3.0.3.
	RedactsSource bool
	// What messages about invalid JSON bodies call the source, empty if they omit the parser's message.
	// Source: measured 1.4.8, 2.0.4, 2.5.1, 3.0.3.
	JSONSource string
	// If a request fails twice, the error page shows the first error.
	// Source: measured 3.0.3; 2.5.1 shows the second.
	KeepsFirstError bool
	// A parameter can be called name[] instead of name, as some clients write lists.
	// Source: spring-framework 6.2, RequestParamMethodArgumentResolver; measured 3.0.3.
	BindsBrackets bool
	// An oversized multipart body returns an empty 413, and an invalid one the error page. Otherwise both return 500
	// and a message.
	// Source: measured 3.0.3; 1.4.8 and 2.5.1 do the latter.
	RefusesUploads bool
	// Error pages have no message. This is a defect: the shipped configuration asks for messages with a property that Spring Boot 4
	// no longer reads. Source: measured 3.2.2 (they have one), 3.3.0-SNAPSHOT.
	OmitsMessages bool
	// The message about an unknown path of the console names the path twice. Source: measured 3.2.2 (once), 3.3.0-SNAPSHOT.
	NamesRequests bool
	// The name of status 413 in error pages, empty for the name that Go has. Source: measured 3.2.2, 3.3.0-SNAPSHOT.
	TooLargeText string
	// A form of more than 2 MiB returns 413. Otherwise that of a POST is ignored.
	// Source: nacos 3.2.2 core/src/main/java/com/alibaba/nacos/core/web/FormSizeFilter.java; measured 3.1.0 (ignored), 3.2.2.
	RefusesLargeForms bool
	// The message about an invalid upload is that of the outer exception. Source: measured 2.0.4; 1.4.8 and 2.5.1 do not.
	WrapsUploadErrors bool
	// A client that does not accept JSON gets 406 and the supported types.
	// Source: measured 3.0.3; 2.5.1 says that there is none.
	ListsTypes bool
}
