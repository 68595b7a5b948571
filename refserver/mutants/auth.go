package mutants

import (
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

func omitting(step behaviour.AuthStep) func(*behaviour.Behaviour) {
	return func(b *behaviour.Behaviour) { b.Auth.Omits = step }
}

// allOperations returns the checks of a requirement about who may do what.
func allOperations(requirement string) string {
	return requirement + ".config-" + overAll + " " + requirement + ".naming-" + overAll + " " + requirement + ".management-{v1,v2,v3}"
}

// authMutants returns servers that serve whom they must refuse, or the reverse.
func authMutants() []Mutant {
	const logins = `^POST \S*/login`
	return []Mutant{
		mutant("auth.anonymous-served", "Requests without credentials are served.", omitting(behaviour.HasCredentials)).
			mustFail("wrong-body", allOperations("no-token"), "refused-without-effect.token-"+overAll,
				"writes-refused.token-"+overAll, "deletions-protected.anonymous",
				"accounts-protected.anonymous namespaces-protected.request clone-protected.{v1,v3}"),
		mutant("auth.token-unchecked", "Any text is a valid token.", omitting(behaviour.ValidToken)).
			mustFail("wrong-body", allOperations("wrong-token"), "token-expires.request"),
		mutant("auth.password-unchecked", "Any password is right.", omitting(behaviour.RightPassword)).
			mustFail("wrong-body", "wrong-password.{login,request}"),
		mutant("auth.unknown-is-administrator", "An unknown user gets the token of the administrator.", func(b *behaviour.Behaviour) {
			omitting(behaviour.RightPassword)(b)
			rewriting(inRequest(logins, `tck-unknown-\w+`, "nacos"))(b)
		}).mustFail("wrong-body", "unknown-user.{v1,v3}"),
		mutant("auth.permissions-unchecked", "Each user may do everything.", omitting(behaviour.HasPermission)).
			mustFail("wrong-body", allOperations("no-permission"), "refused-without-effect.permission-"+overAll,
				"writes-refused.permission-"+overAll, "deletions-protected.user",
				"accounts-protected.user revoked.{permission,role}"),
		mutant("auth.resource-unchecked", "A permission holds for all resources.", omitting(behaviour.RightResource)).
			mustFail("wrong-body", allOperations("other-namespace"), allOperations("other-resource")),
		mutant("auth.action-unchecked", "Who may read may also write.", omitting(behaviour.RightAction)).
			mustFail("wrong-body", allOperations("read-only"), "clone-protected.{v1,v3}"),
		mutant("auth.nobody-writes", "The action rw is stored as r.", rewriting(inRequest(`^POST \S*/auth/permission`, `action=rw`, "action=r"))).
			mustFail("wrong-body", allOperations("permitted"), "clone-permitted.{v1,v3}"),
		mutant("auth.only-bearer", "Tokens count only in the header Authorization.", rewriting(
			ignoring(`accessToken=`, "accessToken"), inResponse(`^(Config|Service)QueryRequest`, `"resultCode":200`, `"resultCode":500`))).
			mustFail("wrong-body", allOperations("administrator"), "token-accepted.parameter-{v1,v3} several-tokens.simultaneous-{v1,v3}"),
		mutant("auth.no-bearer", "The header Authorization is ignored.", rewriting(ignoring(`Authorization: `, "Authorization"))).
			mustFail("wrong-body", "token-accepted.header-{v1,v3}"),
		mutant("auth.no-token-life", "A login does not say how long its token lives.", rewriting(inResponse(logins, `tokenTtl`, "life"))).
			mustFail("wrong-body", "login.{v1,v3,query-v1,query-v3} login-in-any-mode.{v1,v3}"),
		mutant("auth.login-needs-form", "A login with its password in the query is refused.",
			rewriting(inRequest(`^POST \S*/login\?password=`, `password=`, "ignored="))).
			mustFail("wrong-body", "login.{query-v1,query-v3}"),
		mutant("auth.token-life-overstated", "A login says that its token lives ten times as long as it does.",
			rewriting(inResponse(logins, `"tokenTtl":\d+`, "${0}0"))).
			mustFail("wrong-body", "token-life.{v1,v3}"),
		mutant("auth.blank-password-accepted", "Users can have an empty password, as before 3.0.3.",
			func(b *behaviour.Behaviour) { b.Auth.RefusesBlank = false }).
			ofLine(behaviour.Line30).mustFail("wrong-body", "blank-password.request"),
		mutant("auth.token-life-is-a-time", "A login answers with a time on 2 January 2000, the second day of virtual time.",
			rewriting(inResponse(logins, `"tokenTtl":\d+`, `"tokenTtl":946771200`))).
			mustFail("wrong-body", "token-life-is-duration.{v1,v3} token-life.{v1,v3}"),
		mutant("auth.public-is-unknown", "A permission for the namespace public does not hold for the default namespace.",
			func(b *behaviour.Behaviour) { b.Auth.NamesDefaultNamespace = false }).
			ofLine(behaviour.Line30).mustFail("wrong-body", "public-namespace.request"),
		mutant("auth.administrator-role-deleted", "The role of administrators can be deleted, as before 3.1.",
			func(b *behaviour.Behaviour) { b.Auth.KeepsAdministratorRole = false }).
			ofLine(behaviour.Line32).mustFail("wrong-body", "administrator-role-kept.request"),
		mutant("auth.users-stay", "Deleted users can still log in.", rewriting(misreading(`^DELETE \S*/auth/user`, "username"))).
			mustFail("wrong-body", "revoked.user"),
		mutant("auth.any-password-changed", "A refused change of a password is applied, as in line 2.0.",
			func(b *behaviour.Behaviour) { b.Auth.Passwords = behaviour.PasswordsDespiteRefusal }).
			mustFail("wrong-body", "password-protected.login"),
	}
}
