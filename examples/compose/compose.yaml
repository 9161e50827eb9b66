# Two workers write invoices to PostgreSQL, and keep their position in Redis.
services:
  db:
    image: postgres:15
    environment:
      POSTGRES_HOST_AUTH_METHOD: trust
    volumes:
      - ./schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro
      - invoices:/var/lib/postgresql/data
    healthcheck:
      test: [CMD, pg_isready, -U, postgres]
      interval: 5s
    restart: always
  redis:
    image: redis:7
    command: [redis-server, --appendonly, "yes"]
    restart: always
  worker:
    image: python:3.15-slim
    command: [python3, -u, /invoices.py]
    volumes:
      - ./invoices.py:/invoices.py:ro
    deploy:
      replicas: 2
    depends_on:
      db: {condition: service_healthy}
      redis: {condition: service_started}
    healthcheck:
      test: find /tmp/progress -newermt '-10 seconds' | grep -q .
    restart: always
volumes:
  invoices:
