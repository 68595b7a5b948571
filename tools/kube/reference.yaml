# Three reference servers for run.sh, which fills in the image and the settings of an environment.
apiVersion: v1
kind: Service
metadata: {name: nacos-hs}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: nacos}
  ports: [{name: http, port: 8848}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: nacos}
spec:
  serviceName: nacos-hs
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: nacos}
  template:
    metadata:
      labels: {app: nacos}
    spec:
      # SETTINGS
      containers:
        - name: nacos
          image: IMAGE
          imagePullPolicy: IfNotPresent
          env:
            - {name: NACOS_TCK_LINE, value: "2.2"}
            - {name: NACOS_SERVERS, value: "nacos-0.nacos-hs nacos-1.nacos-hs nacos-2.nacos-hs"}
          readinessProbe:
            httpGet: {path: /nacos/v1/console/health/readiness, port: 8848}
            periodSeconds: 2
            timeoutSeconds: 5
          volumeMounts: [{name: data, mountPath: /home/nacos/data}]
      volumes: [{name: data, emptyDir: {}}]
