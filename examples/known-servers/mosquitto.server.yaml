title: Mosquitto
group: mosquitto
port: 1883
program: mosquitto
install: the Debian package mosquitto
schemes: [mqtt]
variables: {MQTT_URL: 'mqtt://${host}:${port}'}
is_queue: true
note: It acknowledges a message before it saves it, so a crash can lose the latest ones
keys: |
  files:
    /etc/mosquitto.conf:
      text: |
        listener ${port}
        allow_anonymous true
        persistence true
        persistence_location $(MUSTER_STATE)/
        autosave_on_changes true
        autosave_interval 1
  run: ['${bin}mosquitto', -c, /etc/mosquitto.conf]
  ready: {output: 'mosquitto version .* running'}
