# FTL beside a Fabric network on the same Linux machine. docs/operate/docker.md says what the socket grants.
#   DOCKER_GID=$(stat -c %g /var/run/docker.sock) docker compose --file deploy/compose.yaml up --detach
# The name differs from that of elk/docker-compose.yml, which also has a service `ftl`.
name: ftl-docker
services:
  ftl:
    image: fabric-ftl:0.6.0
    build: { context: .., dockerfile: deploy/Dockerfile }
    command: [start, --no-open, --docker]
    # From the machine's network FTL reaches every container, also after the Fabric network is created again.
    network_mode: host
    environment:
      FTL_HOST: 127.0.0.1
      FTL_PORT: ${FTL_PORT:-3850}
    group_add: ['${DOCKER_GID:?set it to the number of the group that owns /var/run/docker.sock}']
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
      - data:/data
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    # Docker from Ubuntu's snap may need false.
    security_opt: ['no-new-privileges:${NO_NEW_PRIVILEGES:-true}']
    restart: unless-stopped
volumes:
  # The name under which version 0.4.0 created the volume.
  data:
    name: ${DATA_VOLUME:-ftl_data}
