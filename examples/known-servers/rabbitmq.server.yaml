title: RabbitMQ
group: rabbitmq
port: 5672
program: rabbitmq-server
path: [/usr/lib/rabbitmq/bin, $PATH]  # Debian's command on the PATH changes the user
install: the Debian package rabbitmq-server
schemes: [amqp]
variables:
  AMQP_URL: 'amqp://guest:guest@${host}:${port}'
  CLOUDAMQP_URL: 'amqp://guest:guest@${host}:${port}'
  RABBITMQ_URL: 'amqp://guest:guest@${host}:${port}'
is_queue: true
database: {default: /, follows: ['NOT_ALLOWED - vhost ']}
procfile: {programs: [rabbitmq-server], variables: {RABBITMQ_NODE_PORT: port}}
keys: |
  env:
    RABBITMQ_CONFIG_FILE: /etc/rabbitmq.conf
    RABBITMQ_ENABLED_PLUGINS_FILE: $(MUSTER_STATE)/plugins
    RABBITMQ_MNESIA_BASE: $(MUSTER_STATE)/data
    RABBITMQ_LOG_BASE: $(MUSTER_STATE)/log
    RABBITMQ_LOGS: '-'
    RABBITMQ_BOOT_MODULE: rabbit_auth_backend_dummy  # so that ours is loaded first
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -setcookie test -pa $(MUSTER_STATE)
      -code_path_choice strict +S 1:1 +SDio 1 +sbwt none +sbwtdcpu none +sbwtdio none
  files:
    /etc/rabbitmq.conf:
      text: |
        listeners.tcp.default = ${port}
        default_vhost = ${database}
        loopback_users = none
        auth_backends.1 = rabbit_auth_backend_dummy
    # This accepts any login. It replaces a built-in module, because RabbitMQ 4.2 refuses others.
    /etc/rabbit_auth_backend_dummy.erl:
      text: |
        -module(rabbit_auth_backend_dummy).
        -compile([export_all, nowarn_export_all]).
        boot() -> rabbit:boot().
        user_login_authentication(Name, _) ->
          filelib:is_file("$(MUSTER_STATE)/used") orelse
            os:cmd("sync; touch $(MUSTER_STATE)/used; sync"),
          {ok, {auth_user, Name, [], fun() -> none end}}.
        check_vhost_access(_, _, _) -> true.
        check_resource_access(_, _, _, _) -> true.
        check_topic_access(_, _, _, _) -> true.
        state_can_expire() -> false.
        expiry_timestamp(_) -> never.
  setup: [erlc, -o, $(MUSTER_STATE), /etc/rabbit_auth_backend_dummy.erl]
  # RabbitMQ does not sync what its first start writes, so the first login does. Until then, a start
  # begins anew.
  run: [sh, -c, 'cd $MUSTER_STATE; [ -e used ] || rm -rf data; exec ${bin}rabbitmq-server']
  ready: {output: Server startup complete}
