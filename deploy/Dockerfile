# FTL, and the set-up and the demonstration of docker-compose.yml: `docker build --file deploy/Dockerfile --tag fabric-ftl:0.6.0 .` in the root of the project.
# test/container/image.test.ts builds and runs it with Podman.
ARG NODE_IMAGE=node:24.24.0-trixie-slim

FROM ${NODE_IMAGE} AS build
WORKDIR /src
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts
COPY . .
RUN npm run build
# The optional dependencies are Node itself, which the image has already.
RUN npm prune --ignore-scripts --omit=dev --omit=optional
# Copies keep the permissions of the checkout, which may have been made with a umask that excludes the image's user.
RUN mkdir data && chmod -R a+rX dist LICENSE elk/kibana

FROM ${NODE_IMAGE}
ENV NODE_ENV=production FTL_HOST=0.0.0.0 FTL_SIGN_IN=required
COPY --from=build /src/node_modules /app/node_modules
COPY --from=build /src/dist /app
COPY --from=build /src/LICENSE /app/
COPY --from=build /src/elk/kibana /app/elk/kibana
# The only folder that FTL writes to, also for the ledger index of a store in Elasticsearch.
# The user is `node`; Kubernetes accepts only a number as proof that it is not root.
COPY --from=build --chown=1000:1000 /src/data /data
WORKDIR /data
USER 1000:1000
VOLUME /data
EXPOSE 3850 5044
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s --retries=6 \
  CMD ["node", "--disable-sigusr1", "-e", "const { FTL_PORT: port = 3850, FTL_TLS_CERTIFICATE: tls } = process.env; process.getBuiltinModule(tls ? 'https' : 'http').get({ port, path: '/healthz', host: '127.0.0.1', rejectUnauthorized: false }, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1)).on('error', () => process.exit(1))"]
ENTRYPOINT ["node", "/app/bin/ftl.js"]
CMD ["start", "--no-open"]
