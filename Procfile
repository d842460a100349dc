web: node bin/totem.mjs start --host 0.0.0.0 --empty --temporary-disk --behind-proxy
