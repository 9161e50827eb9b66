# Install: micromamba create -p ENV -c conda-forge minio-server; put ENV/bin on PATH
# Needs: minio curl
version: 2
seeds: 1
duration: 30s
cluster:
  process: command
  nodes: [client]
  config:
    run: [sh, -c, 'while sleep 2; do curl -sm 1 -w "health %{http_code}\n" minio1:9000/minio/health/cluster; done']
    events: {healthy: 'health 200'}
  groups:
    minio:
      nodes: 4
      run: [minio, server, 'http://minio{1...4}/data']
      env: {MINIO_UPDATE: "off", MINIO_BROWSER: "off", MINIO_CI_CD: "1"}
      ready: {port: 9000}
timeline:
  - {at: 12s, crash: minio2, for: 4s}
  - {at: 20s, partition: [[minio3], [minio1, minio2, minio4]], for: 4s}
expect: [{event: healthy, at_least: 5}]
