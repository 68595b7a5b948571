package compare

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// Reason says why a change is a loss, or why it is none. Event logs and the output of --json have these values.
type Reason string

// Added is the reason of an item that is new and does no harm.
const Added Reason = "added"

// The reasons of losses.
const (
	// Unexplained is for an item that is missing or changed, and for which no other reason holds.
	Unexplained Reason = "unexplained"
	// NotServed is for an item that clients get differently, although the server may store it as before.
	NotServed Reason = "not-served"
	// NewAdministrator is for a second administrator. No API creates one, but the schema files before 2.4 do, with a well-known password.
	NewAdministrator Reason = "new-administrator"
	// AddedWhileFrozen is for a new item that no client makes by running. An old backup or the files of one node can bring it back.
	AddedWhileFrozen Reason = "added-while-frozen"
	// BroughtBack is for a new configuration or beta that was created before the first snapshot, which lacks it.
	BroughtBack Reason = "brought-back"
	// PublishedWhileFrozen is for a publication that would otherwise be excused.
	PublishedWhileFrozen Reason = "published-while-frozen"
)

// The reasons of changes that are no loss. The table excuses explains them.
const (
	EmptyService         Reason = "empty-service"
	EmptyServiceSettings Reason = "empty-service-settings"
	NoAdministratorYet   Reason = "no-administrator-yet"
	LoginRequired        Reason = "login-required"
	HealthCheck          Reason = "health-check"
	GainedMetadata       Reason = "gained-metadata"
	FewInstancesLeft     Reason = "few-instances-left"
	FewClientsLeft       Reason = "few-clients-left"
	OtherAddresses       Reason = "other-addresses"
	Republished          Reason = "republished"
	BetaReleased         Reason = "beta-released"
	OtherHash            Reason = "other-hash"
	GrantedNothing       Reason = "granted-nothing"
	Replaced             Reason = "replaced"
	ExcusedInLog         Reason = "excused-in-log"
)

var excuses = map[Reason]string{
	EmptyService:         "gone, but it had no persistent instances, and servers remove empty services",
	EmptyServiceSettings: "gone, but it had no instances, and servers remove empty services",
	NoAdministratorYet:   "missing, because since 2.4 a new server has no administrator until you create one",
	LoginRequired:        "only administrators need that, and Nacos 3 asks them to log in",
	HealthCheck:          "its health check decides that",
	GainedMetadata:       "it has only gained metadata, as when its client is deployed again",
	FewInstancesLeft:     "clients come and go, and the server has at least nine tenths of the earlier number",
	FewClientsLeft:       "clients come and go, and only one or two have left",
	OtherAddresses:       "the second has as many at other addresses; after a move, nacos-tck upgrade cutover lists who is left",
	Republished:          "{author} has published it meanwhile",
	BetaReleased:         "a client has released it meanwhile",
	OtherHash:            "another server can have another hash of the same password, so try the login",
	GrantedNothing:       "gone, but it granted nothing on {release}",
	Replaced:             "gone, but other roles or permissions grant the same to its users",
	ExcusedInLog:         "an earlier nacos-tck did not count this difference",
}

func (r Reason) isExcuse() bool { return excuses[r] != "" }

// isOfNewItem reports whether the first snapshot lacks the item.
func (r Reason) isOfNewItem() bool {
	return r == Added || r == NewAdministrator || r == AddedWhileFrozen || r == BroughtBack
}

// reasonFor is the one place that decides about a difference.
func (e evidence) reasonFor(d difference) Reason {
	if d.how == snapshot.New {
		return e.reasonForNew(d)
	}

	reason := e.reasonForStored(d)
	isDifferentForClients := e.unserved[d.Key] != ""
	if d.how == onlyForClients || (isDifferentForClients && reason.isExcuse()) {
		return NotServed
	}

	return reason
}

func (e evidence) reasonForNew(d difference) Reason {
	madeByPeople := []snapshot.Kind{snapshot.Instance, snapshot.Config, snapshot.Beta, snapshot.Namespace, snapshot.User}

	switch {
	case e.usage == nil:
		return Added
	case d.Kind == snapshot.User && e.usage.furtherAdministrators[d.Name]:
		return NewAdministrator
	case e.usage.isFrozen && slices.Contains(madeByPeople, d.Kind):
		return AddedWhileFrozen
	case e.usage.broughtBack[d.Key]:
		return BroughtBack
	}

	return Added
}

