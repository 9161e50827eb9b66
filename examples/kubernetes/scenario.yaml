# A Kubernetes control plane. The leading controller manager loses power, and its standby must take
# over and scale a deployment. There is no kubelet, so the pods stay pending.
# Install: micromamba create -p ENV -c conda-forge kubernetes-server kubernetes-client etcd
# Run:     PATH=ENV/bin:$PATH muster run scenario.yaml     (also needs curl and openssl)
version: 2
seeds: 1
duration: 60s
cluster:
  process: command
  nodes: [kcm1, kcm2]
  config:
    run: [kube-controller-manager, --kubeconfig=kubeconfig, --leader-elect, --secure-port=0]
    leads: {output: '(?i)successfully acquired lease', until: 'leaderelection lost'}
    restart_after: 2s
  groups:
    etcd:
      run: [etcd, --data-dir, $(MUSTER_STATE)/etcd, --listen-client-urls, "http://0.0.0.0:2379", --advertise-client-urls, "http://etcd:2379"]
      ready: {port: 2379}
    api:
      after: [etcd]
      setup: [openssl, genrsa, -out, sa.key, 2048]
      run: [kube-apiserver, "--etcd-servers=http://etcd:2379", --cert-dir=$(MUSTER_STATE)/certs, --token-auth-file=/etc/tokens.csv,
            --service-account-key-file=sa.key, --service-account-signing-key-file=sa.key, "--service-account-issuer=https://api",
            --service-cluster-ip-range=10.96.0.0/24]
      files: {/etc/tokens.csv: {text: "test,admin,1,system:masters\n"}}
      env: {KUBECONFIG: kubeconfig}
      ready: {command: [curl, -fsk, -H, "Authorization: Bearer test", "https://localhost:6443/readyz"]}
      restart_after: 2s
      events: {pod: '^pod/web-'}
timeline:
  - {at: 15s, exec: api, run: [kubectl, create, deployment, web, --image=none, --replicas=3]}
  - {at: 20s, crash: leader, for: 25s, as: old}
  - {at: 22s, exec: api, run: [kubectl, scale, deployment, web, --replicas=5]}
  - {at: 55s, exec: api, run: [kubectl, get, pods, -o, name]}
expect:
  - {after: 20s, by: 45s, leader: {not: old}}
  - {event: pod, count: 5}
always: [one_leader]
