# Install: apt install mosquitto mosquitto-clients
# Needs: mosquitto mosquitto_pub
version: 2
include: [../one-server.inc.yaml]
cluster:
  commands:
    request: [sh, -ec, 'mosquitto_pub -h server -t t -q 2 -r -m hello; mosquitto_sub -h server -t t -C 1']
  config:
    events: {answer: '^hello'}
  groups:
    server:
      run: [mosquitto, -c, /etc/mosquitto/mosquitto.conf]
      files:
        /etc/mosquitto/conf.d/open.conf:
          text: |
            listener 1883
            allow_anonymous true
      ready: {port: 1883}