// reasonForStored decides about an item of the first snapshot that the second server stores differently, or not at all.
func (e evidence) reasonForStored(d difference) Reason {
	isFrozen := e.usage != nil && e.usage.isFrozen
	mayClientsChange := e.usage != nil && !isFrozen

	switch {
	case d.Kind == snapshot.Service && d.expires():
		return EmptyService
	case d.Kind == snapshot.Settings && d.expires() && mayClientsChange:
		return EmptyServiceSettings
	case d.isOfHealthCheck() && !e.usage.seemsUnreachable(d):
		return HealthCheck
	case d.Kind == snapshot.Ephemeral && d.was.Count > 0 && d.was.Count == d.is.Count:
		return OtherAddresses
	case d.Kind == snapshot.Ephemeral && d.how == snapshot.Changed && mayClientsChange:
		return e.usage.reasonForDepartures()
	case d.Kind == snapshot.EphemeralSettings && d.onlyGainsMetadata() && !isFrozen:
		return GainedMetadata

	case e.usage.wasPublished(d) && isFrozen:
		return PublishedWhileFrozen
	case e.usage.wasPublished(d) && d.Kind == snapshot.Beta:
		return BetaReleased
	case e.usage.wasPublished(d):
		return Republished

	case d.how == snapshot.Missing && IsBuiltInAdministrator(d.Key) && !e.hasAdministrator:
		return NoAdministratorYet
	case d.how == snapshot.Missing && e.grantedNothing[d.Key]:
		return GrantedNothing
	case d.how == snapshot.Missing && e.replaced[d.Key]:
		return Replaced
	case d.hasOnlyOtherHash() && !e.isSameDeployment:
		return OtherHash
	case d.closesReadOfAdministrators():
		return LoginRequired
	}

	return Unexplained
}

// IsBuiltInAdministrator reports whether an item is the administrator that servers create, or its role.
func IsBuiltInAdministrator(key snapshot.Key) bool {
	isItsRole := key.Kind == snapshot.Role && key.Member == seed.AdministratorRole
	return key.Name == seed.Administrator && (key.Kind == snapshot.User || isItsRole)
}

// closesReadOfAdministrators reports whether a request that no client sends needs a login now.
func (d difference) closesReadOfAdministrators() bool {
	isOfClients := d.Key == snapshot.AccessKey(seed.ReadConfigs) || d.Key == snapshot.AccessKey(seed.ReadInstances)

	return d.Kind == snapshot.Access && !isOfClients && d.is.Attributes["result"] == seed.Refused
}

// describe puts a difference and its reason into words.
func (e evidence) describe(d difference, reason Reason) Change {
	c := Change{Key: d.Key, How: d.how, Detail: d.detail, Count: d.count, Reason: reason, Areas: d.areas, IsMadeUnhealthy: d.isMadeUnhealthy()}
	c.HasOtherHealth = d.hasOtherHealth()
	c.HasOtherValues = d.hasOtherValues()
	c.Republished = reason == Republished || reason == BetaReleased
	c.Excuse = e.excuse(d, reason)

	switch reason {
	case NotServed:
		c.How = snapshot.Changed
		c.Detail = cmp.Or(e.unserved[d.Key], d.detail)
	case NewAdministrator:
		c.How = snapshot.Changed
		c.Detail = "it is new, and may do everything, as " + seed.AdministratorRole
	case AddedWhileFrozen:
		c.How = snapshot.Changed
		c.Detail = "it is new, although changes were frozen"
	case BroughtBack:
		c.How = snapshot.Changed
		c.Detail = "it is new, but older than this run: an old backup has probably brought it back"
	case PublishedWhileFrozen:
		publication := Republished
		if d.Kind == snapshot.Beta {
			publication = BetaReleased
		}
		c.Detail = joinDetails(d.detail, e.excuse(d, publication))
	case Unexplained:
		c.Detail = joinDetails(d.detail, e.usage.historyOf(d.Key).remark())
	}

	return c
}

// excuse returns the text of a reason, "" for the reason of a loss.
func (e evidence) excuse(d difference, reason Reason) string {
	text := strings.Replace(excuses[reason], "{release}", e.oldRelease, 1)
	return strings.Replace(text, "{author}", e.usage.historyOf(d.Key).author, 1)
}

func joinDetails(details ...string) string {
	return strings.Join(slices.DeleteFunc(details, func(detail string) bool { return detail == "" }), "; ")
}
