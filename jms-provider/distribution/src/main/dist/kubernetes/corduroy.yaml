# Three nodes on Kubernetes 1.28 or later. Create the Secrets "corduroy" and "corduroy-tls" first; see docs/installation.md.
apiVersion: v1
kind: Service
metadata:
  name: corduroy-nodes
spec:
  clusterIP: None
  # The nodes must resolve each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: corduroy}
  ports:
    - {name: client, port: 9750}
    - {name: kafka, port: 9093}
    - {name: replication, port: 9760}
    - {name: membership, port: 9761}
---
apiVersion: v1
kind: Service
metadata:
  name: corduroy
spec:
  selector: {app: corduroy}
  # The cursor of a message browser is kept by one node.
  sessionAffinity: ClientIP
  ports:
    - {name: client, port: 9750}
    - {name: http, port: 9780}
    - {name: kafka, port: 9093}
    - {name: openwire, port: 61617}
    - {name: amqp, port: 5671}
    - {name: stomp, port: 61612}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: corduroy
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: corduroy}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: corduroy
spec:
  serviceName: corduroy-nodes
  replicas: 3
  # A pod's ordinal is its node ID.
  ordinals: {start: 1}
  # The first start waits for all nodes.
  podManagementPolicy: Parallel
  # A rolling update waits for each restarted node's readiness probe. With
  # Parallel, only Kubernetes 1.34 and later add this pause.
  minReadySeconds: 30
  selector:
    matchLabels: {app: corduroy}
  template:
    metadata:
      labels: {app: corduroy}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: corduroy}
        # DoNotSchedule enforces it, but excludes machines without a zone label.
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: corduroy}
      containers:
        - name: corduroy
          image: corduroy:local
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            - name: CORDUROY_NODE_ID
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            # Pods have this label from Kubernetes 1.35; see docs/zones.md.
            # Remove the variable if all machines are in one zone.
            - name: CORDUROY_NODE_ZONE
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}
            # Change it if your cluster's domain differs.
            - {name: CLUSTER_DOMAIN, value: cluster.local}
            # Only a pod's full name is in its /etc/hosts, which is right before DNS is.
            - {name: DOMAIN, value: "corduroy-nodes.$(NAMESPACE).svc.$(CLUSTER_DOMAIN)"}
            - {name: CORDUROY_NODE_PARTITIONS, value: "6"}
            - name: CORDUROY_CLUSTER_NODES
              value: 1=corduroy-1.$(DOMAIN):9760, 2=corduroy-2.$(DOMAIN):9760, 3=corduroy-3.$(DOMAIN):9760
            - {name: CORDUROY_CLUSTER_BIND, value: "0.0.0.0:9760"}
            - {name: CORDUROY_CLUSTER_SECRET_FILE, value: /etc/corduroy/cluster-secret}
            # The nodes share one certificate, and trust only that one.
            - {name: CORDUROY_CLUSTER_TLS_ENABLED, value: "true"}
            - {name: CORDUROY_CLUSTER_TLS_CERTIFICATES, value: /etc/corduroy/cluster.crt}
            - {name: CORDUROY_CLUSTER_TLS_PRIVATE_KEY, value: /etc/corduroy/cluster.key}
            # For every client port and HTTP. A renewed certificate needs no restart.
            - {name: CORDUROY_TLS_ENABLED, value: "true"}
            - {name: CORDUROY_TLS_CERTIFICATES, value: /etc/corduroy-tls/tls.crt}
            - {name: CORDUROY_TLS_PRIVATE_KEY, value: /etc/corduroy-tls/tls.key}
            - {name: CORDUROY_LISTEN_ADDRESS, value: "0.0.0.0:9750"}
            - {name: CORDUROY_LISTEN_ADVERTISED, value: "corduroy-$(CORDUROY_NODE_ID).$(DOMAIN):9750"}
            - {name: CORDUROY_LOGIN_USERS, value: /etc/corduroy/users}
            - {name: CORDUROY_LOGIN_SUPERUSERS, value: admin}
            # Remove the protocols that no application uses.
            - {name: CORDUROY_KAFKA_ADDRESS, value: "0.0.0.0:9093"}
            - {name: CORDUROY_KAFKA_ADVERTISED, value: "corduroy-$(CORDUROY_NODE_ID).$(DOMAIN):9093"}
            # Artemis' clients share OpenWire's port, and stay with the address of the service.
            - {name: CORDUROY_ARTEMIS_ADDRESS, value: "0.0.0.0:61617"}
            - {name: CORDUROY_ARTEMIS_ADVERTISED, value: none}
            - {name: CORDUROY_OPENWIRE_ADDRESS, value: "0.0.0.0:61617"}
            - {name: CORDUROY_AMQP_ADDRESS, value: "0.0.0.0:5671"}
            - {name: CORDUROY_STOMP_ADDRESS, value: "0.0.0.0:61612"}
            - {name: CORDUROY_HTTP_ADDRESS, value: "0.0.0.0:9780"}
            # Add the name of an Ingress.
            - name: CORDUROY_HTTP_ALLOWED_HOSTS
              value: >-
                corduroy, corduroy.$(NAMESPACE), corduroy.$(NAMESPACE).svc,
                corduroy.$(NAMESPACE).svc.$(CLUSTER_DOMAIN),
                corduroy-$(CORDUROY_NODE_ID).corduroy-nodes,
                corduroy-$(CORDUROY_NODE_ID).corduroy-nodes.$(NAMESPACE),
                corduroy-$(CORDUROY_NODE_ID).corduroy-nodes.$(NAMESPACE).svc
          ports:
            - {name: client, containerPort: 9750}
            - {name: replication, containerPort: 9760}
            - {name: membership, containerPort: 9761}
            - {name: http, containerPort: 9780}
            - {name: kafka, containerPort: 9093}
            - {name: openwire, containerPort: 61617}
            - {name: amqp, containerPort: 5671}
            - {name: stomp, containerPort: 61612}
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: HTTPS}
            periodSeconds: 5
            failureThreshold: 120
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: HTTPS}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: http, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: "1", memory: 3Gi}
            limits: {memory: 3Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/corduroy}
            - {name: secrets, mountPath: /etc/corduroy, readOnly: true}
            - {name: tls, mountPath: /etc/corduroy-tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: secrets
          secret: {secretName: corduroy}
        - name: tls
          secret: {secretName: corduroy-tls}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
