version: 2
seeds: 1
duration: 8s
cluster:
  process: command
  groups:
    db: {image: ./app.tar, like_docker: true, run: [sleep, "9999"]}
    proxy: {image: ./app.tar, like_docker: true, user: app}
