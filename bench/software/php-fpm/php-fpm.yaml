# Install: apt install php8.2-fpm libfcgi-bin
# Needs: php-fpm8.2 cgi-fcgi
version: 2
include: [../one-server.inc.yaml]
cluster:
  commands:
    request: [env, SCRIPT_FILENAME=/var/www/index.php, REQUEST_METHOD=GET, cgi-fcgi, -bind, -connect, 'server:9000']
  config:
    events: {answer: '^42 [0-9]+'}
  groups:
    server:
      run: [php-fpm8.2, --nodaemonize]
      files:
        /etc/php/8.2/fpm/pool.d/zz.conf: {text: "[www]\nlisten = 9000\n"}
        /var/www/index.php: {text: '<?php session_start(); echo 6 * 7, " ", random_int(0, 999), "\n";'}
      ready: {port: 9000}
