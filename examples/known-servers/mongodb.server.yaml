title: MongoDB
group: mongodb
port: 27017
program: mongod
install: the conda-forge package mongodb
schemes: [mongodb]
refuses_logins: true
variables:
  MONGODB_URI: 'mongodb://${host}:${port}/test'
  MONGODB_URL: 'mongodb://${host}:${port}/test'
  MONGO_URI: 'mongodb://${host}:${port}/test'
  MONGO_URL: 'mongodb://${host}:${port}/test'
note: It is the replica set rs0 with one member, and has no users
keys: |
  # A replica set has transactions, and by default acknowledges a write only once it is synced.
  env:
    OPTIONS: --dbpath $(MUSTER_STATE) --port ${port} --bind_ip_all --nounixsocket --replSet rs0
      --oplogSize 64 --setParameter diagnosticDataCollectionEnabled=false
  # Only a client can form the set. This one needs no shell of MongoDB, which is packaged apart.
  setup:
    - sh
    - -ec
    - |
      ${bin}mongod $OPTIONS &
      perl -MIO::Socket::INET -e '
        sub doc { my $all = join "", @_; pack("V", 5 + length $all) . "$all\0" }
        sub text { "\2$_[0]\0" . pack "V/a", "$_[1]\0" }
        sub ask {
          my $body = "\0" x 5 . doc @_, text q($db), "admin";
          syswrite $s, pack("V4", 16 + length $body, 1, 0, 2013) . $body;
          sysread $s, my $reply, 65536 or die "mongod has closed the connection\n"; $reply }
        sub await { for (1 .. 600) { return if $_[0]->(); select $u, $u, $u, 0.1 } die $_[1] }
        await sub { $s = IO::Socket::INET->new("127.0.0.1:${port}") }, "mongod does not listen\n";
        $member = doc "\x10_id\0\0\0\0\0", text "host", "$ENV{MUSTER_NODE}:${port}";
        ask "\3replSetInitiate\0", doc text("_id", "rs0"), "\4members\0", doc "\x030\0", $member;
        await sub { ask(text "hello", "") =~ /isWritablePrimary\0\x01/ }, "there is no primary\n"'
      kill $!; wait $!
  run: [sh, -c, 'exec ${bin}mongod $OPTIONS']
  ready: {output: Transition to primary complete}
  stop_timeout: 30s  # it first waits for its clients to leave
