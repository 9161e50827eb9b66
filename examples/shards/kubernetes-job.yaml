# One shard for each pod. Evicted pods resume, and those that end with findings are not retried.
# It needs a ReadWriteMany volume claim, and an image that has muster, your programs, and your
# scenarios in /scenarios. When the Job has ended, merge with the same image and volume:
#     muster fuzz /scenarios --runs 0 --merge /out
# This manifest has not been run with real pods.
apiVersion: batch/v1
kind: Job
metadata: {name: muster-fuzz}
spec:
  completions: 64
  parallelism: 64
  completionMode: Indexed
  backoffLimitPerIndex: 3
  podFailurePolicy:
    rules:
      - action: Ignore                                   # first: an evicted shard may have findings
        onPodConditions: [{type: DisruptionTarget}]
      - action: FailIndex
        onExitCodes: {operator: In, values: [1, 2, 3, 64, 65]}   # findings, or invalid input
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: fuzz
          image: your-tests:latest
          command: [sh, -c]
          args:
            - |
              i=$((JOB_COMPLETION_INDEX + 1))
              exec muster fuzz /scenarios --time 8h --shard $i/64 --corpus /out/$i/corpus -o /out/$i/findings
          env: [{name: HOME, value: /tmp}]
          resources: {limits: {cpu: "8", memory: 8Gi}}   # these decide --jobs
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: out, mountPath: /out}]
      volumes:
        - name: out
          persistentVolumeClaim: {claimName: muster-fuzz}
