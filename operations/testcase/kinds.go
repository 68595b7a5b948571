package testcase

// Class says how closely a server must follow Nacos in a case; see package judge.
type Class int

const (
	Exact     Class = iota // the ordinary request, or a situation of the description
	Missing                // the ordinary request for data that does not exist
	Valid                  // a value that clients send
	Unusual                // a value that a server may refuse
	Invalid                // a value that must not be stored
	Malformed              // a value that only needs an answer
	Racing                 // two requests at the same moment
	ByCaller               // the ordinary request of another caller than the administrator
)

// Form says which requests make the answer of a case.
type Form int

const (
	OneRequest Form = iota
	OnePage         // the answer is a part of a list
	AllPages        // the request is repeated for each page
	Sequence        // each step is sent once, and the steps after the request may write too
	NextRead        // the reads follow the request without a pause, in several tries
	UntilPush       // a push ends the answer
)

// Input says where the values of a case come from.
type Input int

const (
	Described        Input = iota // the description has the request
	InvalidSituation              // a situation of the description that breaks a rule for names
	Variation                     // the case was generated from the values of parameters
	Generated                     // a case of inputs.go
)

// Origin says whether an official release has answered a case.
type Origin int

const (
	Unrecorded Origin = iota
	Known             // a recorded release has answered the case, so the rules of safety hold for it
	Extra             // a case of extra.go, which is never recorded
)

// Expectation says what a case must have in common with its recording.
type Expectation int

const (
	SameBehaviour Expectation = iota
	AnyAnswer                 // the catalogue exempts the case
	SameWording               // the copy of a case for the strict tier; both have the same id, and so the same recording
)

// Risk says what a case can do to a server. A larger value includes the smaller values.
type Risk int

const (
	NoRisk       Risk = iota
	LeavesData        // the description says that the race or the situation lasts
	SpoilsServer      // the case belongs to a harmful scenario
)

// Schedule says what may run beside a case.
type Schedule int

const (
	SideBySide Schedule = iota
	Alone               // other such cases must not run beside it
)

// Cleanup says whether a request is undone.
type Cleanup int

const (
	WithUndo Cleanup = iota
	NoUndo
)

// Binding says which differences from the recording fail a case. The others are warnings.
type Binding int

const (
	AllDifferences     Binding = iota
	SeriousDifferences         // a server error, a lost effect, or a route that is no longer protected
	NoDifferences              // the release is older than the only recording of the case, and may lack its fixes
)
