package mutants

import (
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// Requests for behaviour.Rewrite.When, over all versions of the API.
const (
	configPublications = `^POST \S*/cs/configs?[ ?]|^ConfigPublishRequest`
	configReads        = `^GET \S*/cs/configs?\?|^ConfigQueryRequest`
	configRemovals     = `^DELETE \S*/cs/configs?\?|^ConfigRemoveRequest`
	configListeners    = `^POST \S*/listener|^ConfigBatchListenRequest`
)

// rewriting returns a change that makes the server replace text in messages.
func rewriting(rewrites ...behaviour.Rewrite) func(*behaviour.Behaviour) {
	return func(b *behaviour.Behaviour) { b.Mutation.Rewrites = rewrites }
}

func inRequest(when, old, replacement string) behaviour.Rewrite {
	return behaviour.Rewrite{When: when, Old: old, New: replacement}
}

func inResponse(when, old, replacement string) behaviour.Rewrite {
	return behaviour.Rewrite{When: when, InResponse: true, Old: old, New: replacement}
}

func inServerRequest(when, old, replacement string) behaviour.Rewrite {
	return behaviour.Rewrite{When: when, InServerRequest: true, Old: old, New: replacement}
}

// ignoring renames parameters, headers and properties, so that the server does not find them.
func ignoring(when, names string) behaviour.Rewrite {
	return inRequest(when, `(?i)\b(`+names+`)("?[=:])`, "ignored${2}")
}

// misreading puts a character before the values of parameters, headers and properties.
func misreading(when, names string) behaviour.Rewrite {
	return inRequest(when, `(?i)\b(`+names+`)(=|: |":")`, "${1}${2}0")
}
