{{- $name := include "conclave.name" . }}
{{- $founding := .Values.founding }}
{{- $mail := .Values.mail | default dict }}{{/* `--reuse-values` ignores the defaults of a newer chart */}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "conclave.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.replicas }}
  # A node is ready only while a majority runs, so an ordered restart would never get past the first pod.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.minReadySeconds }}
  selector:
    matchLabels: {{- include "conclave.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "conclave.selector" . | nindent 8 }}
      annotations: {{ merge (dict "kubectl.kubernetes.io/default-container" "node") .Values.podAnnotations | toJson }}
    spec:
      serviceAccountName: {{ $name }}
      automountServiceAccountToken: false  # only the container setup gets it
      enableServiceLinks: false  # their variables could begin with CONCLAVE_
      terminationGracePeriodSeconds: {{ add .Values.holdSeconds 30 }}
      securityContext:
        runAsNonRoot: true
        {{- with .Values.userId }}
        runAsUser: {{ int64 . }}
        runAsGroup: {{ int64 . }}
        fsGroup: {{ int64 . }}
        {{- end }}
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      {{- $apart := dict "topologyKey" .Values.topologyKey "labelSelector" (dict "matchLabels" (include "conclave.selector" . | fromYaml)) }}
      affinity:
        podAntiAffinity:
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution: [{{ toJson $apart }}]
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {{ toJson $apart }}}]
          {{- end }}
      initContainers:
        # Runs `conclave host found` or `conclave host join`. Nothing here depends on the number of replicas, so scaling restarts no pod.
        - {{- include "conclave.container" (list . "setup") | nindent 10 }}
          command: [conclave-container, setup]
          args:
            - --site={{ include "conclave.site" . }}
            - --web-listen=0.0.0.0:8080
            - --proxies={{ include "conclave.proxies" . }}
            - --
            - --name={{ $founding.name | default $name }}
            - {{ required "set founding.officer to the member id of the first officer, such as alice" $founding.officer | printf "--officer=%s" | quote }}
            {{- with $founding.officerName }}
            - {{ printf "--officer-name=%s" . | quote }}
            {{- end }}
            {{- if or $founding.operator $founding.operatorKey }}
            - {{ required "founding.operatorKey needs founding.operator" $founding.operator | printf "--operator=%s" | quote }}
            - {{ required "founding.operator needs founding.operatorKey" $founding.operatorKey | printf "--operator-key=%s" | quote }}
            {{- end }}
            - --reads={{ $founding.reads }}
            - --nodes={{ $founding.tokenNodes }}
            - --for={{ $founding.tokenDays }}d
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: CONCLAVE_ADDRESS, value: "$(POD_NAME).{{ $name }}"}
            - {name: CONCLAVE_FIRST_HOSTS, value: "{{ $name }}-0.{{ $name }} {{ $name }}-1.{{ $name }} {{ $name }}-2.{{ $name }}"}
            # The Secret has the value of CONCLAVE_JOIN_TOKEN. It is read through the API, because it is still empty when the pods start.
            - {name: CONCLAVE_TOKEN_SECRET, value: {{ $name }}-token}
            {{- with .Values.restore.cluster }}
            - {name: CONCLAVE_RESTORE, value: {{ quote . }}}
            - name: CONCLAVE_RESTORE_KEY
              valueFrom:
                secretKeyRef: {name: {{ required "restore.cluster needs restore.keySecret" $.Values.restore.keySecret | quote }}, key: key, optional: true}
            {{- include "conclave.offsite" $ | nindent 12 }}
            {{- end }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: backups, mountPath: /backups, readOnly: true}
            - {name: tmp, mountPath: /var/tmp}
            - {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      containers:
        - {{- include "conclave.container" (list . "node") | nindent 10 }}
          command: [conclaved, --config, /data/node/conclaved.ini]
          env:
            - {name: CONCLAVE_NODE_SERVICES, value: "gateway,mailer,backup"}
            {{- if .Values.holdRaise }}
            - {name: CONCLAVE_HOLD_RAISE, value: "1"}
            {{- end }}
          ports:
            - {name: peer, containerPort: 7101}
            - {name: client, containerPort: 7201}
            - {name: node-metrics, containerPort: 7301}
          # With Parallel, an update does not check the pods that it has not replaced yet. This hook keeps the quorum then.
          lifecycle:
            preStop: {exec: {command: [conclave-container, hold, "{{ .Values.holdSeconds }}"]}}
          # A start may have to rebuild the state from the log, and gets an hour for that.
          startupProbe: {httpGet: {path: /livez, port: node-metrics}, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 720}
          livenessProbe: {httpGet: {path: /livez, port: node-metrics}, periodSeconds: 10, timeoutSeconds: 5}
          readinessProbe: {httpGet: {path: /readyz, port: node-metrics}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 2}
          volumeMounts:
            - {name: data, mountPath: /data/node, subPath: node}
        - {{- include "conclave.container" (list . "web") | nindent 10 }}
          command: [conclave-web, --config, /data/web/web.ini]
          ports:
            - {name: web, containerPort: 8080}
            - {name: web-metrics, containerPort: 7401}
          livenessProbe: {httpGet: {path: /livez, port: web-metrics}, periodSeconds: 10, timeoutSeconds: 5}
          readinessProbe: {httpGet: {path: /readyz, port: web-metrics}, periodSeconds: 2, timeoutSeconds: 2}
          volumeMounts:
            - {name: data, mountPath: /data/web, subPath: web}
            - {name: tmp, mountPath: /var/tmp}
        - {{- include "conclave.container" (list . "mailer") | nindent 10 }}
          command: [conclave-container, mailer]
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: SITE, value: {{ include "conclave.site" . | quote }}}
            {{- if $mail.relay }}
            - {name: RELAY, value: {{ quote $mail.relay }}}
            - {name: MAIL_FROM, value: {{ required "mail.relay needs mail.from" $mail.from | quote }}}
            - {name: OFFICER, value: {{ quote $founding.officer }}}
            - {name: OFFICER_MAIL, value: {{ $mail.officer | default "" | quote }}}
            {{- with $mail.secret }}
            # Both are optional, because a missing Secret must not keep the pod's node from being ready.
            - {name: RELAY_LOGIN, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: login, optional: true}}}
            - {name: RELAY_CA, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: ca, optional: true}}}
            {{- end }}
            {{- end }}
          volumeMounts:
            - {name: data, mountPath: /data/mail, subPath: mail}
        - {{- include "conclave.container" (list . "trustee") | nindent 10 }}
          command: [conclave, trustee, run, /data/trustee]
          env:
            # Every pod's backup takes the key shares of all trustees, because a restore reads only the first pod's volume.
            - {name: CONCLAVE_ONE_PLATFORM, value: "yes"}
          volumeMounts:
            - {name: data, mountPath: /data/trustee, subPath: trustee}
        - {{- include "conclave.container" (list . "backup") | nindent 10 }}
          command: [conclave-container, backups]
          env:
            - {name: CONCLAVE_BACKUP_HOURS, value: "{{ .Values.backupHours }}"}
            - {name: CONCLAVE_ONE_PLATFORM, value: "yes"}
            {{- if $mail.relay }}
            - {name: CONCLAVE_HAS_MAIL, value: "yes"}
            {{- end }}
            {{- include "conclave.offsite" . | nindent 12 }}
          ports:
            - {name: backup-metrics, containerPort: 7501}
          volumeMounts:
            - {name: data, mountPath: /data/backup, subPath: backup, readOnly: true}
            - {name: backups, mountPath: /backups}
            - {name: tmp, mountPath: /var/tmp}
      volumes:
        # Large reports and the verification of backups write temporary files, which must not fill the node's volume.
        - {name: tmp, emptyDir: {}}
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 600}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
              - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
  volumeClaimTemplates:
    {{- range $volume := list "data" "backups" }}
    {{- $storage := get $.Values.storage $volume }}
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: {{ $volume }}}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: {requests: {storage: {{ quote $storage.size }}}}
    {{- end }}
