# A photo album: a proxy, two web servers, a worker for thumbnails, and their stores.
services:
  proxy:
    image: nginx:1.27
    ports: ["80:80"]
    depends_on: [web]
    restart: always
  web:
    image: album/web:${TAG:-2.1}
    environment:
      DATABASE_URL: postgres://album@db:5432/album
      REDIS_URL: redis://cache:6379
      BROKER_URL: amqp://jobs:5672
    deploy: {replicas: 2}
    healthcheck: {test: [CMD, curl, -f, "http://localhost/health"], interval: 10s, timeout: 2s, retries: 3}
    restart: unless-stopped
  worker:
    image: album/worker:${TAG:-2.1}
    environment:
      DATABASE_URL: postgres://album@db:5432/album
      BROKER_URL: amqp://jobs:5672
    restart: on-failure
  db:
    image: postgres:17
    volumes: ["data:/var/lib/postgresql/data"]
  cache:
    image: redis:7
    restart: always
  jobs:
    image: rabbitmq:4
    restart: always
volumes:
  data:
