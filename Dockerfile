# Builds the same package as `npm pack`, with the locked production dependencies. See docs/OPERATIONS.md.
ARG NODE_IMAGE=node:26-bookworm-slim

FROM ${NODE_IMAGE} AS build
WORKDIR /build
COPY package.json package-lock.json ./
RUN npm ci --omit=dev --ignore-scripts
COPY . .
RUN npm pack --loglevel=warn && tar -xzf totem-*.tgz && mv node_modules package/ && cd package && npm prune --offline --ignore-scripts --no-save --no-audit

FROM ${NODE_IMAGE}
# Booklets, press kits and link previews draw other scripts with these fonts.
RUN apt-get update && apt-get install -y --no-install-recommends fonts-noto-core fonts-noto-cjk && rm -rf /var/lib/apt/lists/* /usr/share/fonts/opentype/noto/NotoSerifCJK-*
COPY --from=build /build/package /app
RUN ln -s /app/bin/totem.mjs /usr/local/bin/totem && install -d -m 700 -o node -g node /data
ENV HOST=0.0.0.0 PORT=3000 TOTEM_DATA=/data TOTEM_EMPTY=true
USER node
WORKDIR /data
VOLUME /data
EXPOSE 3000
HEALTHCHECK --start-period=2m CMD ["node", "-e", "fetch(`http://127.0.0.1:${process.env.PORT}/healthz`).then((answer) => process.exit(answer.ok ? 0 : 1))"]
CMD ["totem", "start"]
