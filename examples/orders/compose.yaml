# A shop passes orders on to a ledger. First: docker build -t orders .
services:
  ledger:
    image: orders
    command: [python3, /app/orders.py, ledger]
    volumes: ['.:/app:ro', 'orders:/data']
    healthcheck: {test: [CMD, curl, -fs, 'localhost:8000']}
    restart: always
  shop:
    image: orders
    command: [python3, /app/orders.py, shop]
    volumes: ['.:/app:ro']
    depends_on: {ledger: {condition: service_healthy}}
    restart: always
  tests:
    image: orders
    command: [python3, -m, pytest, /app/check_orders.py]
    volumes: ['.:/app:ro']
    depends_on: [shop]
volumes:
  orders:
