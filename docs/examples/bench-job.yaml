# Four load generators send one load. "nacos-tck bench --kube" needs no such file; see "Measure a server" in bench.md.
# The ConfigMap nacos-tck-bench has TARGET (http://nacos-cs:8848), RATE, and START (2030-01-02T15:04:05Z), by which all pods must run.
# For the result: kubectl logs --selector job-name=nacos-tck-bench --tail -1 > workers.log; nacos-tck bench merge workers.log --out all
apiVersion: batch/v1
kind: Job
metadata:
  name: nacos-tck-bench
spec:
  completionMode: Indexed
  completions: 4 # also in parallelism and --part
  parallelism: 4
  backoffLimit: 0 # a repeated part would not run together with the others
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 120 # to remove the services of the test
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {job-name: nacos-tck-bench}
      containers:
        - name: worker
          image: registry.example.com/nacos-tck # that of "make image", pushed to your registry
          args:
            - bench
            - worker
            - everyday
            - --target=$(TARGET)
            - --rate=$(RATE)
            - --start=$(START)
            - --part=$(JOB_COMPLETION_INDEX)/4
          env:
            - {name: HOME, value: /tmp}
          envFrom:
            - configMapRef: {name: nacos-tck-bench}
            - secretRef: {name: nacos-tck-bench, optional: true} # NACOS_TCK_USER and NACOS_TCK_PASSWORD
          resources:
            requests: {cpu: "1", memory: 256Mi} # no CPU limit: throttling would show as latency
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
