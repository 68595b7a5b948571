package baseline

import (
	"encoding/json"
	"regexp"

	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// mask is one thing that a comparison leaves out, because it differs between two runs of a healthy build.
type mask struct {
	name, reason string
	// releases is the range of releases of Nacos that need the mask.
	releases string
	// since and until are the first and the last edition that has the mask. Zero is no limit.
	since, until edition

	// The conditions. Nil stands for all operations, properties or answers. Only a mask that acts on reading can have when.
	operations, properties *regexp.Regexp
	when                   func(*masker) bool

	// The actions on reading an answer.
	property func(*masker, property) (replacement any, applies bool)
	number   func(json.Number) json.Number
	text     func(*masker, string) string
	part     func(string) string // also for the keys of objects
	sort     func(a, b any) int

	// The actions on comparing two answers.
	equivalent  func(string) any
	isUnordered func(Rules, Answer) bool
}

// allReleases includes other implementations.
const allReleases = "all"

// The names of the masks that have no action, because they change a step of the reader or of the comparison.
const (
	otherHeaders    = "other-headers"
	entriesOfOthers = "entries-of-others"
	filesOfOthers   = "files-of-others"
	exportIndex     = "order-of-export-index"
	missingFigures  = "missing-figures"
	otherTimeUnits  = "other-time-units"
	closeTimes      = "close-times"
	timesOfOneItem  = "times-of-one-item"
	serverClock     = "server-clock"
	learnedOrder    = "learned-order"
	partialPages    = "partial-pages"
	allPages        = "all-pages"

	answersOfOneNode = "answers-of-one-node"
)

var configSearches = whole(`search-(configs|contents)`)

var maskConditions = replacing(`Parameter conditions .* not met`, "{conditions in the order of reflection}")

// masks is the table of all masks. The first mask that applies to a property replaces its value. Other actions run in the order of the rows.
//
// Stored baselines depend on the rows of their edition. So never edit a released row: end it with until, and add a row with since.
var masks = []*mask{
	// The form of an answer.
	{
		name: "random-names", releases: allReleases, // in Reader.Names
		reason: "Each attempt has its own names and addresses.",
	},
	{
		name: otherHeaders, releases: allReleases,
		reason: "Headers that no client reads depend on proxies, or have secrets.",
	},
	{
		name: "number-format", releases: allReleases, number: canonical,
		reason: "Clients read 1.0 as 1.",
	},

	// The data of other cases and users.
	{
		name: entriesOfOthers, releases: allReleases,
		reason: "Lists have the items of other cases and users, which a baseline must not store.",
	},
	{
		name: filesOfOthers, releases: allReleases,
		reason: "Exports have the configurations of other cases and users.",
	},
	{
		name: "connections-of-others", releases: allReleases, when: isAboutServer, property: omitConnection,
		reason: "The server has a property for the connection of each client.",
	},
	{
		name: "namespaces-of-others", releases: allReleases, when: showsOthers, property: omitNamespaceOfOthers,
		reason: "The search for services has a property for each namespace of the server.",
	},
	{
		name: "usages", releases: allReleases, properties: whole(`configCount|usage`), property: maskSharedUsage,
		reason: "Other cases and users also store configurations in a shared namespace or group.",
	},
	{
		name: "totals", releases: allReleases, when: showsOthers, properties: whole(`count|totalCount|pagesAvailable`), property: maskNumber,
		reason: "The totals of a list count the items of others too.",
	},

	// The deployment and its load.
	{
		name: "version-and-database", releases: allReleases,
		when: isAboutServer, properties: whole(`(?i)(.*_)?version|datasource_platform`), property: keepType,
		reason: "The user changes the version and the database on purpose.",
	},
	{
		name: "server-ports", releases: allReleases, when: isAboutServer, properties: whole(`(.*_)?port|.*Port|raftMetaData`), property: keepType,
		reason: "Each start can have other ports, which the state of Raft names too.",
	},
	{
		name: "connection-properties", releases: allReleases, properties: whole(`remotePort|clientPort|connectionId`), property: keepType,
		reason: "The system chooses the port of a connection, and the id has that port.",
	},
	{
		name: "subscriber-port", releases: allReleases, properties: whole(`port`), property: maskPortOfClient,
		reason: "The system chooses the port beside an address that no case has chosen.",
	},
	{
		name: "metrics", releases: allReleases, operations: whole(`get-(metrics|push-state)`),
		properties: whole(`.*Count|cpu|load|mem|succeed|failed|total|ratio|detail|.*[pP]ush.*`), property: keepType,
		reason: "Metrics follow the load.",
	},
	{
		name: "load", releases: allReleases, operations: whole(`get-load|get-push-state|list-connections|list-id-generators`),
		properties: whole(`data|detail|avg|max|min|total|threshold|info`), property: keepType,
		reason: "The connections and the counters of ids follow the load.",
	},
	{
		name: missingFigures, releases: allReleases,
		reason: `Java writes a figure that it lacks at the moment as the text "NaN".`,
	},
	{
		name: "checksums-and-request-ids", releases: allReleases, properties: whole(`checksum|requestId`), property: keepType,
		reason: "The checksum of a list follows from the random names, and the id of a request from earlier requests.",
	},

	// The nodes of a cluster. These rows come before the rows for times and ids, which they replace.
	{
		name: "times-of-nodes", releases: allReleases, when: isAcrossNodes, property: maskTime,
		reason: "Each node notes the time at which it has stored an item.",
	},
	{
		name: "ids-of-nodes", releases: allReleases, when: isAcrossNodes, properties: whole(`id|nid|lastId|tokenTtl|checkRT\w+`), property: keepType,
		reason: "With embedded storage, the database of each node numbers the rows of history. Each node has its own cache of tokens, " +
			"and begins the response times of its health checks with a random value.",
	},
	{
		// Source: nacos 2.5.1 naming/core/v2/client/AbstractClient.java, generateSyncData
		name: answersOfOneNode, releases: allReleases, when: isAcrossNodes,
		operations: whole(`get-client|list-published|list-subscribed|list-subscribing-clients|get-client-copies|get-response-times`),
		reason:     "Only the node of a client knows its connection, all that it has registered and subscribed, and its health checks, so the other nodes are not compared.",
	},

	// Times and ids.
	{
		name: "server-times", releases: allReleases, when: isAboutServer, property: maskTime,
		reason: "The times of the whole server follow from its start and its jobs.",
	},
	{
		name: "times", releases: allReleases, property: relateTime,
		reason: "Only the unit of a time repeats, and its relations to other times and to the clock of the server.",
	},
	{
		name: otherTimeUnits, releases: allReleases, since: edition3,
		reason: "Other implementations have further forms of times: gonacos gives lastRefTime in nanoseconds.",
	},
	{
		name: closeTimes, releases: allReleases,
		reason: "A server reads its clock several times during one request.",
	},
	{
		name: timesOfOneItem, releases: allReleases, when: isUnrecorded,
		reason: "A write of the AI registry waits between its steps, so the load decides whether two times of an item are close.",
	},
	{
		name: serverClock, releases: allReleases, since: edition3,
		reason: "The clock of another machine can be wrong, so times are measured against the header Date.",
	},
	{
		name: "zone-of-default-time", releases: allReleases, since: edition3, property: maskZoneOfDefault,
		reason: "The default of a column for times is midnight in the time zone of the server.",
	},
	{
		name: "row-ids", releases: allReleases, properties: rowProperties, property: relateID,
		reason: "The database chooses the id of a row, so only its relations repeat.",
	},

	// Accounts.
	{
		name: "token-lifetime", releases: allReleases, when: hasOtherSettings, properties: whole(`tokenTtl`), property: roundLifetime,
		reason: "A server that caches tokens answers with the seconds that are left.",
	},
	{
		name: "secrets", releases: allReleases, property: maskSecret,
		reason: "A baseline must not store tokens or passwords.",
	},
	{
		name: "own-user", releases: allReleases, property: maskUser,
		reason: "Two runs can log in as different administrators.",
	},
	{
		name: "own-user-as-author", releases: allReleases, when: isUnrecorded, properties: whole(`author|owner`), property: maskAuthor, text: maskAuthorInText,
		reason: "The AI registry names the administrator of the run in further places.",
	},

	// Texts. Longer parts come first, because they contain shorter parts.
	{
		name: "secrets-in-errors", releases: allReleases, when: isError, text: func(_ *masker, text string) string { return redact.Command(text) },
		reason: "The text of an exception can have the address of a database, with its password.",
	},
	{
		name: "figures-in-sentences", releases: allReleases, when: isAboutServer, text: maskFigures,
		reason: "The numbers in a sentence about the whole server are its load, its ports or its version.",
	},
	{
		name: "tokens-in-texts", releases: allReleases, part: replacing(`eyJ[\w-]+\.[\w-]+\.[\w-]*`, "{token}"),
		reason: "Each login gives another token.",
	},
	{
		name: "connections-in-texts", releases: allReleases, part: replacing(`\d{12,13}_[\w.:{}]+_\d+`, connection),
		reason: "The id of a connection has its time and its port.",
	},
	{
		name: "uuids", releases: allReleases, part: replacing(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`, "{uuid}"),
		reason: "A UUID is random.",
	},
	{
		name: "digests-of-prompts", releases: allReleases,
		operations: whole(`get-prompt-version|(query|download)-prompt`), part: replacing(`\b[0-9a-f]{32}\b`, "{md5}"),
		reason: "The digest of a prompt covers its random name.",
	},
	{
		name: "dates-in-texts", releases: allReleases, part: replacing(`[A-Z][a-z]{2} [A-Z][a-z]{2} \d\d \d\d:\d\d:\d\d \S+ \d{4}`, "{time}"),
		reason: "The error page of Spring has the time of the request.",
	},
	{
		name: "long-numbers", releases: allReleases, part: replacing(`\d{13,}`, "{number}"),
		reason: "A long number in a text is a time or the id of a row.",
	},
	{
		name: "parameter-conditions", releases: allReleases,
		part:   maskConditions,
		reason: "Spring lists the handlers of a path in an order that differs with each start.",
	},
	{
		name: "parameter-conditions-without-digits", releases: allReleases, since: edition4, when: isError,
		text:   func(_ *masker, text string) string { return maskConditions(text) },
		reason: "The masks for parts apply only to texts with a digit, and most conditions have none.",
	},
	{
		name: "object-identities", releases: allReleases, part: replacing(`@[0-9a-f]{5,8}\b|\b0x[0-9a-f]{8,}|\(conn=\d+\)`, "{object}"),
		reason: "Exceptions name objects by their hash codes, and connections to the database by their numbers.",
	},
	{
		name: "hosts", releases: allReleases, part: maskHosts,
		reason: "The addresses of the server and of its clients depend on the machine.",
	},
	{
		name: "class-loader", releases: allReleases, equivalent: withPlainClassLoader,
		reason: "The class loader in the text of an exception depends on how Java was started.",
	},
	{
		// Source: nacos 2.5.1 naming/misc/SwitchManager.java
		name: "restored-status", releases: allReleases, properties: whole(`overriddenServerStatus`), equivalent: emptyAsNull,
		reason: "A run sets this switch back to null, and Nacos then stores an empty text.",
	},
	{
		name: "time-of-answer", releases: allReleases, properties: whole(`timestamp`), equivalent: laterAsUnchanged,
		reason: "Two answers can be made in the same millisecond, so the speed of the server decides whether the second is later.",
	},

	// Order. Without ORDER BY, a database chooses by its statistics, so an order can last for minutes and still differ between two runs.
	{
		name: "order-about-server", releases: allReleases, when: isAboutServer, sort: byContent,
		reason: "Nothing orders the lists about the whole server.",
	},
	{
		name: "order-with-other-settings", releases: allReleases, when: hasOtherSettings, sort: byName,
		reason: "A further server gets too few requests to show which lists have an order.",
	},
	{
		name: "order-in-life-cycles", releases: allReleases, when: ignoresOrder, sort: byName,
		reason: "A life cycle runs too seldom to show which of its lists have an order.",
	},
	{
		name: "order-of-accounts-and-namespaces", releases: allReleases,
		operations: whole(`list-(namespaces|users|roles|permissions)|search-(users|roles)`), isUnordered: always,
		reason: "The statements have no ORDER BY.",
	},
	{
		// Source: nacos 3.2.2 EmbeddedConfigInfoPersistServiceImpl.queryConfigInfoByNamespace, ConfigInfoMapper.findAllConfigInfo4Export
		name: "order-of-all-configs", releases: allReleases, since: edition2, operations: whole(`list-configs|export-config`), isUnordered: always,
		reason: "The statements have no ORDER BY.",
	},
	{
		// Source: nacos 2.5.1 and 3.2.2 ConfigInfoMapperByDerby.java
		name: "order-of-searches", releases: "..3.2.0", since: edition2, operations: configSearches, isUnordered: always,
		reason: "The statements have no ORDER BY in these releases.",
	},
	{
		// Source: nacos 3.2.2 ConfigInfoTagsRelationMapperByDerby.java
		name: "order-of-searches-by-tags", releases: "3.2.1..", since: edition2, operations: configSearches,
		isUnordered: func(_ Rules, a Answer) bool { return a.HasTagFilter },
		reason:      "The statements with a filter for tags have no ORDER BY.",
	},
	{
		// Source: nacos 3.2.2 BaseConfigInfoMapper.java, ConfigInfoMapperByMySql.java, ConfigInfoMapperByOracle.java
		name: "order-of-searches-in-external-storage", releases: "3.2.1..", since: edition2, operations: configSearches,
		isUnordered: func(r Rules, _ Answer) bool { return !r.HasEmbeddedStorage },
		reason:      "The statements for PostgreSQL have no ORDER BY, and those for MySQL and Oracle order only a subquery.",
	},
	{
		name: "order-of-registries", releases: allReleases, operations: whole(`list-(mcp-servers|agents|plugins)`), isUnordered: always,
		reason: "The order of these lists follows from random ids, from the database, or from a hash map.",
	},
	{
		// Source: nacos 2.2.3 naming/core/ServiceOperatorV2Impl.java, searchServiceName
		name: "order-of-found-services", releases: "2.0.0..", since: edition4, operations: whole(`search-services`), isUnordered: always,
		reason: "The names come from a hash set, and too few cases list the default namespace to show that.",
	},
	{
		name: learnedOrder, releases: allReleases,
		reason: "The baseline has shown the list in several orders, as a hash map gives them for random names.",
	},
	{
		name: exportIndex, releases: allReleases,
		reason: "The lines of .meta.yml have the order of the export.",
	},
	{
		name: "order-of-long-polls", releases: allReleases, // in compare.Decode
		reason: "A long poll lists the changed configurations in the order of a hash map.",
	},
	{
		name: "order-of-same-keys", releases: allReleases, // in compare.Flatten
		reason: "Nothing tells two entries with the same name apart.",
	},
	{
		name: partialPages, releases: allReleases, since: edition2,
		reason: "Chance chooses the entries of one page of a list without an order. The entries of all pages together count.",
	},
	{
		name: allPages, releases: allReleases, until: edition1,
		reason: "Release 0.6.0 only counted the entries of each page of a list without an order.",
	},
}

func isAboutServer(m *masker) bool    { return m.reader.IsAboutServer }
func showsOthers(m *masker) bool      { return m.reader.ShowsOthers }
func hasOtherSettings(m *masker) bool { return m.reader.HasOtherSettings }
func isUnrecorded(m *masker) bool     { return m.reader.IsUnrecorded }
func ignoresOrder(m *masker) bool     { return m.reader.IgnoresOrder }
func isAcrossNodes(m *masker) bool    { return m.reader.IsAcrossNodes }
func isError(m *masker) bool          { return m.isError }
func always(Rules, Answer) bool       { return true }

// whole returns a pattern that must match from the start of a name to its end.
func whole(pattern string) *regexp.Regexp { return regexp.MustCompile(`^(` + pattern + `)$`) }

func (m *mask) isForProperty(name string) bool {
	return m.properties == nil || m.properties.MatchString(name)
}
