# Totem, PostgreSQL and HTTPS on one machine. Copy deploy/compose.env to .env first: see docs/OPERATIONS.md.
name: totem

services:
  totem:
    build: .
    init: true
    restart: unless-stopped
    stop_grace_period: 30s
    env_file: .env
    environment:
      PUBLIC_URL: https://${TOTEM_DOMAIN:?set it in .env}
      # Without TLS: the connection stays on this machine, in Compose's own network.
      DATABASE_URL: postgres://totem@database/totem?sslmode=disable
      # Outside the URL, so that the password may hold any character.
      PGPASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
      # No port is published: only the proxy can reach Totem.
      TRUSTED_PROXIES: uniquelocal
    volumes:
      - data:/data
    depends_on:
      database:
        condition: service_healthy

  database:
    image: postgres:17
    restart: unless-stopped
    shm_size: 256mb
    environment:
      POSTGRES_USER: totem
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      # Over TCP: while the image creates the database, a temporary server answers on the socket.
      test: ["CMD", "pg_isready", "--host=127.0.0.1", "--username=totem"]
      interval: 5s
      retries: 24

  proxy:
    image: caddy:2
    restart: unless-stopped
    environment:
      TOTEM_DOMAIN: ${TOTEM_DOMAIN:?set it in .env}
    ports:
      - "80:80"
      - "443:443"
    volumes:
      - ./deploy/Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data

volumes:
  data:
  database:
  certificates:
