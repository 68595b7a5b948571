# The environments of run.sh. Each function prepares its namespace, deploys Nacos, and states what the commands must do there.
environments=(plain quota taint user_range sidecar proxy musl old_glibc role)

load=(--rate 50 --duration 5s --threshold 'failed<1%')
some_checks=(--select naming.lifecycle.default-weight)

commands_pass() {
	expect 0 '' doctor
	expect 0 '' conformance "${some_checks[@]}"
	expect 0 '' 'conformance --in-cluster' "${some_checks[@]}"
	expect 0 'all 2 pods are prepared' bench --pods 2 "${load[@]}"
}

fault_passes() { expect 0 '' "chaos run $1" --disposable; }

in_plain() {
	deploy
	expect 0 '' doctor
	expect 0 '' 'conformance --in-cluster' --kube-image "$image"
	expect 0 '' bench --kube-image "$image" --pods 2 "${load[@]}"
	expect 0 'Holds at least 20 applications' 'bench capacity' --kube-image "$image" --pods 2 --up-to 20 --old-clients 50% --disposable
	expect 0 '' 'chaos run kill partition' --kube-image "$image" --disposable
	expect 0 '' upgrade --to 2.5.1 -- bash -c '"$@" set env statefulset/nacos NACOS_TCK_LINE=2.5 && "$@" rollout status statefulset/nacos' \
		upgrade kubectl --context "$context" --namespace "$namespace"
}

in_quota() {
	create <<-END
		apiVersion: v1
		kind: LimitRange
		metadata: {name: small}
		spec:
		  limits:
		    - type: Container
		      default: {cpu: 200m, memory: 256Mi}
		      defaultRequest: {cpu: 50m, memory: 64Mi}
		      max: {cpu: "1", memory: 512Mi}
		      maxLimitRequestRatio: {cpu: "4"}
		---
		apiVersion: v1
		kind: ResourceQuota
		metadata: {name: team}
		spec:
		  hard: {pods: "6", requests.cpu: "1", limits.cpu: "4", limits.memory: 2Gi}
	END
	deploy
	commands_pass
	fault_passes kill
	expect 69 'expected room for pods=4' bench --pods 4 "${load[@]}"
	expect 0 'CPU limit of 700m' 'doctor --in-cluster' \
		--kube-overrides "$(file_with '{"spec":{"containers":[{"name":"agent","resources":{"limits":{"cpu":"700m"}}}]}}')"
	expect 69 'unknown field' 'doctor --in-cluster' --kube-overrides "$(file_with '{"spec":{"nodeSelecter":{"a":"b"}}}')"
}

in_taint() {
	[ "$(k get nodes --output name | wc -l)" -eq 1 ] || { echo 'taint: expected a test cluster with one node'; return 1; }
	at_end k taint nodes --all nacos-tck-
	k taint nodes --all nacos-tck:NoSchedule >/dev/null
	deploy 'tolerations: [{key: nacos-tck, operator: Exists}]'
	commands_pass
	fault_passes kill
}

in_user_range() {
	create <<-END
		apiVersion: admissionregistration.k8s.io/v1
		kind: ValidatingAdmissionPolicy
		metadata: {name: $namespace}
		spec:
		  matchConstraints:
		    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $namespace}}
		    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
		  validations:
		    - message: the user must be in the range of the project
		      expression: >-
		        object.spec.containers.all(c,
		        c.?securityContext.?runAsUser.or(object.spec.?securityContext.?runAsUser).orValue(0) / 10000 == 100068)
		---
		apiVersion: admissionregistration.k8s.io/v1
		kind: ValidatingAdmissionPolicyBinding
		metadata: {name: $namespace}
		spec: {policyName: $namespace, validationActions: [Deny]}
	END
	deploy 'securityContext: {runAsUser: 1000680000}'
	commands_pass
	expect 64 'range of the project' 'chaos run kill' --disposable
}

in_sidecar() {
	: "${WEBHOOK_HOST:?}"
	openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=injector -addext "subjectAltName=IP:$WEBHOOK_HOST" \
		-keyout "$private/key" -out "$private/certificate" 2>/dev/null
	company injector "$WEBHOOK_HOST" "$private/certificate" "$private/key"
	create <<-END
		apiVersion: admissionregistration.k8s.io/v1
		kind: MutatingWebhookConfiguration
		metadata: {name: $namespace}
		webhooks:
		  - name: injector.nacos-tck.test
		    clientConfig: {url: "https://$address", caBundle: $(openssl base64 -A <"$private/certificate")}
		    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $namespace}}
		    objectSelector: {matchExpressions: [{key: sidecar.istio.io/inject, operator: NotIn, values: ["false"]}]}
		    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
		    admissionReviewVersions: [v1]
		    sideEffects: None
	END
	deploy
	commands_pass
	fault_passes kill
	expect 0 'the pods of nacos-tck are not' 'doctor --in-cluster'
	expect 0 'also had istio-proxy' bench "${load[@]}" \
		--kube-overrides "$(file_with '{"metadata":{"labels":{"sidecar.istio.io/inject":"true"}}}')"
}

# Only the proxy reaches the API server: the kubeconfig has a port on which nothing listens.
in_proxy() {
	local server cluster
	server=$(k config view --minify --output 'jsonpath={.clusters[0].cluster.server}')
	cluster=$(k config view --minify --output 'jsonpath={.clusters[0].name}')
	company proxy "${server#https://}"
	kubeconfig=$private/kubeconfig
	login >"$kubeconfig"
	kubectl --kubeconfig "$kubeconfig" config set-cluster "$cluster" --server "${server%:*}:1" --proxy-url "http://$address" >/dev/null
	deploy
	commands_pass
	fault_passes kill
}

in_musl() { with_image "${MUSL_IMAGE:?}" 'its C library was not found in the image'; }

in_old_glibc() { with_image "${OLD_GLIBC_IMAGE:?}" 'the image has 2.17'; }

with_image() {
	image=$1
	deploy
	commands_pass
	fault_passes kill
	program=$bin/nacos-tck-dynamic
	expect 69 "$2" bench "${load[@]}"
	expect 64 "$2" 'chaos run kill' --disposable
}

# The user has only the printed Role, and prefers to confirm each deletion.
in_role() {
	"$program" kube role doctor conformance bench chaos --kube "$namespace" | create
	k create serviceaccount tester >/dev/null
	k create rolebinding tester --role nacos-tck --serviceaccount "$namespace:tester" >/dev/null
	kubeconfig=$private/kubeconfig
	login >"$kubeconfig"
	kubectl --kubeconfig "$kubeconfig" config set-credentials tester --token "$(k create token tester)" >/dev/null
	kubectl --kubeconfig "$kubeconfig" config set-context "$context" --user tester >/dev/null
	deploy

	cat >"$private/kuberc" <<-END
		apiVersion: kubectl.config.k8s.io/v1beta1
		kind: Preference
		defaults: [{command: delete, options: [{name: interactive, default: "true"}]}]
	END
	export KUBERC=$private/kuberc
	at_end unset KUBERC

	commands_pass
	fault_passes partition
	expect 0 '' 'chaos undo'
}
