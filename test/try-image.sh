#!/usr/bin/env bash
# Builds the Dockerfile as it is, then starts the image and runs its health check. It needs no container engine and no image registry:
# the base is a new Debian 12 with the Node 26 of NODE_PREFIX. Run it as root, with buildah and debootstrap installed. CI does not run it.
#
#   NODE_PREFIX   the folder that holds bin/node and bin/npm (default: that of the node on the PATH)
#   MIRROR        a Debian mirror (default: debootstrap's)
#   PORT          a free port of this machine (default: 3900)
set -euo pipefail
cd "$(dirname "$0")/.."

node_prefix=${NODE_PREFIX:-$(dirname "$(dirname "$(readlink -f "$(command -v node)")")")}
port=${PORT:-3900}
if [[ $("$node_prefix/bin/node" --version) != v26.* || $node_prefix == /usr ]]; then
  echo "Set NODE_PREFIX to a folder that holds Node 26 alone." >&2
  exit 2
fi

work=$(mktemp -d)
server=
clean_up() {
  if [[ -n $server ]]; then kill "$server" && wait "$server" || true; fi
  rm -rf --one-file-system "$work"
}
trap clean_up EXIT
export BUILDAH_ISOLATION=chroot BUILDAH_FORMAT=docker
buildah=(buildah --root "$work/images" --runroot "$work/run" --storage-driver vfs)

echo 'Making the base'
base=$("${buildah[@]}" from scratch)
root=$("${buildah[@]}" mount "$base")
debootstrap --variant=minbase bookworm "$root" ${MIRROR:+"$MIRROR"} >"$work/debootstrap.log"
cp -a --remove-destination "$node_prefix/bin" "$node_prefix/lib" "$root/usr/local/"
chroot "$root" useradd --uid 1000 --create-home node
echo "registry=$(npm config get registry)" >"$root/root/.npmrc"
if [[ -n ${NODE_EXTRA_CA_CERTS:-} ]]; then
  cp "$NODE_EXTRA_CA_CERTS" "$root/root/authorities.pem"
  echo cafile=/root/authorities.pem >>"$root/root/.npmrc"
fi
"${buildah[@]}" config --env PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$base"
"${buildah[@]}" commit --quiet --rm "$base" localhost/node-base

echo 'Building the image'
"${buildah[@]}" bud --isolation chroot --build-arg NODE_IMAGE=localhost/node-base --tag localhost/totem .

echo 'Starting it'
container=$("${buildah[@]}" from localhost/totem)
"${buildah[@]}" config --env HOST=127.0.0.1 --env "PORT=$port" "$container"
install -d -m 700 -o 1000 -g 1000 "$work/data"
run=("${buildah[@]}" run --volume "$work/data:/data" "$container" --)
"${run[@]}" sh -c 'id --user --name; du -sm /app'
"${run[@]}" totem start >"$work/totem.log" 2>&1 &
server=$!
for _ in $(seq 300); do
  if grep -q /installation/ "$work/totem.log" || ! kill -0 "$server"; then break; fi
  sleep 1
done
grep -q /installation/ "$work/totem.log" || { cat "$work/totem.log" >&2; exit 1; }

health_check=$(node -p "JSON.parse(/^HEALTHCHECK .* CMD (.*)$/m.exec(fs.readFileSync('Dockerfile', 'utf8'))[1])[2]")
"${run[@]}" node -e "$health_check"
echo 'The image starts, prints its set-up link and passes its health check.'
